package cluster

import (
	"fmt"
	"slices"
	"testing"

	"github.com/faultline-go/faultline/pkg/sim"
)

// A folded tree must give each tip the work and the number of ancestors that it has in the whole tree.
func TestForkTreesKeepTheWorkOfEachTip(t *testing.T) {
	for seed := range uint64(200) {
		r := sim.NewRand(seed)
		blocks, totals := []Block{{ID: "0"}}, []int{0}
		for i := range 1 + r.IntN(80) {
			parent, work := max(i-r.IntN(2)*r.IntN(4), 0), 8<<r.IntN(3)
			blocks = append(blocks, Block{ID: fmt.Sprint(i + 1), Parent: fmt.Sprint(parent), Work: work, Payments: work / 8})
			totals = append(totals, totals[parent]+work)
		}
		var tips []Tip
		want := map[string]int{}
		for _, mark := range []string{Expected, Actual, "previous"} {
			id := r.IntN(len(blocks))
			tips, want[mark] = append(tips, Tip{fmt.Sprint(id), mark}), totals[id]
		}
		tree := forkTree(blocks, tips)
		places, marks := map[[2]int]bool{}, 0
		for i, box := range tree {
			if box.Payments != box.Work/8 {
				t.Fatalf("seed %d: the box %+v has lost payments", seed, box)
			}
			sum, column := 0, 0
			for k := i; k >= 0; k = tree[k].Parent {
				sum, column = sum+tree[k].Work, column+1
			}
			if place := [2]int{box.Row, column}; places[place] || column > 13 {
				t.Fatalf("seed %d: box %d has no room of its own in %+v", seed, i, tree)
			} else {
				places[place] = true
			}
			for _, mark := range box.Marks {
				if marks++; sum != want[mark] || box.Total != sum {
					t.Fatalf("seed %d: the %s tip has work %d and total %d, want %d", seed, mark, sum, box.Total, want[mark])
				}
			}
		}
		if marks != len(tips) {
			t.Fatalf("seed %d: %d tips are marked", seed, marks)
		}
	}
}

func TestForkTreesShowTipsThatAreNotConnected(t *testing.T) {
	blocks := []Block{{ID: "g"}, {"orphan", "lost", 8, 0}, {"x", "y", 8, 0}, {"y", "x", 8, 0}}
	for tip, want := range map[string]string{"orphan": "unknown lost", "made up": "unknown made up", "": "unknown ", "x": "x"} {
		tree := forkTree(blocks, []Tip{{"g", Expected}, {tip, Actual}})
		last := tree[len(tree)-1]
		if tree[1].Name != want || last.Total != -1 || !slices.Equal(last.Marks, []string{Actual}) {
			t.Errorf("the tip %q gives %+v", tip, tree)
		}
	}
}
