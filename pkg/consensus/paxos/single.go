package paxos

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// The messages of PMS §2.2 and §2.3.
type (
	// Prepare asks for a promise.
	Prepare struct{ Number Ballot }
	// Promise is a promise never to accept a proposal with a lower number. Accepted
	// is the highest-numbered proposal that the acceptor has accepted; its Number is
	// zero if there is none.
	Promise struct {
		Number   Ballot
		Accepted Proposal
	}
	// Proposal is a value with a number.
	Proposal struct {
		Number Ballot
		Value  any
	}
	// Accept asks an acceptor to accept a proposal; Accepted says that it has.
	Accept   struct{ Proposal Proposal }
	Accepted struct{ Proposal Proposal }
	// Refuse tells a proposer that the acceptor has promised a higher number,
	// so that it need not go on (PMS §2.3).
	Refuse struct{ Promised Ballot }
	// Chosen says which value is chosen. A process outputs it, too.
	Chosen struct{ Value any }
	// Propose, from outside or from a client, asks a process to get a value
	// chosen.
	Propose struct{ Value any }
)

// SingleConfig configures a Single.
type SingleConfig struct {
	// Value is what the process proposes of its own accord. Nil: it waits for
	// a Propose.
	Value any
	// First is how long it waits before it does so. Zero: it does so at once.
	First time.Duration
	// Retry is the distribution of the time that a proposer waits for a value to be
	// chosen before it tries again with a higher number. A constant makes proposers
	// duel (PMS §2.4). Zero: uniform from 100 to 300 ms.
	Retry sim.Law
	// Mutant is a known mistake to make. Zero: none.
	Mutant Mutant
}

// Single is one process of single-decree Paxos: proposer, acceptor and learner
// in one. The proposer is the distinguished learner of its own proposals
// (PMS §2.3) and tells the others.
type Single struct {
	c     SingleConfig
	rules rules
	n     int

	// The acceptor.
	promised Ballot
	accepted Proposal

	// The proposer.
	value    any // what it wants chosen
	clients  []sim.ID
	attempts int                                    // since it booted
	number   Ballot                                 // of the present attempt; zero: none
	seen     uint64                                 // the highest number heard of
	promises []sim.ID                               // who has promised number
	reported []Proposal                             // by the same index: what they had accepted
	proposal Proposal                               // what it asks all to accept; zero: nothing yet
	pick     func(reported []Proposal, own any) any // P2c

	// The learner.
	heard  []vote // the latest acceptance of each acceptor
	chosen bool
	choice any
}

// vote says that an acceptor has accepted the proposal of a number.
type vote struct {
	by     sim.ID
	number Ballot
}

// memory is what an acceptor keeps on disk.
type memory struct {
	Promised Ballot
	Accepted Proposal
}

// NewSingle makes a process.
func NewSingle(c SingleConfig) *Single {
	if c.Retry.Kind == sim.LawConstant && c.Retry.A == 0 {
		c.Retry = sim.Uniform(100*time.Millisecond, 300*time.Millisecond)
	}
	s := &Single{c: c, rules: c.Mutant.rules(), value: c.Value}
	s.pick = s.highest
	return s
}

// Start reads the acceptor's memory from the disk.
func (s *Single) Start(env sim.Env) {
	s.n = len(env.Peers()) + 1
	var m memory
	if env.Disk().Get("acceptor", &m) {
		s.promised, s.accepted = m.Promised, m.Accepted
	}
	s.seen = s.promised.Number
	if s.value != nil {
		env.SetTimer("propose", s.c.First)
	}
}

// Timer begins an attempt.
func (s *Single) Timer(env sim.Env, _ string) {
	if !s.chosen {
		s.prepare(env)
	}
}

// Receive takes the messages of the protocol, and a Propose.
func (s *Single) Receive(env sim.Env, from sim.ID, message any) {
	switch m := message.(type) {
	case Propose:
		s.propose(env, from, m)
	case Prepare:
		s.onPrepare(env, from, m)
	case Promise:
		s.onPromise(env, from, m)
	case Accept:
		s.onAccept(env, from, m)
	case Accepted:
		s.onAccepted(env, from, m)
	case Refuse:
		s.seen = max(s.seen, m.Promised.Number)
	case Chosen:
		s.learn(env, m.Value)
	}
}

// Attempts is how many numbers the proposer has tried since it booted.
func (s *Single) Attempts() int { return s.attempts }

