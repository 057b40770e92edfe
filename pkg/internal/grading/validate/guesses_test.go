package validate

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/course/version"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
)

// unknown is a wrong version that is not in its exercise's table of mistakes.
type unknown struct {
	version.Version
	fits []string // the known mistakes whose hints would be right for it
}

// unknowns are those of one exercise.
type unknowns struct {
	name string
	list []unknown
}

// readUnknowns reads a file in which "# NAME" begins an exercise. Each further paragraph
// has a cause, the mistakes that fit it in brackets, and lines to replace (-) with others (+).
func readUnknowns(t *testing.T, set string) (all []unknowns) {
	data, err := os.ReadFile(filepath.Join("testdata", "guesses", set+".txt"))
	if err != nil {
		t.Fatal(err)
	}
	for paragraph := range strings.SplitSeq(strings.TrimSpace(string(data)), "\n\n") {
		if name, ok := strings.CutPrefix(paragraph, "# "); ok {
			all = append(all, unknowns{name: name})
			continue
		}
		lines := strings.Split(paragraph, "\n")
		cause, fits, _ := strings.Cut(strings.TrimSuffix(lines[0], "]"), " [")
		u := unknown{version.Version{Story: cause}, strings.Fields(fits)}
		for i, line := range lines[1:] {
			if line[0] == '-' && (i == 0 || lines[i][0] == '+') {
				u.Edits = append(u.Edits, version.Edit{})
			}
			edit, text := &u.Edits[len(u.Edits)-1], strings.TrimSpace(line[1:])+"\n"
			if line[0] == '-' {
				edit.Old += text
			} else {
				edit.New += text
			}
		}
		last := &all[len(all)-1]
		last.list = append(last.list, u)
	}
	return all
}

var indentation = regexp.MustCompile(`\n\s+`)

// judgeAll compiles the versions of an exercise into one program, and returns their verdicts.
func judgeAll(t *testing.T, e *exercise.Exercise, versions []version.Version) [][]sandbox.Verdict {
	trial := &trial{exercise: e, root: "../../../.."}
	solution, err := trial.extract(release.Solutions)
	if err != nil {
		t.Fatal(err)
	}
	trial.text = indentation.ReplaceAllString(version.Plain(solution.Code), "\n")
	entries := trial.entries(trial.jobs(versions))
	program, err := trial.compile(t.Context(), entries)
	if err != nil {
		t.Fatal(err)
	}
	defer program.close()
	verdicts := make([][]sandbox.Verdict, len(entries))
	for i, entry := range entries {
		if entry.problem != "" {
			t.Errorf("%s %s", entry.version.Story, entry.problem)
		} else if verdicts[i], err = program.judge(t.Context(), i, 0, 1); err != nil {
			t.Errorf("%s %v", entry.version.Story, err)
		}
	}
	return verdicts
}

// tally counts the versions by the guess that they get.
type tally struct{ right, wrong, none int }

func (y *tally) add(t *testing.T, e *exercise.Exercise, u unknown, hint string) {
	guess, guessed := strings.CutPrefix(hint, live.Guess)
	fits := func(m exercise.Mistake) bool { return m.Hint == guess && slices.Contains(u.fits, m.Name) }
	switch {
	case !guessed:
		y.none++
	case slices.ContainsFunc(e.Mistakes, fits):
		y.right++
	default:
		y.wrong++
		t.Logf("%s: %s It gets the guess %q", e.Name, u.Story, guess)
	}
}

// measure counts the guesses for each version's first failure.
func measure(t *testing.T, sets []unknowns) (y tally) {
	for _, set := range sets {
		e, err := exercise.Find(course.Exercises, set.name)
		if err != nil {
			t.Fatal(err)
		}
		var versions []version.Version
		for _, u := range set.list {
			versions = append(versions, u.Version)
		}
		for i, verdicts := range judgeAll(t, e, versions) {
			first := slices.IndexFunc(verdicts, func(v sandbox.Verdict) bool { return !v.Passed })
			if first < 0 {
				t.Errorf("%s: %s It fails no check.", e.Name, versions[i].Story)
				continue
			}
			y.add(t, e, set.list[i], verdicts[first].Hint)
		}
	}
	return y
}

// These bugs fail like known mistakes whose hints ask for what the code already does.
func TestMisleadingFailuresGetNoGuess(t *testing.T) {
	sample.Slow(t)
	if y := measure(t, readUnknowns(t, "misleading")); y != (tally{none: 5}) {
		t.Errorf("the guesses are %+v", y)
	}
}

// The rule for guesses was chosen with the set tuning, but one filter and one hint were changed after
// seeing the set fresh. A sample cannot show a rate, only that its versions still fail.
func TestNineGuessesInTenAreRight(t *testing.T) {
	sample.Slow(t)
	for _, name := range []string{"tuning", "fresh"} {
		t.Run(name, func(t *testing.T) {
			y := measure(t, sample.One(t, readUnknowns(t, name)))
			t.Logf("the guesses are %+v", y)
			if !sample.All() {
				return
			}
			if y.right == 0 || y.right < 9*y.wrong {
				t.Errorf("%d guesses are right, and %d wrong", y.right, y.wrong)
			}
			manual, err := os.ReadFile(filepath.Join("../../../..", "docs", "learn", "course.md"))
			row := fmt.Sprintf("%d of %d guesses", y.wrong, y.right+y.wrong)
			if name == "fresh" && (err != nil || !strings.Contains(string(manual), row)) {
				t.Errorf("docs/learn/course.md must have the figures %s (%v)", row, err)
			}
		})
	}
}
