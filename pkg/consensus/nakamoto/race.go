package nakamoto

import (
	"fmt"
	"math"
	"sort"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Winning says when a double spend has succeeded. Authors differ, and so do
// their figures.
type Winning uint8

// The rules. In all of them the attacker starts its branch when the payment is made,
// the goods are handed over when the payment is z blocks deep, and the attacker
// never gives up.
const (
	// Tie: the attacker's branch has caught up. This matches M. Rosenfeld, "Analysis
	// of Hashrate-Based Double Spending", 2014, where the attacker has one block
	// before it pays and must get ahead, which is equivalent.
	Tie Winning = iota
	// Ahead: it is one block longer, and nothing was mined before the payment.
	Ahead
	// Premined: it has caught up, and had one block before the payment.
	Premined
)

// deficit is how far behind the attacker is after z honest blocks and so many
// of its own.
func (w Winning) deficit(z, mined int) int {
	switch w {
	case Ahead:
		return z - mined + 1
	case Premined:
		return z - mined - 1
	default:
		return z - mined
	}
}

// Catch returns the probability that an attacker with the share q of the hash power
// ever makes up a deficit of that many blocks. This is the gambler's ruin (Feller
// 1950, ch. XIV; the white paper's q_z, §11).
func Catch(q float64, deficit int) float64 {
	p := 1 - q
	if deficit <= 0 || q >= p {
		return 1
	}
	return power(q/p, deficit)
}

// WhitePaper is what §11 of the Bitcoin paper computes. It models the attacker's
// progress as Poisson, as though the z honest blocks took exactly their average
// time. DoubleSpend gives the exact value.
func WhitePaper(q float64, z int) float64 {
	lambda := float64(z) * q / (1 - q)
	sum, catches := 1.0, 1.0
	for k := z; k >= 0 && q < 0.5; k-- {
		chance := 1.0
		if lambda > 0 {
			factorial, _ := math.Lgamma(float64(k + 1))
			chance = math.Exp(float64(k)*math.Log(lambda) - lambda - factorial)
		}
		sum -= chance * (1 - catches)
		catches *= q / (1 - q)
	}
	return sum
}

// DoubleSpend returns the probability that a double spend succeeds (Rosenfeld 2014,
// §5, for Tie). Suppose that the attacker needs n blocks against z. Either it finds
// n before the others have found z, or it has m < n by then and makes up the rest.
// The second case is the sum of C(z+m−1, m)·pᶻqᵐ·(q/p)ⁿ⁻ᵐ over m, which equals
// (q/p)ⁿ⁻ᶻ times the probability of finding z blocks before the others find n.
func DoubleSpend(q float64, z int, w Winning) float64 {
	n := w.deficit(z, 0)
	if n <= 0 || q >= 0.5 {
		return 1
	}
	return first(q, n, z) + math.Pow(q/(1-q), float64(n-z))*first(q, z, n)
}

// first is the chance that the attacker finds mine blocks before the others have
// found theirs: the sum of C(mine+m−1, m)·qᵐⁱⁿᵉ·pᵐ over what they have then, from
// the last term to the first, which may be too small for a number.
func first(q float64, mine, theirs int) float64 {
	if theirs <= 0 {
		return 0
	}
	term, left := 1.0, mine
	for m := 1; m < theirs; m++ {
		term *= (1 - q) * float64(mine+m-1) / float64(m)
		for ; left > 0 && term > 1; left-- {
			term *= q
		}
	}
	term *= power(q, left)
	sum := term
	for m := theirs - 1; m > 0 && mine > 0; m-- {
		term *= float64(m) / float64(mine+m-1) / (1 - q)
		sum += term
	}
	return sum
}

// deepest is the greatest depth that is tried.
const deepest = 1_000_000

// Confirmations returns how deep a payment must be for the probability of a double
// spend to be at most risk. It returns an error if no depth is enough.
func Confirmations(q, risk float64, w Winning) (int, error) {
	return depth(q, risk, func(z int) float64 { return DoubleSpend(q, z, w) })
}

// WhitePaperDepth is the same by the Bitcoin paper's formula.
func WhitePaperDepth(q, risk float64) (int, error) {
	return depth(q, risk, func(z int) float64 { return WhitePaper(q, z) })
}

// depth returns the smallest depth at which chance, a decreasing function, is at
// most risk.
func depth(q, risk float64, chance func(z int) float64) (int, error) {
	if q >= 0.5 {
		return 0, fmt.Errorf("an attacker with %g of the hash power catches up with any lead: no depth is enough", q)
	}
	if risk <= 0 {
		return 0, fmt.Errorf("the risk is %g: it must be more than 0", risk)
	}
	enough := 1
	for ; chance(enough) > risk; enough *= 2 {
		if enough > deepest {
			return 0, fmt.Errorf("against an attacker with %g of the hash power, a risk of %g needs more than a million blocks", q, risk)
		}
	}
	return sort.Search(enough, func(z int) bool { return chance(z) <= risk }), nil
}

// Race is a double spend that can be played, block by block.
type Race struct {
	Q     float64 // the attacker's share of all power, below a half
	Z     int     // the depth at which the goods are handed over
	Rule  Winning
	Hopes float64 // the attacker gives up when the chance to catch up is below this. Zero: 1e-12
}

// Play is one attempt, and says whether it succeeds.
func (r Race) Play(random *sim.Rand) bool {
	mined := 0
	for honest := 0; honest < r.Z; {
		if random.Float64() < r.Q {
			mined++
		} else {
			honest++
		}
	}
	return r.Pursue(random, r.Rule.deficit(r.Z, mined))
}

// Pursue plays the race of an attacker that is so many blocks behind.
func (r Race) Pursue(random *sim.Rand, deficit int) bool {
	hopeless := r.hopeless()
	for deficit > 0 && deficit < hopeless {
		if random.Float64() < r.Q {
			deficit--
		} else {
			deficit++
		}
	}
	return deficit <= 0
}

func (r Race) hopeless() int {
	hopes := r.Hopes
	if hopes == 0 {
		hopes = 1e-12
	}
	chance, n := 1.0, 0
	for ratio := r.Q / (1 - r.Q); chance > hopes && n < 1_000_000; n++ {
		chance *= ratio
	}
	return n
}

// power is x to the n-th, by multiplication alone: the same on every machine.
func power(x float64, n int) float64 {
	y := 1.0
	for range n {
		y *= x
	}
	return y
}
