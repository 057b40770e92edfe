package check

import (
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/sim"
)

const causality = "causal consistency"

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
func Causal(initial any, history []sim.Operation) Verdict {
	if v, bad := malformed(causality, history, true); bad {
		return v
	}
	c, problem := newCausal(initial, history)
	if problem != nil {
		return *problem
	}
	c.close()
	undecided := false
	for i, o := range c.ops {
		if c.before[i][i] {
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
	before [][]bool
}

func newCausal(initial any, history []sim.Operation) (*causal, *Verdict) {
	c := &causal{}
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

// close makes before the transitive closure of what knows what.
func (c *causal) close() {
	n := len(c.ops)
	c.before = make([][]bool, n)
	for i := range c.before {
		c.before[i] = make([]bool, n)
	}
	for i := range c.ops {
		for p, earlier := range c.ops[:i] { // a pending one may take effect after what its client does next
			c.before[p][i] = !earlier.Pending && follows(&c.ops[i], &earlier)
		}
		if c.source[i] >= 0 {
			c.before[c.source[i]][i] = true
		}
	}
	for k := range n {
		for i := range n {
			if c.before[i][k] {
				for j := range n {
					c.before[i][j] = c.before[i][j] || c.before[k][j]
				}
			}
		}
	}
}

// rewritten reports whether a write has the value of a read that seems to return the initial one.
func (c *causal) rewritten(read operation) bool {
	return slices.ContainsFunc(c.ops, func(o operation) bool { return same(o.Input, Write{read.Input.(Read).Key, read.Output}) })
}

// stale says why the read i should have returned a later write.
func (c *causal) stale(i int) string {
	read, ok := c.ops[i].Input.(Read)
	if !ok {
		return ""
	}
	for k, w := range c.ops {
		input, ok := w.Input.(Write)
		if !ok || input.Key != read.Key || k == c.source[i] || !c.before[k][i] {
			continue
		}
		if from := c.source[i]; from < 0 || c.before[from][k] {
			return fmt.Sprintf("%s, is stale: it causally follows a later write, %s.", capital(Say(c.ops[i].Operation)), Say(w.Operation))
		}
	}
	return ""
}

func capital(s string) string { return string(slices.Concat([]byte{s[0] - 'a' + 'A'}, []byte(s[1:]))) }
