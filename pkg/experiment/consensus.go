package experiment

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Algorithm names one of the library's full consensus protocols.
type Algorithm string

// The algorithms that a [Consensus] can run.
const (
	Paxos      Algorithm = "Paxos" // Multi-Paxos
	Raft       Algorithm = "Raft"
	PBFT       Algorithm = "PBFT"
	Tendermint Algorithm = "Tendermint"
	HotStuff   Algorithm = "HotStuff" // the chained variant
	Casper     Algorithm = "Casper"   // a finalised checkpoint counts as a commit
	Nakamoto   Algorithm = "Nakamoto" // six confirmations count as a commit
)

var algorithms = []Algorithm{Paxos, Raft, PBFT, Tendermint, HotStuff, Casper, Nakamoto}

// Consensus describes one run of the experiment consensus-latency with Go values. Clients sit
// next to the servers, and each sends its next request as soon as it has an answer. Only
// Algorithm, Servers, and one of Delay and Regions are required.
//
// Timeouts follow the mean message delay, or Processing if that is longer. A leader is suspected after 30 delays. The run
// stops if no request is answered for 3000 delays. The chains get at least 100 of Nakamoto's
// block times, or 75 of Casper's epochs.
type Consensus struct {
	Algorithm Algorithm
	Servers   int
	// Delay is the distribution of the time that a message between servers takes.
	Delay sim.Law
	// Regions is a table of one-way delays: a message from region a to region b takes
	// Regions[a][b], plus the Delay if it goes between servers. Servers are dealt out to the
	// regions in turn, and clients are in the first. The mean message delay includes the
	// table's mean.
	Regions [][]time.Duration
	// Partition cuts off the leader's side during the measurement, which may then cover more
	// than Requests.
	Partition Partition
	// Loss is the probability that a message between servers is lost, from 0 to 0.9.
	Loss float64
	// Processing is how long a server needs for each message that it receives.
	Processing time.Duration
	// Crashed servers are down from the start. Equivocating servers tell one story to half of
	// the other processes, and another to the rest. Several of them cooperate, and include the first
	// leader. Set at most one of these two counts.
	Crashed, Equivocating int
	// Clients is the number of clients. Zero means one.
	Clients int
	// Requests is how many requests are measured, over all clients. Zero means 100. Measuring
	// begins when every client has had one answer, so that it leaves out the first election.
	Requests int
	// Batch is the most requests that share a log entry. Zero means one.
	Batch int
	// BlockTime is the mean time between Nakamoto's blocks. Zero means 60 message delays. The
	// other algorithms do not mine, and ignore it.
	BlockTime time.Duration
	// Slot is the time between Casper's blocks, and SlotsPerEpoch is the number of slots between its
	// checkpoints. Zero means 10 message delays and 4 slots, whereas Ethereum has 12 s and 32.
	// The other algorithms ignore both.
	Slot          time.Duration
	SlotsPerEpoch int
	Seed          uint64
}

// ConsensusResult is what one run of a [Consensus] has measured.
type ConsensusResult struct {
	// Latencies holds the time that each answered request took.
	Latencies []time.Duration
	// Unanswered is how many of the Requests had no answer when the run stopped, including
	// those that were never sent. It also counts the clients that stay without an answer after a
	// partition. Unless it is zero, the run has stalled, and the Latencies alone look too good.
	Unanswered int
	// Elapsed is how long the measurement lasted, and Messages is how many messages the
	// servers sent each other in that time.
	Elapsed  time.Duration
	Messages int
	// Forked is true if two correct servers committed different requests at one position of
	// the log, or if one of them reverted a commit.
	Forked bool

	answeredAt []time.Duration // for each of the Latencies, since the start of the measurement
}

// Measure makes the run, and returns what it has measured.
func (c Consensus) Measure() (ConsensusResult, error) {
	l, err := c.run(false)
	if err != nil {
		return ConsensusResult{}, err
	}
	return l.result, nil
}

// Repeat makes so many runs, with consecutive seeds from Seed, or from 1 if that is zero. The result has
// the metrics of consensus-latency, each with its interval over the runs. Among them are the
// requests' median and 99th percentile in ms, "latency_p50" and "latency_p99". Its parameters
// include "loss", "nodes" for Servers, "clients", and "delay" for the mean message delay in ms.
func (c Consensus) Repeat(runs int) (*Result, error) {
	job, err := c.job()
	if err != nil {
		return nil, err
	}
	job.Runs, job.Seed = runs, cmp.Or(c.Seed, 1)
	results, err := job.Do(context.Background())
	if err != nil {
		return nil, err
	}
	return results[0], nil
}

// Trace makes the same run as Measure, and returns everything that happened in it.
func (c Consensus) Trace() (*sim.Trace, error) {
	l, err := c.run(true)
	if err != nil {
		return nil, err
	}
	return l.world.Trace(), nil
}

func (c Consensus) run(traced bool) (*latencyRun, error) {
	job, err := c.job()
	if err != nil {
		return nil, err
	}
	e := job.Experiment
	values, err := e.Resolve(job.Set)
	if err != nil {
		return nil, err
	}
	t := newTrial(e, values, c.Seed, make([]float64, len(e.Metrics)))
	if traced {
		t.record = sim.Everything
	}
	err = t.perform()
	return t.latency, err
}

