// Refutes: countsreports one-step no-key-is-reached

package main

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/generals"
	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

// staff runs one General for each key. Their reports share a messenger, so that all keys
// meet the same losses.
type staff struct {
	members [generals.Rounds]General
	wants   bool
	level   int // as the text defines it
}

type dispatch struct {
	Reports [generals.Rounds]generals.Report
	Level   int
}

// dawnState is a staff's output.
type dawnState struct {
	Attacks [generals.Rounds]bool // for each key
	Wants   bool
	Level   int
}

// aide collects what the members send and decide in one event.
type aide struct {
	sim.Env
	reports []generals.Report
	attacks []bool
}

func (a *aide) Send(_ sim.ID, message any) { a.reports = append(a.reports, message.(generals.Report)) }
func (a *aide) Output(value any)           { a.attacks = append(a.attacks, value.(generals.Decision).Attack) }

func (s *staff) each(env sim.Env, event func(env sim.Env, g *General, i int)) {
	a := &aide{Env: env}
	for i := range s.members {
		event(a, &s.members[i], i)
	}
	if a.reports != nil {
		sim.Broadcast(env, dispatch{[generals.Rounds]generals.Report(a.reports), s.level})
	}
	if a.attacks != nil {
		env.Output(dawnState{[generals.Rounds]bool(a.attacks), s.wants, s.level})
	}
}

func (s *staff) Start(env sim.Env) {
	s.wants = env.Choose(5) > 0
	s.each(env, func(env sim.Env, g *General, i int) {
		g.Receive(env, sim.Outside, generals.Orders{Attack: s.wants, Key: lesson.If(env.ID() == 0, i+1, 0)})
	})
}

func (s *staff) Receive(env sim.Env, from sim.ID, message any) {
	d := message.(dispatch)
	s.level = max(s.level, d.Level+1)
	s.each(env, func(env sim.Env, g *General, i int) { g.Receive(env, from, d.Reports[i]) })
}

func (s *staff) Timer(env sim.Env, name string) {
	s.each(env, func(env sim.Env, g *General, _ int) { g.Timer(env, name) })
}

func decidedOnce(s simtest.State) error {
	outputs := s.Outputs()
	if len(outputs) != 2 || outputs[0].Node == outputs[1].Node || outputs[1].At > generals.Rounds*generals.Round {
		return fmt.Errorf("not every general has decided once by dawn")
	}
	return nil
}

func keepPromises(s simtest.State) error {
	if len(s.Outputs()) < 2 {
		return nil
	}
	x, y := s.Outputs()[0].Value.(dawnState), s.Outputs()[1].Value.(dawnState)
	splits := 0
	for i := range generals.Rounds {
		for _, g := range []dawnState{x, y} {
			if g.Attacks[i] != (x.Wants && y.Wants && g.Level > i) {
				return fmt.Errorf("a general with level %d decides wrongly for key %d", g.Level, i+1)
			}
		}
		if x.Attacks[i] != y.Attacks[i] {
			splits++
		}
	}
	if splits > 1 {
		return fmt.Errorf("%d keys make a general attack alone", splits)
	}
	return decidedOnce(s)
}

func attacks() []attack {
	return []attack{{"at most one key splits the generals", simtest.Spec{
		Nodes:      2,
		New:        func(sim.ID) sim.Node { return new(staff) },
		Latency:    sim.Uniform(time.Millisecond, generals.Round-time.Millisecond),
		Faults:     simtest.Faults{Partitions: 2, Loss: 0.7, Duplication: 0.3},
		Invariant:  keepPromises,
		Eventually: decidedOnce,
		Duration:   generals.Rounds * generals.Round,
		Timed:      true,
		Runs:       5000,
	}}}
}
