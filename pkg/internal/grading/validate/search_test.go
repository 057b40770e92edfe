package validate

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/course/version"
	"github.com/faultline-go/faultline/pkg/internal/source/gorelease"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// refuted is the exit status of testdata/searches/main.go after a violation.
const refuted = 3

var refutesLine = regexp.MustCompile(`(?m)^// Refutes: (.+)$`)

// The checks are made for our solutions, so simtest gives a second opinion on them. Each exercise
// about nodes has a file in testdata/searches, which states its goals and the faults that its
// text allows. Its line "// Refutes:" names wrong versions, which show that the searches can fail.
func TestSolutionsWithstandTheSearch(t *testing.T) {
	sample.Slow(t)
	seed := sample.Seed(t)
	hasNoNodes := func(e *exercise.Exercise) bool { return len(e.Roles) == 0 }
	for _, e := range sample.Of(t, slices.DeleteFunc(slices.Clone(course.Exercises), hasNoNodes)) {
		t.Run(e.Name, func(t *testing.T) {
			t.Parallel()
			s := newSearcher(t, e)
			said, err := s.search(t, s.solution, seed)
			if err != nil {
				t.Errorf("the solution fails (%v):\n%s", err, said)
			}
			t.Log(said)
			for _, name := range s.refutes(t) {
				said, err := s.search(t, s.version(t, name), 1)
				if exit, ok := errors.AsType[*exec.ExitError](err); !ok || exit.ExitCode() != refuted {
					t.Errorf("the wrong version %s is not refuted (%v):\n%s", name, err, said)
				}
				t.Logf("%s: %.300s", name, said)
			}
		})
	}
}

// searcher runs the searches of one exercise.
type searcher struct {
	trial    *trial
	solution string
	files    map[string][]byte // the program without the submission
}

func newSearcher(t *testing.T, e *exercise.Exercise) searcher {
	s := searcher{trial: &trial{exercise: e, root: "../../../.."}, files: map[string][]byte{}}
	solution, err := s.trial.extract(release.Solutions)
	if err != nil {
		t.Fatal(err)
	}
	s.solution = version.Plain(solution.Code)
	for name, source := range map[string]string{"main.go": "main.go", "attacks.go": e.Name + ".go"} {
		if s.files[name], err = os.ReadFile(filepath.Join("testdata", "searches", source)); err != nil {
			t.Fatal(err)
		}
	}
	return s
}

func (s searcher) refutes(t *testing.T) []string {
	line := refutesLine.FindSubmatch(s.files["attacks.go"])
	if line == nil {
		t.Fatal(`the exercise's searches have no line "// Refutes: VERSION…"`)
	}
	return strings.Fields(string(line[1]))
}

// version returns the code of a wrong version.
func (s searcher) version(t *testing.T, name string) string {
	versions, err := version.Read(s.trial.versions())
	if err != nil {
		t.Fatal(err)
	}
	i := slices.IndexFunc(versions, func(v version.Version) bool { return v.Name == name && v.Wrong() })
	if i < 0 {
		t.Fatalf("there is no wrong version %s", name)
	}
	code, err := versions[i].Apply(s.solution)
	if err != nil {
		t.Fatal(err)
	}
	return code
}

// search builds and runs the searches for a submission, and returns the program's output and error.
func (s searcher) search(t *testing.T, code string, seed uint64) (string, error) {
	source, err := s.trial.source(code)
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	program := filepath.Join(dir, "search")
	arguments := []string{"build", "-ldflags=-s -w", "-o", program}
	s.files["submission.go"] = source.Code
	for name, data := range s.files {
		arguments = append(arguments, filepath.Join(dir, name))
		if err := os.WriteFile(filepath.Join(dir, name), data, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if said, err := gorelease.Command(t.Context(), arguments...).CombinedOutput(); err != nil {
		t.Fatalf("the searches do not compile (%v):\n%s", err, said)
	}
	said, err := exec.CommandContext(t.Context(), program, "-seed", fmt.Sprint(seed)).CombinedOutput()
	return string(said), err
}
