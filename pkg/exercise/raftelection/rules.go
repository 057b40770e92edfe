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
	timeout  demand = "A server asks for votes in a new term 150 to 300 ms after it has last stood, granted a vote, or heard a heartbeat of its term. Its request names the last entry of its log."
	leading  demand = "A candidate wins as soon as three servers have voted for it in its term. It outputs Leader once, and sends heartbeats immediately and then at least every 100 ms, until it hears of a higher term."
	durable  demand = "Once a server has sent a yes or asked for votes, it never returns to an earlier term or votes differently in that term, even after a crash."
)

var rules = []play.Rule{
	oneVote.from("votes"),
	upToDate.from("log"),
	timeout.from("stand"),
	leading.from("majority"),
	durable.from("memory"),
	{From: "elect", Says: "No term has two leaders.", Watch: secondLeader},
}

// from returns the rule for a demand.
func (d demand) from(check string) play.Rule {
	return play.Rule{From: check, Says: string(d), Watch: func(s *play.Stage) *play.Problem {
		v := play.Once(s, judge)
		if v.broken != d {
			return nil
		}
		return v.violation
	}}
}

// verdict is the first violation in a finished run, if there is one.
type verdict struct {
	broken    demand
	violation *play.Problem
}

// judge returns the earliest violation among the servers that run the student's code.
func judge(s *play.Stage) *verdict {
	first, events := &verdict{}, s.Events()
	for id := range sim.ID(servers) {
		if s.Trial.Role(id) != "Server" {
			continue
		}
		view := *s
		view.Student = id
		v := judgeServer(&view, events)
		if v.violation != nil && (first.violation == nil || v.violation.At < first.violation.At) {
			first = v
		}
	}
	return first
}

// judgeServer has a referee watch one server. Ignoring a refusal is the same as losing it, so the
// server passes if it keeps the rules under one assumption about when it does that. Otherwise
// the violation comes from the assumption that fitted longest.
func judgeServer(s *play.Stage, events []sim.Event) (v *verdict) {
	longest := -1
	for _, roles := range [][]role{nil, {follower}, {leader}, {follower, leader}, {follower, candidate, leader}} {
		r := referee{Stage: s, ignoresIn: roles}
		n := r.readAll(events)
		if r.violation == nil {
			return &r.verdict
		}
		if n > longest {
			v, longest = &r.verdict, n
		}
	}
	return v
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