// job returns a variant of consensus-latency that takes its delays from c. It has a name of its
// own, because its parameters do not describe the Delay, so the command could not repeat its runs.
func (c Consensus) job() (Job, error) {
	if err := c.check(); err != nil {
		return Job{}, fmt.Errorf("experiment.Consensus: %w", err)
	}
	e := *consensusLatency
	e.Name = "experiment.Consensus"
	e.Params = slices.DeleteFunc(slices.Clone(e.Params), func(p Param) bool {
		return slices.ContainsFunc(delayParams, func(d Param) bool { return d.Name == p.Name })
	})
	e.Params = append(e.Params, Param{Name: "delay", Unit: "ms", Max: hour, About: "The mean message delay."})
	e.Perform = func(t *Trial) error {
		l := newLatencyRun(t, c.network())
		l.names = c.names()
		l.casper.Slot, l.casper.SlotsPerEpoch = c.Slot, c.SlotsPerEpoch
		return l.measure()
	}
	quiet := func(string) {} // c.set also sets parameters that only some algorithms read
	return Job{Experiment: &e, Set: c.set(), Warn: quiet}, nil
}

func (c Consensus) network() network { return network{c.Delay, c.Regions} }

// check reports a wrong field by its own name, and not by that of the experiment's parameter.
func (c Consensus) check() error {
	if !slices.Contains(algorithms, c.Algorithm) {
		return fmt.Errorf("the Algorithm is %q: choose from %v", c.Algorithm, algorithms)
	}
	if err := c.Delay.Validate(); err != nil {
		return fmt.Errorf("the Delay is not valid: %w", err)
	}
	if err := regions(c.Regions).check(); err != nil {
		return fmt.Errorf("the Regions are not valid: %w", err)
	}
	mean := c.network().meanDelay()
	if mean < 50*time.Microsecond || mean > time.Minute {
		return fmt.Errorf("the mean of Delay and Regions is %v: choose one from 50µs to a minute, such as a Delay of sim.Constant(5*time.Millisecond)", mean)
	}
	if c.Crashed > 0 && c.Equivocating > 0 {
		return errors.New("both Crashed and Equivocating are set: choose one kind of fault")
	}
	return cmp.Or(
		within("Servers", c.Servers, 1, 101), within("Loss", c.Loss, 0, 0.9),
		within("Crashed", c.Crashed, 0, c.Servers-1), within("Equivocating", c.Equivocating, 0, c.Servers-1),
		within("Clients", c.Clients, 0, 1000), within("Requests", c.Requests, 0, 1_000_000), within("Batch", c.Batch, 0, 1000),
		within("Processing", c.Processing, 0, time.Hour), within("BlockTime", c.BlockTime, 0, time.Hour),
		within("Slot", cmp.Or(c.Slot, mean), mean, 10*time.Minute),
		within("SlotsPerEpoch", cmp.Or(c.SlotsPerEpoch, 4), 2, 64),
		c.checkPartition(),
	)
}

func (c Consensus) checkPartition() error {
	p := c.Partition
	if p == (Partition{}) {
		return nil
	}
	return cmp.Or(
		within("Partition.Servers", p.Servers, 1, c.Servers-1),
		within("Partition.At", p.At, 0, 100*time.Hour), within("Partition.For", p.For, time.Millisecond, 100*time.Hour),
	)
}

func within[T cmp.Ordered](field string, value, least, most T) error {
	if value >= least && value <= most {
		return nil
	}
	return fmt.Errorf("%s is %v: choose a value from %v to %v", field, value, least, most)
}

func (c Consensus) set() Set {
	delay := c.network().meanDelay()
	set := Set{
		"algorithm": strings.ToLower(string(c.Algorithm)), "nodes": c.Servers, "loss": c.Loss, "service": c.Processing,
		"faulty": c.Crashed + c.Equivocating, "fault": "crash",
		"clients": cmp.Or(c.Clients, 1), "operations": cmp.Or(c.Requests, 100), "batch": cmp.Or(c.Batch, 1), "linger": delay,
		"client_delay": time.Microsecond, "delay": delay, "regions": regions(c.Regions),
	}
	if c.Equivocating > 0 {
		set["fault"] = "two-faced"
	}
	if p := c.Partition; p.Servers > 0 {
		set["partition"], set["partition_at"], set["partition_for"] = p.Servers, p.At, p.For
	}
	block := cmp.Or(c.BlockTime, 60*delay)
	set["interval"] = block
	p := pace{step: max(delay, c.Processing)}
	switch c.Algorithm {
	case Nakamoto:
		p.block = block
	case Casper:
		p.epoch = cmp.Or(c.Slot, p.timeout()/3) * time.Duration(cmp.Or(c.SlotsPerEpoch, 4))
	}
	set["timeout"], set["retry"], set["limit"] = p.timeout(), p.retry(), p.limit(p.timeout())
	return set
}

// names returns the names of the processes, as the lessons write them.
func (c Consensus) names() (names []string) {
	for i := range c.Servers {
		names = append(names, fmt.Sprint("S", i+1))
	}
	if c.Clients <= 1 {
		return append(names, "Ann")
	}
	for i := range c.Clients {
		names = append(names, fmt.Sprint("client", i+1))
	}
	return names
}
