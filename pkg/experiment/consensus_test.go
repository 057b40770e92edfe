package experiment_test

import (
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/experiment"
	"github.com/faultline-go/faultline/pkg/sim"
)

func fourServers(algorithm experiment.Algorithm) experiment.Consensus {
	return experiment.Consensus{Algorithm: algorithm, Servers: 4, Delay: sim.Constant(50 * time.Millisecond), Requests: 5}
}

func TestConsensusTakesItsMessageDelays(t *testing.T) {
	for algorithm, delays := range map[experiment.Algorithm]time.Duration{
		experiment.Paxos: 2, experiment.Raft: 2, experiment.PBFT: 3, experiment.Tendermint: 3, experiment.HotStuff: 8,
	} {
		r, err := fourServers(algorithm).Measure()
		if err != nil || len(r.Latencies) != 5 || r.Unanswered != 0 || r.Forked || r.Messages == 0 {
			t.Fatalf("%s: %+v, %v", algorithm, r, err)
		}
		if got, want := r.Latencies[4].Round(time.Millisecond), delays*50*time.Millisecond; got != want {
			t.Errorf("%s takes %v, want %v", algorithm, got, want)
		}
	}
}

// A client that asks just after a checkpoint waits for the next one, and then for two epochs.
func TestCasperTakesThreeEpochs(t *testing.T) {
	for _, timing := range []struct {
		slot  time.Duration
		slots int
		epoch time.Duration
	}{{0, 0, 2 * time.Second}, {0, 32, 16 * time.Second}, {12 * time.Second, 32, 384 * time.Second}} {
		c := fourServers(experiment.Casper)
		c.Slot, c.SlotsPerEpoch = timing.slot, timing.slots
		r, err := c.Measure()
		if err != nil || r.Unanswered > 0 || r.Latencies[4].Round(time.Second) != 3*timing.epoch {
			t.Errorf("%+v: %+v, %v", timing, r, err)
		}
	}
	c := fourServers(experiment.Casper)
	c.Slot = 12
	if _, err := c.Measure(); err == nil || !strings.Contains(err.Error(), "Slot is 12ns") {
		t.Errorf("a slot without its unit: %v", err)
	}
}

func TestConsensusCountsUnansweredRequests(t *testing.T) {
	for algorithm, want := range map[experiment.Algorithm]int{experiment.Raft: 5, experiment.Casper: 5, experiment.Nakamoto: 0} {
		c := fourServers(algorithm)
		c.Crashed = 2
		if r, err := c.Measure(); err != nil || r.Unanswered != want || len(r.Latencies) != 5-want {
			t.Errorf("%s with half of the servers: %+v, %v", algorithm, r, err)
		}
	}
}

func TestConsensusTracesTheRunThatItMeasures(t *testing.T) {
	c := fourServers(experiment.Raft)
	c.Delay, c.Seed = sim.Empirical(time.Millisecond, 9*time.Millisecond), 7
	var answered []time.Duration
	for _, e := range experiment.Must(c.Trace()).Events {
		if _, ok := e.Value.(sim.Return); ok {
			answered = append(answered, e.At)
		}
	}
	if r := experiment.Must(c.Measure()); len(answered) != 6 || answered[5]-answered[0] != r.Elapsed {
		t.Errorf("the trace has answers at %v, but the result is %+v", answered, r)
	}
}

func TestConsensusNamesTheWrongField(t *testing.T) {
	for field, change := range map[string]func(*experiment.Consensus){
		"Algorithm":     func(c *experiment.Consensus) { c.Algorithm = "" },
		"Servers":       func(c *experiment.Consensus) { c.Servers = 0 },
		"Delay":         func(c *experiment.Consensus) { c.Delay = sim.Constant(50) },
		"Loss":          func(c *experiment.Consensus) { c.Loss = 20 },
		"Crashed":       func(c *experiment.Consensus) { c.Crashed = 4 },
		"Equivocating":  func(c *experiment.Consensus) { c.Crashed, c.Equivocating = 1, 1 },
		"Regions":       func(c *experiment.Consensus) { c.Regions = [][]time.Duration{{1, 2}} },
		"Partition.For": func(c *experiment.Consensus) { c.Partition.Servers = 1 },
		"BlockTime":     func(c *experiment.Consensus) { c.BlockTime = -time.Second },
	} {
		c := fourServers(experiment.Raft)
		change(&c)
		if _, err := c.Measure(); err == nil || !strings.Contains(err.Error(), field) {
			t.Errorf("a wrong %s gives the error %v", field, err)
		}
	}
}
