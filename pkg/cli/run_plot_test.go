//go:build !windows

package cli

import (
	"bytes"
	"context"
	"encoding/csv"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/experiment"
)

// plot returns the SVG that a command draws, and what it prints.
func (o office) plot(command string) (svg, printed string) {
	o.Helper()
	printed, _ = o.run(0, command+" --plot @/chart.svg")
	svg = o.read(o.path("chart.svg"))
	if strings.Contains(svg+printed, "NaN") {
		o.Errorf("%s says NaN", command)
	}
	return svg, printed
}

func TestRunSaysWhatAPercentileIsOf(t *testing.T) {
	o := office{t, t.TempDir()}
	const command = "run consensus-latency --set loss=0.2 --runs 3"
	table, _ := o.run(0, command)
	o.has(table, "p99 of runs", "latency_p99")
	text, _ := o.run(0, command+" --csv")
	rows := experiment.Must(csv.NewReader(strings.NewReader(text)).ReadAll())
	if slices.Contains(rows[0], "p99") || !slices.Contains(rows[0], "p99_of_runs") {
		t.Errorf("the columns are %v", rows[0])
	}
}

func TestPlotsCountRunsWithoutAValue(t *testing.T) {
	o := office{t, t.TempDir()}
	const run = "run consensus-latency --runs 6 --set operations=20 --set limit=1 --metric latency "
	for flags, want := range map[string][]string{
		"--sweep loss=0,0.4,0.9":                               {"latency rises from 11 to", "goes from 0 to 0.4; no value in", "not finished", "runs with a value: "},
		"--sweep faulty=3,4":                                   {"latency (ms) against faulty; no value in 12 of 12 runs"},
		"--sweep faulty=3,0":                                   {"no value in 6 of 12 runs"},
		"--set faulty=3":                                       {"latency has no mean; no value in 6 of 6 runs"},
		"--set loss=0.4":                                       {"on average; no value in"},
		"--metric dead":                                        {"dead has no mean; no value in 6 of 6 runs"},
		"--set faulty=2 --sweep algorithm=raft,pbft":           {"no value in 6 of 12 runs", "no value for pbft"},
		"--set loss=0.4 --sweep algorithm=raft":                {" of 6 runs)"},
		"--sweep algorithm=raft,pbft --sweep faulty=0,2":       {"no value in 6 of 24 runs"},
		"--sweep regions=1,9/9,1;1,20/20,1":                    {"latency by regions"},
		"--set partition=2 --set faulty=3 --metric throughput": {"6 of 6 runs stalled"},
		"--set partition=2 --set partition_at=1 --set partition_for=1 --metric throughput": {"throughput in the run with seed 1", ">partition<"},
	} {
		svg, _ := o.plot(run + flags)
		o.has(svg, want...)
	}
}

// The files were written by b5dc9634, whose timeouts did not follow the delay.
func TestRunsOfAnEarlierReleaseOpen(t *testing.T) {
	const folder = "$CLONE/pkg/cli/testdata/runs-b5dc9634/"
	o := office{t, t.TempDir()}
	summaries := func(text string) (kept []string) {
		rows := experiment.Must(csv.NewReader(strings.NewReader(text)).ReadAll())
		for _, row := range rows[1:] {
			column := func(name string) int { return slices.Index(rows[0], name) }
			if at := column("metric"); row[column("n")] != "0" {
				kept = append(kept, row[column("least")]+" "+row[column("timeout")]+" "+strings.Join(row[at:at+13], " "))
			}
		}
		return kept
	}
	want := summaries(o.read(filepath.Join(clone, "pkg/cli/testdata/runs-b5dc9634/summary.csv")))
	for _, name := range []string{"shards", "finished.jsonl"} {
		from := "run --from " + folder + name
		if text, said := o.run(0, from+" --csv"); said != "" || !slices.Equal(summaries(text), want) {
			t.Errorf("%s: %s\n%s\nwant %q", name, said, text, want)
		}
		svg, table := o.plot(from + " --metric latency")
		o.has(svg+table, "as least goes from 5 to 80", "timeout=150ms", "(not recorded)")
		o.run(0, from+" --each --json --out @/copy.jsonl")
		svg, _ = o.plot("run --from @/copy.jsonl --metric latency_p99")
		if o.has(svg, "not recorded in 4 of 4 runs"); strings.Contains(svg, "no value in") {
			t.Errorf("%s: a metric that was not recorded counts as a failure", name)
		}
	}
	o.refuses("run --from "+folder+"shards/1.jsonl", "shard 2/2 is missing")
}

func TestASweepOfTheDelayMerges(t *testing.T) {
	o := office{t, t.TempDir()}
	const sweep = "run consensus-latency --set operations=2 --runs 2 --sweep least=5,80 --sweep algorithm=raft,nakamoto"
	o.run(0, sweep+" --each --json --out @/whole")
	o.run(0, sweep+" --each --json --out @/1 --shard 1/2")
	o.run(0, sweep+" --each --json --out @/2 --shard 2/2")
	o.sameOutputs(sweep, "run --from @/whole")
	o.sameOutputs(sweep, "run --from @/2 --from @/1")
}

func TestAnInterruptedSweepKeepsItsRuns(t *testing.T) {
	for _, flags := range []string{"--csv", "--each --json --shard 1/2"} {
		o := office{t, t.TempDir()}
		ctx, interrupt := context.WithCancel(t.Context())
		experiment.Own = []*experiment.Experiment{{
			Name: "long", Params: []experiment.Param{{Name: "x", Max: 9}}, Metrics: []experiment.Metric{{Name: "y"}},
			Perform: func(trial *experiment.Trial) error {
				trial.Measure("y", trial.Number("x"))
				interrupt()
				return nil
			},
		}}
		t.Cleanup(func() { experiment.Own = nil })
		const sweep = "long --runs 1000 --sweep x=1,2 "
		t.Chdir(o.dir)
		cmd := newRun()
		cmd.SetArgs(strings.Fields(sweep + flags))
		cmd.SetOut(&bytes.Buffer{})
		cmd.SetErr(&bytes.Buffer{})
		err := cmd.ExecuteContext(ctx)
		files, _ := filepath.Glob("long-interrupted-*.jsonl")
		if err == nil || len(files) != 1 || !strings.Contains(err.Error(), "--from "+files[0]) {
			t.Fatalf("%s: %v, and the files %v", flags, err, files)
		}
		o.has(o.read(files[0]), `"metrics":{"y":1}`, `"job":{"runs":1000`)
	}
}
