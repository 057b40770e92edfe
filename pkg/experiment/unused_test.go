package experiment_test

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/experiment"
)

// watched returns a job of one run, and the names of the parameters that it has warned of.
func watched(name string, set experiment.Set, axes ...experiment.Axis) (experiment.Job, *[]string) {
	var unused []string
	return experiment.Job{
		Experiment: experiment.Must(experiment.Find(name)), Set: set, Axes: axes, Runs: 1,
		Warn: func(text string) { unused = append(unused, strings.Fields(text)[1]) },
	}, &unused
}

func TestUnusedParametersGetAWarning(t *testing.T) {
	type set = experiment.Set
	for _, c := range []struct {
		name string
		set  set
		axes []experiment.Axis
		want []string
	}{
		{"consensus-latency", set{"operations": 2, "mean": 50}, nil, []string{"mean"}},
		{"consensus-latency", set{"operations": 2, "mean": 50, "law": "exponential", "least": 1}, nil, nil},
		{"consensus-latency", set{"operations": 2, "linger": 1, "depth": 2}, nil, []string{"linger", "depth"}},
		{"consensus-latency", set{"operations": 2, "depth": 2}, []experiment.Axis{{Param: "algorithm", Values: []any{"raft", "nakamoto"}}}, nil},
		{"consensus-latency", set{"operations": 2}, []experiment.Axis{{Param: "most", Values: []any{10, 20}}}, []string{"most"}},
		{"gossip", set{"n": 20, "forget": "never", "k": 3, "degree": 6, "loss": 0.1}, nil, []string{"k", "degree", "loss"}},
		{"broadcast", set{"faulty": 2, "tolerate": 1}, nil, []string{"faulty", "tolerate"}},
		{"cap", set{"duration": 1, "writer": 1}, nil, []string{"writer"}},
		{"paxos", set{"protocol": "paxos", "commands": 3}, nil, []string{"commands"}},
		{"retransmit", set{"loss": 0.3, "down": 5}, nil, []string{"down"}},
	} {
		job, unused := watched(c.name, c.set, c.axes...)
		if _, err := job.Do(t.Context()); err != nil {
			t.Fatal(err)
		}
		if !slices.Equal(slices.Sorted(slices.Values(*unused)), slices.Sorted(slices.Values(c.want))) {
			t.Errorf("%s with %v %v warns of %v, want %v", c.name, c.set, c.axes, *unused, c.want)
		}
	}
}

func TestAParameterThatSuppliesADefaultIsUsed(t *testing.T) {
	e := &experiment.Experiment{
		Name: "own", Runs: 1, Metrics: []experiment.Metric{{Name: "x"}},
		Params:  []experiment.Param{{Name: "first", Max: 9}, {Name: "second", Same: "first", Max: 9}},
		Perform: func(t *experiment.Trial) error { t.Measure("x", t.Number("second")); return nil },
	}
	for want, set := range []experiment.Set{{"first": 1}, {"first": 1, "second": 2}} {
		warnings := 0
		job := experiment.Job{Experiment: e, Set: set, Warn: func(string) { warnings++ }}
		if _, err := job.Do(t.Context()); err != nil || warnings != want {
			t.Errorf("%v: %d warnings and the error %v, want %d warnings", set, warnings, err, want)
		}
	}
}

// A shard that lacks a point cannot know whether that point reads the parameter.
func TestOnlyAFileWithEveryPointWarns(t *testing.T) {
	laws := experiment.Axis{Param: "law", Values: []any{"constant", "uniform"}}
	for _, c := range []struct{ shard, shards, want int }{{0, 0, 1}, {1, 2, 0}} {
		job, unused := watched("cristian", experiment.Set{"mean": 5, "most": 60}, laws)
		file := experiment.RunFile{Path: filepath.Join(t.TempDir(), "runs.jsonl"), Shard: c.shard, Shards: c.shards}
		if _, err := job.Record(t.Context(), file); err != nil || len(*unused) != c.want {
			t.Errorf("shard %d/%d warns of %v, with the error %v", c.shard, c.shards, *unused, err)
		}
	}
}
