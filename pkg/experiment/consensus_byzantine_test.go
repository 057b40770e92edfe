package experiment_test

import (
	"testing"

	"github.com/faultline-go/faultline/pkg/experiment"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// TestOneLiar expects one server with two faces to make servers disagree that
// trust each other, in some runs, and never those that do not.
func TestOneLiar(t *testing.T) {
	for algorithm, trusting := range map[string]bool{"raft": true, "paxos": true, "pbft": false, "tendermint": false, "hotstuff": false, "nakamoto": false} {
		r := latencies(t, 30, experiment.Set{"algorithm": algorithm, "faulty": 1, "fault": "two-faced", "clients": 4, "operations": 40})
		if forked := r.Mean("forked"); (forked > 0) != trusting || r.Mean("stalled") > 0 {
			t.Errorf("%s: forked %v, stalled %v", algorithm, forked, r.Mean("stalled"))
		}
	}
}

func TestCheatsCooperate(t *testing.T) {
	sample.Slow(t)
	for algorithm, tolerated := range map[string]int{"raft": 0, "pbft": 2, "tendermint": 2, "hotstuff": 2} {
		for _, cheats := range []int{2, 3, 5} {
			set := experiment.Set{"algorithm": algorithm, "nodes": 7, "faulty": cheats, "fault": "two-faced", "clients": 4, "operations": 12}
			if forked := latencies(t, 4, set).Mean("forked"); (forked > 0) != (cheats > tolerated) {
				t.Errorf("%s with %d cheats of seven forks in a share of %v", algorithm, cheats, forked)
			}
		}
	}
}

// TestAThirdOfSilence expects fewer than a third of silent servers to cost time,
// and a third to stop everybody, where servers do not trust each other.
func TestAThirdOfSilence(t *testing.T) {
	for _, algorithm := range []string{"pbft", "tendermint", "hotstuff"} {
		for faulty := range 4 {
			r := latencies(t, 2, experiment.Set{"algorithm": algorithm, "nodes": 7, "faulty": faulty, "operations": 20})
			if stalled := r.Mean("stalled") == 1; stalled != (faulty > 2) {
				t.Errorf("%s, %d of 7 servers are down: stalled %v", algorithm, faulty, stalled)
			}
		}
	}
}

// TestAChainOfCertificates expects HotStuff to send 2(n−1) messages for a node,
// four nodes for a command that is alone, and one where others follow.
func TestAChainOfCertificates(t *testing.T) {
	for n := 4.0; n <= 13; n += 3 {
		for clients, nodes := range map[int]float64{1: 4, 8: 1} {
			r := latencies(t, 2, experiment.Set{"algorithm": "hotstuff", "nodes": n, "clients": clients})
			near(t, clients, r.Mean("messages"), 2*(n-1)*nodes, 0.02*n)
		}
	}
}
