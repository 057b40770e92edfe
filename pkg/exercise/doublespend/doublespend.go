// Package doublespend is the exercise 13b-double-spend: how deep must a payment be in
// a chain of blocks before the goods are handed over?
//
// Three functions build on each other: CatchUp gets a [Chase], Chance an
// [Attack], Depth a [Sale]. [Check] judges them.
package doublespend

import (
	_ "embed"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/exercise"
)

// Chase describes an attacker that has the given Share of the mining power, and whose
// branch is Behind blocks behind. If Behind is 0 or less, it has already caught up.
type Chase struct {
	Share  float64
	Behind int
}

// Attack is a double spend against a shop that hands the goods over when the
// payment is Depth blocks deep.
type Attack struct {
	Share float64
	Depth int
}

// Sale is a shop's question: at which depth is the probability of a double spend at
// most Risk?
type Sale struct{ Share, Risk float64 }

// Never is what Depth returns if no depth is enough.
const Never = -1

//go:embed mistakes.json
var mistakes []byte

// Exercise is the exercise as data.
var Exercise = &exercise.Exercise{
	Name:    "13b-double-spend",
	Title:   "How deep?",
	Package: "github.com/faultline-go/faultline/pkg/exercise/doublespend",
	Functions: []exercise.Function{
		exercise.Declare[Chase, float64]("CatchUp"),
		exercise.Declare[Attack, float64]("Chance"),
		exercise.Declare[Sale, int]("Depth"),
	},
	Checks:     checks,
	Mistakes:   exercise.Known(mistakes),
	Hints:      hints,
	CheckHints: checkHints,
	LaterHints: laterHints,
}

// Check judges the functions. It runs the named checks, or all of them if none is named.
func Check(catchUp func(Chase) float64, chance func(Attack) float64, depth func(Sale) int, names ...string) check.Report {
	return Exercise.Try(exercise.Submission{Codes: exercise.Codes{
		"CatchUp": exercise.CodeOf("CatchUp", catchUp),
		"Chance":  exercise.CodeOf("Chance", chance),
		"Depth":   exercise.CodeOf("Depth", depth),
	}}, exercise.Options{Only: names})
}
