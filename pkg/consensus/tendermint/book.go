package tendermint

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/sim"
)

// book is the message log of one height, by rounds in order.
type book struct{ rounds []*round }

// round is what was heard of one.
type round struct {
	number               int
	proposals            []proposal // more than one: its proposer equivocates
	prevotes, precommits tally
	speakers             []sim.ID // who has sent anything
}

type proposal struct {
	Proposal
	id consensus.Digest
}

// tally counts votes. A process counts once for each value that it votes for.
//
// Invariant: counts has each ID of votes once, with how many of them have it.
type tally struct {
	votes  []Prevote
	counts []count
	voters int // how many processes have voted
}

// count is how many have voted for a value.
type count struct {
	id    consensus.Digest
	votes int
}

// at is the round of that number.
func (b *book) at(number int) *round {
	i, found := slices.BinarySearchFunc(b.rounds, number, func(r *round, number int) int { return r.number - number })
	if !found {
		b.rounds = slices.Insert(b.rounds, i, &round{number: number})
	}
	return b.rounds[i]
}

// of is how many votes a value has.
func (t *tally) of(id consensus.Digest) int {
	for _, c := range t.counts {
		if c.id == id {
			return c.votes
		}
	}
	return 0
}

func (t *tally) add(v Prevote) {
	t.votes = append(t.votes, v)
	for i := range t.counts {
		if t.counts[i].id == v.ID {
			t.counts[i].votes++
			return
		}
	}
	t.counts = append(t.counts, count{v.ID, 1})
}

func (t *tally) votesFor(id consensus.Digest) []Prevote { return collect[Prevote](t, id) }

func (t *tally) commit(id consensus.Digest) []Precommit { return collect[Precommit](t, id) }

// collect returns the votes for a value.
func collect[V Prevote | Precommit](t *tally, id consensus.Digest) (list []V) {
	list = slices.Grow(list, t.of(id))
	for _, v := range t.votes {
		if v.ID == id {
			list = append(list, V(v))
		}
	}
	return list
}

// hear takes a proposal or vote, and applies the rules.
func (r *Replica) hear(env sim.Env, message any) {
	if p, ok := message.(Proposal); ok {
		for _, v := range p.Prevotes {
			r.enter(env, v)
		}
	}
	if r.enter(env, message) {
		r.upon(env)
	}
}

// enter puts a message into the book, if it is new, of this height or the next,
// and signed by a process that may send it.
func (r *Replica) enter(env sim.Env, message any) bool {
	switch m := message.(type) {
	case Proposal:
		if in := r.roundOf(m.Height, m.Round); in != nil {
			return r.addProposal(env, in, m)
		}
	case Prevote:
		if in := r.roundOf(m.Height, m.Round); in != nil {
			return r.addVote(env, in, &in.prevotes, m, message)
		}
	case Precommit:
		if in := r.roundOf(m.Height, m.Round); in != nil {
			return r.addVote(env, in, &in.precommits, Prevote(m), message)
		}
	}
	return false
}

// roundOf is the round that a message belongs to. Nil: the message is ignored.
func (r *Replica) roundOf(height uint64, round int) *round {
	switch {
	case round < 0:
		return nil
	case height == r.Height:
		return r.now.at(round)
	case height == r.Height+1:
		return r.next.at(round)
	}
	return nil
}

func (r *Replica) addProposal(env sim.Env, in *round, m Proposal) bool {
	p := proposal{m, m.Value.ID()}
	known := slices.ContainsFunc(in.proposals, func(old proposal) bool { return old.id == p.id && old.ValidRound == p.ValidRound })
	if known || m.Signature.Signer() != Proposer(m.Height, m.Round, r.n) || !genuine(m) {
		return false
	}
	if len(in.proposals) > 0 {
		r.accuse(env, in.proposals[0].Proposal, m)
	}
	in.proposals = append(in.proposals, p)
	r.recordSpeaker(in, m.Signature.Signer(), m)
	return true
}

// addVote enters a vote in the tally that it belongs to.
func (r *Replica) addVote(env sim.Env, in *round, votes *tally, v Prevote, message any) bool {
	var other *Prevote
	for i := range votes.votes {
		if old := &votes.votes[i]; old.Signature.Signer() == v.Signature.Signer() {
			if other = old; r.rules.isRepeated(*old, v) {
				return false
			}
		}
	}
	if int(v.Signature.Signer()) >= r.n || !genuine(message) { // clients can sign, too
		return false
	}
	if votes.votes == nil {
		votes.votes = make([]Prevote, 0, r.n)
	}
	if other == nil {
		votes.voters++
	} else if other.ID != v.ID {
		r.accuse(env, asSaid(*other, message), message)
	}
	votes.add(v)
	r.recordSpeaker(in, v.Signature.Signer(), message)
	return true
}

// isRepeated says whether a process votes for the same value again: that counts
// once.
func isRepeated(old, v Prevote) bool { return old.ID == v.ID }

// asSaid is a tally's vote as the kind of message that it was.
func asSaid(v Prevote, like any) any {
	if _, ok := like.(Precommit); ok {
		return Precommit(v)
	}
	return v
}

// recordSpeaker notes that a process has sent something in a round.
func (r *Replica) recordSpeaker(in *round, who sim.ID, message any) {
	if !slices.Contains(in.speakers, who) {
		in.speakers = append(in.speakers, who)
	}
	if r.c.Archive {
		r.archive = append(r.archive, said(message))
	}
}

// accuse outputs the evidence against a process that has signed two messages of
// one kind for the same height and round, once for each process.
func (r *Replica) accuse(env sim.Env, first, second any) {
	a, b := said(first), said(second)
	if culprit := a.Signature.Signer(); !slices.Contains(r.accused, culprit) {
		r.accused = append(r.accused, culprit)
		env.Output(consensus.Evidence{Culprit: culprit, First: a, Second: b, Why: utteranceOf(a).twice()})
	}
}
