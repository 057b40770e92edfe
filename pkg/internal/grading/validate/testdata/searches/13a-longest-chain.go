// Refutes: waits own-payments ties

package main

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/longestchain"
	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

const (
	gridMiners  = 6
	allPayments = 20
	lastBlock   = 999
)

var gridNeighbours = [gridMiners][]sim.ID{{1, 3}, {0, 2, 4}, {1, 5}, {0, 4}, {1, 3, 5}, {2, 4}}

// observed is a Miner in the grid, with a record of all that it has received and output.
type observed struct {
	inner   Miner
	known   map[int]longestchain.Block
	order   []int // of the known blocks
	seen    []int // payments
	tip     int
	problem string
}

type observer struct {
	sim.Env
	*observed
}

func (o observer) Peers() []sim.ID { return gridNeighbours[o.ID()] }

func (o observer) Output(value any) {
	b := value.(longestchain.Block)
	o.note(b)
	if o.length(b.ID) <= o.length(o.tip) {
		o.problem = fmt.Sprintf("leaves block %d for %d, whose chain is incomplete or no longer", o.tip, b.ID)
	}
	o.tip = b.ID
	o.Env.Output(value)
}

func (o *observed) note(b longestchain.Block) {
	if _, ok := o.known[b.ID]; !ok {
		o.known[b.ID] = b
		o.order = append(o.order, b.ID)
		o.seen = append(o.seen, b.Payments...)
	}
}

// length returns the length of a block's chain, or -1 if an ancestor is missing.
func (o *observed) length(id int) (n int) {
	for ; id != 0; id = o.known[id].Parent {
		if o.known[id].ID != id {
			return -1
		}
		n++
	}
	return n
}

// paid returns the payments in the miner's chain, sorted.
func (o *observed) paid() (payments []int) {
	for id := o.tip; id != 0; id = o.known[id].Parent {
		payments = append(payments, o.known[id].Payments...)
	}
	slices.Sort(payments)
	return payments
}

func (o *observed) Start(env sim.Env) {
	o.known = map[int]longestchain.Block{}
	o.inner.Start(observer{env, o})
	env.SetTimer("lucky", time.Duration(600+100*env.ID())*time.Millisecond)
	if env.ID() == 0 {
		env.SetTimer("last", 1600*time.Millisecond)
	}
}

// Timer lets each miner find one more block after the faults, and then the last of all follows.
func (o *observed) Timer(env sim.Env, name string) {
	switch name {
	case "lucky":
		o.Receive(env, sim.Outside, longestchain.Found{ID: 100 + int(env.ID())})
	case "last":
		o.Receive(env, sim.Outside, longestchain.Found{ID: lastBlock})
	default:
		o.inner.Timer(observer{env, o}, name)
	}
}

func (o *observed) Receive(env sim.Env, from sim.ID, message any) {
	before, blocks := o.tip, len(o.order)
	switch m := message.(type) {
	case longestchain.Block:
		o.note(m)
	case longestchain.Pay:
		o.seen = append(o.seen, m.Payment)
	}
	o.inner.Receive(observer{env, o}, from, message)
	if found, ok := message.(longestchain.Found); ok {
		seen := slices.Compact(slices.Sorted(slices.Values(o.seen)))
		if o.tip != found.ID || o.known[o.tip].Parent != before {
			o.problem = fmt.Sprintf("does not put block %d on its tip", found.ID)
		} else if !slices.Equal(o.paid(), seen) {
			o.problem = fmt.Sprintf("has seen the payments %v, but its new chain holds %v", seen, o.paid())
		}
	}
	own := o.length(o.tip)
	if len(o.order) > blocks && slices.ContainsFunc(o.order, func(id int) bool { return o.length(id) > own }) {
		o.problem = "stays on a shorter chain"
	}
}

func rulesHold(s simtest.State) error {
	for id := range sim.ID(gridMiners) {
		if problem := s.Node(id).(*observed).problem; problem != "" {
			return fmt.Errorf("miner %d %s", id, problem)
		}
	}
	return nil
}

func minersAgree(s simtest.State) error {
	for id := range sim.ID(gridMiners) {
		if o := s.Node(id).(*observed); o.tip != lastBlock || len(o.paid()) != allPayments {
			return errors.New("the miners do not all have the last block, and every payment")
		}
	}
	return nil
}

// Blocks are found faster than they spread.
func attacks() []attack {
	const ms = time.Millisecond
	var requests []sim.Request
	for i := range allPayments {
		at := time.Duration(i) * 10 * ms
		requests = append(requests, lesson.Requests(at, longestchain.Pay{Payment: i}, sim.ID(i%gridMiners))...)
		requests = append(requests, lesson.Requests(at+ms, longestchain.Found{ID: 1 + i*7%allPayments}, sim.ID(i*i%11%gridMiners))...)
	}
	return []attack{{"one chain with every payment", simtest.Spec{
		Nodes:      gridMiners,
		New:        func(sim.ID) sim.Node { return new(observed) },
		Requests:   requests,
		Latency:    sim.Uniform(4*ms, 8*ms),
		Faults:     simtest.Faults{Partitions: 2, Loss: 0.3, Duplication: 0.2, Reordering: 0.3},
		Invariant:  rulesHold,
		Eventually: minersAgree,
		Duration:   250 * ms,
		Timed:      true,
		Runs:       500,
	}}}
}
