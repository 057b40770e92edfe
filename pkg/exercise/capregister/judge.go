package capregister

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// operations are what the clients saw, as reads and writes of x; a server stands
// for its client. Operation i has the Op i+1, which is also what a Put writes.
func operations(events []sim.Event) []sim.Operation {
	var outs []sim.Out
	for _, e := range events {
		out := sim.Out{Step: e.Step, At: e.At, Node: e.Node}
		asked := e.Kind == sim.EventDeliver && e.Peer == sim.Outside
		switch m := e.Value.(type) {
		case Get:
			out.Value = sim.Invoke{Op: m.Op, Input: check.Read{Key: "x"}}
		case Put:
			out.Value = sim.Invoke{Op: m.Op, Input: check.Write{Key: "x", Value: m.Value}}
		case Reply:
			out.Value, asked = sim.Return{Op: m.Op, Output: m.Value}, e.Kind == sim.EventOutput
		}
		if asked {
			outs = append(outs, out)
		}
	}
	list := sim.Operations(outs)
	for i, o := range list {
		if _, write := o.Input.(check.Write); write {
			list[i].Output = nil
		}
	}
	return list
}

// source is the write that a read has its value from; false: there is none.
func source(list []sim.Operation, read sim.Operation) (write sim.Operation, ok bool) {
	value, _ := read.Output.(int)
	if value < 1 || value > len(list) {
		return write, false
	}
	write = list[value-1]
	_, ok = write.Input.(check.Write)
	return write, ok && !read.Precedes(write)
}

// answered opens the stage for servers of a role. They must answer each request
// once and within the bound, unless it is excused, and reads with values that
// were written, or 0.
func answered(s *play.Stage, role string, bound time.Duration, excused func(sim.Operation) bool) []sim.Operation {
	s.Open(nil, func(sim.ID) string { return role })
	s.Run(s.Config.Requests[len(s.Config.Requests)-1].At + bound + ms)
	list := operations(s.Events())
	if len(list) > 0 && !slices.ContainsFunc(list, func(o sim.Operation) bool { return !o.Pending }) {
		s.Report(unanswered(s, list[0], bound, "silent"))
	}
	replied := map[uint64]bool{}
	for _, out := range s.Outputs() {
		r, ok := out.Value.(Reply)
		if ok && replied[r.Op] {
			s.Report(play.Wrong(out.At, "again", "%s answered operation %d a second time.", names[out.Node], r.Op).Blame(out.Node, out.Step))
		}
		replied[r.Op] = true
	}
	for _, o := range list {
		if s.Failed() {
			break
		}
		if (o.Pending || o.Latency() > bound) && !excused(o) {
			s.Report(unanswered(s, o, bound, "late"))
		}
		if _, written := source(list, o); o.Output != nil && o.Output != any(0) && !written {
			p := play.Wrong(o.Returned, "invented", "%s answered a read with %v, which no client had written.", names[o.Client], o.Output)
			s.Report(p.Blame(o.Client, replyStep(s, o)))
		}
	}
	return list
}

func never(sim.Operation) bool { return false }

// linearizable expects that of CP servers. In a scene the symptom is its number.
func linearizable(s *play.Stage, bound time.Duration, excused func(sim.Operation) bool, scenes ...func(players)) *play.Problem {
	list := answered(s, "CP", bound, excused)
	if v := check.Linearizable(check.Registers(0), list); !s.Failed() && !v.Passed() {
		s.Report(staleRead(s, list[v.Offending]))
	}
	if p := s.Problem; p != nil && p.Kind == "stale" && int(p.At/length) < len(scenes) {
		p.Kind = fmt.Sprintf("scene %d", 1+p.At/length)
	}
	return s.Problem
}
