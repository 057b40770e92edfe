package exercise_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/sim"
)

type add struct{ N int }

// adder sums what it is sent. It panics on 13, and becomes large on 1000 and more.
type adder struct {
	exercise.Idle
	Sum   int
	notes []string
}

func (a *adder) Receive(env sim.Env, _ sim.ID, message any) {
	n := message.(add).N
	fmt.Println("adding", n)
	if a.Sum += n; n == 13 {
		stumble()
	}
	for i := 0; n >= 1000 && i < 30; i++ {
		a.notes = append(a.notes, fmt.Sprint(n, i, strings.Repeat("x", 100)))
	}
	env.Disk().Put("sum", a.Sum)
}

// addAll judges an adder in a notebook. After a trial that does not count, an actor
// sends it the numbers, 10 ms apart, and the check fails at the last one.
func addAll(t *testing.T, numbers ...int) (check.Result, *cluster.Recording) {
	t.Helper()
	return addAndBlame(t, nil, numbers)
}

// addAndBlame is addAll with a check that blames the delivery of a message, if there is one.
// Negative numbers come from outside.
func addAndBlame(t *testing.T, cause any, numbers []int) (check.Result, *cluster.Recording) {
	t.Helper()
	t.Setenv("GONB_PIPE", "set by a kernel")
	e := &exercise.Exercise{Roles: []string{"Adder"}, Checks: play.Repertoire{Config: sim.Config{Nodes: 2}, Runs: 3, Scenarios: []play.Scenario{{Name: "sum", Play: func(s *play.Stage) *play.Problem {
		for _, list := range [][]int{{99}, numbers} {
			s.Student = 0
			s.Talk("Adder", &play.Cast{})
			for _, n := range list {
				if n < 0 {
					s.Request(0, add{n})
				} else {
					s.Say(1, 0, add{n})
				}
				s.Run(10 * time.Millisecond)
			}
		}
		p := play.Wrong(s.Now()-9*time.Millisecond, "", "n1 thinks that n0 is wrong.")
		for _, e := range s.Events() {
			if e.Kind == sim.EventDeliver && e.Value == cause {
				p.Blame(e.Node, e.Step)
			}
		}
		return p
	}}}}.Checks()}
	r := e.Try(exercise.Submission{Nodes: e.Nodes(new(adder))}, exercise.Options{}).Results[0]
	var output struct{ Recording *cluster.Recording }
	if err := json.Unmarshal([]byte(r.Recording), &output); err != nil {
		t.Fatalf("%s: %v", r.Message, err)
	}
	return r, output.Recording
}

// story lists what a frame says, what it printed, and the rows that it changed.
func story(r *cluster.Recording, frame int) []string {
	f := r.Frames[frame]
	lines := []string{r.Texts[f.Text]}
	for _, e := range f.Effects {
		if e.Kind == "print" {
			lines = append(lines, r.Texts[e.Text])
		}
	}
	for _, s := range f.States {
		for _, change := range slices.Concat(s.Fields, s.Disk) {
			lines = append(lines, r.Rows[change[0]].Name+"="+r.Texts[change[1]])
		}
	}
	return lines
}

func TestReplayShowsTheStudentsState(t *testing.T) {
	result, r := addAll(t, 2, 3)
	for frame, want := range map[int][]string{
		0:          {"n0 starts", "Sum=0", "notes=[]"},
		r.Open - 1: {"n1 follows the check's script and sends add to n0"},
		r.Open:     {"n0 receives add from n1", "adding 3", "Sum=5", "sum=5"},
	} {
		if got := story(r, frame); !slices.Equal(got, want) {
			t.Errorf("frame %d is %q, want %q", frame, got, want)
		}
	}
	if r.Failure.Process != 0 || strings.Contains(result.Recording, "Cue") || strings.Contains(result.Recording, "adding 99") {
		t.Errorf("the recording blames the actor, shows cues, or shows the other trial: %s", result.Recording)
	}
	if result.Printed != "adding 99\nadding 2\nadding 3" {
		t.Errorf("the failing run printed %q", result.Printed)
	}
}

// With 500 later messages, the recording has no room for both the cause and the failure.
func TestReplayOpensOnTheBlamedEvent(t *testing.T) {
	for _, later := range []int{0, 3, 500} {
		for _, n := range []int{7, -7} {
			_, r := addAndBlame(t, add{n}, append([]int{2, n}, slices.Repeat([]int{1}, later)...))
			if got := story(r, r.Open); !slices.Contains(got, fmt.Sprint("Sum=", 2+n)) {
				t.Errorf("with %d and %d later messages, it opens on %q", n, later, got)
			}
			if isCause := r.Failure.Cause != nil; later > 0 && !isCause {
				t.Errorf("with %d and %d later messages, the cause is marked as the failure", n, later)
			}
		}
	}
}

func TestReplayEndsAtAPanic(t *testing.T) {
	result, r := addAll(t, 2, 13, 4)
	if !strings.HasSuffix(result.Happened, "oops (cell [4], line 2).") || result.At != 11*time.Millisecond {
		t.Error(result.Message)
	}
	if got := story(r, r.Open); r.Open != len(r.Frames)-1 || !slices.Contains(got, "adding 13") || !slices.Contains(got, "Sum=15") {
		t.Errorf("it opens at frame %d of %d: %q", r.Open, len(r.Frames), got)
	}
}

func TestReplayStaysSmall(t *testing.T) {
	var numbers []int
	for n := range 400 {
		numbers = append(numbers, 1000+n)
	}
	result, r := addAll(t, numbers...)
	if len(result.Recording) > 300<<10 || !strings.Contains(story(r, 0)[0], "earlier events are left out") || !slices.Contains(story(r, r.Open), "adding 1399") {
		t.Errorf("%d bytes, from %q to %.200q", len(result.Recording), story(r, 0)[0], story(r, r.Open))
	}
	if lines := strings.Split(result.Printed, "\n"); len(lines) != 13 || lines[0] != "…" || lines[12] != "adding 1399" {
		t.Errorf("the excerpt is %q", lines)
	}
}

func TestPrintsOfAFunction(t *testing.T) {
	t.Setenv("GONB_PIPE", "set by a kernel")
	e := &exercise.Exercise{Checks: []exercise.Check{{Name: "count", Runs: 2, Run: func(s exercise.Submission, seed uint64, _ bool) exercise.Outcome {
		return exercise.Outcome{Passed: exercise.Call[bool](s, "Count", seed)}
	}}}}
	try := func(lines int, passes bool) check.Result {
		return e.Try(exercise.Submission{Codes: exercise.Codes{"Count": exercise.CodeOf("Count", func(seed int) bool {
			fmt.Print(strings.Repeat(fmt.Sprintln("seed", seed), lines))
			return passes
		})}}, exercise.Options{}).Results[0]
	}
	if failed, passed := try(1, false), try(1, true); failed.Printed != "seed 1" || passed.Printed != "seed 2" {
		t.Errorf("a failed check keeps %q, and one that passed %q: %s", failed.Printed, passed.Printed, passed.Message)
	}
	if loud := try(50_000, true); !loud.Passed || len(loud.Printed) > 100 {
		t.Errorf("a loud check keeps %d bytes, and says: %s", len(loud.Printed), loud.Message)
	}
}

//line cell-4:1
func stumble() {
	panic("oops")
}
