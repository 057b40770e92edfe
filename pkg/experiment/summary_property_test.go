package experiment

import (
	"context"
	"errors"
	"fmt"
	"math"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/sim"
)

// skewed measures a heavy-tailed time and a share, except in a part of its runs.
var skewed = &Experiment{
	Name: "skewed", Params: []Param{{Name: "stall", Max: 1}},
	Metrics: []Metric{{Name: "time"}, {Name: "share", share: true}},
	Perform: func(t *Trial) error {
		if r := t.Rand(); !r.Bool(t.Number("stall")) {
			t.Measure("time", math.Pow(r.Exponential(), 4))
			t.Measure("share", r.Float64())
		}
		return nil
	},
}

func TestSummariesAgreeWithTheRawValues(t *testing.T) {
	random := sim.NewRand(1)
	for seed := range uint64(200) {
		runs := 1 + int(40*random.Float64())
		results := do(t, Job{Experiment: skewed, Runs: runs, Seed: 100 * seed, Axes: []Axis{{"stall", []any{0, .1, .8, 1}}}})
		for _, metric := range []string{"time", "share"} {
			series, line, missing := results.Series("", "stall", metric), results.Line("stall", metric), 0
			for i, r := range results {
				s, raw := r.Metric(metric), r.Measured(metric)
				missing += runs - len(raw)
				if err := checkSummary(s, raw, runs); err != nil {
					t.Fatalf("seed %d: %v in %+v of %v", seed, err, s, raw)
				}
				partial := len(raw) > 0 && len(raw) < runs
				if series.Hollow[i] != partial || math.IsNaN(series.Y[i]) != (len(raw) == 0) || math.IsNaN(line.Mean[i]) != (len(raw) < runs) {
					t.Fatalf("seed %d: %d of %d runs are drawn as %+v and %+v", seed, len(raw), runs, series, line)
				}
				if len(raw) > 0 && !(series.Y[i] == s.Mean && 0 <= series.Low[i] && series.Low[i] <= s.Mean && s.Mean <= series.High[i]) {
					t.Fatalf("seed %d: %+v is drawn as %+v", seed, s, series)
				}
				if metric == "share" && series.High[i] > 1 {
					t.Fatalf("seed %d: a share reaches %v", seed, series.High[i])
				}
			}
			if want := fmt.Sprintf("no value in %d of %d runs", missing, 4*runs); !strings.Contains(series.Name, want) {
				t.Fatalf("seed %d: the series is called %q, want %q", seed, series.Name, want)
			}
		}
	}
}

// checkSummary compares a summary with the definitions of its statistics.
func checkSummary(s Summary, raw []float64, runs int) error {
	if s.N != len(raw) || s.Missing != runs-len(raw) {
		return errors.New("the counts are wrong")
	}
	if len(raw) == 0 {
		return nil
	}
	sum := 0.0
	for _, x := range raw {
		sum += x
	}
	if math.Abs(s.Mean*float64(len(raw))-sum) > 1e-9*sum || s.Min != slices.Min(raw) || s.Max != slices.Max(raw) {
		return errors.New("the mean or an extreme is wrong")
	}
	sorted := slices.Sorted(slices.Values(raw))
	for percent, got := range map[int]float64{10: s.P10, 50: s.P50, 90: s.P90, 99: s.P99} {
		if got != sorted[(percent*len(raw)+99)/100-1] {
			return fmt.Errorf("p%d is wrong", percent)
		}
	}
	return nil
}

func TestOnlyASignedMetricHasANegativeInterval(t *testing.T) {
	for _, c := range []struct {
		metric   Metric
		values   []float64
		negative bool
	}{{Metric{}, []float64{1, 9}, false}, {Metric{Signed: true}, []float64{1, 9}, true}, {Metric{}, []float64{-1, 9}, true}} {
		if low := summarize(c.metric, c.values).CI95[0]; (low < 0) != c.negative {
			t.Errorf("%+v: the interval starts at %v", c, low)
		}
	}
}

func TestAnInterruptedJobResumes(t *testing.T) {
	ctx, stop := context.WithCancel(t.Context())
	job := Job{Experiment: find(t, "consensus-latency"), Set: Set{"operations": 2}, Axes: []Axis{{"least", []any{5, 80}}}, Runs: 3, Workers: 1}
	want := do(t, job)
	e, release := *job.Experiment, make(chan struct{})
	defer close(release)
	e.Perform = func(trial *Trial) error {
		if trial.Number("least") == 80 && trial.Seed == 1 { // this run outlasts the interruption
			stop()
			<-release
		}
		return consensusLatency.Perform(trial)
	}
	slow := job
	slow.Experiment = &e
	_, err := slow.Do(ctx)
	stopped, ok := errors.AsType[*Interrupted](err)
	if !ok || stopped.Done != 4 {
		t.Fatalf("got %v, want 4 finished runs", err)
	}
	path := filepath.Join(t.TempDir(), "runs.jsonl")
	must(stopped.Save(path, "code"))
	if merged := Must(MergeFiles(path)); len(merged.Axes) != 1 || !strings.Contains(merged.Warnings[0], "it has 4 of 6 runs") {
		t.Errorf("the file reads as %+v", merged)
	}
	remaining := 0
	job.Progress = func(_, total int) { remaining = total }
	if got := Must(job.Record(t.Context(), RunFile{Path: path, Code: "code", Resume: true})); remaining != 2 || got.String() != want.String() {
		t.Errorf("%d more runs give\n%v\nwant\n%v", remaining, got, want)
	}
}
