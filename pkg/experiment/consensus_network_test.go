package experiment_test

import (
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/experiment"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	milli   = time.Millisecond
	wanText = "1,40,80/40,1,110/80,110,1"
)

var wan = [][]time.Duration{{1 * milli, 40 * milli, 80 * milli}, {40 * milli, 1 * milli, 110 * milli}, {80 * milli, 110 * milli, 1 * milli}}

// Raft's leader needs three of six others. In the first region that takes 80 ms, and the client's
// round trip 2; in the second 80 and 80; in the third 160 and 160. PBFT's leader is in the first
// region: the second region has prepared after 41 ms, so the first commits after 81.
func TestRegionsGiveTheLatenciesOnPaper(t *testing.T) {
	for algorithm, want := range map[experiment.Algorithm][]float64{experiment.Raft: {82, 160, 320}, experiment.PBFT: {83}} {
		r := experiment.Must(experiment.Consensus{Algorithm: algorithm, Servers: 7, Regions: wan, Requests: 5}.Repeat(8))
		var got []float64
		for _, median := range r.Samples("latency_p50") {
			got = append(got, math.Round(median))
		}
		if slices.Sort(got); !slices.Equal(slices.Compact(got), want) {
			t.Errorf("%s takes %v ms, want %v", algorithm, r.Samples("latency_p50"), want)
		}
	}
}

func TestARegionsRowHoldsTheDelaysFromIt(t *testing.T) {
	c := experiment.Consensus{Algorithm: experiment.Raft, Servers: 2, Regions: [][]time.Duration{{milli, 10 * milli}, {30 * milli, milli}}, Requests: 2}
	sent := map[sim.MessageName]time.Duration{}
	for _, e := range experiment.Must(c.Trace()).Events {
		if e.Kind == sim.EventSend {
			sent[e.Message] = e.At
		}
		if e.Kind != sim.EventDeliver {
			continue
		}
		if got, want := (e.At - sent[e.Message]).Round(milli), c.Regions[e.Peer%2][e.Node%2]; got != want {
			t.Errorf("%v takes %v, want %v", e.Message, got, want)
		}
	}
}

func TestBothInterfacesMakeTheSameRuns(t *testing.T) {
	for _, algorithm := range []experiment.Algorithm{experiment.Raft, experiment.PBFT, experiment.Casper, experiment.Nakamoto} {
		c := experiment.Consensus{Algorithm: algorithm, Servers: 4, Regions: wan, Delay: sim.Uniform(0, 8*milli), Loss: .1, Requests: 5, BlockTime: time.Second}
		c.Partition = experiment.Partition{Servers: 1, At: time.Second, For: 2 * time.Second}
		set := experiment.Set{
			"algorithm": strings.ToLower(string(algorithm)), "nodes": 4, "regions": wanText, "law": "uniform", "most": 8, "loss": .1,
			"operations": 5, "client_delay": .001, "partition": 1, "partition_at": 1, "partition_for": 2,
		}
		if algorithm == experiment.Nakamoto {
			set["interval"] = 1000
		}
		cell, command := experiment.Must(c.Repeat(2)), latencies(t, 2, set)
		for _, metric := range []string{"latency", "latency_p99", "messages", "throughput"} {
			if !slices.Equal(cell.Samples(metric), command.Samples(metric)) {
				t.Errorf("%s, %s: %v in a cell, but %v by name", algorithm, metric, cell.Samples(metric), command.Samples(metric))
			}
		}
	}
}

func TestPercentilesAndThroughputAgreeWithTheRequests(t *testing.T) {
	random := sim.NewRand(1)
	for seed := uint64(1); seed <= 20; seed++ {
		c := experiment.Consensus{Algorithm: experiment.Raft, Servers: 3, Delay: sim.Exponential(5 * milli), Seed: seed}
		c.Loss, c.Clients, c.Requests = .3*random.Float64(), 1+int(4*random.Float64()), 1+int(200*random.Float64())
		run, summary := experiment.Must(c.Measure()), experiment.Must(c.Repeat(1))
		sorted := slices.Sorted(slices.Values(run.Latencies))
		for metric, percent := range map[string]int{"latency_p50": 50, "latency_p99": 99, "latency_max": 100} {
			near(t, metric, summary.Mean(metric), 1000*sorted[(percent*len(sorted)+99)/100-1].Seconds(), 1e-9)
		}
		near(t, "throughput", run.Throughput(time.Hour).Y[0], summary.Mean("throughput"), 1e-6)
	}
}

