package capregister

import (
	"cmp"
	"slices"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/sim"
)

// History returns the reads and writes of a running world so far, as its clients saw them.
// A server stands for its client, and the register is called x.
func History(w *sim.World) []sim.Operation {
	var outs []sim.Out
	for _, r := range w.Schedule().Requests {
		if m, ok := r.Message.(Get); ok && r.At <= w.Now() {
			outs = append(outs, sim.Out{At: r.At, Node: r.To, Value: sim.Invoke{Op: m.Op, Input: check.Read{Key: "x"}}})
		}
		if m, ok := r.Message.(Put); ok && r.At <= w.Now() {
			outs = append(outs, sim.Out{At: r.At, Node: r.To, Value: sim.Invoke{Op: m.Op, Input: check.Write{Key: "x", Value: m.Value}}})
		}
	}
	for _, out := range w.Outputs() {
		if m, ok := out.Value.(Reply); ok {
			outs = append(outs, sim.Out{At: out.At, Node: out.Node, Value: sim.Return{Op: m.Op, Output: m.Value}})
		}
	}
	slices.SortStableFunc(outs, func(a, b sim.Out) int { return cmp.Compare(a.At, b.At) })
	list := sim.Operations(outs)
	for i, o := range list {
		if _, write := o.Input.(check.Write); write {
			list[i].Output = nil
		}
	}
	return list
}

// source returns the write whose value a read returned, or false if there is none.
func source(list []sim.Operation, read sim.Operation) (sim.Operation, bool) {
	for _, o := range list {
		if write, ok := o.Input.(check.Write); ok && write.Value == read.Output && !read.Precedes(o) {
			return o, true
		}
	}
	return sim.Operation{}, false
}
