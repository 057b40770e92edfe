// Package measuring is the exercise 14a-measuring: measure clock drift, the effect of
// message loss on delivery, and the latency of Raft and PBFT.
//
// The package provides one experiment for each measurement. The function Drift observes
// a [Machine], Delivery repeats [Transfer], and Latency repeats [Benchmark].
// [Check] judges the three functions.
package measuring

import (
	_ "embed"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/exercise"
)

//go:embed mistakes.json
var mistakes []byte

// Exercise describes the exercise: its functions, checks and hints.
var Exercise = &exercise.Exercise{
	Name:    "14a-measuring",
	Added:   "7caf8003",
	Title:   "Measure it yourself",
	Package: "github.com/faultline-go/faultline/pkg/exercise/measuring",
	Functions: []exercise.Function{
		exercise.Declare[int, float64]("Drift"),
		exercise.Declare[Network, float64]("Delivery"),
		exercise.Declare[Setup, float64]("Latency"),
	},
	Checks:     checks,
	Mistakes:   exercise.Known(mistakes),
	Hints:      hints,
	CheckHints: checkHints,
	LaterHints: laterHints,
}

// Check judges the functions. It runs the named checks, or all if none is named.
// A function that the named checks do not call may be nil.
func Check(drift func(int) float64, delivery func(Network) float64, latency func(Setup) float64, names ...string) check.Report {
	return Exercise.Try(exercise.Submission{Codes: exercise.Codes{
		"Drift":    exercise.CodeOf("Drift", drift),
		"Delivery": exercise.CodeOf("Delivery", delivery),
		"Latency":  exercise.CodeOf("Latency", latency),
	}}, exercise.Options{Only: names})
}
