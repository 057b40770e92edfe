package tendermint

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Attack says how a process lies. The zero value lies to clients only; the
// fields add to it, and may be combined. Other ways to lie need not know the
// protocol: see sim.Twins, sim.Delay and sim.Silence.
//
// Liars that are Greedy, are each other's Friends and have the same Split vote for
// both sides at once. Each side decides its own value if it forms a quorum together
// with the liars. With 3f + 1 processes, f + 1 liars can do this by splitting the
// others in half, and f liars never can. The liars must know each other, and which
// process is on which side. The sides must also not ask each other too soon what
// they have missed, or they may all decide the same value.
type Attack struct {
	// Split are the processes that get an empty value instead of the real one when
	// this process proposes. Friends get both values.
	Split, Friends sim.Group
	// Silent makes it propose nothing.
	Silent bool
	// Greedy makes it vote at once, in both steps, for every proposal: it has
	// nothing at stake.
	Greedy bool
	// Withhold makes it send each vote for a value to a random half of the
	// processes only, and nil to the others. One process may then lock a value
	// that no other knows to be valid.
	Withhold bool
	// Stale makes it propose the first value that a quorum has prevoted at this
	// height, instead of the latest. The proof is genuine.
	Stale bool
	// Forge makes it propose something new after round 0, and claim that a
	// quorum has prevoted it in the round before.
	Forge bool
}

// On turns a server into a liar. The server's log must be a fresh Replica.
func (a Attack) On(server *consensus.Server) sim.Node {
	l := &liar{a: a, r: server.Log.(*Replica)}
	l.Node = sim.Mutate(server, l.lie)
	return l
}

// liar is a process that lies, around a correct one.
type liar struct {
	sim.Node
	r         *Replica
	a         Attack
	supported []vote
}

// Receive lets the correct process see everything, and votes for proposals.
func (l *liar) Receive(env sim.Env, from sim.ID, message any) {
	l.Node.Receive(env, from, message)
	if p, ok := message.(Proposal); ok {
		l.support(env, p)
	}
}

// lie is what the process says in place of a message.
func (l *liar) lie(env sim.Env, to sim.ID, message any) any {
	switch m := message.(type) {
	case Proposal:
		return l.propose(env, to, m)
	case Prevote:
		m.ID = l.toward(env, m.ID)
		return m.Signed(env)
	case Precommit:
		m.ID = l.toward(env, m.ID)
		return m.Signed(env)
	case consensus.Reply:
		m.Answer = consensus.Value{Value: -1}
		return m
	}
	return message
}

// toward is what the process votes for toward one of the others.
func (l *liar) toward(env sim.Env, id consensus.Digest) consensus.Digest {
	if l.a.Withhold && env.Rand().IntN(2) == 0 {
		return Nil
	}
	return id
}

func (l *liar) propose(env sim.Env, to sim.ID, p Proposal) any {
	if l.a.Silent {
		return nil
	}
	other := p
	other.Value, other.ValidRound, other.Prevotes = Block{}, -1, nil
	if l.a.Forge && p.Round > 0 {
		other.ValidRound = p.Round - 1
		p = other
	}
	if old, found := l.r.first(p); found && l.a.Stale {
		p, other = old, old
	}
	p, other = p.Signed(env), other.Signed(env)
	l.support(env, p)
	if len(l.a.Split) > 0 {
		l.support(env, other)
	}
	switch {
	case slices.Contains(l.a.Friends, to):
		env.Send(to, other)
	case slices.Contains(l.a.Split, to):
		return other
	}
	return p
}

// first is the proposal with the value that a quorum has prevoted first.
func (r *Replica) first(p Proposal) (old Proposal, found bool) {
	for _, in := range r.now.rounds {
		for _, old := range in.proposals {
			if in.number < p.Round && in.prevotes.of(old.id) >= r.c.Quorum {
				p.Value, p.ValidRound, p.Prevotes = old.Value, in.number, in.prevotes.votesFor(old.id)
				return p, true
			}
		}
	}
	return p, false
}

// support votes for a proposal, in both steps, if it has not yet.
func (l *liar) support(env sim.Env, p Proposal) {
	v := vote{p.Height, p.Round, p.Value.ID()}
	if !l.a.Greedy || slices.Contains(l.supported, v) {
		return
	}
	l.supported = append(l.supported, v)
	for _, to := range env.Peers() {
		id := l.toward(env, v.id)
		env.Send(to, Prevote{Height: v.height, Round: v.round, ID: id}.Signed(env))
		env.Send(to, Precommit{Height: v.height, Round: v.round, ID: id}.Signed(env))
	}
}
