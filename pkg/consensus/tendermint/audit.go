package tendermint

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Archive returns every proposal and vote that the process has received or signed,
// if Config.Archive is set. A crash loses at most those that came after its last
// vote.
func (r *Replica) Archive() []consensus.Statement { return r.archive }

// Audit compares what correct processes have heard. It convicts each process
// that has signed two different messages of one kind for the same height and
// round, once and in order of their IDs. No correct process does that, whatever
// is missing from the archives. The quorum has no effect: see Suspects.
func Audit(quorum int, archives ...[]consensus.Statement) []consensus.Evidence {
	return newTrial(quorum, archives).list((*trial).contradiction)
}

// Suspects lists the processes that seem to have voted against their locks, once
// each and in order of their IDs. A suspect precommitted one value and later
// prevoted another, although no quorum is known to have prevoted the second value in
// between. This is not proof, since those prevotes may be missing from the archives.
// So a suspect must be asked for its own archive. Once that is included, a correct
// process is no longer a suspect.
//
// If two correct processes have decided differently, there were two quorums. Every
// process that was in both is either convicted by Audit or a suspect. With
// n = 3f + 1 these are at least f + 1 processes, unless a whole quorum lies.
func Suspects(quorum int, archives ...[]consensus.Statement) []consensus.Evidence {
	return newTrial(quorum, archives).list((*trial).brokenLock)
}

// list returns, for each process, the first pair of its messages that breaks a rule.
// The rule returns the reason, or nothing. The first message of a pair is never from
// a later round than the second.
func (t *trial) list(rule func(t *trial, a, b utterance) string) (found []consensus.Evidence) {
	for i, a := range t.said {
		listed := len(found) > 0 && found[len(found)-1].Culprit == a.signer
		for j := i + 1; j < len(t.said) && !listed && t.said[j].signer == a.signer && t.said[j].height == a.height; j++ {
			if why := rule(t, a, t.said[j]); why != "" {
				found = append(found, consensus.Evidence{Culprit: a.signer, First: a.statement, Second: t.said[j].statement, Why: why})
				listed = true
			}
		}
	}
	return found
}

// utterance is a signed message.
type utterance struct {
	what
	statement consensus.Statement
}

// what is the part of a message that counts. The kind is the step in which it
// is sent.
type what struct {
	vote
	signer sim.ID
	kind   Step
	vr     int
}

// trial has the messages that are compared.
type trial struct {
	quorum   int
	said     []utterance // without repetition: by signer, height, round and kind
	prevoted map[vote]int
}

func newTrial(quorum int, archives [][]consensus.Statement) *trial {
	t, heard := &trial{quorum: quorum, prevoted: map[vote]int{}}, map[what]bool{}
	for _, archive := range archives {
		for _, s := range archive {
			u := utteranceOf(s)
			if heard[u.what] || !sim.Verify(u.signer, s.Content, s.Signature) {
				continue
			}
			heard[u.what] = true
			t.said = append(t.said, u)
			if u.kind == Prevoting {
				t.prevoted[u.vote]++
			}
		}
	}
	slices.SortFunc(t.said, func(a, b utterance) int {
		return cmp.Or(cmp.Compare(a.signer, b.signer), cmp.Compare(a.height, b.height), cmp.Compare(a.round, b.round),
			cmp.Compare(a.kind, b.kind), cmp.Compare(a.id, b.id), cmp.Compare(a.vr, b.vr))
	})
	return t
}

func utteranceOf(s consensus.Statement) utterance {
	by := s.Signature.Signer()
	switch m := s.Content.(type) {
	case Prevote:
		return utterance{what{vote{m.Height, m.Round, m.ID}, by, Prevoting, 0}, s}
	case Precommit:
		return utterance{what{vote{m.Height, m.Round, m.ID}, by, Precommitting, 0}, s}
	}
	p := s.Content.(Proposal)
	return utterance{what{vote{p.Height, p.Round, p.Value.ID()}, by, Propose, p.ValidRound}, s}
}

func (*trial) contradiction(a, b utterance) string {
	if a.round == b.round && a.kind == b.kind {
		return a.twice()
	}
	return ""
}

func (t *trial) brokenLock(a, b utterance) string {
	if a.round == b.round || a.kind != Precommitting || b.kind != Prevoting || a.id == Nil || b.id == Nil || a.id == b.id {
		return ""
	}
	for since := a.round; since < b.round; since++ {
		if t.prevoted[vote{a.height, since, b.id}] >= t.quorum {
			return ""
		}
	}
	return fmt.Sprintf("at height %d it precommitted %v in round %d and prevoted %v in round %d, and no quorum is known that prevoted %v since", a.height, a.id, a.round, b.id, b.round, b.id)
}

func (u utterance) twice() string {
	return fmt.Sprintf("it has signed two %ss at height %d, round %d", [...]string{"proposal", "prevote", "precommit"}[u.kind], u.height, u.round)
}
