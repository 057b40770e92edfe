package clocksync

import (
	_ "embed"

	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/sim"
)

//go:embed answers.json
var answers []byte

var checks = slices.Concat([]exercise.Check{
	exercise.Question[evenSamples, Offset]{Function: "Estimate", Input: newSamples, Same: sameOffset}.Check(answers, "offset", 15,
		"If both messages of an exchange have the same delay, Estimate finds the exact offset."),
	{Name: "bound", Points: 15, Expect: "The error of the estimate never exceeds its bound, and the bound is no larger than the exchange's delay requires.", Runs: 20, Run: judgeEstimates(1)},
	{Name: "best", Points: 15, Expect: "Given several exchanges, Estimate returns a bound that holds and is no larger than that of the best exchange.", Runs: 20, Run: judgeEstimates(8)},
}, repertoire.Checks())

// exchange makes an exchange with a clock that has to be moved by offset.
func exchange(r *sim.Rand, offset, there, back time.Duration) Exchange {
	t1 := r.Duration(sim.Uniform(time.Second, time.Hour))
	t2 := t1 + offset + there
	t3 := t2 + r.Duration(sim.Uniform(5*ms, 40*ms))
	return Exchange{t1, t2, t3, t3 - offset + back}
}

func newOffset(r *sim.Rand) time.Duration {
	return r.Duration(sim.Uniform(0, 4*time.Second)) - 2*time.Second
}

// evenSamples have one exchange, with equal delays in both directions. Estimate sees only the Samples.
type evenSamples struct {
	Samples
	delay time.Duration
}

func (s evenSamples) String() string {
	e := s.Exchanges[0]
	return fmt.Sprintf("an exchange in which each message took %v and the server took %v", short(s.delay), short(e.T3-e.T2))
}

func newSamples(r *sim.Rand) evenSamples {
	way := r.Duration(sim.Uniform(2*ms, 80*ms))
	return evenSamples{Samples{[]Exchange{exchange(r, newOffset(r), way, way)}, Least}, way}
}

// short rounds a duration to four digits.
func short(d time.Duration) time.Duration {
	unit := time.Nanosecond
	for d.Abs()/unit >= 10_000 {
		unit *= 10
	}
	return d.Round(unit)
}

// describe puts samples into words, given the true offset.
func describe(s Samples, offset time.Duration) string {
	if len(s.Exchanges) > 1 {
		return fmt.Sprintf("a list of %d exchanges", len(s.Exchanges))
	}
	e := s.Exchanges[0]
	return fmt.Sprintf("delays of %v and %v, when the server takes %v and Least is %v",
		short(e.T2-offset-e.T1), short(e.T4+offset-e.T3), short(e.T3-e.T2), short(s.Least))
}

// rounding is the error allowed for halving several values in turn.
const rounding = 5 * time.Nanosecond

// sameOffset ignores the bound.
func sameOffset(a, b Offset) bool { return (a.By - b.By).Abs() <= rounding }

// unevenSamples makes that many exchanges of one clock. It also returns the true offset,
// and the bound of the best exchange. Some delays are as short as possible, which
// shows a bound that is too small.
func unevenSamples(r *sim.Rand, exchanges int) (s Samples, offset, certain time.Duration) {
	offset, certain = newOffset(r), time.Hour
	s.Least = r.Duration(sim.Uniform(0, 4*ms))
	for range exchanges {
		ways := []time.Duration{r.Duration(sim.Uniform(0, 90*ms)), r.Duration(sim.Uniform(0, 90*ms))}
		if i := r.IntN(4); i < len(ways) {
			ways[i] = 0
		}
		s.Exchanges = append(s.Exchanges, exchange(r, offset, s.Least+ways[0], s.Least+ways[1]))
		certain = min(certain, (ways[0]+ways[1]+1)/2)
	}
	return s, offset, certain
}

// roundSamples is like unevenSamples, but all times are small multiples of one unit,
// so that ties and zeros are common.
func roundSamples(r *sim.Rand, exchanges int) (s Samples, offset, certain time.Duration) {
	unit := []time.Duration{time.Microsecond, ms, time.Second, time.Minute}[r.IntN(4)]
	draw := func() time.Duration { return time.Duration(r.IntN(4)) * unit }
	s.Least, offset, certain = draw(), draw()-2*unit, time.Hour
	t1 := -offset
	for range exchanges {
		there, work, back := draw(), draw(), draw()
		t2 := t1 + offset + s.Least + there
		t4 := t2 + work + s.Least + back - offset
		s.Exchanges = append(s.Exchanges, Exchange{t1, t2, t2 + work, t4})
		t1, certain = t4+unit, min(certain, (there+back)/2)
	}
	return s, offset, certain
}

// judgeEstimates asks about up to that many exchanges at a time.
func judgeEstimates(exchanges int) func(exercise.Submission, uint64, bool) exercise.Outcome {
	return func(s exercise.Submission, seed uint64, _ bool) exercise.Outcome {
		r := sim.NewRand(seed)
		for i := range 20 {
			draw, kind := unevenSamples, ""
			if i >= 12 {
				draw, kind = roundSamples, "extreme"
			}
			samples, offset, certain := draw(r, exchanges-i%exchanges)
			got := exercise.Call[Offset](s, "Estimate", samples)
			switch off := (got.By - offset).Abs(); {
			case off > got.Bound+rounding:
				return exercise.Outcome{Symptom: cmp.Or(kind, "too small"), Message: fmt.Sprintf("Estimate's error exceeds its Bound for %s. Error of your By: %v. Your Bound: %v.",
					describe(samples, offset), short(off), short(got.Bound))}
			case got.Bound > certain+rounding:
				return exercise.Outcome{Symptom: cmp.Or(kind, "too large"), Message: fmt.Sprintf("Estimate's Bound is larger than necessary for %s. Expected Bound: at most %v. Yours: %v.",
					describe(samples, offset), short(certain), short(got.Bound))}
			}
		}
		return exercise.Outcome{Passed: true}
	}
}
