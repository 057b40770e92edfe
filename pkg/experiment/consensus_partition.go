package experiment

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Partition splits the servers of a [Consensus] into two sides for a while. Clients can still reach
// both sides. The measurement continues after the partition for as long as the partition has
// lasted, and until every client has had another answer.
type Partition struct {
	// Servers is the size of the leader's side, which consists of the leader and the servers
	// nearest to it. If nobody leads, the first server takes its place. Leave all fields zero for no partition.
	Servers int
	// At is the time from the start of the measurement to the partition, and For is its duration.
	At, For time.Duration
}

var partitionParams = []Param{
	{Name: "partition", Kind: Integer, Max: 100,
		About: "How many servers a partition cuts off from the others: the leader and those nearest to it. 0: none. Clients reach both sides. With --plot and no sweep, --metric throughput then shows one run over time."},
	{Name: "partition_at", Unit: "s", Default: 10, Max: 360_000, About: "The time from the start of the measurement to the partition."},
	{Name: "partition_for", Unit: "s", Default: 10, Min: 0.001, Max: 360_000, About: "How long the partition lasts; the measurement then continues for at least as long again."},
}

// partitionOf returns the trial's partition, or an error if the run cannot have it.
func partitionOf(t *Trial, n network) (p Partition, err error) {
	if p.Servers = t.Int("partition"); p.Servers == 0 {
		return p, nil
	}
	p.At, p.For = t.Time("partition_at"), t.Time("partition_for")
	if p.Servers >= t.Int("nodes") {
		return p, fmt.Errorf("the partition cuts off %d of %d servers: leave at least one on the other side", p.Servers, t.Int("nodes"))
	}
	const mostDelays = 1_000_000
	if length := p.At + 2*p.For; length/mostDelays > max(n.meanDelay(), t.Time("client_delay")) {
		return p, fmt.Errorf("with this partition the run lasts %v, which is over a million message delays: make the partition earlier or shorter", length)
	}
	return p, nil
}

// split runs through the partition and the time after it. The run has stalled unless every
// client gets an answer again.
func (l *latencyRun) split() (stalled bool) {
	p := l.partition
	must(l.world.Run(p.At).Err)
	servers := l.aroundLeader()
	must(l.world.Apply(sim.Partition(l.world.Now(), servers[:p.Servers], servers[p.Servers:])))
	must(l.world.Run(p.For).Err)
	l.healed = l.world.Now()
	must(l.world.Apply(sim.Heal(l.healed)))
	must(l.world.Run(p.For).Err)
	deadline := l.world.Now() + l.Time("limit")
	recovered := func() bool { return len(l.resumed) == l.Int("clients") }
	l.until(func() bool { return recovered() || l.world.Now() > deadline })
	return !recovered()
}

// aroundLeader returns all servers: the leader, and then the others by their distance from it.
func (l *latencyRun) aroundLeader() sim.Group {
	leader, servers := l.leader(), group(0, l.nodes)
	servers = slices.Concat(servers[leader:], servers[:leader])
	slices.SortStableFunc(servers[1:], func(a, b sim.ID) int {
		return cmp.Compare(l.regions.between(int(leader), int(a)), l.regions.between(int(leader), int(b)))
	})
	return servers
}

// Throughput returns the answers per second in consecutive windows of the given length, against
// the seconds since the start of the measurement. The series ends with the last whole window, and
// has at least one. Throughput panics unless that gives between one and a million windows.
func (r ConsensusResult) Throughput(window time.Duration) chart.Series {
	if window <= 0 || r.Elapsed/window > 1_000_000 {
		panic(fmt.Sprintf("experiment: cannot divide %v into windows of %v: choose a longer window, such as time.Second", r.Elapsed, window))
	}
	if r.Elapsed > 0 {
		window = min(window, r.Elapsed)
	}
	counts := make([]int, max(1, r.Elapsed/window))
	for _, at := range r.answeredAt {
		if i := int((at - 1) / window); i < len(counts) { // a window includes its end, as the measurement does
			counts[i]++
		}
	}
	s := chart.Series{Steps: true}
	for i, count := range counts {
		s.Add((time.Duration(i) * window).Seconds(), float64(count)/window.Seconds())
	}
	return s
}

// Timeline repeats the first run of a result of consensus-latency, and draws its throughput over time with
// the partition shaded and a note below. It returns nil if the runs have no partition.
func (r *Result) Timeline(note string) (*chart.Picture, error) {
	e := r.Experiment
	if !e.partitions || r.Param("partition").Number == 0 {
		return nil, nil
	}
	t := newTrial(e, r.Values, r.Seeds[0], make([]float64, len(e.Metrics)))
	if err := t.perform(); err != nil {
		return nil, err
	}
	at, length := t.Time("partition_at"), t.Time("partition_for")
	spec := chart.Spec{
		Title: fmt.Sprintf("%s: throughput in the run with seed %d", e.Name, t.Seed),
		X:     chart.Axis{Label: "time", Unit: "s"},
		Y:     chart.Axis{Label: "throughput", Unit: "1/s"},
		Note:  note,
	}
	if t.latency.healed > 0 {
		spec.X.Spans = []chart.Span{{From: at.Seconds(), To: (at + length).Seconds(), Label: "partition"}}
	}
	if stalled := r.Metric("stalled"); stalled.Mean > 0 {
		spec.Title += fmt.Sprintf("; %.0f of %d runs stalled", stalled.Mean*float64(stalled.N), stalled.N)
	}
	run := t.latency.result
	series := run.Throughput(max(length/10, run.Elapsed/1000))
	spec.Y.Max = 1.1 * cmp.Or(slices.Max(series.Y), 1) // so that the axis starts at 0
	return chart.Lines(spec, series), nil
}
