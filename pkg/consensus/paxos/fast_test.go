package paxos_test

import (
	"math"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus/paxos"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

// TestFastAgrees tries Fast Paxos in thousands of rough runs, in which all
// processes suggest values of their own: collisions are the rule.
func TestFastAgrees(t *testing.T) {
	runs := 6000
	if !sample.All() {
		runs = 600
	}
	result, err := explore.Seeds(t.Context(), explore.Options{First: sample.Seed(t), Runs: runs}, func(seed uint64) error {
		n := 3 + int(seed%5)
		return decide(n, seed, func(id sim.ID) sim.Node {
			c := paxos.FastConfig{Suggest: 100 + int(id), Recover: seed%2 == 0}
			if seed%3 != 0 && id > 1 {
				c.Suggest = 100
			}
			return paxos.NewFast(c)
		})
	})
	if err != nil || len(result.Failures) > 0 {
		t.Error(result, err)
	}
}

// TestFastQuorumTooSmall takes a majority for a fast quorum: then two fast
// quorums and a classic one need not meet, and what was chosen is lost
// (Lamport 2006, §2.2.3).
func TestFastQuorumTooSmall(t *testing.T) {
	result, err := explore.Seeds(t.Context(), explore.Options{Runs: 5000}, func(seed uint64) error {
		return decide(5, seed, func(id sim.ID) sim.Node { return paxos.NewFast(paxos.FastConfig{Suggest: 100 + int(id)%2, Quorum: 3}) })
	})
	if err != nil || len(result.Failures) == 0 {
		t.Error(result, err)
	}
}

// TestFastQuorum checks sizes against the paper's requirement: any two fast
// quorums and a classic one have an acceptor in common, and none is larger
// than it must be (§3.1).
func TestFastQuorum(t *testing.T) {
	if paxos.FastQuorum(4) != 3 || paxos.FastQuorum(5) != 4 {
		t.Errorf("%d of 4, %d of 5", paxos.FastQuorum(4), paxos.FastQuorum(5))
	}
	for n := 1; n <= 100; n++ {
		fast, classic := paxos.FastQuorum(n), paxos.Majority(n)
		if common := 2*fast + classic - 2*n; common < 1 || common > 2 || fast > n {
			t.Errorf("n = %d: fast %d, classic %d", n, fast, classic)
		}
	}
}

// suggester is a proposer that is no acceptor.
type suggester struct {
	value any
	to    int
}

func (s suggester) Start(env sim.Env) {
	for id := range sim.ID(s.to) {
		env.Send(id, paxos.Suggest{Value: s.value})
	}
}
func (suggester) Receive(sim.Env, sim.ID, any) {}
func (suggester) Timer(sim.Env, string)        {}

// TestFastCollides compares how often two proposals collide with the binomial
// law: each acceptor hears either first, as a coin falls.
func TestFastCollides(t *testing.T) {
	runs := float64(sample.Size(40_000))
	for n, want := range map[int]float64{4: .375, 5: .625} {
		collided := 0
		for seed := range uint64(runs) {
			w, err := sim.New(sim.Config{Nodes: n, Clients: 2, Seed: seed + 1, Link: sim.Link{Latency: sim.Exponential(10 * time.Millisecond)}}, func(id sim.ID) sim.Node {
				if int(id) >= n {
					return suggester{int(id), n}
				}
				return paxos.NewFast(paxos.FastConfig{Retry: sim.Constant(time.Hour)})
			})
			if err != nil {
				t.Fatal(err)
			}
			if w.Run(time.Minute); len(w.Outputs()) == 0 {
				collided++
			}
		}
		if got, tolerance := float64(collided)/runs, 4*math.Sqrt(want*(1-want)/runs); math.Abs(got-want) > tolerance {
			t.Errorf("n = %d: %g, want %g", n, got, want)
		}
	}
}
