package exercise_test

import (
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/exercise/warmup"
	"github.com/faultline-go/faultline/pkg/sim"
)

type unstarted struct{}

func (unstarted) Start(sim.Env)                { panic(exercise.NotImplemented) }
func (unstarted) Receive(sim.Env, sim.ID, any) {}
func (unstarted) Timer(sim.Env, string)        { panic(exercise.NotImplemented) }

type unanswering struct{ unstarted }

func (unanswering) Receive(sim.Env, sim.ID, any) { unwritten() }

func unwritten() int { panic(exercise.NotImplemented) }

func TestACardNamesThePlaceholdersThatTheRunReached(t *testing.T) {
	own := *warmup.Exercise
	own.Name = "00x-an-instructors-own" // its steps are unknown
	for want, e := range map[string]*exercise.Exercise{
		` The run reached panic("not implemented") in unwritten, Start. This`:                  warmup.Exercise,
		` Not written yet: unwritten, Start. Write it now, unless it belongs to a later step.`: &own,
	} {
		s := exercise.Submission{Nodes: exercise.Nodes{"Server": exercise.Fresh(unanswering{})}}
		o := exercise.Options{Only: e.Names()[:1]}
		for _, r := range append(e.Try(s, o).Results, e.Judge(exercise.Submission{Nodes: exercise.Native(s.Nodes)}, o).Results...) {
			if !strings.Contains(r.Happened, want) {
				t.Errorf("want %s: %s", want, r.Message)
			}
		}
	}
}

func TestAPlaceholderIsNotBlamedForAnEventOfAnotherRole(t *testing.T) {
	roles := []string{"Server", "Client"}
	s := exercise.Submission{Nodes: exercise.Native(exercise.Nodes{"Server": exercise.Fresh(exercise.Idle{}), "Client": exercise.Fresh(unstarted{})})}
	for name, want := range map[string]struct {
		cause   *exercise.Cause
		isNamed bool
	}{
		"an event of the server": {&exercise.Cause{Process: 0, Step: 1}, false},
		"an event of the client": {&exercise.Cause{Process: 1, Step: 2}, true},
		"the server has stalled": {&exercise.Cause{Process: 0, Step: play.LastStep}, true},
		"nobody is blamed":       {nil, true},
	} {
		c := exercise.Check{Runs: 1, Run: func(s exercise.Submission, seed uint64, _ bool) exercise.Outcome {
			trial := exercise.NewTrial(sim.Config{Nodes: 2, Seed: seed, Record: sim.Everything}, s.Nodes, func(id sim.ID) string { return roles[id] })
			trial.Run(time.Second)
			return exercise.Outcome{Message: "it failed.", At: time.Second, Cause: want.cause, Trace: trial.World.Trace()}
		}}
		if r := c.Judge(s, exercise.Options{}); strings.Contains(r.Happened, "Client's Start") != want.isNamed {
			t.Errorf("%s: %s", name, r.Happened)
		}
	}
}

func TestAFunctionsUnwrittenHelperIsNamed(t *testing.T) {
	c := exercise.Check{Runs: 1, Run: func(s exercise.Submission, _ uint64, _ bool) exercise.Outcome {
		return exercise.Outcome{Passed: exercise.Call[int](s, "Double", 1) == 2}
	}}
	s := exercise.Submission{Codes: exercise.Codes{"Double": exercise.CodeOf("Double", func(int) int { return unwritten() })}}
	if r := c.Judge(s, exercise.Options{}); !strings.HasPrefix(r.Happened, "The function unwritten is not implemented yet.") {
		t.Error(r.Message)
	}
}
