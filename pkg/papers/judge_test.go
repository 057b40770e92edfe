package papers

import (
	"testing"

	"github.com/faultline-go/faultline/pkg/experiment"
)

func TestARunWithoutAValueReproducesNothing(t *testing.T) {
	e := &experiment.Experiment{Name: "stalls", Metrics: []experiment.Metric{{Name: "x"}}, Perform: func(t *experiment.Trial) error {
		if t.Seed != 1 {
			t.Measure("x", 0)
		}
		return nil
	}}
	results := experiment.Must(experiment.Job{Experiment: e, Runs: 3}.Do(t.Context()))
	for name, of := range map[string]func(experiment.Results) Estimate{
		"mean": mean("x"), "total": total("x"), "farthest": farthest("x", 0), "largest": largest("x"),
		"runs": runs("x", func(x float64) bool { return x > 0 }),
	} {
		if o := judge(&Row{}, &Figure{Judge: exactly, Differs: "a known reason"}, of(results)); o.Verdict != Off {
			t.Errorf("%s: the verdict is %q", name, o.Verdict)
		}
	}
}
