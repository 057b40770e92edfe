package notebooktest

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

const (
	pathsFile  = "pkg/internal/viewer/web/src/components/home/paths.json"
	coursePage = "docs/learn/course.md"
	startHere  = "notebooks/00-start-here.ipynb"
)

// coursePath is a path through the course. One without steps has every lesson and exercise.
type coursePath struct {
	Title, Time, Text string
	Steps             []string
}

func sourceFile(t *testing.T, name string) string {
	t.Helper()
	data, err := os.ReadFile(filepath.Join(home(t).Root, name))
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

func coursePaths(t *testing.T) (byName map[string]coursePath) {
	t.Helper()
	if err := json.Unmarshal([]byte(sourceFile(t, pathsFile)), &byName); err != nil {
		t.Fatal(err)
	}
	return byName
}

// fileOfStep returns the committed lesson or the blank exercise.
func fileOfStep(t *testing.T, step string) string {
	if name, ok := strings.CutPrefix(step, "exercises/"); ok {
		return filepath.Join(home(t).Root, layout.Blank, name)
	}
	return filepath.Join(home(t).Course(), step)
}

func numberOfStep(step string) string {
	number, _, _ := strings.Cut(path.Base(step), "-")
	return number
}

// listOfPaths returns the paths as Markdown for a file in the given folder.
func listOfPaths(t *testing.T, folder string) (list string) {
	labels := map[string]string{
		"00-blockchain-tour.ipynb": "tour", "00a-quiz.ipynb": "quiz",
		"00-start-here.ipynb": "Start here", "00c-warm-up.ipynb": "warm-up",
	}
	for _, name := range []string{"evening", "short", "full"} {
		p := coursePaths(t)[name]
		list += fmt.Sprintf("- **%s** (%s). %s", p.Title, p.Time, p.Text)
		var links []string
		for _, step := range p.Steps {
			address, err := filepath.Rel(folder, step)
			if err != nil {
				t.Fatal(err)
			}
			label := cmp.Or(labels[path.Base(step)], numberOfStep(step))
			links = append(links, fmt.Sprintf("[%s](%s)", label, filepath.ToSlash(address)))
		}
		if len(links) > 0 {
			list += " The steps are: " + strings.Join(links, ", ") + "."
		}
		list += "\n"
	}
	return list
}

// Both home pages read pathsFile. The lists in the manual and in Start here are generated from it.
func TestPathsAreListed(t *testing.T) {
	list := regexp.MustCompile(`(?m)^- \*\*An evening.*\n(- .*\n)*`)
	inPage, inLesson := listOfPaths(t, path.Dir(coursePage)), listOfPaths(t, path.Dir(startHere))
	lesson := fileOfStep(t, startHere)
	if *update {
		page := list.ReplaceAllLiteralString(sourceFile(t, coursePage), inPage)
		if err := os.WriteFile(filepath.Join(home(t).Root, coursePage), []byte(page), 0o644); err != nil {
			t.Fatal(err)
		}
		n, err := notebook.Read(lesson)
		if err != nil {
			t.Fatal(err)
		}
		for _, cell := range n.Cells {
			cell.Source = list.ReplaceAllLiteralString(cell.Source, inLesson)
		}
		if err := n.Write(lesson); err != nil {
			t.Fatal(err)
		}
	}
	if list.FindString(sourceFile(t, coursePage)) != inPage || list.FindString(textOf(t, lesson)) != inLesson {
		t.Errorf("%s or Start here differs from %s: go test ./pkg/internal/testkit/notebooktest -run PathsAreListed -update", coursePage, pathsFile)
	}
}

func TestTheShortPathCanBeFollowedByItsLinks(t *testing.T) {
	onward := regexp.MustCompile(`(?m)^\*\*(Your turn|Next|Next on the short path):\*\*.*`)
	steps := coursePaths(t)["short"].Steps
	for i, next := range steps[1:] {
		lines := onward.FindAllString(textOf(t, fileOfStep(t, steps[i])), -1)
		if len(lines) == 0 || !strings.Contains(lines[len(lines)-1], path.Base(next)) {
			t.Errorf("%s must end with a link to %s, after **Next on the short path:** if that skips a lesson", steps[i], next)
		}
	}
}

func TestTheShortPathSkipsNothingThatItBuildsOn(t *testing.T) {
	steps := coursePaths(t)["short"].Steps
	taken := map[string]bool{}
	for _, row := range timedRow.FindAllStringSubmatch(sourceFile(t, coursePage), -1) {
		if !slices.Contains(steps, row[2]) || !strings.HasPrefix(row[2], "notebooks/") {
			continue
		}
		after := strings.Split(row[0], "|")[3]
		for number := range strings.FieldsSeq(strings.ReplaceAll(after, ",", "")) {
			if !taken[number] {
				t.Errorf("%s builds on lesson %s, which the short path skips", row[2], number)
			}
		}
		taken[numberOfStep(row[2])] = true
	}
	if !taken["10"] || !taken["13"] {
		t.Errorf("the short path does not reach Raft and Bitcoin: %v", taken)
	}
}

// A path's hours are the rounded sum of its minutes, and a notebook that states its minutes agrees with the manual.
func TestTimesAgreeWithTheTables(t *testing.T) {
	sample.Slow(t)
	rows := timedRow.FindAllStringSubmatch(sourceFile(t, coursePage), -1)
	for _, p := range coursePaths(t) {
		var least, most float64
		for _, row := range rows {
			if p.Steps == nil || slices.Contains(p.Steps, row[2]) {
				from, to := rangeIn(row[3] + row[4])
				least += from
				most += to
			}
		}
		t.Logf("%s takes %v to %v minutes", p.Title, least, most)
		if from, to := rangeIn(p.Time); math.Abs(60*from/least-1) > 0.1 || math.Abs(60*to/most-1) > 0.1 {
			t.Errorf("%s says %s, which is off by more than a tenth", pathsFile, p.Time)
		}
	}
	for _, row := range rows {
		want := row[3] + strings.Replace(row[4], "–", " to ", 1) + " minutes"
		if strings.HasPrefix(path.Base(row[2]), "00") && !strings.Contains(textOf(t, fileOfStep(t, row[2])), want) {
			t.Errorf("%s must say that it takes %s", row[2], want)
		}
	}
}

// rangeIn returns the first and the last number in a text.
func rangeIn(text string) (from, to float64) {
	numbers := regexp.MustCompile(`\d+`).FindAllString(text, -1)
	from, _ = strconv.ParseFloat(numbers[0], 64)
	to, _ = strconv.ParseFloat(numbers[len(numbers)-1], 64)
	return from, to
}
