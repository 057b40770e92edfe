//go:build !windows

package cli

import (
	"cmp"
	"encoding/json"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/task"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
)

// progressCases are also given to the web version's rules, by progress.test.js.
type progressCases struct {
	Hints []struct {
		Name  string
		Hints []string
		Steps []struct {
			Check, Step, Error string
			Pointer, Hint      string
			Again, New         bool
			Given              int
		}
	}
	Own []struct {
		Name   string
		Stored standing
		Taken  int
		Steps  []struct {
			Check, Pointer, New, Error    string
			Passed, Hints, Earlier        []string
			Again, Solved, Done, Ungraded bool
			Preceding                     *int
			Revisited                     string
			Unseen                        int
		}
	}
	Next []struct {
		Exercises []struct {
			Name   string
			Done   bool
			Edited int64
		}
		Want string
	}
}

func readProgressCases(t *testing.T) (cases progressCases) {
	t.Helper()
	data, err := os.ReadFile("testdata/progress.json")
	if err == nil {
		err = json.Unmarshal(data, &cases)
	}
	if err != nil || len(cases.Hints) == 0 || len(cases.Own) == 0 || len(cases.Next) == 0 {
		t.Fatalf("the cases cannot be read: %v", err)
	}
	return cases
}

func TestRulesForHints(t *testing.T) {
	for _, c := range readProgressCases(t).Hints {
		e := &exercise.Exercise{Name: "99z", Hints: c.Hints, CheckHints: map[string]string{"loss": "about loss", "crash": "about crash"}}
		var s standing
		for i, want := range c.Steps {
			got, err := s.nextHints(e, stuck{check: want.Check, pointer: want.Pointer}, want.Again)
			if err != nil || want.Error != "" {
				if err == nil || want.Error == "" || !strings.Contains(err.Error(), want.Error) {
					t.Errorf("%s, step %d: the error is %v, want %q", c.Name, i, err, want.Error)
				}
				continue
			}
			var step stepHint
			if got.Step != nil {
				step = *got.Step
			}
			if step != (stepHint{want.Step, cmp.Or(want.Hint, e.CheckHints[want.Step]), want.New}) || !slices.Equal(got.Hints, c.Hints[:want.Given]) {
				t.Errorf("%s, step %d: got %+v and %q, want %+v", c.Name, i, step, got.Hints, want)
			}
		}
	}
}

func TestRulesForEachChecksOwnHints(t *testing.T) {
	e := task.Define(exercise.Exercise{Name: "99z"},
		task.Check{Name: "loss", Hints: []string{"about loss", "idea", "recipe"}},
		task.Check{Name: "crash", Hints: []string{"about crash"}},
		task.Check{Name: "constructor"})
	e.Hints = []string{"one", "two"}
	for _, c := range readProgressCases(t).Own {
		for i, want := range c.Steps {
			got, err := c.Stored.nextHints(e, stuck{want.Check, want.Pointer, want.Passed, want.Solved}, want.Again)
			if (err == nil) != (want.Error == "") || err != nil && !strings.Contains(err.Error(), want.Error) {
				t.Errorf("%s, step %d: the error is %v, want %q", c.Name, i, err, want.Error)
			}
			var earlier []string
			for _, list := range got.Earlier {
				earlier = append(earlier, list.Hints...)
			}
			lead := ""
			if got.Step != nil && got.Step.New {
				lead = got.Step.Hint
			}
			if want.Preceding != nil && got.Preceding != *want.Preceding || got.Revisited != want.Revisited || got.Unseen != want.Unseen || got.Passed != want.Done || got.Ungraded != want.Ungraded {
				t.Errorf("%s, step %d: got %+v, want %+v", c.Name, i, got, want)
			}
			if lead != want.New || !slices.Equal(got.Hints, want.Hints) || !slices.Equal(earlier, want.Earlier) {
				t.Errorf("%s, step %d: got %q and %+v, want %+v", c.Name, i, lead, got, want)
			}
		}
		if got := c.Stored.hintsTaken(); got != c.Taken {
			t.Errorf("%s: %d hints are taken, want %d", c.Name, got, c.Taken)
		}
	}
}

func TestRuleForTheNextExercise(t *testing.T) {
	for _, c := range readProgressCases(t).Next {
		var states []exerciseState
		for _, e := range c.Exercises {
			s := exerciseState{Exercise: &exercise.Exercise{Name: e.Name}, done: e.Done}
			if e.Edited > 0 {
				s.edited = time.UnixMilli(e.Edited)
			}
			states = append(states, s)
		}
		got := ""
		if e := nextExercise(states); e != nil {
			got = e.Name
		}
		if got != c.Want {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}

func TestAnOldCardAboutACompilerErrorDoesNotHideAFailure(t *testing.T) {
	failed := []live.Check{{Name: "loss", Pointer: live.CompileFirst}, {Name: "repeat"}}
	if got := failedLast([]string{"loss", "repeat"}, failed, nil, ""); got != "repeat" {
		t.Errorf("the hint is for %s", got)
	}
	failed[0].Pointer = live.PassesWithStandIn
	if got := failedLast([]string{"loss", "repeat"}, failed, nil, ""); got != "loss" {
		t.Errorf("after a pointer to the ledger, the hint is for %s", got)
	}
}
