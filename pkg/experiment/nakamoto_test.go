package experiment

import (
	"math"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// TestForksFollowFromTheDelay: on any topology, the share of heights with a fork
// is the chance that another block is found while the first is on its way.
func TestForksFollowFromTheDelay(t *testing.T) {
	sample.Slow(t)
	for _, topology := range []string{"random", "small-world", "complete"} {
		r := run(t, "forks", Set{"topology": topology, "nodes": 30, "mean": 30_000, "blocks": 1000}, 4)
		want := 1 - math.Exp(-r.Mean("delay")/600)
		if got := r.Mean("forked"); math.Abs(got-want) > 4.5*math.Sqrt(want/4000) {
			t.Errorf("%s: %.4f of the heights are forked, want %.4f", topology, got, want)
		}
	}
}

// TestLargeBlocksTakeLonger: four hops, more or less, each as long as a block's
// bytes take.
func TestLargeBlocksTakeLonger(t *testing.T) {
	set := Set{"nodes": 30, "mean": 100, "blocks": 50, "bandwidth": 100}
	small := run(t, "forks", set, 2).Mean("delay")
	set["size"] = 1000
	if large := run(t, "forks", set, 2).Mean("delay"); large < 10 || small > 1 {
		t.Errorf("a block of 1 MB at 100 kB/s takes %.3f s to a node, an empty one %.3f", large, small)
	}
}

// TestDepthSettles: k-deep prefixes agree with a chance that grows with k. Blocks
// that lie deeper are taken back more rarely, by a factor for each.
func TestDepthSettles(t *testing.T) {
	last := 1.0
	for _, depth := range []int{1, 2, 3} {
		share := run(t, "forks", Set{"nodes": 20, "mean": 100_000, "blocks": 2000, "depth": depth}, 4).Mean("unsettled")
		if share > last/2 || share == 0 {
			t.Errorf("%d deep, %.5f of the blocks are taken back; one less deep, %.5f", depth, share, last)
		}
		last = share
	}
}

// TestACutIsPaidForByOneSide: the side that loses gives up what it has found in
// the time of the cut, and what it has found until it hears of the other one.
func TestACutIsPaidForByOneSide(t *testing.T) {
	sample.Slow(t)
	r := run(t, "nakamoto-partition", Set{"nodes": 10, "split": 2, "duration": 50}, 20)
	check(t, r, "first", 60, .1)
	check(t, r, "second", 240, .1)
	if undone := r.Mean("undone"); r.Mean("first_wins") != 0 || undone < r.Mean("first") || undone > r.Mean("first")+2 {
		t.Errorf("%.1f blocks are given up of %.1f", undone, r.Mean("first"))
	}
	// In 300 intervals as many payments are made; nearly all that the smaller side
	// took for done are void.
	if back := r.Mean("taken_back"); back < 250 || back > 290 {
		t.Errorf("%.0f payments are taken back of 300", back)
	}
}
