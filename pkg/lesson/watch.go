package lesson

import (
	"fmt"
	"math"
	"strconv"
	"time"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/sim"
)

// longestRange keeps a mistyped step from filling the memory.
const longestRange = 1_000_000

// Range returns from, from+step and so on, up to and including to. Use it for the
// parameter of [Spread], [Share] or experiment.Sweep, or for the times of [Watch].
// It panics if the steps never reach to, or if there are more than a million.
func Range(from, to, step float64) []float64 {
	steps := (to-from)/step + 1e-9 // 0.3/0.1 is slightly less than 3
	if !(steps >= 0 && steps <= longestRange) || math.IsInf(step, 0) {
		panic(fmt.Sprintf("steps of %v do not lead from %v to %v, or there are more than a million of them: change the step", step, from, to))
	}
	values := make([]float64, int(steps)+1)
	for i := range values {
		// Rounding to 15 digits turns 0.30000000000000004 into 0.3. The conversion prevents
		// a fused multiply-add, which would round differently on some processors.
		text := strconv.FormatFloat(from+float64(float64(i)*step), 'g', 15, 64)
		values[i], _ = strconv.ParseFloat(text, 64)
	}
	return values
}

// Watch runs a world to each of the times in turn, and calls measure there. The times
// count from the start of the world in the given unit, and become the X of the series.
// For a world that has not run yet, call [Run] with a duration of 0. Watch panics if a
// time has already passed, or if the run fails.
func Watch(w *sim.World, times []float64, unit time.Duration, measure func() float64) chart.Series {
	if unit <= 0 {
		panic(fmt.Sprintf("the unit of time is %v: give one such as time.Second", unit))
	}
	s := chart.Series{Name: "measured"}
	for _, t := range times {
		nanoseconds := math.Round(t * float64(unit))
		if !(math.Abs(nanoseconds) < math.MaxInt64) {
			panic(fmt.Sprintf("%v times %v is not a time that a world can reach", t, unit))
		}
		at := time.Duration(nanoseconds)
		if at < w.Now() {
			panic(fmt.Sprintf("the world is already at %v, and cannot go back to %v: give the times in ascending order, and use a new world for each Watch", w.Now(), at))
		}
		if stop := w.Run(at - w.Now()); stop.Err != nil {
			panic(stop.Err)
		}
		s.Add(t, measure())
	}
	return s
}
