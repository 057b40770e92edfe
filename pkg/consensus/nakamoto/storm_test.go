package nakamoto_test

import (
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/nakamoto"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

// bounded is the weather that a chain's promises are made for: delays that are
// short against the time between blocks, no partitions. (What partitions do is
// in TestPartitionIsHealedByTheBranchWithMoreWork.)
var bounded = trial.Weather{Loss: 0.2, Duplicate: 0.1, Reorder: 0.2, Crashes: 3, Torn: 1, Drift: 500 * sim.PPM, Most: 2}

var payment = nakamoto.Payment{From: 1, To: 2, Amount: 1}

type attacker func(nakamoto.Config) sim.Node

var attackers = []attacker{
	nil,
	func(c nakamoto.Config) sim.Node { return nakamoto.NewSelfish(c) },
	func(c nakamoto.Config) sim.Node { return nakamoto.NewNothingAtStake(c, 6) },
	func(c nakamoto.Config) sim.Node { return nakamoto.NewCensor(c, 6) },
	func(c nakamoto.Config) sim.Node {
		return nakamoto.NewThief(c, nakamoto.Theft{Public: payment, Secret: nakamoto.Payment{From: 1, To: 3, Amount: 1}, Depth: 2, Victim: sim.Outside})
	},
}

// service is a store on a chain: five miners, the last one perhaps an attacker,
// and a block every 100 ms.
func service(c nakamoto.Config, a attacker) trial.Service {
	c.Power, c.Difficulty = 1000, 500
	c.Balances = []nakamoto.Balance{{Account: 1, Amount: 1}}
	s := trial.Service{Servers: 5, Clients: 2, Operations: 2, Weather: bounded}
	s.Adjust = func(c *sim.Config, _ uint64) {
		c.Requests = append(c.Requests, sim.Request{When: sim.When{At: time.Second}, Message: payment})
	}
	if a != nil {
		s.Faulty = sim.Group{4}
	}
	s.New = func(id sim.ID) sim.Node {
		if id == 4 && a != nil {
			return a(c)
		}
		return consensus.NewServer(&consensus.Store{}, false, func(app consensus.ReadApplication) consensus.Log { return nakamoto.New(c, app) })
	}
	return s
}

// TestStorm tries the store in 10 000 storms, with honest miners and with one
// of five who is selfish, a thief, a censor, or works on every branch, by most
// work and by GHOST. No promise of a chain is certain, and 24 deep the risk is below the
// chance (1/4)^24 that a fifth of all power catches up: 4e-15 a try. Termination
// is that every client is answered; a chain's last entries are always under way.
func TestStorm(t *testing.T) {
	runs := 10_000
	if !sample.All() {
		runs = 1000
	}
	start := time.Now()
	result, err := explore.Seeds(t.Context(), explore.Options{First: sample.Seed(t), Runs: runs, All: true}, func(seed uint64) error {
		c := nakamoto.Config{Depth: 24}
		if seed%2 == 0 {
			c.Rule = nakamoto.GHOST
		}
		r, err := trial.Run(service(c, attackers[seed%uint64(len(attackers))]), seed)
		if err != nil {
			return err
		}
		return promised(r)
	})
	if err != nil || len(result.Failures) > 0 {
		t.Error(result, err)
	}
	t.Log(result, time.Since(start)/time.Duration(runs))
}

// promised is what a chain promises: everything but that all have the last
// entries.
func promised(r trial.Report) error {
	for _, v := range r.Verdicts {
		if v.Outcome != check.Holds && v.Property != "termination" {
			return r.Err()
		}
	}
	if operations := sim.Operations(r.World.Outputs()); sim.Outstanding(operations, r.World.Now()) > 0 {
		return r.Err()
	}
	return nil
}

// TestShallowBlocksAreTakenBack is the other side: one deep, nearly every run
// has somebody deliver what others do not.
func TestShallowBlocksAreTakenBack(t *testing.T) {
	wrong := map[uint32]int{}
	for _, depth := range []uint32{1, 2, 4} {
		result, err := explore.Seeds(t.Context(), explore.Options{Runs: 400, All: true}, func(seed uint64) error {
			r, err := trial.Run(service(nakamoto.Config{Depth: depth}, nil), seed)
			if err != nil {
				return err
			}
			return promised(r)
		})
		if err != nil {
			t.Fatal(err)
		}
		wrong[depth] = len(result.Failures)
	}
	t.Log("of 400 runs disagree, by depth:", wrong)
	if wrong[1] < 40 || wrong[2]*2 > wrong[1] || wrong[4]*2 > wrong[2]+2 {
		t.Errorf("of 400 runs disagree, by depth: %v; each block more should more than halve it", wrong)
	}
}
