package tour

// This file has the protocols of the cells of chapter 4, for the tests of their scenes.

import (
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/nakamoto"
	"github.com/faultline-go/faultline/pkg/consensus/paxos"
	"github.com/faultline-go/faultline/pkg/consensus/pbft"
	"github.com/faultline-go/faultline/pkg/consensus/raft"
	"github.com/faultline-go/faultline/pkg/consensus/tendermint"
	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/nb"
	"github.com/faultline-go/faultline/pkg/sim"
)

type Miner struct {
	tip string // the hash of the newest block
}

func hasWork(block Block) bool {
	return strings.HasPrefix(block.Hash(), "0")
}

func (m *Miner) Start(env sim.Env) { env.SetTimer("try", time.Second) }

func (m *Miner) Timer(env sim.Env, _ string) {
	block := Block{Previous: m.tip, Miner: env.ID(), Nonce: env.Rand().Uint64()}
	env.Status(block.Hash()[:3])
	if hasWork(block) {
		lesson.SendAll(env, block)
	}
	env.SetTimer("try", time.Second)
}

func (m *Miner) Receive(env sim.Env, _ sim.ID, message any) {
	block, ok := message.(Block)
	if ok && block.Previous == m.tip && hasWork(block) {
		m.tip = block.Hash()
		env.Output(block)
	}
}

var proofOfWorkCell = newCell(func() {
	Play("proof-of-work", func(sim.ID) sim.Node { return &Miner{} })
})

type ChainMiner struct {
	chain   Chain
	payment Payment
}

func (m *ChainMiner) Start(env sim.Env) {
	// Five miners together find a block every ten minutes, on average.
	env.SetTimer("found", env.Rand().Duration(sim.Exponential(50*time.Minute)))
}

func (m *ChainMiner) Timer(env sim.Env, _ string) {
	block := Block{Miner: env.ID()}
	if len(m.chain) == 0 {
		block.Payment = m.payment // Alice has one coin, so a chain can spend it once
	} else {
		block.Previous = m.chain[len(m.chain)-1].Hash()
	}
	m.chain = append(slices.Clone(m.chain), block)
	env.Output(m.chain)
	sim.Broadcast(env, m.chain)
	m.Start(env)
}

func (m *ChainMiner) Receive(env sim.Env, _ sim.ID, message any) {
	switch news := message.(type) {
	case Payment:
		m.payment = news
	case Chain:
		if len(news) > len(m.chain) {
			m.chain = news
			env.Output(m.chain)
		}
	}
}

var longestChainCell = newCell(func() {
	Play("longest-chain", func(sim.ID) sim.Node { return &ChainMiner{} })
})

type Till struct {
	lesson.Idle
	wait    int
	longest Chain
	hasSold bool
}

func (t *Till) Receive(env sim.Env, _ sim.ID, message any) {
	chain, ok := message.(Chain)
	if !ok || len(chain) <= len(t.longest) {
		return
	}
	t.longest = chain
	for i, block := range chain {
		confirmations := len(chain) - i
		if block.Payment.To == "Bob" && confirmations >= t.wait && !t.hasSold {
			t.hasSold = true
			env.Output(Accepted{Payment: block.Payment})
		}
	}
}

var confirmationsCell = newCell(func() {
	wait := nb.Slider("confirmations that Bob waits for", 1, 8, 6)
	Play("confirmations", func(sim.ID) sim.Node { return &Till{wait: wait} })
})

type Checkout struct{ consensus.Log }

func (c *Checkout) Receive(env sim.Env, from sim.ID, message any) {
	if payment, ok := message.(Payment); ok {
		c.Propose(env, payment)
	} else {
		c.Log.Receive(env, from, message)
	}
}

// Deliver is called when the algorithm has decided on the next entry of the log.
func (c *Checkout) Deliver(env sim.Env, entry consensus.Entry) {
	if payment, ok := entry.Command.(Payment); ok {
		env.Output(Accepted{Payment: payment})
	}
}

// A checkout has no state to save, restore or read.
func (c *Checkout) Snapshot() any                  { return nil }
func (c *Checkout) Restore(sim.Env, any)           {}
func (c *Checkout) Readable(sim.Env, uint64, bool) {}

var latencyCell = newCell(func() {
	const timeout = 10 * time.Second
	Play("latency", func(id sim.ID) sim.Node {
		c := &Checkout{}
		switch id / 4 { // each algorithm gets four computers
		case 0:
			c.Log = paxos.New(paxos.Config{Timeout: timeout}, c)
		case 1:
			c.Log = raft.New(raft.Config{ElectionMin: timeout}, c)
		case 2:
			c.Log = pbft.New(pbft.Config{Timeout: timeout}, c)
		case 3:
			c.Log = tendermint.New(tendermint.Config{Timeout: timeout}, c)
		default: // a block every 600 seconds, and six confirmations
			c.Log = nakamoto.New(nakamoto.Config{Power: 1, Difficulty: 4 * 600, Depth: 6}, c)
		}
		return c
	})
})
