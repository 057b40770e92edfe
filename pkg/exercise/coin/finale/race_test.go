package finale

import (
	"math"
	"testing"
)

// The tests that need a working node, wallet and attacker are in pkg/course, which reads the solutions.

// Eve must get strictly ahead with a head start of one block, and is stopped when she is four blocks behind.
func TestTheLotsGiveTheRightOdds(t *testing.T) {
	var odds func(secret, public int) float64
	known := map[[2]int]float64{}
	odds = func(secret, public int) float64 {
		switch p, ok := known[[2]int{secret, public}]; {
		case ok:
			return p
		case public >= 2 && secret > public:
			return 1
		case public >= 2 && public-secret >= 4, secret+public == 30:
			return 0
		}
		known[[2]int{secret, public}] = 0.4*odds(secret+1, public) + 0.6*odds(secret, public+1)
		return known[[2]int{secret, public}]
	}
	const races = 10000
	won := 0.0
	for seed := range uint64(races) {
		if _, winnable := (settings{40, 2, seed}).drawLots(); winnable {
			won++
		}
	}
	if want := odds(1, 0); math.Abs(won/races-want) > 0.015 {
		t.Errorf("Eve wins %v of the races, want %.3f", won/races, want)
	}
}
