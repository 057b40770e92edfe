package check

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"github.com/faultline-go/faultline/pkg/sim"
)

// cluster is the write of a value and the reads that returned it.
type cluster struct {
	order         []int  // the write and then the reads, as indices
	began         moment // when the write did
	first, latest moment // the first return and the latest beginning
}

// byValue orders the operations on one register, given by their beginning. If
// each value is written once, all operations on one value come before all on
// another, and must if one of them returned before one of the others began
// (Gibbons & Korach 1997, "Testing shared memories"). The outcome is Unknown if
// a value is written twice and every read returned what had been written.
func byValue(initial any, ops []*operation) (order []int, outcome Outcome) {
	if slices.ContainsFunc(ops, func(o *operation) bool { w, _ := o.Input.(Write); return !plain(w.Value) || !plain(o.Output) }) || !plain(initial) {
		return nil, Unknown
	}
	values := []*cluster{{began: math.MinInt64, first: math.MinInt64, latest: math.MinInt64}}
	of := map[any]*cluster{initial: values[0]}
	outcome = Holds
	for _, o := range ops {
		w, write := o.Input.(Write)
		switch {
		case write && !o.Pending && o.Output != nil:
			return nil, Violated // a register answers a write with nil
		case write && of[w.Value] != nil:
			outcome = Unknown
		case write:
			of[w.Value] = &cluster{[]int{o.index}, o.begin, o.end, o.begin}
			values = append(values, of[w.Value])
		}
	}
	for _, o := range ops {
		if _, read := o.Input.(Read); read && !o.Pending {
			c := of[o.Output]
			if c == nil || o.end < c.began {
				return nil, Violated
			}
			c.order, c.first, c.latest = append(c.order, o.index), min(c.first, o.end), max(c.latest, o.begin)
		}
	}
	slices.SortStableFunc(values, func(a, b *cluster) int {
		return cmp.Or(cmp.Compare(min(a.first, a.latest), min(b.first, b.latest)), cmp.Compare(a.latest, b.latest))
	})
	latest := values[0].latest
	for _, c := range values {
		if c.first < latest && c != values[0] && outcome == Holds {
			return nil, Violated
		}
		order, latest = append(order, c.order...), max(latest, c.latest)
	}
	return order, outcome
}

// unwritten says so if a read returned a value that was neither written nor
// there at the beginning. If one looks the same, its type is the reason.
func unwritten(initial any, history []sim.Operation, read sim.Operation) string {
	key, types := read.Input.(Read).Key, ""
	for _, o := range append(history[:len(history):len(history)], sim.Operation{Input: Write{key, initial}}) {
		w, ok := o.Input.(Write)
		switch {
		case !ok || w.Key != key:
		case same(w.Value, read.Output):
			return ""
		case fmt.Sprint(w.Value) == fmt.Sprint(read.Output):
			types = fmt.Sprintf(" It has type %T, but the %v in the register has type %T.", read.Output, w.Value, w.Value)
		}
	}
	return capital(Say(read)) + ": no client ever wrote that value." + types
}
