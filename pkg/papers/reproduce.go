package papers

import (
	"context"
	"encoding/json"
	"fmt"
	"math"

	"github.com/faultline-go/faultline/pkg/experiment"
	"github.com/faultline-go/faultline/pkg/internal/library/stats"
)

// The verdicts.
const (
	Reproduced = "reproduced"
	Differs    = "differs" // for the reason that the figure names
	Off        = "off"
)

// Options configure Reproduce.
type Options struct {
	// Full makes the full number of runs, by which the results are judged. That
	// takes minutes instead of seconds.
	Full bool
	// Progress, if not nil, is called with the number of finished runs and the
	// total.
	Progress func(done, total int)
	// Find looks an experiment up. Nil: experiment.Find.
	Find func(name string) (*experiment.Experiment, error)
}

// Outcome is the result of checking one figure.
type Outcome struct {
	Row       *Row
	Figure    *Figure
	Ours      Estimate
	Tolerance float64
	Verdict   string
	Why       string // why it is off or differs, in words; else empty
}

// seed is the first seed of every set-up: a published result is reproduced by
// the same runs everywhere.
const seed = 1

// Reproduce runs the rows in order and judges each of their figures.
func Reproduce(ctx context.Context, rows []*Row, o Options) ([]Outcome, error) {
	if o.Find == nil {
		o.Find = experiment.Find
	}
	all, before := 0, 0
	for _, row := range rows {
		for _, s := range row.Setups {
			all += s.size(o.Full)
		}
	}
	var outcomes []Outcome
	for _, row := range rows {
		for i := range row.Setups {
			s := &row.Setups[i]
			job, err := s.job(o)
			if err != nil {
				return nil, fmt.Errorf("%s: %w", row.ID, err)
			}
			if o.Progress != nil {
				job.Progress = func(done, _ int) { o.Progress(before+done, all) }
			}
			results, err := job.Do(ctx)
			if err != nil {
				return nil, fmt.Errorf("%s: %w", row.ID, err)
			}
			before += s.size(o.Full)
			for f := range s.Figures {
				outcomes = append(outcomes, judge(row, &s.Figures[f], s.Figures[f].Of(results)))
			}
		}
	}
	return outcomes, nil
}

func (s *Setup) runs(full bool) int {
	if full {
		return s.Full
	}
	return s.Quick
}

func (s *Setup) size(full bool) int {
	points := 1
	for _, axis := range s.Axes {
		points *= len(axis.Values)
	}
	return points * s.runs(full)
}

func (s *Setup) job(o Options) (experiment.Job, error) {
	e, err := o.Find(s.Experiment)
	quiet := func(string) {} // the parameters are the paper's, and the reader cannot change them
	return experiment.Job{Experiment: e, Set: s.Set, Axes: s.Axes, Runs: s.runs(o.Full), Seed: seed, Warn: quiet}, err
}

func judge(row *Row, f *Figure, ours Estimate) Outcome {
	o := Outcome{Row: row, Figure: f, Ours: ours, Tolerance: f.Judge.Tolerance(f.Published, ours), Verdict: Off}
	sharp := f.Sharp
	if sharp == 0 {
		sharp = defaultSharp
	}
	distance := math.Abs(ours.Value - f.Published)
	switch {
	case math.IsNaN(ours.Value):
		o.Why = "some runs have no value"
	case f.Published != 0 && o.Tolerance > sharp*math.Abs(f.Published):
		o.Why = fmt.Sprintf("the tolerance ±%.3g is too wide for a meaningful comparison", o.Tolerance)
	case !(distance <= o.Tolerance) && f.Differs != "":
		o.Verdict, o.Why = Differs, f.Differs
	case !(distance <= o.Tolerance):
		o.Why = fmt.Sprintf("differs by %.3g, but only %.3g is allowed", distance, o.Tolerance)
	default:
		o.Verdict = Reproduced
	}
	return o
}

// MarshalJSON writes {"id", "paper", "published", "ours", "ci95", "verdict"};
// "paper" names the figure too, since a paper may have several.
func (o Outcome) MarshalJSON() ([]byte, error) {
	return json.Marshal(struct {
		ID        string          `json:"id"`
		Paper     string          `json:"paper"`
		Published float64         `json:"published"`
		Ours      stats.Number    `json:"ours"`
		CI95      [2]stats.Number `json:"ci95"`
		Verdict   string          `json:"verdict"`
	}{
		o.Row.ID, o.Row.Paper + ": " + o.Figure.Name, o.Figure.Published, stats.Number(o.Ours.Value),
		[2]stats.Number{stats.Number(o.Ours.CI95[0]), stats.Number(o.Ours.CI95[1])}, o.Verdict,
	})
}
