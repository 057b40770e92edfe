package lesson

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Answered is how many operations of its clients a run has answered, over time
// in seconds: a line of steps, flat while nothing is answered. Pause is the
// longest time between two answers, in milliseconds.
//
// Deprecated: Count the answers in sim.Operations(w.Outputs()).
func Answered(name string, w *sim.World) (s chart.Series, pause float64) {
	s = chart.Series{Name: name, Steps: true}
	for _, o := range sim.Operations(w.Outputs()) {
		if !o.Pending {
			s.X = append(s.X, o.Returned.Seconds())
		}
	}
	slices.Sort(s.X)
	for i := range s.X {
		if s.Y = append(s.Y, float64(i+1)); i > 0 {
			pause = max(pause, 1000*(s.X[i]-s.X[i-1]))
		}
	}
	return s, pause
}
