package check

import "slices"

// A search that has failed has got as far as some operation. That operation completes the
// violation, unless the history is linearizable once it is cut off there. The cut makes the
// operations that return later pending, so that they may take effect whatever their answers.
// Every new order therefore begins with a step that the search has rejected, and only the few
// operations around the cut can follow that step. Searching from these steps costs a small
// fraction of a second search from the start.

// link records how a search has reached a frame: from an earlier link, by taking an operation.
type link struct{ from, taken int32 }

// rejection is a step that the search did not take, because the operation's answer did not fit.
type rejection struct {
	link
	state any // after the step
}

// window searches the operations around a cut, each of which has a bit.
type window struct {
	checker  *checker
	ops      []*operation
	required uint64 // the operations that have returned by the cut
	seen     visited
}

// failsWhenCut reports whether the history of a failed search is certain to fail also when
// it is cut off after the search's furthest operation.
func (c *checker) failsWhenCut(failed *linearizer) bool {
	cut := failed.furthest
	rejections := slices.DeleteFunc(failed.rejections, func(r rejection) bool { return byReturn(failed.ops[r.taken], cut) <= 0 })
	begin := never
	for _, r := range rejections {
		begin = min(begin, failed.ops[r.taken].begin)
	}
	// An operation that returned before a rejected one began had taken effect at that step.
	w, bits := window{checker: c}, make([]uint64, len(failed.ops))
	for i, o := range failed.ops {
		if o.end < begin || o.begin > cut.end {
			continue
		}
		if len(w.ops) == 64 {
			return false
		}
		bits[i], w.ops = 1<<len(w.ops), append(w.ops, o)
		if byReturn(o, cut) <= 0 {
			w.required |= bits[i]
		}
	}
	taken := make([]uint64, len(failed.trail))
	for i, l := range failed.trail[1:] {
		taken[i+1] = taken[l.from] | bits[l.taken]
	}
	return !slices.ContainsFunc(rejections, func(r rejection) bool { return w.mayFinish(taken[r.from]|bits[r.taken], r.state) })
}

// mayFinish reports whether the required operations can still take effect. It also returns
// true if the checker runs out of states or time.
func (w *window) mayFinish(taken uint64, state any) bool {
	c := w.checker
	if w.required&^taken == 0 || c.states == 0 || c.states%128 == 0 && c.ctx.Err() != nil {
		return true
	}
	if !w.seen.add(opSet{taken & w.required}, taken&^w.required, state) {
		return false
	}
	c.states--
	deadline := never
	for i, o := range w.ops {
		if w.required&^taken>>i&1 != 0 {
			deadline = min(deadline, o.end)
		}
	}
	for i, o := range w.ops {
		if taken>>i&1 != 0 || o.begin > deadline {
			continue
		}
		next, output := c.model.Apply(state, o.Input)
		if (w.required>>i&1 == 0 || same(output, o.Output)) && w.mayFinish(taken|1<<i, next) {
			return true
		}
	}
	return false
}
