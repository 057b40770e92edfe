// Refutes: repeats signstwice showsfirst

package main

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/byzantine"
	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

// army describes one search.
type army struct {
	generals int
	signed   bool
	traitors []sim.ID
}

// loyalCommander gives a random order, and obeys it himself. Agreement then includes validity.
type loyalCommander struct {
	lesson.Idle
	signed bool
}

func (c *loyalCommander) Start(env sim.Env) {
	attack := env.Choose(2) == 0
	env.Output(byzantine.Obey{Attack: attack})
	if c.signed {
		sim.Broadcast(env, byzantine.Letter{Attack: attack, Signers: []sim.ID{env.ID()}})
	} else {
		sim.Broadcast(env, byzantine.Order{Attack: attack})
	}
}

// plotter sends random messages at random times, and sometimes a flood of them. He signs for
// all traitors.
type plotter struct {
	army
	gap     time.Duration
	letters []byzantine.Letter // those that he can extend
}

func (p *plotter) Start(env sim.Env) {
	p.gap = []time.Duration{byzantine.Round / 20, byzantine.Round, 3 * byzantine.Round}[env.Choose(3)]
	p.letters = []byzantine.Letter{{Attack: false}, {Attack: true}}
	for range env.Choose(lesson.If(p.signed, 3, 2*p.generals)) {
		p.send(env)
	}
	env.SetTimer("plot", env.Rand().Duration(sim.Uniform(time.Millisecond, p.gap)))
}

func (p *plotter) Timer(env sim.Env, name string) {
	p.send(env)
	if byzantine.RoundOf(env) <= byzantine.Traitors+1 {
		env.SetTimer(name, env.Rand().Duration(sim.Uniform(time.Millisecond, p.gap)))
	}
}

func (p *plotter) Receive(_ sim.Env, _ sim.ID, message any) {
	if letter, ok := message.(byzantine.Letter); ok {
		p.letters = append(p.letters, letter)
	}
}

func (p *plotter) send(env sim.Env) {
	to, attack := env.Peers()[env.Choose(len(env.Peers()))], env.Choose(2) == 0
	mayOrder := env.ID() != byzantine.Commander || env.Now() == 0 // the commander's orders arrive in round 1
	switch {
	case p.signed:
		letter := p.letters[env.Choose(len(p.letters))]
		letter.Signers = slices.Clone(letter.Signers)
		for len(letter.Signers) == 0 || env.Choose(2) == 0 {
			letter.Signers = append(letter.Signers, p.traitors[env.Choose(len(p.traitors))])
		}
		env.Send(to, letter)
	case mayOrder && env.Choose(3) > 0:
		env.Send(to, byzantine.Order{Attack: attack})
	default:
		env.Send(to, byzantine.Claim{Attack: attack})
	}
}

func (a army) general(id sim.ID) sim.Node {
	switch {
	case slices.Contains(a.traitors, id):
		return &plotter{army: army{a.generals, a.signed, slices.Clone(a.traitors)}}
	case id == byzantine.Commander:
		return &loyalCommander{signed: a.signed}
	case a.signed:
		return new(Scribe)
	}
	return new(Lieutenant)
}

// obeyAlike requires that all obey the same order, each once and in time.
func (a army) obeyAlike(s simtest.State) error {
	outputs, end := s.Outputs(), lesson.If(a.signed, 3*byzantine.Round, 2*byzantine.Round)
	for i, out := range outputs {
		if out.Value != outputs[0].Value {
			return fmt.Errorf("generals %d and %d obey different orders", outputs[0].Node, out.Node)
		}
		if out.At > end || slices.ContainsFunc(outputs[:i], func(o sim.Out) bool { return o.Node == out.Node }) {
			return fmt.Errorf("general %d decides late or twice", out.Node)
		}
	}
	return nil
}

func (a army) allObey(s simtest.State) error {
	if len(s.Outputs()) != a.generals-len(a.traitors) {
		return fmt.Errorf("not every loyal general has decided")
	}
	return nil
}

func attacks() (list []attack) {
	for _, a := range []army{
		{4, false, []sim.ID{3}}, {5, false, []sim.ID{1}},
		{4, false, []sim.ID{0}}, {5, false, []sim.ID{0}}, {8, false, []sim.ID{0}},
		{4, true, []sim.ID{0, 3}}, {6, true, []sim.ID{0, 2}}, {5, true, []sim.ID{1, 4}},
	} {
		list = append(list, attack{fmt.Sprintf("%+v", a), simtest.Spec{
			Nodes:      a.generals,
			New:        a.general,
			Latency:    sim.Uniform(time.Millisecond, byzantine.Round-time.Millisecond),
			FIFO:       true,
			Invariant:  a.obeyAlike,
			Eventually: a.allObey,
			Duration:   3 * byzantine.Round,
			Timed:      true,
		}})
	}
	return list
}
