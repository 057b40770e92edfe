package exercise

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/check"
)

// Worth is a copy of the exercise with so many points in all. Each check keeps its
// share, in whole points.
func (e *Exercise) Worth(points int) *Exercise {
	scaled, sum := *e, 0
	scaled.Checks = slices.Clone(e.Checks)
	for i, c := range e.Checks {
		scaled.Checks[i].Points = (sum+c.Points)*points/e.Max() - sum*points/e.Max()
		sum += c.Points
	}
	return &scaled
}

// OutOf is a report on some of the exercise's checks, counted as in a class that
// gives the whole exercise so many points.
func (e *Exercise) OutOf(points int, r check.Report) check.Report {
	r.Results = slices.Clone(r.Results)
	for _, c := range e.Worth(points).Checks {
		for i := range r.Results {
			if r.Results[i].Name == c.Name {
				r.Results[i].Points = c.Points
			}
		}
	}
	return r
}
