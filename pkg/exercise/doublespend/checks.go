package doublespend

import (
	_ "embed"
	"fmt"
	"math"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/sim"
)

//go:embed answers.json
var answers []byte

var (
	chase = exercise.Question[Chase, float64]{Function: "CatchUp", Same: near,
		Input: func(r *sim.Rand) Chase { return Chase{share(r), r.IntN([]int{6, 14, 200}[r.IntN(3)]) - 2} }}
	attack = exercise.Question[Attack, float64]{Function: "Chance", Same: near,
		Input: func(r *sim.Rand) Attack { return Attack{share(r), r.IntN([]int{4, 31}[r.IntN(2)])} }}
	depth = exercise.Question[Sale, int]{Function: "Depth", Input: newSale}
)

var checks = []exercise.Check{
	chase.Check(answers, "chase", 25, "CatchUp returns the probability that an attacker ever catches up from the given number of blocks behind."),
	attack.Check(answers, "attack", 35, "Chance returns the probability of a double spend, to six digits."),
	depth.Check(answers, "depth", 25, "Depth returns the fewest confirmations at which the probability of a double spend is at most the risk."),
	{Name: "half", Points: 15, Expect: "An attacker with at least half of the hash rate always wins, so no number of confirmations is enough.", Runs: 10, Run: half},
}

// share is a share of all power in thousandths, often close to 0 or to a half.
func share(r *sim.Rand) float64 {
	return float64([]int{1 + r.IntN(20), 499 - r.IntN(20), 1 + r.IntN(499)}[min(2, r.IntN(6))]) / 1000
}

// newSale takes a greater risk against a stronger attacker, so that the depth stays
// below 500, where binomial coefficients still fit into a float64. The risk's last
// digit is odd: a probability that equals the risk would leave the answer to rounding.
func newSale(r *sim.Rand) Sale {
	q, risk := share(r), float64(101+2*r.IntN(450))
	switch {
	case r.Bool(.1), q == .05 && risk == 145: // two confirmations give exactly 0.0145
		return Sale{q, 1}
	case r.Bool(.02):
		return Sale{.42, risk / 1e8} // some 400 blocks
	case q > .42:
		return Sale{q, (1001 - 12*math.Round(500-1000*q)) / 1000}
	case q > .3:
		return Sale{q, risk / math.Pow10(3+r.IntN(5))}
	}
	return Sale{q, risk / math.Pow10(3+r.IntN(8))}
}

// near allows for the rounding errors of both answers. Rounding to six significant digits
// changes a number by up to five millionths of it.
func near(a, b float64) bool {
	return math.Abs(a-b) <= 1e-12+5e-6*math.Abs(b)
}

func half(s exercise.Submission, seed uint64, _ bool) exercise.Outcome {
	r := sim.NewRand(seed)
	q := []float64{.5, .501, .5, .6, float64(51+r.IntN(39)) / 100}[seed%5]
	behind, risk := 1+r.IntN(50), []float64{.99, math.Pow10(-1 - r.IntN(5))}[seed%2]
	for _, f := range []struct {
		name string
		in   any
	}{{"CatchUp", Chase{q, behind}}, {"CatchUp", Chase{q, -behind % 4}}, {"Chance", Attack{q, behind}}, {"Chance", Attack{q, behind % 2}}} {
		if got := exercise.Call[float64](s, f.name, f.in); !near(got, 1) {
			return exercise.Outcome{Symptom: "half", Message: fmt.Sprintf("%s is wrong for %+v, an attacker with at least half of the hash rate. Expected: 1. Yours: %.7g.", f.name, f.in, got)}
		}
	}
	if got := exercise.Call[int](s, "Depth", Sale{q, risk}); got != Never {
		return exercise.Outcome{Symptom: "never", Message: fmt.Sprintf("Depth is wrong for an attacker whose Share is %g. Expected: doublespend.Never. Yours: %d.", q, got)}
	}
	return exercise.Outcome{Passed: true}
}