func TestThroughputInAPartition(t *testing.T) {
	for _, c := range []struct {
		servers, side int
		first, last   float64 // answers per second at each end of the partition
	}{{5, 2, 0, 10}, {5, 3, 10, 10}, {4, 2, 0, 0}} {
		run := experiment.Consensus{Algorithm: experiment.Raft, Servers: c.servers, Delay: sim.Constant(50 * milli), Seed: 1}
		run.Partition = experiment.Partition{Servers: c.side, At: 5 * time.Second, For: 20 * time.Second}
		r := experiment.Must(run.Measure())
		y := r.Throughput(time.Second).Y
		if r.Unanswered > 0 || r.Forked || r.Elapsed != 45*time.Second {
			t.Fatalf("%+v: %d unanswered after %v", c, r.Unanswered, r.Elapsed)
		}
		for second, want := range map[int]float64{4: 10, 5: c.first, 24: c.last, 44: 10} {
			near(t, []any{c, second}, y[second], want, 1)
		}
	}
}

// The limit for a stall counts from the end of the partition, and applies however many requests
// were answered before it.
func TestAStallAfterAPartition(t *testing.T) {
	set := experiment.Set{"nodes": 4, "partition": 2, "partition_at": 1, "partition_for": 3, "limit": 1, "operations": 5}
	near(t, "stalled", latencies(t, 2, set).Mean("stalled"), 0, 0)
	set["algorithm"], set["timeout"], set["retry"] = "pbft", 600_000, 600_000
	if r := latencies(t, 2, set); r.Mean("stalled") != 1 || r.Mean("unanswered") != 1 || r.Metric("latency_p99").Missing != 2 {
		t.Errorf("without retransmissions, the partition gives\n%v", r)
	}
}

func TestTimeoutsFollowTheDelay(t *testing.T) {
	r := latencies(t, 1, experiment.Set{"algorithm": "pbft", "least": 80})
	near(t, "commit", r.Mean("commit"), 240, 1e-6)
	near(t, "messages", r.Mean("messages"), 40, 1)
	for name, c := range map[string]struct {
		set     experiment.Set
		metrics []string
	}{
		"pbft": {nil, []string{"delays", "messages"}}, "tendermint": {nil, []string{"delays", "rounds"}}, "hotstuff": {nil, []string{"delays"}},
		"retransmit": {nil, []string{"sends"}}, "fast-paxos": {nil, []string{"delays"}}, "lying-servers": {nil, []string{"stalled"}},
		"duel": {experiment.Set{"proposers": 1}, []string{"decided", "attempts"}},
	} {
		e := experiment.Must(experiment.Find(name))
		job := experiment.Job{Experiment: e, Set: c.set, Runs: 2, Axes: []experiment.Axis{{Param: "delay", Values: []any{10, 5000}}}}
		results := experiment.Must(job.Do(t.Context()))
		for _, metric := range c.metrics {
			near(t, name+" "+metric, results[1].Mean(metric), results[0].Mean(metric), 1e-3)
		}
	}
}

func TestWrongRegionsAndPartitionsAreRefused(t *testing.T) {
	for want, set := range map[string]experiment.Set{
		"row 2 has a length of 1":      {"regions": "1,40/40"},
		"each delay is a number":       {"regions": "1,-4/4,1"},
		"a table of ms":                {"regions": 3},
		"leave at least one":           {"partition": 5},
		"make the partition earlier":   {"partition": 1, "partition_for": 100_000},
		"make most the larger of the ": {"law": "uniform", "least": 60},
	} {
		if _, err := experiment.Run("consensus-latency", set, 1); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v: %v, want %q", set, err, want)
		}
	}
}

func TestNakamotosIntervalFollowsTheRegions(t *testing.T) {
	c := experiment.Consensus{Algorithm: experiment.Nakamoto, Servers: 4, Regions: [][]time.Duration{{milli, 80 * milli}, {80 * milli, milli}}, Requests: 2}
	set := experiment.Set{"algorithm": "nakamoto", "nodes": 4, "regions": "1,80/80,1", "operations": 2, "client_delay": 0.001}
	cell, command := experiment.Must(c.Repeat(2)), latencies(t, 2, set)
	if !slices.Equal(cell.Samples("latency"), command.Samples("latency")) {
		t.Errorf("the latencies are %v in a cell, but %v by name", cell.Samples("latency"), command.Samples("latency"))
	}
}
