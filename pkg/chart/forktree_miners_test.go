package chart

import (
	"fmt"
	"slices"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/system/convert"
)

func minedBy(miners ...string) *tree {
	t := &tree{}
	for _, name := range miners {
		t.Blocks = append(t.Blocks, Block{Miner: name})
	}
	return t
}

func TestAMinerKeepsItsColour(t *testing.T) {
	want := minedBy("M1", "M2", "M3", "M4").minerFills()
	for _, miners := range [][]string{{"M4", "M1"}, {"M3"}, {"M16", "attacker", "M2", "M1"}} {
		for name, fill := range minedBy(miners...).minerFills() {
			if usual, ok := want[name]; ok && fill != usual {
				t.Errorf("among %v, %s has the colour %v instead of %v", miners, name, fill, usual)
			}
		}
	}
}

func TestTheLegendCreditsNoWrongMiner(t *testing.T) {
	var miners []string
	for i := 20; i > 0; i-- {
		miners = append(miners, fmt.Sprint("M", i))
	}
	tree := minedBy(miners...)
	labels := convert.All(tree.minerLegend(), func(e entry) string { return e.label })
	if want := []string{"M1", "M2", "M3", "M4", "M5", "M6", "other miners"}; !slices.Equal(labels, want) {
		t.Fatalf("the legend is %v", labels)
	}
	fills := tree.minerFills()
	for _, named := range labels[:minerColours] {
		for _, other := range miners {
			if other != named && fills[other] == fills[named] {
				t.Errorf("%s looks like %s", other, named)
			}
		}
	}
}
