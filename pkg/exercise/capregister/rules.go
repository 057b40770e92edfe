package capregister

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	patience = 500 * ms // is how soon a CP server must retransmit
	atOnce   = 100 * ms // is how soon an AP server must answer
)

var rules = []play.Rule{
	{From: "cp-calm", Watch: inCluster(oneReply), Says: "Each request gets one Reply, and a read returns 0 or a value that a client has written."},
	{From: "cp-calm", Until: "ap-always", Watch: inCluster(linearizable), Says: "Every request is answered as a single copy would answer it: the history is linearizable."},
	{From: "cp-cut", Until: "ap-always", Watch: inCluster(retransmits), Says: "A CP server keeps retransmitting for every open operation, at least twice per second."},
	{From: "ap-always", Watch: inCluster(immediate), Says: "An AP server answers every request within 0.1 s, even during a partition."},
	{From: "ap-always", Watch: inCluster(newest), Says: "A read returns the newest version that the server has seen, and a write must be newer than that, even if the server's clock is wrong."},
}

// inCluster gives a rule the run's history. It skips a conversation, which has no planned
// requests, because the other servers' clients are missing from its history.
func inCluster(watch func(*play.Stage, []sim.Operation) *play.Problem) func(*play.Stage) *play.Problem {
	return func(s *play.Stage) *play.Problem {
		if len(s.Config.Requests) == 0 {
			return nil
		}
		return watch(s, play.Once(s, func(s *play.Stage) []sim.Operation { return History(s.World) }))
	}
}

func oneReply(s *play.Stage, list []sim.Operation) *play.Problem {
	replied := map[uint64]bool{}
	for out, r := range play.Outputs[Reply](s) {
		if replied[r.Op] {
			return play.Wrong(out.At, "again", "%s answered operation %d a second time.", names[out.Node], r.Op).Blame(out.Node, out.Step)
		}
		replied[r.Op] = true
	}
	for _, o := range list {
		if _, written := source(list, o); o.Output != nil && o.Output != any(0) && !written {
			p := play.Wrong(o.Returned, "invented", "%s answered a read with %v, which no client had written.", names[o.Client], o.Output)
			return p.Blame(o.Client, replyStep(s, o))
		}
	}
	return nil
}

func linearizable(s *play.Stage, list []sim.Operation) *play.Problem {
	if v := check.Linearizable(check.Registers(0), list); !v.Passed() {
		return staleRead(s, list[v.Offending])
	}
	return nil
}

// retransmits finds half a second in which a server sent nothing for an open operation. A
// message of the server's own design counts for all its operations.
func retransmits(s *play.Stage, list []sim.Operation) *play.Problem {
	events := s.Events()
	for _, o := range list {
		if o.Latency() <= patience {
			continue
		}
		last := sim.Event{At: o.Invoked, Step: play.LastStep}
		for _, e := range events {
			if e.Kind != sim.EventSend || e.Node != o.Client || e.Peer == e.Node || e.At < o.Invoked {
				continue
			}
			store, _ := e.Value.(Store)
			if e.At <= last.At+patience && (e.Value == Ask{o.Op} || store.Op == o.Op || foreign(e)) {
				last = e
			}
		}
		if due := last.At + patience; due-o.Invoked < min(o.Latency(), s.Now()-o.Invoked) {
			p := play.Wrong(due, "no retransmission", "%s sent nothing for operation %d for more than half a second, although it had not answered it.",
				names[o.Client], o.Op)
			return p.Blame(o.Client, last.Step)
		}
	}
	return nil
}

func immediate(s *play.Stage, list []sim.Operation) *play.Problem {
	return overdue(s, list, func(sim.Operation) time.Duration { return atOnce })
}

func newest(s *play.Stage, list []sim.Operation) *play.Problem {
	if v := check.Causal(0, list); !v.Passed() {
		o := list[v.Offending]
		p := play.Wrong(o.Returned, "back", "%s answered a read with %v after it had learned of a later write.", names[o.Client], o.Output)
		return p.Blame(o.Client, lastUpdate(s, o))
	}
	return nil
}

// overdue reports the first operation that has taken longer than its bound.
func overdue(s *play.Stage, list []sim.Operation, bound func(sim.Operation) time.Duration) *play.Problem {
	symptom := "silent"
	if slices.ContainsFunc(list, func(o sim.Operation) bool { return !o.Pending }) {
		symptom = "late"
	}
	for _, o := range list {
		if min(o.Latency(), s.Now()-o.Invoked) > bound(o) {
			return unanswered(s, o, bound(o), symptom)
		}
	}
	return nil
}
