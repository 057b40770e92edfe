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
	if !slices.ContainsFunc(list, func(o sim.Operation) bool { return !o.Pending }) {
		s.Fail(bound, "silent", "no request was ever answered.")
	}
	replied := map[uint64]bool{}
	for _, out := range s.Outputs() {
		r, ok := out.Value.(Reply)
		if ok && replied[r.Op] {
			s.Fail(out.At, "again", "server %d answers operation %d a second time.", out.Node, r.Op)
		}
		replied[r.Op] = true
	}
	for _, o := range list {
		if (o.Pending || o.Latency() > bound) && !excused(o) {
			s.Fail(o.Invoked+bound, "late", "a request was not answered within %[2]v: %[1]s.", check.Say(o), bound)
		}
		if _, written := source(list, o); o.Output != nil && o.Output != any(0) && !written {
			s.Fail(o.Returned, "invented", "a read returned a value that no client had written: %s.", check.Say(o))
		}
	}
	return list
}

func never(sim.Operation) bool { return false }

// require notes a problem if the operations have not passed a check.
func require(s *play.Stage, v check.Verdict, list []sim.Operation, kind string) {
	if s.Problem == nil && !v.Passed() {
		s.Fail(list[v.Offending].Returned, kind, "%s", v.Reason)
	}
}

// linearizable expects that of CP servers. In a scene the symptom is its number.
func linearizable(s *play.Stage, bound time.Duration, excused func(sim.Operation) bool, scenes ...func(players)) *play.Problem {
	list := answered(s, "CP", bound, excused)
	require(s, check.Linearizable(check.Registers(0), list), list, "stale")
	if p := s.Problem; p != nil && p.Kind == "stale" && int(p.At/length) < len(scenes) {
		p.Kind = fmt.Sprintf("scene %d", 1+p.At/length)
	}
	return s.Problem
}
