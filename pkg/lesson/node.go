package lesson

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/sim"
)

// This file has the helpers for nodes, which graded code may use too. The sandbox compiles it
// without the rest of the package.

// Idle is a node that does nothing. A node that embeds it needs only the methods that it uses.
type Idle struct{}

// Start does nothing.
func (Idle) Start(sim.Env) {}

// Receive does nothing. An exercise's check that then fails says that the method is missing.
func (Idle) Receive(env sim.Env, _ sim.ID, _ any) {
	if check, ok := env.(interface{ NoReceive() }); ok {
		check.NoReceive()
	}
}

// Timer does nothing.
func (Idle) Timer(sim.Env, string) {}

// If returns yes if the condition holds, and no otherwise.
func If[T any](condition bool, yes, no T) T {
	if condition {
		return yes
	}
	return no
}

// SendAll sends a message to every server, including the sender. A node can then count
// its own vote like any other.
func SendAll(env sim.Env, message any) {
	sim.Broadcast(env, message)
	env.Send(env.ID(), message)
}

// Tally counts votes. A vote is any comparable value, usually the message itself. A node
// that casts the same vote twice counts once. The zero value is an empty tally.
type Tally struct {
	voters map[any][]sim.ID
}

// Add records a vote, and returns how many different nodes have cast it.
func (t *Tally) Add(vote any, from sim.ID) int {
	if t.voters == nil {
		t.voters = map[any][]sim.ID{}
	}
	if !slices.Contains(t.voters[vote], from) {
		t.voters[vote] = append(t.voters[vote], from)
	}
	return t.Count(vote)
}

// Count returns how many different nodes have cast a vote.
func (t *Tally) Count(vote any) int { return len(t.voters[vote]) }
