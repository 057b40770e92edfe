// Package flp is the adversary of Fischer, Lynch and Paterson (1985): it keeps
// a deterministic consensus protocol undecided for ever, although no process
// crashes and every message arrives.
//
// A [Configuration] is bivalent if both decisions can still be reached. An
// [Adversary] goes from one bivalent configuration to the next, as in the proof of
// Theorem 1: it delivers the message that has waited longest, after as many other
// messages as it takes to keep both decisions possible. It does not guess that both
// are possible: it has found a schedule that leads to each.
//
//	a := flp.Against(newProcess)
//	world, err := sim.New(config, a.Node) // Timing: sim.Asynchronous
//	err = world.Oppose(a.Deliver)
//	world.Run(time.Second) // no process decides
package flp

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Process is one whose future can be tried out. What it outputs is its
// decision. It reacts to messages alone: the paper's processes have no clocks.
type Process interface {
	sim.Node
	// Copy is a process in the same state that shares no memory with this one.
	Copy() sim.Node
}

// Adversary delivers the messages of one world.
type Adversary struct {
	// Stages counts the stages of the proof: in each, the oldest message arrives.
	Stages int
	// Longest is how many messages had to arrive before the oldest one, at most,
	// for both decisions to stay possible.
	Longest int
	// Waited is how many events a message was under way at most.
	Waited uint64
	// Lost says that both were possible no more, as far as it can see. From then
	// on the oldest message comes next. A deterministic protocol gets there only
	// if it begins there, with inputs that fix the decision; see Bivalent. A
	// randomised one gets there when the coins fall so.
	Lost bool

	create  func(sim.ID) Process
	live    []Process
	sent    map[link]uint64
	plan    []sim.MessageName // what arrives next
	tries   int               // plans looked at in this stage
	futures []Future
}

type link struct{ from, to sim.ID }

// Against is an adversary for a world of these processes, in which a process's
// messages to itself arrive at once (without sim.Timing.ToSelf).
func Against(create func(sim.ID) Process) *Adversary {
	return &Adversary{create: create, sent: map[link]uint64{}}
}

// Node makes a process of the world, and keeps an eye on it.
func (a *Adversary) Node(id sim.ID) sim.Node {
	p := a.create(id)
	a.live = append(a.live[:id], p)
	return p
}

// Futures are two schedules that lead from here to different decisions, if the
// adversary has not Lost.
func (a *Adversary) Futures() []Future {
	var futures []Future
	for _, f := range a.futures {
		futures = append(futures, Future{f.Decision, slices.Concat(a.plan, f.Schedule)})
	}
	return futures
}

// Deliver is the sim.Adversary.
func (a *Adversary) Deliver(pending []sim.Pending) int {
	for _, p := range pending {
		l := link{p.Message.From, p.Message.To}
		a.sent[l] = max(a.sent[l], p.Message.N)
	}
	if len(a.plan) == 0 || find(pending, a.plan[0]) < 0 {
		a.plan = a.stage(a.configuration(pending))
	}
	next := find(pending, a.plan[0])
	a.plan, a.Waited = a.plan[1:], max(a.Waited, pending[next].Waited)
	return next
}

func find(pending []sim.Pending, name sim.MessageName) int {
	return slices.IndexFunc(pending, func(p sim.Pending) bool { return p.Message == name })
}

// configuration is the world as it is.
func (a *Adversary) configuration(pending []sim.Pending) *Configuration {
	c := newConfiguration(a.live)
	for _, p := range pending {
		c.buffer = append(c.buffer, Message{p.Message, p.Value})
	}
	for l, n := range a.sent {
		c.sent[int(l.from)*len(a.live)+int(l.to)] = n
	}
	return c
}

// stage plans the arrival of the oldest message e: Lemma 3 says that there is a
// schedule without e after which e leads to a bivalent configuration.
func (a *Adversary) stage(c *Configuration) []sim.MessageName {
	e := c.buffer[0].Name
	if a.Lost = a.Lost || len(c.Futures(a.futures)) < 2; a.Lost {
		a.futures = nil
		return []sim.MessageName{e}
	}
	a.Stages++
	a.tries = 0
	for length := range farthest + 1 {
		if plan := a.detour(c, e, nil, length); plan != nil {
			a.Longest = max(a.Longest, length)
			return plan
		}
	}
	a.Lost = true
	return []sim.MessageName{e}
}

// How many messages are let pass before the oldest at most, and how many plans
// are looked at. Where the decision is open, a few dozen are enough.
const (
	farthest = 4
	most     = 300
)

// detour looks for a schedule of that many messages before e. By Lemma 1, events
// of different processes can change places: if e does not do now, it will not do
// after events of other processes only, so the last one before it must be an
// event of its own.
func (a *Adversary) detour(c *Configuration, e sim.MessageName, before []sim.MessageName, more int) []sim.MessageName {
	if a.tries == most {
		return nil
	}
	if more == 0 {
		a.tries++
		after := c.fork(nil)
		after.deliver(e)
		if futures := after.Futures(a.futures); len(futures) > 1 {
			a.futures = futures
			return append(slices.Clip(before), e)
		}
		return nil
	}
	for _, m := range c.buffer {
		if m.Name == e || more == 1 && m.Name.To != e.To {
			continue
		}
		next := c.fork(nil)
		next.deliver(m.Name)
		if plan := a.detour(next, e, append(slices.Clip(before), m.Name), more-1); plan != nil {
			return plan
		}
	}
	return nil
}
