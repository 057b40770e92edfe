package experiment

import (
	"cmp"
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
// Algorithm, Servers and Delay are required.
//
// Timeouts follow the mean message delay. A leader is suspected after 30 delays. The run
// stops if no request is answered for 3000 delays. The chains get at least 100 of Nakamoto's
// block times, or 75 of Casper's epochs.
type Consensus struct {
	Algorithm Algorithm
	Servers   int
	// Delay is the distribution of the time that a message between servers takes.
	Delay sim.Law
	// Loss is the probability that such a message is lost, from 0 to 0.9.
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
	// those that were never sent.
	Unanswered int
	// Elapsed is how long the measurement lasted, and Messages is how many messages the
	// servers sent each other in that time.
	Elapsed  time.Duration
	Messages int
	// Forked is true if two correct servers committed different requests at one position of
	// the log, or if one of them reverted a commit.
	Forked bool
}

// Measure makes the run, and returns what it has measured.
func (c Consensus) Measure() (ConsensusResult, error) {
	l, err := c.run(false)
	if err != nil {
		return ConsensusResult{}, err
	}
	return ConsensusResult{
		Latencies: l.latencies, Unanswered: max(0, l.Int("operations")-len(l.latencies)),
		Elapsed: l.world.Now() - l.began, Messages: int(l.sent - l.sentBefore), Forked: l.forked,
	}, nil
}

// Trace makes the same run as Measure, and returns everything that happened in it.
func (c Consensus) Trace() (*sim.Trace, error) {
	l, err := c.run(true)
	if err != nil {
		return nil, err
	}
	return l.world.Trace(), nil
}

func (c Consensus) run(traced bool) (l *latencyRun, err error) {
	if err := c.check(); err != nil {
		return nil, fmt.Errorf("experiment.Consensus: %w", err)
	}
	e := *consensusLatency
	e.Perform = func(t *Trial) error {
		l = newLatencyRun(t, c.Delay)
		l.names = c.names()
		l.casper.Slot, l.casper.SlotsPerEpoch = c.Slot, c.SlotsPerEpoch
		return l.measure()
	}
	values, err := e.Resolve(c.set())
	if err != nil {
		return nil, err
	}
	t := newTrial(&e, values, c.Seed, make([]float64, len(e.Metrics)))
	if traced {
		t.record = sim.Everything
	}
	err = t.perform()
	return l, err
}

// check reports a wrong field by its own name, and not by that of the experiment's parameter.
func (c Consensus) check() error {
	if !slices.Contains(algorithms, c.Algorithm) {
		return fmt.Errorf("the Algorithm is %q: choose from %v", c.Algorithm, algorithms)
	}
	if err := c.Delay.Validate(); err != nil {
		return fmt.Errorf("the Delay is not valid: %w", err)
	}
	mean := c.meanDelay()
	if mean < 50*time.Microsecond || mean > time.Minute {
		return fmt.Errorf("the mean Delay is %v: choose one from 50µs to a minute, such as sim.Constant(5*time.Millisecond)", mean)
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
	)
}

func within[T cmp.Ordered](field string, value, least, most T) error {
	if value >= least && value <= most {
		return nil
	}
	return fmt.Errorf("%s is %v: choose a value from %v to %v", field, value, least, most)
}

// meanDelay estimates the mean of the Delay to two significant digits.
func (c Consensus) meanDelay() time.Duration {
	const samples = 1 << 14
	var mean time.Duration
	random, unit := sim.NewRand(1), time.Duration(1)
	for i := range time.Duration(samples) {
		mean += (random.Duration(c.Delay) - mean) / (i + 1)
	}
	for mean/unit >= 100 {
		unit *= 10
	}
	return mean.Round(unit)
}

func (c Consensus) set() Set {
	delay := c.meanDelay()
	set := Set{
		"algorithm": strings.ToLower(string(c.Algorithm)), "nodes": c.Servers, "loss": c.Loss, "service": c.Processing,
		"faulty": c.Crashed + c.Equivocating, "fault": "crash",
		"clients": cmp.Or(c.Clients, 1), "operations": cmp.Or(c.Requests, 100), "batch": cmp.Or(c.Batch, 1), "linger": delay,
		"client_delay": time.Microsecond, "timeout": 30 * delay, "retry": 20 * delay, "limit": 3000 * delay,
	}
	if c.Equivocating > 0 {
		set["fault"] = "two-faced"
	}
	if c.Algorithm == Nakamoto {
		block := cmp.Or(c.BlockTime, 60*delay)
		set["interval"], set["retry"], set["limit"] = block, min(max(6*block, delay, time.Millisecond), time.Hour), max(3000*delay, 100*block)
	}
	if c.Algorithm == Casper {
		epoch := cmp.Or(c.Slot, 10*delay) * time.Duration(cmp.Or(c.SlotsPerEpoch, 4))
		set["retry"] = min(max(20*delay, epoch/2), time.Hour)
		set["limit"] = min(max(3000*delay, 75*epoch), 1_000_000*time.Second)
	}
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