func (s *Single) propose(env sim.Env, from sim.ID, m Propose) {
	if from != sim.Outside && !slices.Contains(s.clients, from) {
		s.clients = append(s.clients, from)
	}
	switch {
	case s.chosen:
		env.Send(from, Chosen{s.choice})
	case s.value == nil:
		s.value = m.Value
		s.prepare(env)
	}
}

// prepare is phase 1 (a): the proposer sends all acceptors a number higher than any
// that it has seen. Its own acceptor comes first, so that the number is on disk and
// is never used again.
func (s *Single) prepare(env sim.Env) {
	s.seen++
	s.attempts++
	s.number = Ballot{s.seen, env.ID()}
	s.promises, s.reported, s.proposal = nil, nil, Proposal{}
	env.SetTimer("propose", env.Rand().Duration(s.c.Retry))
	ask := Prepare{s.number}
	s.onPrepare(env, env.ID(), ask)
	sim.Broadcast(env, ask)
}

// onPrepare is phase 1 (b).
func (s *Single) onPrepare(env sim.Env, from sim.ID, m Prepare) {
	if m.Number.Less(s.promised) {
		s.reply(env, from, Refuse{s.promised})
		return
	}
	if s.promised = m.Number; s.rules.mustStore(m.Number) {
		s.store(env)
	}
	s.seen = max(s.seen, m.Number.Number)
	s.reply(env, from, Promise{m.Number, s.accepted})
}

// onPromise is phase 2 (a): once a majority has promised, the proposer asks all
// to accept the value of the highest-numbered proposal that the promises
// report, and its own value only if there is none. This rule, P2c, preserves
// what is chosen.
func (s *Single) onPromise(env sim.Env, from sim.ID, m Promise) {
	if m.Number != s.number || s.proposal.Number != (Ballot{}) || slices.Contains(s.promises, from) {
		return
	}
	s.promises, s.reported = append(s.promises, from), append(s.reported, m.Accepted)
	if len(s.promises) < s.rules.quorum(s.n) {
		return
	}
	s.proposal = Proposal{s.number, s.pick(s.reported, s.value)}
	ask := Accept{s.proposal}
	sim.Broadcast(env, ask)
	s.onAccept(env, env.ID(), ask)
}

// highest is the value of the highest-numbered proposal that was reported, or the
// proposer's own if there is none.
func (s *Single) highest(reported []Proposal, own any) any {
	best := Proposal{Value: own}
	for _, p := range reported {
		if s.rules.supersedes(p.Number, best.Number) {
			best = p
		}
	}
	return best.Value
}

// onAccept is phase 2 (b).
func (s *Single) onAccept(env sim.Env, from sim.ID, m Accept) {
	if !s.rules.accepts(m.Proposal.Number, s.promised) {
		s.reply(env, from, Refuse{s.promised})
		return
	}
	s.promised, s.accepted = m.Proposal.Number, m.Proposal
	s.seen = max(s.seen, s.promised.Number)
	if s.rules.mustStore(s.accepted) {
		s.store(env)
	}
	s.reply(env, from, Accepted(m))
}

// onAccepted is the learner of PMS §2.3: a value is chosen once a majority has
// accepted one proposal, that is, one number.
func (s *Single) onAccepted(env sim.Env, from sim.ID, m Accepted) {
	if s.chosen {
		return
	}
	s.heard = slices.DeleteFunc(s.heard, func(v vote) bool { return v.by == from && !m.Proposal.Number.Less(v.number) })
	s.heard = append(s.heard, vote{from, m.Proposal.Number})
	count := 0
	for _, v := range s.heard {
		if s.rules.sameProposal(v.number, m.Proposal.Number) {
			count++
		}
	}
	if count >= s.rules.quorum(s.n) {
		s.learn(env, m.Proposal.Value)
		sim.Broadcast(env, Chosen{s.choice})
	}
}

// sameProposal says whether acceptances of two numbers count together: a majority
// must accept one proposal, not only one value.
func sameProposal(a, b Ballot) bool { return a == b }

func (s *Single) learn(env sim.Env, value any) {
	if s.chosen {
		return
	}
	s.chosen, s.choice = true, value
	env.CancelTimer("propose")
	env.Output(Chosen{value})
	for _, client := range s.clients {
		env.Send(client, Chosen{value})
	}
}

func (s *Single) store(env sim.Env) {
	env.Disk().Put("acceptor", memory{s.promised, s.accepted})
	s.rules.sync(env.Disk())
}

func (s *Single) reply(env sim.Env, to sim.ID, message any) {
	if to == env.ID() {
		s.Receive(env, to, message)
		return
	}
	env.Send(to, message)
}
