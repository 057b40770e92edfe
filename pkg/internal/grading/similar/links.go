package similar

import (
	"cmp"
	"slices"
)

// comparePairs puts the most similar pair first, and breaks ties by position.
func comparePairs(x, y Pair) int {
	return cmp.Or(cmp.Compare(y.Share, x.Share), cmp.Compare(x.B, y.B), cmp.Compare(x.A, y.A))
}

// links returns the maximum spanning forest of the similar pairs, sorted and without their
// places. Prim's algorithm keeps one pair for each work, even if a whole class has handed in
// the same code.
func links(works []Work, programs []*program) (forest []Pair) {
	var waiting []int
	for i, p := range programs {
		if !p.isShort() || p.signature != "" {
			waiting = append(waiting, i)
		}
	}
	best := make([]Pair, len(works)) // the best link from a waiting work into the forest
	bounds := newShareBounds(programs)
	for len(waiting) > 0 {
		added := slices.MinFunc(waiting, func(i, j int) int { return comparePairs(best[i], best[j]) })
		waiting = slices.DeleteFunc(waiting, func(i int) bool { return i == added })
		if best[added].Share > 0 {
			forest = append(forest, best[added])
		}
		bounds.compareWith(added)
		for _, other := range waiting {
			pair := Pair{A: min(added, other), B: max(added, other)}
			improves := func(share float64) bool {
				pair.Share = share
				return share >= alike && comparePairs(pair, best[other]) < 0
			}
			// The tests go from the cheapest upper bound to the exact share.
			isShort := programs[added].isShort() || programs[other].isShort()
			if improves(1) && works[added].Student != works[other].Student &&
				(isShort || improves(bounds.atMost(other))) && improves(share(programs[added], programs[other])) {
				best[other] = pair
			}
		}
	}
	slices.SortFunc(forest, comparePairs)
	return forest
}

// groups splits a sorted forest into its trees, and keeps the order.
func groups(forest []Pair, works int) (list [][]Pair) {
	tree := make([]int, works)
	for i := range tree {
		tree[i] = i
	}
	for _, p := range forest {
		a, b := tree[p.A], tree[p.B]
		for i, t := range tree {
			if t == b {
				tree[i] = a
			}
		}
	}
	at := map[int]int{}
	for _, p := range forest {
		i, known := at[tree[p.A]]
		if !known {
			i = len(list)
			at[tree[p.A]], list = i, append(list, nil)
		}
		list[i] = append(list[i], p)
	}
	return list
}
