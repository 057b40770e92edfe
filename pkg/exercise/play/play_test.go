package play

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/sim"
)

type greeting struct{ N int }

func init() { sim.Messages(greeting{}) }

// echo is a student's node: it answers a greeting with the next one, and outputs
// what it got.
type echo struct{ exercise.Idle }

func (echo) Receive(env sim.Env, from sim.ID, message any) {
	env.Output(message)
	if from != sim.Outside {
		env.Send(from, greeting{message.(greeting).N + 1})
	}
}

var nodes = exercise.Nodes{"Echo": func() sim.Node { return echo{} }}

// on plays a scenario with an Echo as n0, and an actor as n1.
func on(t *testing.T, cast *Cast, play func(*Stage) *Problem) exercise.Outcome {
	t.Helper()
	r := Repertoire{Config: sim.Config{Nodes: 2}, Runs: 1, Scenarios: []Scenario{{Name: "test", Points: 1, Play: func(s *Stage) *Problem {
		s.Student = 0
		s.Open(cast, func(id sim.ID) string { return []string{"Echo", ""}[id] })
		return play(s)
	}}}}
	return r.Checks()[0].Run(exercise.Submission{Nodes: nodes}, 1, false)
}

// TestActors: an actor says its lines when they are due, what it is told to say,
// and its answers to what it hears.
func TestActors(t *testing.T) {
	cast := &Cast{
		Lines: []Line{{From: 1, After: 10 * time.Millisecond, Message: greeting{1}}},
		Answers: func(me, _ sim.ID, message any) []Line {
			if message == (greeting{2}) {
				return []Line{{From: me, After: 5 * time.Millisecond, Message: greeting{10}}}
			}
			return nil
		},
	}
	on(t, cast, func(s *Stage) *Problem {
		s.Run(20 * time.Millisecond)
		s.Say(1, 0, greeting{20})
		s.Run(0)
		var heard []string
		for out, g := range Outputs[greeting](s) {
			heard = append(heard, fmt.Sprint(out.At.Milliseconds(), g))
		}
		for out := range Outputs[Line](s) {
			t.Errorf("%v is taken for a Line", out.Value)
		}
		if got := strings.Join(heard, " "); got != "10 {1} 15 {10} 20 {20}" {
			t.Errorf("n0 heard %s", got)
		}
		return nil
	})
}

// TestWithin: time goes on although there is nothing left to happen.
func TestWithin(t *testing.T) {
	o := on(t, &Cast{}, func(s *Stage) *Problem {
		if s.Within(time.Second, func() bool { return false }) {
			t.Error("what never holds held")
		}
		return Wrong(s.Now(), "late", "nothing has happened.")
	})
	if o.Passed || o.At != time.Second || o.Symptom != "late" {
		t.Errorf("the outcome is %+v", o)
	}
}

// TestClients: commands go to the leader of the latest term that is up.
func TestClients(t *testing.T) {
	on(t, &Cast{}, func(s *Stage) *Problem {
		c := &Clients{Stage: s,
			Leads: func(output any) (uint64, bool) { g, ok := output.(greeting); return uint64(g.N), ok && g.N < 100 },
			Ask:   func(command int) any { return greeting{100 + command} }}
		if _, ok := c.Leader(); ok {
			t.Error("somebody leads, and nobody has said so")
		}
		s.Request(0, greeting{7})
		if id, ok := c.Successor(sim.Any); id != 0 || !ok || !c.Propose(2, 0) || c.Latest != 2 {
			t.Errorf("n%d leads (%v), and the latest command is %d", id, ok, c.Latest)
		}
		s.Crash(0)
		if _, ok := c.Successor(sim.Any); ok {
			t.Error("a crashed server leads")
		}
		return nil
	})
}

// counter tells everybody the next number, and one too many after 7.
type counter struct{ exercise.Idle }

func (counter) Receive(env sim.Env, _ sim.ID, message any) {
	g := message.(greeting)
	sim.Broadcast(env, greeting{g.N + 1})
	if g.N == 7 {
		env.Output(g)
	}
}

// TestDialogue: a problem is a reaction that is missing, or other than it must be.
// A further reaction is none.
func TestDialogue(t *testing.T) {
	for want, say := range map[string]func(*Dialogue){
		"":                 func(d *Dialogue) { d.Tell(greeting{7}, 1); d.Reacts("seven", greeting{8}); d.Reacts("nothing") },
		"nothing: silence": func(d *Dialogue) { d.Reacts("nothing", greeting{2}) },
		"one: greeting.N":  func(d *Dialogue) { d.Tell(greeting{1}, 1); d.Reacts("one", greeting{3}) },
		"late: silence":    func(d *Dialogue) { d.Hears(greeting{1}, 1); d.Reacts("late", greeting{2}) },
	} {
		r := Repertoire{Config: sim.Config{Nodes: 3}, Scenarios: []Scenario{{Play: func(s *Stage) *Problem {
			d := s.Alone(0, "Counter")
			say(d)
			return d.Problem
		}}}}
		o := r.Checks()[0].Run(exercise.Submission{Nodes: exercise.Nodes{"Counter": func() sim.Node { return counter{} }}}, 1, false)
		if o.Symptom != want || o.Passed != (want == "") {
			t.Errorf("want the symptom %q, got %+v", want, o)
		}
	}
}
