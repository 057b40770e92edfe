package exercise_test

import (
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/exercise"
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
	for want, node := range map[string]sim.Node{
		`Not written yet: Start. Write it now`:                          unstarted{},
		`The run reached panic("not implemented") in unwritten, Start.`: unanswering{},
	} {
		s := exercise.Submission{Nodes: exercise.Nodes{"Server": exercise.Fresh(node)}}
		r := warmup.Exercise.Try(s, exercise.Options{Only: warmup.Exercise.Names()[:1]}).Results[0]
		if !strings.Contains(r.Happened, want) {
			t.Errorf("want %s: %s", want, r.Message)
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
