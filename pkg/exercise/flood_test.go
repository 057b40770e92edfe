package exercise

import (
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

func greetOther(env sim.Env, times int) {
	for range times {
		env.Send(1-env.ID(), hello{})
	}
}

// endure passes if two nodes run for an hour without breaking down.
var endure = Check{Name: "endure", Runs: 1, Run: func(s Submission, seed uint64, _ bool) Outcome {
	c := sim.Config{Nodes: 2, Seed: seed, Record: sim.Everything, Budget: sim.Budget{Events: 50_000}}
	c.Link.Latency = sim.Uniform(time.Millisecond, 2*time.Millisecond)
	t := NewTrial(c, s.Nodes, func(sim.ID) string { return "Node" })
	if !t.Run(time.Hour) {
		return *t.Broken()
	}
	return Outcome{Passed: true}
}}

func submissionOf(n sim.Node) Submission {
	return Submission{Nodes: Nodes{"Node": func() sim.Node { return n }}}
}

func TestAFloodStopsEarlyAndIsRecorded(t *testing.T) {
	handled := 0
	s := submissionOf(node{
		start: func(env sim.Env) { greetOther(env, 1) },
		receive: func(env sim.Env, _ any) {
			handled++
			greetOther(env, 3)
		},
	})
	r := endure.Judge(s, Options{})
	endure.Replay(s, &r)
	if !strings.Contains(r.Happened, "flood the network with hello messages") || r.Recording == "" {
		t.Errorf("the recording has %d bytes, and the card says: %s", len(r.Recording), r.Message)
	}
	if handled > 6000 {
		t.Errorf("the run and its replays handled %d messages", handled)
	}
}

func TestASurgeThatDiesDownPasses(t *testing.T) {
	s := submissionOf(node{start: func(env sim.Env) { greetOther(env, 4900) }})
	if r := endure.Judge(s, Options{}); !r.Passed {
		t.Error(r.Message)
	}
}

type restless struct{ Idle }

func (r restless) Start(env sim.Env)            { r.Timer(env, "again") }
func (restless) Timer(env sim.Env, name string) { env.SetTimer(name, 100) }

func TestARunThatDoesNotEndNamesWhatRepeats(t *testing.T) {
	echo := node{start: func(env sim.Env) { greetOther(env, 1) }, receive: func(env sim.Env, _ any) { greetOther(env, 1) }}
	for want, n := range map[string]sim.Node{"the message hello": echo, `the timer "again"`: restless{}} {
		if r := endure.Judge(submissionOf(n), Options{}); !strings.Contains(r.Happened, "keep handling "+want) {
			t.Errorf("want %s: %s", want, r.Message)
		}
	}
}
