package papers

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/experiment"
)

func drift() *Row {
	row := &Row{ID: "drift", Source: Arithmetic, Paper: "Quartz drift", Place: "rate × time"}
	for _, c := range []struct{ ppm, seconds float64 }{{20, 1.728}, {50, 4.32}, {100, 8.64}} {
		row.run("clock-drift", experiment.Set{"rate_ppm": c.ppm, "duration": 86400}, 2, 2, Figure{
			Name: fmt.Sprintf("offset after a day at %g ppm (s)", c.ppm), Published: c.seconds, Of: farthest("offset", c.seconds), Judge: within(1e-9, "exact to 1 ns"),
		})
	}
	return row
}

// cristian checks the bound with other delay distributions too, since the paper
// claims that it holds for all of them.
func cristian() *Row {
	row := &Row{ID: "cristian", Source: Theorem, Paper: "Cristian 1989", Place: "error bound of a reading"}
	row.run("cristian", experiment.Set{"law": "uniform", "least": 10, "most": 50, "samples": 100}, 1000, 1000,
		never("bound_violations", "estimates worse than RTT/2 − min"),
		average("error", 6.667, standardErrors, "mean error (ms)").sharp(.01).from(Arithmetic),
		Figure{Name: "largest error (ms)", Published: 20, Of: largest("max_error"), Judge: supremum(1)})
	row.sweep("cristian", experiment.Set{"samples": 100}, []experiment.Axis{
		{Param: "law", Values: []any{"constant", "normal", "lognormal", "exponential", "pareto"}}, {Param: "least", Values: []any{1, 10}},
	}, 50, 1000, never("bound_violations", "estimates worse than RTT/2 − min, other delay laws"))
	return row
}
