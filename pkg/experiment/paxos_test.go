package experiment_test

import (
	"testing"

	"github.com/faultline-go/faultline/pkg/experiment"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// TestDuel: proposers who always wait equally long interrupt each other for
// ever (Lamport 2001, §2.4); some randomness ends it, and the rule about the
// highest number keeps them in agreement whatever is lost.
func TestDuel(t *testing.T) {
	sample.Slow(t)
	for _, c := range []struct {
		set               experiment.Set
		decided, disagree bool
	}{
		{experiment.Set{}, false, false},
		{experiment.Set{"spread": 60}, true, false},
		{experiment.Set{"spread": 60, "nodes": 5, "proposers": 5, "law": "exponential", "loss": .3}, true, false},
		{experiment.Set{"spread": 60, "nodes": 5, "proposers": 5, "law": "exponential", "loss": .3, "rule": "any"}, true, true},
		{experiment.Set{"spread": 60, "nodes": 5, "proposers": 5, "law": "exponential", "loss": .3, "rule": "own"}, true, true},
	} {
		r, err := experiment.Run("duel", c.set, 600)
		if err != nil {
			t.Fatal(err)
		}
		if decided := r.Mean("decided") == 1; decided != c.decided || (r.Mean("disagree") > 0) != c.disagree {
			t.Errorf("%v: decided %g, disagree %g", c.set, r.Mean("decided"), r.Mean("disagree"))
		}
	}
}

// TestFastPaxos: without a collision it takes two delays (Lamport 2006, §3);
// collisions end in agreement, whoever ends them.
func TestFastPaxos(t *testing.T) {
	for proposers, delays := range map[int]float64{1: 2, 2: 2} {
		r, err := experiment.Run("fast-paxos", experiment.Set{"law": "constant", "proposers": proposers}, 10)
		if err != nil || r.Mean("delays") != delays || r.Mean("collided") != 0 {
			t.Errorf("%d proposers: %v delays, %v", proposers, r.Mean("delays"), err)
		}
	}
	for _, recovery := range []string{"coordinated", "timeout"} {
		r, err := experiment.Run("fast-paxos", experiment.Set{"nodes": 7, "proposers": 4, "recovery": recovery}, 500)
		if err != nil || r.Mean("disagree") != 0 || r.Mean("collided") < .5 {
			t.Errorf("%s: %v", recovery, r)
		}
	}
}
