package casper_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/casper"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

func server(c casper.Config) sim.Node {
	return consensus.NewServer(&consensus.Store{}, false, func(app consensus.ReadApplication) consensus.Log { return casper.New(c, app) })
}

// lastValidators are the behaviours of the last of four validators. The clients are 4 to 6.
var lastValidators = []func(casper.Config) sim.Node{
	server,
	func(c casper.Config) sim.Node { return sim.SilenceAll(server(c)) },
	func(c casper.Config) sim.Node { return sim.Replay(server(c), 0.2) },
	func(c casper.Config) sim.Node { return sim.Delay(server(c), sim.Uniform(0, 400*time.Millisecond)) },
	func(c casper.Config) sim.Node {
		return sim.Twins(server(c), server(c), sim.Group{0, 1, 4, 5}, sim.Group{1, 2, 5, 6})
	},
	func(c casper.Config) sim.Node {
		c.Rules.BuildOn = (*casper.Replica).Tips
		return server(c)
	},
}

// TestStorms expects every property of a log under crashes, torn writes, loss and
// partitions, with less than a third of the stake Byzantine. No honest validator is accused.
func TestStorms(t *testing.T) {
	runs := 60
	if sample.All() {
		runs = 1000
	}
	result, err := explore.Seeds(t.Context(), explore.Options{First: sample.Seed(t), Runs: runs}, func(seed uint64) error {
		c := casper.Config{Lottery: seed, Slot: 60 * time.Millisecond, SlotsPerEpoch: 2 + int(seed/6%3)}
		if seed%5 == 0 {
			c.Stake = []int{5, 3, 2, 4}
		}
		last := int(seed) % len(lastValidators)
		s := trial.Service{Servers: 4, Replies: 2, New: func(id sim.ID) sim.Node {
			if id == 3 {
				return lastValidators[last](c)
			}
			return server(c)
		}}
		if last > 0 {
			s.Faulty = sim.Group{3}
		}
		if seed%7 == 0 {
			s.Weather = trial.Hurricane
		}
		s.Also = func(w *sim.World) []check.Verdict { return []check.Verdict{onlyTheGuilty(w, s.Faulty)} }
		r, err := trial.Run(s, seed)
		if err != nil {
			return err
		}
		return r.Err()
	})
	if err != nil || len(result.Failures) > 0 {
		t.Error(result, err)
	}
}

func onlyTheGuilty(w *sim.World, guilty sim.Group) check.Verdict {
	v := check.Verdict{Property: "only the guilty are convicted", Outcome: check.Holds, Offending: -1}
	for _, out := range w.Outputs() {
		if e, ok := out.Value.(consensus.Evidence); ok && (!e.Genuine() || !slices.Contains(guilty, e.Culprit)) {
			v.Outcome, v.Reason = check.Violated, fmt.Sprintf("At %v, according to server %d, %v.", out.At, out.Node, e)
		}
	}
	return v
}
