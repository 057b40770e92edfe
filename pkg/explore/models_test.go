package explore_test

import (
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

type (
	Vote     struct{}
	Reply    struct{ No bool }
	Decision struct{ Commit bool }
	Name     int
)

// committee commits in two phases. Process 0 coordinates; the last one may refuse.
type committee struct {
	refuses bool
	yes     senders
	decided bool
}

func (c *committee) Timer(sim.Env, string) {}

func (c *committee) Start(env sim.Env) {
	if env.ID() == 0 {
		sim.Broadcast(env, Vote{})
	}
}

func (c *committee) Receive(env sim.Env, from sim.ID, message any) {
	switch m := message.(type) {
	case Vote:
		env.Send(0, Reply{c.refuses && int(env.ID()) == len(env.Peers())})
	case Reply:
		if !c.decided && (m.No || c.yes.add(from) == len(env.Peers())) {
			c.decided = true
			env.Output(!m.No)
			sim.Broadcast(env, Decision{!m.No})
		}
	case Decision:
		env.Output(m.Commit)
	}
}

// candidate asks for votes when its timer fires. Each process has one vote.
type candidate struct {
	votes senders
	voted bool
}

func (c *candidate) Start(env sim.Env) { env.SetTimer("stand", time.Second) }

func (c *candidate) Timer(env sim.Env, _ string) {
	if !c.voted {
		c.voted = true
		c.votes.add(env.ID())
		sim.Broadcast(env, Vote{})
	}
}

func (c *candidate) Receive(env sim.Env, from sim.ID, message any) {
	switch message.(type) {
	case Vote:
		if !c.voted {
			c.voted = true
			env.Send(from, Reply{})
		}
	case Reply:
		if c.votes.add(from) == (len(env.Peers())+1)/2+1 {
			env.Output(env.ID())
		}
	}
}

// link is a process in the ring of Chang and Roberts (1979): it passes on greater
// names than its own.
type link struct{ name Name }

func (l *link) next(env sim.Env) sim.ID { return env.Peers()[0] }
func (l *link) Timer(sim.Env, string)   {}

func (l *link) Start(env sim.Env) {
	l.name = Name(int(env.ID()) * 5 % (len(env.Peers()) + 1))
	env.Send(l.next(env), l.name)
}

func (l *link) Receive(env sim.Env, _ sim.ID, message any) {
	switch name := message.(Name); {
	case name > l.name:
		env.Send(l.next(env), name)
	case name == l.name:
		env.Output(name)
	}
}
