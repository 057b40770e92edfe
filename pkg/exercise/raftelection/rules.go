package raftelection

import (
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// demand is what one of the first five steps asks of a single server.
type demand string

const (
	oneVote  demand = "A server votes for the first candidate that asks in its current term, and refuses all other candidates and older terms."
	upToDate demand = "A server votes only for a candidate whose log is at least as up to date as its own."
	timeout  demand = "A server asks for votes in a new term 150 to 300 ms after it has last stood, granted a vote, or heard a heartbeat of its term."
	leading  demand = "A candidate wins as soon as three servers have voted for it in its term. It outputs Leader once, and sends heartbeats until it hears of a higher term."
	durable  demand = "Once a server has sent a yes or asked for votes, it never returns to an earlier term or votes differently in that term, even after a crash."
)

var rules = []play.Rule{
	oneVote.from("votes"),
	upToDate.from("log"),
	timeout.from("stand"),
	leading.from("majority"),
	durable.from("memory"),
	{From: "elect", Says: "A server votes for at most one candidate per term.", Watch: secondVote},
	{From: "elect", Says: "No term has two leaders.", Watch: secondLeader},
}

// from returns the rule for a demand. The referee relies on the fixed delays of a
// conversation, so the last two rules replace it when five servers run together.
func (d demand) from(check string) play.Rule {
	return play.Rule{From: check, Until: "elect", Says: string(d), Watch: func(s *play.Stage) *play.Problem {
		v := play.Once(s, judge)
		if v.broken != d {
			return nil
		}
		return v.violation
	}}
}

// verdict is the first violation in a finished conversation, if there is one.
type verdict struct {
	broken    demand
	violation *play.Problem
}

// judge has a referee read a conversation. Ignoring a refusal is the same as losing it, so the
// server passes if it keeps the rules under one assumption about when it does that. Otherwise
// the violation comes from the assumption that fitted longest.
func judge(s *play.Stage) (v *verdict) {
	longest := -1
	for _, roles := range [][]role{nil, {follower}, {leader}, {follower, leader}, {follower, candidate, leader}} {
		r := referee{Stage: s, ignoresIn: roles}
		n := r.readAll(s.Events())
		if r.violation == nil {
			return &r.verdict
		}
		if n > longest {
			v, longest = &r.verdict, n
		}
	}
	return v
}

// secondVote finds a server that has voted twice in one term. A request for votes counts as
// the candidate's own vote, unless it has sent that request to itself.
func secondVote(s *play.Stage) *play.Problem {
	votes, asksItself := map[ballot]sim.ID{}, map[ballot]bool{}
	for _, e := range s.Events() {
		b, choice := ballot{id: e.Node}, e.Node
		switch m := e.Value.(type) {
		case RequestVote:
			b.term = m.Term
			if e.Peer == e.Node {
				asksItself[b] = true
				if votes[b] == e.Node {
					delete(votes, b)
				}
			}
			if asksItself[b] {
				continue
			}
		case Vote:
			b.term, choice = m.Term, e.Peer
			if !m.Granted {
				continue
			}
		}
		if e.Kind != sim.EventSend || b.term == 0 {
			continue
		}
		if before, voted := votes[b]; voted && before != choice {
			wrong := play.Wrong(e.At, "double", "S%d voted for both S%d and S%d in term %d.", e.Node+1, before+1, choice+1, b.term)
			return wrong.Blame(e.Node, e.Step)
		}
		votes[b] = choice
	}
	return nil
}

func secondLeader(s *play.Stage) *play.Problem {
	elected := map[Leader]sim.ID{}
	for out, l := range play.Outputs[Leader](s) {
		if first, ok := elected[l]; ok && first == out.Node {
			return play.Wrong(out.At, "two", "S%d has output %s twice.", first+1, sim.Show(l)).Blame(first, out.Step)
		} else if ok {
			return play.Wrong(out.At, "two", "S%d and S%d have both output %s.", first+1, out.Node+1, sim.Show(l)).Blame(out.Node, out.Step)
		}
		elected[l] = out.Node
	}
	return nil
}
