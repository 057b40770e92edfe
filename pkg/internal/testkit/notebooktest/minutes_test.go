package notebooktest

import (
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

var update = flag.Bool("update", false, "regenerate the minutes in docs/learn/course.md, the lists of paths, and the exercises' pictures")

var (
	timedRow = regexp.MustCompile(`(?m)^(\| \[[^\]]+\]\(\.\./\.\./([^)]+)\) \|.*\| )(\d+)(–\d+)? \|$`)
	runs     = regexp.MustCompile(`(?m)^(%%|func main\()`)
	solution = regexp.MustCompile(`(?s)BEGIN SOLUTION\n(.*?)[^\n]*END SOLUTION`) // not the code from an earlier exercise
)

// effort is what a notebook asks of its reader.
type effort struct{ words, runs, predictions, goals, solutionLines int }

// minutes returns the estimate that docs/learn/course.md describes.
func (e effort) minutes() float64 {
	return float64(e.words)/120 + float64(e.runs+e.predictions+e.solutionLines) + float64(e.goals)/2
}

func effortOf(n *notebook.Notebook) (e effort) {
	for _, cell := range n.Cells {
		if cell.Type == notebook.Markdown {
			e.words += len(strings.Fields(cell.Source))
			e.predictions += strings.Count(cell.Source, notebook.Predict)
			continue
		}
		if runs.MatchString(cell.Source) {
			e.runs++
		}
		if sceneOf(cell) != "" {
			e.predictions++
		}
		if _, goals, found := strings.Cut(sceneOf(cell), `"goals":`); found {
			var list []any
			_ = json.NewDecoder(strings.NewReader(goals)).Decode(&list) // it stops at the end of the list
			e.goals += len(list)
		}
		for _, region := range solution.FindAllStringSubmatch(cell.Source, -1) {
			for line := range strings.Lines(region[1]) {
				if line = strings.TrimSpace(line); line != "" && line != "}" && !strings.HasPrefix(line, "//") {
					e.solutionLines++
				}
			}
		}
	}
	return e
}

func TestEffortCountsWordsRunsAndSolutions(t *testing.T) {
	n := &notebook.Notebook{Cells: []*notebook.Cell{
		{Type: notebook.Markdown, Source: "**Predict:** who wins?"},
		{Type: notebook.Code, Source: "func f() {\n\t// BEGIN SOLUTION\n\t// why\n\tif a {\n\t\tb()\n\t}\n\n\t// END SOLUTION\n}"},
		{Type: notebook.Code, Source: "// label\n%%\nf()"},
	}}
	if got, want := effortOf(n), (effort{words: 3, runs: 1, predictions: 1, solutionLines: 2}); got != want {
		t.Errorf("the effort is %+v, want %+v", got, want)
	}
}

// The minutes in docs/learn/course.md are rounded to five. They may be off by a little more
// than that, so that an ordinary edit of a notebook fails no test.
func TestCourseMinutes(t *testing.T) {
	sample.Slow(t)
	const tolerance = 7.5
	const debugging = 3 // an exercise may take this many times as long as its estimate
	root := home(t).Root
	page := filepath.Join(root, coursePage)
	text, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	checked := 0
	updated := timedRow.ReplaceAllStringFunc(string(text), func(row string) string {
		match := timedRow.FindStringSubmatch(row)
		source, isExercise := strings.CutPrefix(match[2], "exercises/")
		if isExercise {
			source = "solutions/" + source
		}
		n, err := notebook.Read(filepath.Join(root, source))
		if isExercise && (errors.Is(err, fs.ErrNotExist) || err == nil && effortOf(n).solutionLines == 0) {
			return row // the method does not cover an exercise without code, such as a quiz
		} else if err != nil {
			t.Fatal(err)
		}
		checked++
		estimate := effortOf(n).minutes()
		if listed, _ := strconv.ParseFloat(match[3], 64); !*update && math.Abs(listed-estimate) > tolerance {
			t.Errorf("docs/learn/course.md gives %s %s minutes, but the estimate is %.0f: go test ./pkg/internal/testkit/notebooktest -run CourseMinutes -update", match[2], match[3], estimate)
		}
		rounded := 5 * math.Round(estimate/5)
		if !isExercise && !strings.Contains(source, "tour") { // the tour has no code to change
			return fmt.Sprintf("%s%.0f–%.0f |", match[1], rounded, 5*math.Ceil(1.5*rounded/5))
		}
		if !isExercise {
			return fmt.Sprintf("%s%.0f |", match[1], rounded)
		}
		if least, _ := strconv.Atoi(match[3]); !*update && match[4] != fmt.Sprint("–", debugging*least) {
			t.Errorf("docs/learn/course.md gives %s %s%s minutes, but the range must end at %d", match[2], match[3], match[4], debugging*least)
		}
		return fmt.Sprintf("%s%.0f–%.0f |", match[1], rounded, debugging*rounded)
	})
	if checked < len(exercises(t)) {
		t.Errorf("only %d rows of docs/learn/course.md have minutes: has the format of its tables changed?", checked)
	}
	if *update {
		if err := os.WriteFile(page, []byte(updated), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}
