package selfishmining

import (
	_ "embed"

	"fmt"
	"math"

	"github.com/faultline-go/faultline/pkg/consensus/nakamoto"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/sim"
)

//go:embed answers.json
var answers []byte

var checks = []exercise.Check{
	exercise.Question[Moment, After]{Function: "Next", Input: momentToKeep}.Check(answers, "keep", 15,
		"The pool keeps its blocks secret. If it has no secret blocks, another miner's block goes into the chain."),
	exercise.Question[Moment, After]{Function: "Next", Input: momentToAnswer}.Check(answers, "answer", 25,
		"When another miner finds a block, the pool publishes only as many of its secret blocks as it needs to."),
	exercise.Question[Moment, After]{Function: "Next", Input: momentInTie}.Check(answers, "tie", 15,
		"A tie is resolved by the next block that is found."),
	exercise.Question[Game, float64]{Function: "Share", Input: newGame, Same: within(1e-9)}.Check(answers, "share", 20,
		"Share returns the pool's share of the blocks in the chain at the end of a game."),
	{Name: "threshold", Points: 25, Runs: len(gammas), Run: threshold,
		Expect: "Threshold returns the share of the hash rate above which selfish mining gets a larger share of the chain than honest mining, to within 0.015, or 0.07 for a Gamma of 1."},
}

// gammas are the same for all seeds. A rough estimate misses the tolerance only for some
// values, most often near 0.5, so random ones would leave its grade to luck.
var gammas = []float64{1, 0, .25, .35, .45, .5}

func threshold(s exercise.Submission, seed uint64, _ bool) exercise.Outcome {
	gamma, tolerance := gammas[seed%uint64(len(gammas))], .015
	if gamma == 1 {
		tolerance = .07 // a small pool gains very little there
	}
	got, want := exercise.Call[float64](s, "Threshold", Crowd{gamma}), nakamoto.Threshold(gamma)
	if within(tolerance)(got, want) {
		return exercise.Outcome{Passed: true}
	}
	return exercise.Outcome{
		Symptom: fmt.Sprintf("%.1f for %g", got, gamma),
		Message: fmt.Sprintf("Threshold is wrong for a Gamma of %g. Expected: %.3f, to within %g. Yours: %.4g.", gamma, want, tolerance, got),
	}
}

// kept is mostly a few blocks, but often too many for a lookup table.
func kept(r *sim.Rand) int { return r.IntN([]int{8, 2000}[r.IntN(2)]) }

// momentToKeep has no tie, and the pool has no block of others to answer.
func momentToKeep(r *sim.Rand) Moment {
	if r.Bool(.3) {
		return Moment{Find: Find{Follows: r.Bool(.5)}}
	}
	return Moment{Race{Kept: kept(r)}, Find{Pool: true}}
}

// momentToAnswer has others find a block while the pool has secret blocks.
func momentToAnswer(r *sim.Rand) Moment {
	return Moment{Race{Kept: 1 + r.IntN(kept(r)+1)}, Find{Follows: r.Bool(.5)}}
}

func momentInTie(r *sim.Rand) Moment {
	return Moment{Race{Tie: true}, Find{Pool: r.Bool(.5), Follows: r.Bool(.5)}}
}

// newGame may end in any state. It never has two finds, which could leave the chain empty.
func newGame(r *sim.Rand) Game {
	pool, follows := .1+.7*r.Float64(), r.Float64()
	g := Game{make([]Find, []int{1, 3, 4, 5, 10, 70, 150}[r.IntN(7)])}
	for i := range g.Finds {
		g.Finds[i] = Find{Pool: r.Bool(pool), Follows: r.Bool(follows)}
	}
	return g
}

func within(tolerance float64) func(a, b float64) bool {
	return func(a, b float64) bool { return math.Abs(a-b) <= tolerance }
}
