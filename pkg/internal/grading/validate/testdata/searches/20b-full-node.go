// Refutes: tip-first count-first no-sync

package main

import (
	"crypto/ed25519"
	"encoding/hex"
	"errors"
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/coin"
	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

const honestNodes = 3

// belief is the output of an observed node after its start, and after an event in which it has connected a block.
type belief struct {
	Tip          coin.Hash
	Work, Blocks int
	MostWork     int // among the connected blocks
	Excess       int // the coins that no subsidy accounts for, and those of Mallory
}

// observed is a Node that mines at random times.
type observed struct {
	inner  Node
	blocks int
}

func (o *observed) Start(env sim.Env) {
	o.inner.Start(env)
	o.tell(env)
	env.SetTimer("mine", env.Rand().Duration(sim.Exponential(time.Second)))
}

func (o *observed) Timer(env sim.Env, name string) {
	if name != "mine" {
		o.inner.Timer(env, name)
		return
	}
	order := coin.Mine{Miner: coin.Ben, Difficulty: coin.MinDifficulty + env.Choose(2), First: env.Rand().IntN(1 << 30), Attempts: 1000}
	o.Receive(env, sim.Outside, order)
	env.SetTimer("mine", env.Rand().Duration(sim.Exponential(time.Second)))
}

func (o *observed) Receive(env sim.Env, from sim.ID, message any) {
	o.inner.Receive(env, from, message)
	o.tell(env)
}

func (o *observed) tell(env sim.Env) {
	n := &o.inner
	if len(n.blocks) == o.blocks {
		return
	}
	o.blocks = len(n.blocks)
	tip := n.blocks[n.tip]
	b := belief{Tip: n.tip, Work: tip.Work, Blocks: o.blocks}
	for _, entry := range n.blocks {
		b.MostWork = max(b.MostWork, entry.Work)
	}
	b.Excess = tip.State[coin.Mallory].Balance - 300 - coin.Subsidy*len(n.chain(n.tip))
	for _, account := range tip.State {
		b.Excess += account.Balance
	}
	env.Output(b)
}

func signedBy(name string, p coin.Payment) coin.Payment {
	p.Signature = coin.Signature(hex.EncodeToString(ed25519.Sign(coin.Key(name), p.Text())))
	return p
}

// offered has Ann's two payments, Eve's double spend and a forgery.
var offered = []coin.Payment{
	signedBy("Ann", coin.Payment{From: coin.Ann, To: coin.Shop, Amount: 1}),
	signedBy("Ann", coin.Payment{From: coin.Ann, To: coin.Shop, Amount: 2, Sequence: 1}),
	signedBy("Eve", coin.Payment{From: coin.Eve, To: coin.Shop, Amount: 90}),
	signedBy("Eve", coin.Payment{From: coin.Eve, To: coin.Ann, Amount: 90}),
	signedBy("Mallory", coin.Payment{From: coin.Ben, To: coin.Mallory, Amount: 1}),
}

// stranger keeps sending payments, old blocks, and altered copies of blocks.
type stranger struct{ blocks []coin.Block }

func (m *stranger) Start(env sim.Env) { env.SetTimer("send", 0) }

func (m *stranger) Receive(env sim.Env, from sim.ID, message any) {
	if b, ok := message.(coin.Block); ok {
		altered := b
		altered.Miner = coin.Mallory
		m.blocks = append(m.blocks, b, altered)
		env.Send((from+1)%honestNodes, altered)
	}
}

func (m *stranger) Timer(env sim.Env, name string) {
	r := env.Rand()
	env.Send(sim.ID(r.IntN(honestNodes)), offered[r.IntN(len(offered))])
	if len(m.blocks) > 0 {
		env.Send(sim.ID(r.IntN(honestNodes)), m.blocks[r.IntN(len(m.blocks))])
	}
	env.SetTimer(name, 100*time.Millisecond)
}

// chainsLast requires a valid tip with the most work, which only more work replaces, and that no block is lost.
func chainsLast(s simtest.State) error {
	var latest [honestNodes]belief
	for out, b := range lesson.Outputs[belief](s) {
		switch before := latest[out.Node]; {
		case b.Excess != 0 || b.Work != b.MostWork:
			return fmt.Errorf("node %d has the wrong tip or the wrong accounts: %+v", out.Node, b)
		case b.Blocks < before.Blocks || b.Work <= before.Work && b.Tip != before.Tip && before.Tip != "":
			return fmt.Errorf("node %d falls back from %+v to %+v", out.Node, before, b)
		}
		latest[out.Node] = b
	}
	return nil
}

func nodesAgree(s simtest.State) error {
	for id := range sim.ID(honestNodes) {
		if !s.Up(id) {
			return errors.New("a node is down")
		}
		n := &s.Node(id).(*observed).inner
		state := n.blocks[n.tip].State
		if n.tip != s.Node(0).(*observed).inner.tip || len(n.pool) > 0 || state[coin.Ann].Sequence != 2 || state[coin.Eve].Sequence != 1 {
			return errors.New("the nodes do not agree on a chain with Ann's payments and one of Eve's")
		}
	}
	return nil
}

func attacks() []attack {
	return []attack{{"one valid chain that survives crashes", simtest.Spec{
		Nodes: honestNodes + 1,
		New: func(id sim.ID) sim.Node {
			if id == honestNodes {
				return new(stranger)
			}
			return new(observed)
		},
		Faults:     simtest.Faults{Crashes: 6, Partitions: 2, Loss: 0.3, Duplication: 0.2, Reordering: 0.3, Exempt: sim.Group{honestNodes}},
		Invariant:  chainsLast,
		Eventually: nodesAgree,
		Duration:   5 * time.Second,
		Runs:       500,
	}}}
}
