package experiment

import (
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// TestLyingServers: one voice is believed whatever it says; where servers check
// each other a third of liars achieves nothing, and half of them what they want
// or a standstill.
func TestLyingServers(t *testing.T) {
	sample.Slow(t)
	for _, algorithm := range []string{"raft", "paxos"} {
		r := run(t, "lying-servers", Set{"algorithm": algorithm}, 10)
		if r.Mean("believed") < .9 || r.Mean("spoilt") != 1 {
			t.Errorf("%v", r)
		}
		if r := run(t, "lying-servers", Set{"algorithm": algorithm, "lie": "thief"}, 10); r.Mean("harmed") < .5 {
			t.Errorf("%v", r)
		}
		if r := run(t, "lying-servers", Set{"algorithm": algorithm, "liars": 0}, 10); r.Mean("believed") != 0 || r.Mean("stalled") != 0 {
			t.Errorf("%v", r)
		}
	}
	for _, algorithm := range []string{"pbft", "tendermint", "hotstuff"} {
		for _, nodes := range []int{4, 7} {
			for _, lie := range []string{"false", "thief"} {
				r := run(t, "lying-servers", Set{"algorithm": algorithm, "nodes": nodes, "liars": (nodes - 1) / 3, "lie": lie}, 10)
				if r.Mean("harmed") != 0 || r.Mean("spoilt") != 0 {
					t.Errorf("%v", r)
				}
			}
		}
		r := run(t, "lying-servers", Set{"algorithm": algorithm, "liars": 2}, 10)
		if r.Mean("harmed") != 1 {
			t.Errorf("%v", r)
		}
	}
}
