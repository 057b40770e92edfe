package verdict

import (
	"context"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/exactlyonce"
	"github.com/faultline-go/faultline/pkg/exercise/finality"
	"github.com/faultline-go/faultline/pkg/exercise/longestchain"
	"github.com/faultline-go/faultline/pkg/exercise/raftelection"
	"github.com/faultline-go/faultline/pkg/exercise/totalorder"
	"github.com/faultline-go/faultline/pkg/exercise/vectorclock"
	"github.com/faultline-go/faultline/pkg/exercise/warmup"
	"github.com/faultline-go/faultline/pkg/internal/course/version"
	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

var known = []*exercise.Exercise{exactlyonce.Exercise}

// judged are the exercises that the tests can grade.
var judged = []*exercise.Exercise{exactlyonce.Exercise, finality.Exercise, raftelection.Exercise, longestchain.Exercise, totalorder.Exercise, vectorclock.Exercise, warmup.Exercise}

// TestMain lets the test binary be the sandbox's helper.
func TestMain(m *testing.M) {
	if len(os.Args) > 1 && os.Args[1] == sandbox.HelperVerb {
		os.Exit(sandbox.Helper(os.Args[2:], judged))
	}
	os.Exit(m.Run())
}

// repository is the folder of our go.mod.
var repository = func() string {
	root, err := filepath.Abs("../../../..")
	if err != nil {
		panic(err)
	}
	return root
}()

func grader(t testing.TB) *Grader {
	t.Helper()
	g, err := Open(t.Context(), repository, judged)
	if err != nil {
		t.Fatal(err)
	}

	return g
}

// solutionCell is a student's cell, checkCell one that runs the checks.
func solutionCell(source string) *notebook.Cell {
	c := &notebook.Cell{Type: notebook.Code, Source: source}
	c.SetGrading(&notebook.Grading{GradeID: "exactly-once", Solution: true})
	return c
}

func checkCell(source string) *notebook.Cell {
	c := &notebook.Cell{Type: notebook.Code, Source: source}
	c.SetGrading(&notebook.Grading{GradeID: "exactly-once-check", Grade: true, Locked: true, Points: 100})
	return c
}

const checkSource = "%%\nnb.Card(exactlyonce.Check(new(Client), new(Server)))"

// submit writes a notebook of the cells to a file.
func submit(t testing.TB, cells ...*notebook.Cell) collect.Submission {
	t.Helper()
	n := &notebook.Notebook{Cells: cells, FormatMinor: 4, Metadata: map[string]any{}}
	path := filepath.Join(t.TempDir(), "03a-exactly-once.ipynb")
	if err := n.Write(path); err != nil {
		t.Fatal(err)
	}
	return collect.Submission{Path: path, Name: filepath.Base(path)}
}

func graded(t testing.TB, s collect.Submission) Verdict {
	t.Helper()
	reports, err := grader(t).Grade(t.Context(), []collect.Submission{s})
	if err != nil {
		t.Fatal(err)
	}
	return reports[0]
}

// changed is the solution of exactly-once with the change of a version, as the
// student's cell; "" is the solution itself.
func changed(t testing.TB, name string) string {
	t.Helper()
	n, err := notebook.Read(filepath.Join(repository, "solutions", "03a-exactly-once.ipynb"))
	if err != nil {
		t.Fatal(err)
	}
	source, err := Extract(n, exactlyonce.Exercise)
	if err != nil {
		t.Fatal(err)
	}
	code := version.Plain(source.Code)
	versions, err := version.Read("../../../exercise/exactlyonce/_versions")
	if err != nil {
		t.Fatal(err)
	}
	for _, v := range versions {
		if v.Name == name {
			if code, err = v.Apply(code); err != nil {
				t.Fatal(err)
			}
			return code
		}
	}
	if name != "" {
		t.Fatalf("there is no version %q", name)
	}
	return code
}

// TestTwiceTheSame grades a failing submission twice.
func TestTwiceTheSame(t *testing.T) {
	sample.Slow(t)
	s := submit(t, solutionCell(changed(t, "nosync")))
	var texts [2]string
	for i := range texts {
		data, err := json.Marshal(graded(t, s))
		if err != nil {
			t.Fatal(err)
		}
		texts[i] = string(data)
	}
	if texts[0] != texts[1] {
		t.Errorf("%s\n%s", texts[0], texts[1])
	}
}

// TestCourse grades what the course hands out: the solution earns everything,
// the exercise as it is given nothing, and an answer with a mistake a part of the points.
func TestCourse(t *testing.T) {
	sample.Slow(t)
	solution := collect.Submission{Path: filepath.Join(repository, "solutions", "03a-exactly-once.ipynb"), Name: "solution"}
	given := collect.Submission{Path: filepath.Join(repository, layout.Blank, "03a-exactly-once.ipynb"), Name: "exercise"}
	wrong := submit(t, solutionCell(changed(t, "nosync")))
	reports, err := grader(t).Grade(t.Context(), []collect.Submission{solution, given, wrong})
	if err != nil {
		t.Fatal(err)
	}
	if r := reports[0]; !r.Full() {
		t.Errorf("%+v", r)
	}
	if r := reports[1]; r.Score != 0 || r.Error != "" || len(r.Checks) != 8 {
		t.Errorf("%+v", r)
	}
	if r := reports[2]; r.Score == 0 || r.Full() || r.Error != "" {
		t.Errorf("%+v", r)
	}
}

// TestReplay replays a failing seed: the same words, and the run's end.
func TestReplay(t *testing.T) {
	sample.Slow(t)
	s := submit(t, solutionCell(changed(t, "nosync")))
	for _, first := range graded(t, s).Checks {
		if first.Passed {
			continue
		}
		g := grader(t)
		g.Seed = first.Seed
		reports, err := g.Grade(t.Context(), []collect.Submission{s})
		if err != nil {
			t.Fatal(err)
		}
		for _, again := range reports[0].Checks {
			if again.Name == first.Name && !reflect.DeepEqual(again, first) {
				t.Errorf("%+v\n%+v", again, first)
			}
		}
	}
}

// TestInterrupt stops a grading that would take long.
func TestInterrupt(t *testing.T) {
	sample.Slow(t)
	s := submit(t, solutionCell(in("for {}")))
	g := grader(t)
	g.EventTime = time.Hour
	ctx, cancel := context.WithTimeout(t.Context(), 3*time.Second)
	defer cancel()
	start := time.Now()
	if _, err := g.Grade(ctx, []collect.Submission{s, s, s}); err == nil {
		t.Error("an interrupted grading gave grades")
	}
	if took := time.Since(start); took > 30*time.Second {
		t.Errorf("it took %v to stop", took)
	}
}

// BenchmarkGrade is a warm grading from notebook to verdict.
func BenchmarkGrade(b *testing.B) {
	s := submit(b, solutionCell(changed(b, "")))
	for b.Loop() {
		if r := graded(b, s); !r.Full() {
			b.Fatalf("%+v", r)
		}
	}
}

// TestFullDisk is no fault of the submission's.
func TestFullDisk(t *testing.T) {
	full := &fs.PathError{Op: "write", Path: "/tmp/submission.wasm", Err: syscall.ENOSPC}
	r := notJudged(exactlyonce.Exercise, fmt.Errorf("judging needs a temporary folder: %w", full))
	var card strings.Builder
	if err := r.WriteCard(&card, 0); err != nil {
		t.Fatal(err)
	}
	if said := card.String(); !r.Broken || !strings.Contains(said, "free some there") || strings.Contains(said, " points") {
		t.Error(said)
	}
}

// TestLimitIsNamed: points that a busy machine may have cost are not lost in silence.
func TestLimitIsNamed(t *testing.T) {
	for _, stopped := range []bool{true, false} {
		if r := verdictOf(known[0], []sandbox.Verdict{{Stopped: stopped}, {Stopped: stopped}}); (strings.Count(r.Note, "grade this again") == 1) != stopped {
			t.Errorf("%v: %q", stopped, r.Note)
		}
	}
}

func TestVerdictsRecordTheVersion(t *testing.T) {
	if v := graded(t, collect.Submission{Path: "missing.ipynb"}); !strings.Contains(v.Version, " (commit ") {
		t.Errorf("the verdict is %+v", v)
	}
}
