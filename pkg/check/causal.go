package check

import (
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/sim"
)

const causality = "causal consistency"

// longestCausal limits a history, whose causal pasts take a bit for each pair of operations.
const longestCausal = 30_000

// Causal checks that every read is consistent with its causal past. The history
// consists of Read and Write operations, and no two may write the same value to the
// same key. A pending write that was never read need not have happened, and is left
// out. An operation's causal past holds its own client's operations that ended
// before it began, the write that a read took its value from, and their causal
// pasts. A read must not return a value that was never written, a value that was
// overwritten in its causal past, or the initial value if its causal past has a
// write to that key. No operation may be in its own causal past.
//
// These are the bad patterns of causal consistency (CC) of Bouajjani, Enea,
// Guerraoui & Hamza, POPL 2017, section 3, Table 2; a history without them is
// causally consistent. The initial value is that of every key.
//
// Time and memory grow with the square of the history's length. The verdict on more than
// 30,000 operations is Unknown.
func Causal(initial any, history []sim.Operation) Verdict {
	if v, bad := malformed(causality, history, true); bad {
		return v
	}
	if len(history) > longestCausal {
		return unknown(causality, "The history has %d operations, but at most %d can be checked: use shorter runs.", len(history), longestCausal)
	}
	c, problem := newCausal(initial, history)
	if problem != nil {
		return *problem
	}
	c.past = pasts(len(c.ops), c.causes)
	undecided := false
	for i, o := range c.ops {
		if c.past[i].has(i) {
			return violated(causality, o.index, "%s depends on itself.", capital(Say(o.Operation)))
		}
		reason := c.stale(i)
		if reason != "" && c.source[i] < 0 && c.rewritten(o) {
			undecided = true
		} else if reason != "" {
			return violated(causality, o.index, "%s", reason)
		}
	}
	if undecided {
		return unknown(causality, "A write has the initial value, so the source of a read is ambiguous: give every write a different value.")
	}
	return holds(causality, nil)
}

type causal struct {
	ops    []operation
	source []int // of a read: the index of its write; -1: the initial value
	past   []bitSet

	completed map[sim.ID][]int // each client's operations that are not pending, in order
	writes    map[string][]int // to each key, in order
}

func newCausal(initial any, history []sim.Operation) (*causal, *Verdict) {
	c := &causal{completed: map[sim.ID][]int{}, writes: map[string][]int{}}
	read, all := map[any]bool{}, writes{}
	for _, o := range history {
		if r, ok := o.Input.(Read); ok && !o.Pending {
			read[all.key(Write{r.Key, o.Output})] = true
		}
	}
	index := map[any]int{} // of each write
	for i, o := range operations(history) {
		switch input := o.Input.(type) {
		case Write:
			key := all.key(input)
			if other, twice := index[key]; twice {
				v := unknown(causality, "Operations %d and %d write the same value to the same key: give every write a different value.", history[other].Op, o.Op)
				return nil, &v
			}
			if index[key] = i; o.Pending && !read[key] {
				continue
			}
		case Read:
			if o.Pending {
				continue
			}
		}
		c.ops = append(c.ops, o)
	}
	place := map[int]int{} // from the history to c.ops
	for i, o := range c.ops {
		place[o.index] = i
		if !o.Pending { // a pending one may take effect after what its client does next
			c.completed[o.Client] = append(c.completed[o.Client], i)
		}
		if w, ok := o.Input.(Write); ok {
			c.writes[w.Key] = append(c.writes[w.Key], i)
		}
	}
	for i, o := range c.ops {
		c.source = append(c.source, -1)
		read, ok := o.Input.(Read)
		if !ok || same(o.Output, initial) {
			continue
		}
		w, written := index[all.key(Write{read.Key, o.Output})]
		if !written {
			v := violated(causality, o.index, "%s", unwritten(initial, history, o.Operation))
			return nil, &v
		}
		c.source[i] = place[w]
	}
	return c, nil
}

// causes visits the direct causes of operation i that are not in known. The latest come
// first, because their pasts hold most of the others.
func (c *causal) causes(i int, known bitSet, visit func(cause int)) {
	own := c.completed[c.ops[i].Client]
	earlier, _ := slices.BinarySearch(own, i)
	for _, p := range slices.Backward(own[:earlier]) {
		if !known.has(p) && follows(&c.ops[i], &c.ops[p]) {
			visit(p)
		}
	}
	if from := c.source[i]; from >= 0 && !known.has(from) {
		visit(from)
	}
}

// rewritten reports whether a write has the value of a read that seems to return the initial one.
func (c *causal) rewritten(read operation) bool {
	return slices.ContainsFunc(c.writes[read.Input.(Read).Key], func(k int) bool {
		return same(c.ops[k].Input.(Write).Value, read.Output)
	})
}

// stale says why the read i should have returned a later write.
func (c *causal) stale(i int) string {
	read, ok := c.ops[i].Input.(Read)
	if !ok {
		return ""
	}
	from := c.source[i]
	for _, k := range c.writes[read.Key] {
		if k != from && c.past[i].has(k) && (from < 0 || c.precedes(from, k)) {
			return fmt.Sprintf("%s, is stale: it causally follows a later write, %s.", capital(Say(c.ops[i].Operation)), Say(c.ops[k].Operation))
		}
	}
	return ""
}

// precedes reports whether a is in the causal past of b. The past of a usually decides
// that, and is still in the processor's cache when a stays the same.
func (c *causal) precedes(a, b int) bool {
	if c.past[a].has(b) {
		return c.past[a].has(a) && c.past[b].has(a) // only in a cycle
	}
	return c.past[b].has(a)
}

func capital(s string) string { return string(slices.Concat([]byte{s[0] - 'a' + 'A'}, []byte(s[1:]))) }
