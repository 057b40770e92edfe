// Package similar finds submissions that share code. It compares the kinds of
// words that a program consists of, so that other names, numbers, texts and
// comments, another layout and another order of the declarations hide nothing.
// Start with [Find].
//
// Each run of words is a fingerprint, as in "Winnowing: Local Algorithms for
// Document Fingerprinting" (Schleimer, Wilkerson and Aiken, 2003). Solutions are
// short, so all fingerprints are compared, and none is winnowed out.
package similar

import (
	"cmp"
	"slices"
)

// Work is what one student handed in.
type Work struct {
	Student string // works of the same student are not compared
	Cells   []Cell
}

// Cell is a part of a program, and the number by which its reader knows it.
type Cell struct {
	Number int
	Text   string
}

// Pair is two works that share code.
type Pair struct {
	A, B   int     // which of the works
	Share  float64 // of the code of both, from 0 to 1
	Places []Place // the longest first
}

// Place is code that both have.
type Place struct{ A, B Passage }

// Passage is whole lines of a cell.
type Passage struct {
	Cell, Line int // the first line, from 1
	Text       string
}

// With these, solutions of an exercise that were written independently of each
// other share up to 0.66, and changed copies 0.9.
const (
	run   = 16 // words: what is shorter is the same by chance
	least = 50 // words of its own that a work must have to be compared
	alike = 0.7
)

// Find groups works that share much code, the most alike first. Within a group
// each work is linked to the one that it shares most with, so that a group of n
// has n-1 pairs. Code that was handed out does not count.
func Find(works []Work, handedOut []Cell) [][]Pair {
	programs := prepare(works, handedOut)
	list := groups(links(works, programs), len(works))
	for _, group := range list {
		for i := range group {
			group[i].Places = places(programs[group[i].A], programs[group[i].B])
		}
	}
	return list
}

// Closest returns, for each work that shares much code with one of the references, the
// pair with the most similar one. A is an index in works and B in references. The most
// similar pairs come first.
func Closest(works, references []Work, handedOut []Cell) (list []Pair) {
	if len(references) == 0 {
		return nil
	}
	known := prepare(references, handedOut)
	for a, p := range prepare(works, handedOut) {
		best := Pair{A: a}
		for b, q := range known {
			if s := share(p, q); s > best.Share {
				best.B, best.Share = b, s
			}
		}
		if best.Share >= alike {
			best.Places = places(p, known[best.B])
			list = append(list, best)
		}
	}
	slices.SortStableFunc(list, func(x, y Pair) int { return cmp.Compare(y.Share, x.Share) })
	return list
}

// Short returns the indexes of the works that add code to what was handed out, but too little
// to compare. [Find] and [Closest] report such a work only if it is an exact copy that includes
// a comment, so their silence does not show that it is original.
func Short(works []Work, handedOut []Cell) (indexes []int) {
	for i, p := range prepare(works, handedOut) {
		if p.isShort() && len(p.added) > 0 {
			indexes = append(indexes, i)
		}
	}
	return indexes
}

// prepare indexes the works without the code that was handed out.
func prepare(works []Work, handedOut []Cell) []*program {
	programs := make([]*program, len(works))
	given, givenLines := read(handedOut).fingerprints(), linesOf(handedOut)
	for i, w := range works {
		programs[i] = read(w.Cells)
		programs[i].blank(given)
		programs[i].index()
		programs[i].findAdded(givenLines)
	}
	return programs
}

// share returns the part of two programs that they have in common. If one is too short,
// it returns 1 for an exact copy, and otherwise 0.
func share(p, q *program) float64 {
	if p.isShort() || q.isShort() {
		if p.signature != "" && p.signature == q.signature {
			return 1
		}
		return 0
	}
	_, there := p.in(q)
	_, back := q.in(p)
	return float64(there+back) / float64(p.size+q.size)
}

func places(p, q *program) []Place {
	if p.isShort() || q.isShort() {
		return copiedPlaces(p, q)
	}
	found, _ := p.in(q)
	slices.SortStableFunc(found, func(x, y common) int { return cmp.Compare(y.words, x.words) })
	list := make([]Place, len(found))
	for i, f := range found {
		list[i] = Place{p.passage(f.p, f.words), q.passage(f.q, f.words)}
	}
	return list
}
