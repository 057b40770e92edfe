package experiment

import (
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// TestPBFTIsQuadratic: 2n(n − 1) messages, whatever the delays; five delays from
// client to client, three of them between the servers (Castro and Liskov 1999,
// Figure 1).
func TestPBFTIsQuadratic(t *testing.T) {
	for _, n := range []int{4, 5, 7, 13} {
		messages := float64(2 * n * (n - 1))
		r := run(t, "pbft", Set{"nodes": n}, 2)
		if r.Mean("messages") != messages || r.Mean("delays") != 5 || r.Mean("views") != 1 {
			t.Errorf("%v", r)
		}
		if r := run(t, "pbft", Set{"nodes": n, "law": "exponential"}, 5); r.Mean("messages") != messages {
			t.Errorf("%v", r)
		}
		r = run(t, "consensus-latency", Set{"algorithm": "pbft", "nodes": n, "operations": 50}, 2)
		if r.Mean("commit") != 15 || r.Mean("messages") < messages || r.Mean("messages") > messages*1.05 {
			t.Errorf("%v", r)
		}
	}
}

// TestMuteLeadersCostTime: one timeout, then as much again and twice as much,
// and three delays for each change; afterwards all is as fast as ever.
func TestMuteLeadersCostTime(t *testing.T) {
	for _, c := range []struct {
		nodes, faulty int
		first         float64
	}{{4, 0, 50}, {4, 1, 560}, {7, 1, 560}, {7, 2, 1070}} {
		r := run(t, "pbft", Set{"nodes": c.nodes, "faulty": c.faulty}, 2)
		if r.Mean("first") != c.first || r.Mean("views") != float64(c.faulty+1) || r.Mean("delays") != 5 {
			t.Errorf("%v", r)
		}
	}
}

// TestAThird: f of 3f make the others fork where n − f are a quorum, and are
// convicted; where 2f + 1 are, they cannot, but can stop everybody. f of 3f + 1
// can do neither.
func TestAThird(t *testing.T) {
	sample.Slow(t)
	for f := 1; f <= 2; f++ {
		for _, c := range []struct {
			nodes, quorum int
			attack        string
			fork, stalled float64
		}{
			{3 * f, 2 * f, "equivocates", 1, 0}, {3 * f, 2*f + 1, "equivocates", 0, 0}, {3 * f, 2*f + 1, "mute", 0, 1},
			{3*f + 1, 2*f + 1, "equivocates", 0, 0}, {3*f + 1, 2*f + 1, "mute", 0, 0},
		} {
			r := run(t, "pbft", Set{"nodes": c.nodes, "faults": f, "faulty": f, "quorum": c.quorum, "attack": c.attack, "clients": 3}, 3)
			if r.Mean("fork") != c.fork || r.Mean("stalled") != c.stalled || c.fork == 1 && r.Mean("convicted") != float64(f) {
				t.Errorf("f = %d: %v", f, r)
			}
		}
	}
}
