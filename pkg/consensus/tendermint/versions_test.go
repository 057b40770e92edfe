package tendermint_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/tendermint"
	"github.com/faultline-go/faultline/pkg/sim"
)

type paymentCounter struct{ confirmed int }

func (c *paymentCounter) Deliver(_ sim.Env, e consensus.Entry) {
	if e.Command != nil {
		c.confirmed++
	}
}
func (*paymentCounter) Snapshot() any        { return nil }
func (*paymentCounter) Restore(sim.Env, any) {}

type paymentTaker struct{ *tendermint.Replica }

func (p paymentTaker) Receive(env sim.Env, from sim.ID, message any) {
	if from == sim.Outside {
		p.Propose(env, message)
	} else {
		p.Replica.Receive(env, from, message)
	}
}

// The tour ends by asking what Tendermint would have done in March 2013. Six of ten
// validators propose large blocks, which the other four reject. Neither group is a quorum.
func TestABlockThatOneVersionRejectsIsSkipped(t *testing.T) {
	const payments, small = 20, 2
	c := sim.Config{Nodes: 10, Seed: 1, Link: sim.Link{Latency: sim.Constant(10 * time.Millisecond)}}
	for i := range payments * c.Nodes {
		c.Requests = append(c.Requests, sim.Request{To: sim.ID(i % c.Nodes), Message: fmt.Sprint("payment ", i/c.Nodes)})
	}
	counters, rejections := make([]paymentCounter, c.Nodes), 0
	w, err := sim.New(c, func(id sim.ID) sim.Node {
		if id < 6 {
			return paymentTaker{tendermint.New(tendermint.Config{Timeout: 50 * time.Millisecond, Batch: payments}, &counters[id])}
		}
		old := tendermint.New(tendermint.Config{Timeout: 50 * time.Millisecond, Batch: small}, &counters[id])
		old.SetPrevoteRule(func(locked tendermint.Block, lockedRound int, b tendermint.Block, validRound int) bool {
			if len(b.Commands) > small {
				rejections++
				return false
			}
			return lockedRound <= validRound || locked.ID() == b.ID()
		})
		return paymentTaker{old}
	})
	if err != nil {
		t.Fatal(err)
	}
	w.Run(time.Minute)
	for id, counter := range counters {
		if counter.confirmed != payments || rejections == 0 {
			t.Errorf("after %d votes against a large block, validator %d has confirmed %d of %d payments", rejections, id, counter.confirmed, payments)
		}
	}
}
