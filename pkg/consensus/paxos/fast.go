package paxos

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Suggest is a value on its way from a proposer straight to the acceptors.
// Voted says what an acceptor accepted in the fast round; it goes to every
// learner.
type (
	Suggest struct{ Value any }
	Voted   struct{ Value any }
)

func init() { sim.Messages(Suggest{}, Voted{}) }

// FastQuorum is how many of n acceptors a fast quorum needs if a classic one
// is a majority: any two fast quorums and a classic one must have an acceptor
// in common (Lamport 2006, §3.1).
func FastQuorum(n int) int { return (2*n-Majority(n))/2 + 1 }

// FastConfig configures a Fast.
type FastConfig struct {
	// Suggest is a value that the process itself suggests. Nil: none.
	Suggest any
	// Retry is the distribution of the time that a process waits, after voting, for
	// a value to be chosen before it runs a classic round. Zero: uniform from 150 to
	// 300 ms.
	Retry sim.Law
	// Recover makes the coordinator, process 0, run a classic round as soon as
	// the votes that it has say that no value can get a fast quorum
	// (coordinated recovery, §3.2).
	Recover bool
	// Quorum is the size of a fast quorum. Zero: FastQuorum. Less is a mistake.
	Quorum int
}

// fastRound is the number of the fast round. Every classic round has a higher
// number. Its phase 1 and its "any" message count as done at boot (§2.2.3, §3.1).
var fastRound = Ballot{Number: 1, Node: -1}

// Fast is one process of Fast Paxos: acceptor, learner and, in classic rounds,
// coordinator in one. Classic rounds are those of Single.
type Fast struct {
	c      FastConfig
	single *Single

	votes []sim.ID // of the fast round, in order of arrival,
	cast  []any    // and what they were for
	vote  any      // its own since it booted
}

// Vote is what the process has voted for in the fast round since it booted;
// nil: nothing.
func (f *Fast) Vote() any { return f.vote }

// NewFast makes a process.
func NewFast(c FastConfig) *Fast {
	if c.Retry.Kind == sim.LawConstant && c.Retry.A == 0 {
		c.Retry = sim.Uniform(150*time.Millisecond, 300*time.Millisecond)
	}
	f := &Fast{c: c, single: NewSingle(SingleConfig{Retry: c.Retry})}
	f.single.pick = f.pick
	return f
}

// Start reads the disk, and suggests.
func (f *Fast) Start(env sim.Env) {
	f.single.Start(env)
	if f.single.promised.Less(fastRound) {
		f.single.promised, f.single.seen = fastRound, fastRound.Number
	}
	if f.single.accepted.Number != (Ballot{}) {
		f.retry(env)
	}
	if f.c.Suggest != nil {
		sim.Broadcast(env, Suggest{f.c.Suggest})
		f.onSuggest(env, f.c.Suggest)
	}
}

// Timer runs a classic round if no value is chosen yet.
func (f *Fast) Timer(env sim.Env, name string) { f.single.Timer(env, name) }

// Receive takes suggestions and votes of the fast round; the rest is classic.
func (f *Fast) Receive(env sim.Env, from sim.ID, message any) {
	switch m := message.(type) {
	case Suggest:
		f.onSuggest(env, m.Value)
	case Voted:
		f.count(env, from, m.Value)
	default:
		f.single.Receive(env, from, message)
	}
}

// onSuggest accepts the first suggestion that arrives in the fast round, unless the
// acceptor has promised a higher round (phase 2b, §2.2.2).
func (f *Fast) onSuggest(env sim.Env, value any) {
	s := f.single
	if s.value == nil {
		s.value = value
	}
	if s.promised != fastRound || s.accepted.Number == fastRound {
		return
	}
	s.accepted, f.vote = Proposal{fastRound, value}, value
	s.store(env)
	f.retry(env)
	sim.Broadcast(env, Voted{value})
	f.count(env, env.ID(), value)
}

func (f *Fast) retry(env sim.Env) {
	if !f.single.chosen {
		env.SetTimer("propose", env.Rand().Duration(f.c.Retry))
	}
}

func (f *Fast) quorum() int {
	if f.c.Quorum > 0 {
		return f.c.Quorum
	}
	return FastQuorum(f.single.n)
}

// count learns a value once a fast quorum has voted for it. A coordinator that sees
// that no value can still reach a fast quorum begins a classic round.
func (f *Fast) count(env sim.Env, from sim.ID, value any) {
	if f.single.chosen || slices.Contains(f.votes, from) {
		return
	}
	f.votes, f.cast = append(f.votes, from), append(f.cast, value)
	most := 0
	for _, v := range f.cast {
		most = max(most, number(f.cast, v))
	}
	missing := f.single.n - len(f.votes)
	switch {
	case number(f.cast, value) >= f.quorum():
		f.single.learn(env, value)
	case f.c.Recover && env.ID() == 0 && most+missing < f.quorum() && f.single.promised.Less(recoveryRound):
		f.recover(env)
	}
}

// recoveryRound follows the fast round: no ballot is in between.
var recoveryRound = Ballot{Number: fastRound.Number + 1}

// recover is coordinated recovery (§3.2): a vote of the fast round counts as
// the phase 1b message of the next round, since no process can have voted in
// between. So the phase 2a of that round can begin at once.
func (f *Fast) recover(env sim.Env) {
	s := f.single
	s.seen, s.number, s.promised = max(s.seen, recoveryRound.Number), recoveryRound, recoveryRound
	s.store(env)
	f.retry(env)
	s.promises, s.reported = nil, nil
	s.proposal = Proposal{recoveryRound, f.mostVoted()}
	ask := Accept{s.proposal}
	sim.Broadcast(env, ask)
	s.onAccept(env, env.ID(), ask)
}

// mostVoted returns the value with the most votes; in a tie, the first.
func (f *Fast) mostVoted() (value any) {
	most := 0
	for _, v := range f.cast {
		if k := number(f.cast, v); k > most {
			value, most = v, k
		}
	}
	return value
}

// pick chooses what a classic round may propose, given what a classic quorum has
// accepted (§2.2.3). If the highest round reported is a classic one, it picks that
// round's value. If it is the fast round, it picks the value that a fast quorum may
// have chosen; there is at most one. Otherwise any value will do.
func (f *Fast) pick(accepted []Proposal, own any) any {
	var highest Proposal
	var votes []any
	for _, p := range accepted {
		if highest.Number.Less(p.Number) {
			highest = p
		}
		if p.Number == fastRound {
			votes = append(votes, p.Value)
		}
	}
	switch highest.Number {
	case Ballot{}:
		return own
	case fastRound:
		unheard := f.single.n - len(accepted)
		for _, v := range votes {
			if number(votes, v)+unheard >= f.quorum() {
				return v
			}
		}
		return votes[0]
	}
	return highest.Value
}

// number counts a value.
func number(values []any, v any) (n int) {
	for _, w := range values {
		if w == v {
			n++
		}
	}
	return n
}
