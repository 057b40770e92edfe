package measuring

import (
	_ "embed"
	"fmt"
	"math"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/sim"
)

//go:embed answers.json
var answers []byte

// Every input costs several simulated runs, so the questions have few inputs.
var (
	delivery   = exercise.Question[Network, float64]{Function: "Delivery", Inputs: 20, Same: near, Input: newNetwork}
	percentile = exercise.Question[Setup, float64]{Function: "Latency", Inputs: 12, Same: near,
		Input: func(r *sim.Rand) Setup { return newSetup(r, 0) }}
	unfinished = exercise.Question[Setup, float64]{Function: "Latency", Inputs: 12, Same: near,
		Input: func(r *sim.Rand) Setup { return newSetup(r, float64(25+r.IntN(16))/100) }}
)

var checks = []exercise.Check{
	{Name: "drift", Points: 25, Runs: 20, Run: drift, Expect: "Drift returns the drift of the machine's clock, to within 0.5 ppm."},
	delivery.Check(answers, "delivery", 25, "Delivery returns the percentage of messages that are delivered in the runs with the seeds 1 to Runs."),
	latencyCheck(percentile, "percentile", "Latency returns the requested percentile of the latencies in the runs with the seeds 1 to Runs."),
	latencyCheck(unfinished, "unfinished", "Latency counts each unfinished request as having taken until the deadline."),
}

// latencyCheck is the question as a check. Reading beyond the end of the list counts as the
// mistake rank-as-index, because the general hint for that panic is about nodes.
func latencyCheck(q exercise.Question[Setup, float64], name, expect string) exercise.Check {
	c := q.Check(answers, name, 25, expect)
	run := c.Run
	c.Run = func(s exercise.Submission, seed uint64, record bool) exercise.Outcome {
		defer func() {
			r := recover()
			if f, ok := r.(exercise.Failure); ok && strings.Contains(f.Message, "] with length") {
				f.Symptom = "rank-as-index"
				panic(f)
			} else if r != nil {
				panic(r)
			}
		}()
		return run(s, seed, record)
	}
	return c
}

// tolerance is how many ppm a measured drift may be off.
const tolerance = 0.5

// drift asks about several machines whose reference has just ticked. Its rounding is then
// one-sided, so that a measurement that is a little too short fails often.
func drift(s exercise.Submission, seed uint64, _ bool) exercise.Outcome {
	serial := 1000 + sim.NewRand(seed).IntN(1_000_000)
	for asked := 0; asked < 5; serial++ {
		machine := NewMachine(serial)
		if machine.elapsed-machine.Reference() > 20e-6 {
			continue
		}
		asked++
		got, want := exercise.Call[float64](s, "Drift", serial), machine.rate*1e6
		if math.Abs(got-want) > tolerance {
			return exercise.Outcome{
				Symptom: driftSymptom(got, want),
				Message: fmt.Sprintf("Drift gives the wrong answer for machine %d. Expected drift: %.2f ppm. Yours: %.6g.", serial, want, got),
			}
		}
	}
	return exercise.Outcome{Passed: true}
}

// driftSymptom classifies a wrong measurement. Every clock drifts by at least 5 ppm, and
// its offset is at least 100 s.
func driftSymptom(got, want float64) string {
	switch {
	case math.Abs(got*1e6-want) <= tolerance || math.Abs(got*1e4-want) <= tolerance:
		return "unit"
	case math.Abs(got) <= tolerance:
		return "zero"
	case math.Abs(got+want) <= tolerance:
		return "sign"
	case math.Abs(got-want) <= 1000:
		return "imprecise"
	}
	return "far off"
}

func newNetwork(r *sim.Rand) Network {
	return Network{Loss: float64(10+r.IntN(81)) / 100, Attempts: 1 + r.IntN(4), Runs: 5 + r.IntN(26)}
}

func newSetup(r *sim.Rand, loss float64) Setup {
	algorithms := []string{"raft", "pbft"}
	// At some other multiples of 5, a rounding error in Percentile/100 would change the rank.
	percentiles := []int{1, 25, 50, 75, 90, 95, 99, 100}
	for range 6 {
		percentiles = append(percentiles, 5*r.IntN(20)+1+r.IntN(4))
	}
	return Setup{
		Algorithm:  algorithms[r.IntN(len(algorithms))],
		Loss:       loss,
		Runs:       2 + r.IntN(3),
		Percentile: percentiles[r.IntN(len(percentiles))],
	}
}

// near allows for a different order of summation.
func near(a, b float64) bool { return math.Abs(a-b) <= 1e-6 }
