package check

import "math"

// bitSet is a set of operations, by their indices.
type bitSet []uint64

func (s bitSet) has(i int) bool { return s[uint(i)/64]>>(uint(i)%64)&1 != 0 }

func (s bitSet) add(i int) { s[uint(i)/64] |= 1 << (uint(i) % 64) }

func (s bitSet) addAll(other bitSet) {
	for i, word := range other {
		s[i] |= word
	}
}

// pasts returns the transitive closure of a relation on n operations: for each one, the set
// of its direct and indirect causes. The function causes visits the direct ones, and may skip
// those in known, which grows with each visit.
//
// The sets are filled in topological order. The members of a cycle share one set, which
// includes themselves (the algorithm Digraph of DeRemer and Pennello 1982).
func pasts(n int, causes func(i int, known bitSet, visit func(cause int))) []bitSet {
	const finished = math.MaxInt
	past := make([]bitSet, n)
	low := make([]int, n) // the least depth on the stack that an operation reaches
	var stack []int
	var fill func(i int)
	fill = func(i int) {
		if past[i] != nil {
			return
		}
		depth := len(stack)
		stack = append(stack, i)
		past[i], low[i] = make(bitSet, (n+63)/64), depth
		causes(i, past[i], func(cause int) {
			fill(cause)
			low[i] = min(low[i], low[cause])
			past[i].addAll(past[cause])
			past[i].add(cause)
		})
		if low[i] < depth {
			return
		}
		for _, member := range stack[depth:] {
			past[member], low[member] = past[i], finished
		}
		stack = stack[:depth]
	}
	for i := range n {
		fill(i)
	}
	return past
}
