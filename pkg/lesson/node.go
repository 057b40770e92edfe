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

// Without names the one rule that a node leaves out. The zero value leaves out none. Embed it in a
// node, and name the node's rules with [Without.Require]:
//
//	type Voter struct{ lesson.Without; VotedFor sim.ID }
//
//	if v.Require(env, "vote once per term", v.VotedFor == Nobody) { … }
//
// A search with simtest tells where the rule is broken, and fails if no run reaches a rule of that name.
type Without string

// Require returns whether a rule holds. If it is the rule that is left out, Require returns true
// instead, and notes any breach in the trace. Call it last in a condition, or it may note a breach
// that has no effect.
func (w Without) Require(env sim.Env, rule string, holds bool) bool {
	if w == "" || string(w) != rule {
		return holds
	}
	tellSearch(env, rule, holds)
	if !holds {
		env.Note("breaks the rule %q", rule)
	}
	return true
}

// tellSearch finds the Env of package simtest below any wrappers, if there is one.
func tellSearch(env sim.Env, rule string, holds bool) {
	for {
		switch e := env.(type) {
		case interface{ ReachRule(string, bool) }:
			e.ReachRule(rule, holds)
			return
		case interface{ Unwrap() sim.Env }:
			env = e.Unwrap()
		default:
			return
		}
	}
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
