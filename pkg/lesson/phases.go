package lesson

import (
	"time"

	"github.com/faultline-go/faultline/pkg/chart"
)

// Phases returns consecutive phases of equal length for a space-time diagram,
// the first of which begins at from. Neighbours with the same name become one
// phase, and an empty name leaves a gap.
func Phases(from, each time.Duration, names ...string) []chart.Phase {
	var phases []chart.Phase
	for i, name := range names {
		begin := from + time.Duration(i)*each
		switch {
		case name == "":
		case i > 0 && name == names[i-1]:
			phases[len(phases)-1].To += each
		default:
			phases = append(phases, chart.Phase{Name: name, From: begin, To: begin + each})
		}
	}
	return phases
}
