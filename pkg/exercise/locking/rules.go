package locking

import (
	"cmp"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise/internal/bft"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// rules say what a validator must never do, and what it must do. The scenes know when a reaction is due.
var rules = []play.Rule{
	{From: "memory", Watch: bft.Watch(judgeMemory), // first, because it explains a breach of the others
		Says: "Once another validator can know of a vote, it binds its sender, even after a restart."},
	{From: "prevote", Watch: bft.Watch(judgePrevote),
		Says: "A validator prevotes at most once per round, and only a proposal for that round from its proposer."},
	{From: "lock", Watch: bft.Watch(judgePrecommit),
		Says: "A validator precommits a value when a quorum has prevoted it in the current round, and never in a round that is over."},
	{From: "lock", Watch: bft.Watch(judgeRelease),
		Says: "A validator is locked on its latest precommit. It prevotes another value only if the proposal proves a quorum from a later round."},
	{From: "decide", Watch: bft.Watch(judgeDecision),
		Says: "A validator outputs Decided only once, when a quorum has precommitted one value in one round."},
	{From: "propose", Watch: bft.Watch(judgeProposal),
		Says: "A validator that is locked proposes that value, with the round and the proof of its latest lock."},

	{From: "prevote", Due: Prevote{},
		Says: "A validator immediately prevotes a proposal from the current round's proposer, if it consents to it and has not prevoted in that round."},
	{From: "lock", Due: Precommit{},
		Says: "A validator precommits a value as soon as a quorum has prevoted it in the current round, whatever it prevoted or was locked on before."},
	{From: "decide", Due: Decided{},
		Says: "A validator outputs Decided as soon as a quorum has precommitted one value in one round, even if that round is over."},
}

func roundOf(a *bft.Act) int { return int(a.At / Length) }

// proposing reports whether the act belongs to the step in which its validator proposes. That step
// may prevote before it sends the proposal.
func proposing(a *bft.Act) bool {
	return a.Cause.Kind == sim.EventTimer && Proposer(roundOf(a)) == a.Node
}

// breaks blames an act that contradicts an earlier vote. If a restart lies between them, the cause
// is the step that sent that vote without saving it.
func breaks(a *bft.Act, vote *sim.Event, kind, format string, args ...any) *play.Problem {
	if vote == nil || vote.Step >= a.Booted {
		return a.Wrong(kind, format, args...)
	}
	return a.Wrong("restart: "+kind, format+" It had restarted in between.", args...).Blame(a.Node, vote.Step)
}

func judgePrevote(a *bft.Act, m Prevote) *play.Problem {
	for e, old := range bft.Said[Prevote](a) {
		if old.Round >= m.Round {
			return breaks(a, e, "prevotes again", "prevoted %s in round %d, although it had already prevoted %s in round %d.", m.Value, m.Round, old.Value, old.Round)
		}
	}
	if m.Round > roundOf(a) {
		return a.Wrong("prevotes early", "sent a prevote for round %d while it was in round %d.", m.Round, roundOf(a))
	}
	if proposalsFor(a, m) == nil && !proposing(a) {
		return a.Wrong("no proposal", "prevoted %q in round %d, although the proposer of that round had not proposed it.", m.Value, m.Round)
	}
	return nil
}

// proposalsFor returns the proposals that a prevote may answer.
func proposalsFor(a *bft.Act, m Prevote) (found []Propose) {
	for e, p := range bft.Heard[Propose](a) {
		if e.Peer == Proposer(m.Round) && m == (Prevote{p.Round, p.Value}) {
			found = append(found, p)
		}
	}
	return found
}

func judgePrecommit(a *bft.Act, m Precommit) *play.Problem {
	if m.Round != roundOf(a) && !a.Repeats() {
		return a.Wrong("precommits in another round", "sent a precommit for round %d while it was in round %d.", m.Round, roundOf(a))
	}
	if n := len(a.Voters(Prevote(m))); n < bft.Quorum {
		return a.Wrong("precommits without quorum", "precommitted %q in round %d, although it had such a prevote from only %d of the validators.", m.Value, m.Round, n)
	}
	return nil
}

// lockOf returns the precommit that binds a validator, and its event. The event is nil if there is
// none, or if the validator has prevoted another value since, when it may give up its lock.
func lockOf(a *bft.Act) (lock Precommit, sent *sim.Event) {
	for e, message := range bft.Said[any](a) {
		if m, ok := message.(Precommit); ok && m.Round > lock.Round {
			lock, sent = m, e
		}
		if m, ok := message.(Prevote); ok && m.Value != lock.Value {
			sent = nil
		}
	}
	return lock, sent
}

// provesSince reports whether a proposal has a quorum for its value from this round or a later
// one, whatever its ValidRound claims. No two values have a quorum in one round.
func provesSince(p Propose, round int) bool {
	return slices.ContainsFunc(p.Votes, func(v Vote) bool { return v.Round >= round && Quorum(p.Votes, v.Round, p.Value) })
}

func judgeRelease(a *bft.Act, m Prevote) *play.Problem {
	lock, sent := lockOf(a)
	if sent == nil || m.Value == lock.Value || proposing(a) {
		return nil
	}
	if slices.ContainsFunc(proposalsFor(a, m), func(p Propose) bool { return provesSince(p, lock.Round) }) {
		return nil
	}
	return breaks(a, sent, "prevotes against its lock", "prevoted %s in round %d without a later quorum for it, although it had locked on %s in round %d.",
		m.Value, m.Round, lock.Value, lock.Round)
}

func judgeDecision(a *bft.Act, m Decided) *play.Problem {
	for e := range bft.Said[Decided](a) {
		if e.Step >= a.Booted {
			return a.Wrong("decides again", "output Decided a second time.")
		}
	}
	most := bft.MostVoters(a, Precommit{roundOf(a), m.Value}, func(p Precommit) bool { return p.Value == m.Value })
	if most < bft.Quorum {
		return a.Wrong("decides without quorum", "decided %q, although it had precommits for that value in one round from only %d of the validators.", m.Value, most)
	}
	return nil
}

// judgeMemory finds an act that contradicts a vote from before a restart.
func judgeMemory(a *bft.Act, message any) (p *play.Problem) {
	switch m := message.(type) {
	case Prevote:
		p = cmp.Or(judgePrevote(a, m), judgeRelease(a, m))
	case Propose:
		p = judgeProposal(a, m)
	}
	if p == nil || p.Cause.Step >= a.Booted {
		return nil
	}
	return p
}

// judgeProposal accepts a later lock than the latest precommit, which a crash may have kept from being sent.
func judgeProposal(a *bft.Act, p Propose) *play.Problem {
	lock, sent := lockOf(a)
	if sent != nil && p.ValidRound < lock.Round {
		return breaks(a, sent, "proposes without its lock", "proposed %q with a ValidRound of %d, although it had locked on %s in round %d.", p.Value, p.ValidRound, lock.Value, lock.Round)
	}
	known := a.Voters(Prevote{p.ValidRound, p.Value})
	genuine := slices.DeleteFunc(slices.Clone(p.Votes), func(v Vote) bool { return !slices.Contains(known, v.From) })
	if p.ValidRound > 0 && !Quorum(genuine, p.ValidRound, p.Value) {
		return breaks(a, sent, "no proof", "proposed %q with a ValidRound of %d, but its Votes lack three such prevotes that it had received.", p.Value, p.ValidRound)
	}
	return nil
}
