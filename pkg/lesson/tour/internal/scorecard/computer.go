package scorecard

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus/nakamoto"
	"github.com/faultline-go/faultline/pkg/consensus/tendermint"
	"github.com/faultline-go/faultline/pkg/sim"
)

// offer asks a computer to add payments to the ledger. It answers with a receipt, from
// which a shop learns how many computers it can reach.
type offer struct {
	Poll     int
	Payments []nakamoto.Payment
}

type receipt struct{ Poll int }

// bulk makes a block too large for the old version of the software.
type bulk struct{}

func init() { sim.Messages(offer{}, receipt{}, bulk{}, customer{}) }

const releaseTimer = "release"

// computer runs the protocol, and the till of a shop if it has one.
type computer struct {
	chain chain
	till  *till
	watch *branchWatch
	isOld bool // it rejects blocks that contain bulk

	// Blocks and votes from the computers in heldFrom do not arrive before heldUntil.
	heldFrom  sim.Group
	heldUntil time.Duration
	held      []heldMessage
}

type heldMessage struct {
	from    sim.ID
	message any
}

func (c *computer) Start(env sim.Env) {
	c.chain.Start(env)
	if len(c.heldFrom) > 0 {
		env.SetTimer(releaseTimer, c.heldUntil)
	}
}

func (c *computer) Receive(env sim.Env, from sim.ID, message any) {
	switch m := message.(type) {
	case customer:
		c.chain.Propose(env, m.Payment)
		c.till.welcome(env, m)
	case offer:
		for _, p := range m.Payments {
			c.chain.Propose(env, p)
		}
		if from != sim.Outside {
			env.Send(from, receipt{m.Poll})
		}
	case receipt:
		c.till.count(env, m)
	case bulk:
		c.chain.Propose(env, m)
	default:
		c.pass(env, from, message)
	}
	c.serve(env)
}

// pass gives a message to the protocol, unless it is held back or rejected.
func (c *computer) pass(env sim.Env, from sim.ID, message any) {
	switch {
	case slices.Contains(c.heldFrom, from):
		c.held = append(c.held, heldMessage{from, message})
	case !c.isOld || !hasBulk(message):
		c.chain.Receive(env, from, message)
	}
}

func (c *computer) Timer(env sim.Env, name string) {
	switch name {
	case releaseTimer:
		c.heldFrom = nil
		for _, h := range c.held {
			c.pass(env, h.from, h.message)
		}
	case pollTimer:
		c.till.poll(env)
	case silenceTimer:
		c.till.conclude(env)
	case patienceTimer: // serve sees who has waited too long
	default:
		c.chain.Timer(env, name)
	}
	c.serve(env)
}

func (c *computer) serve(env sim.Env) {
	if c.watch != nil {
		c.watch.look(env, c.chain)
	}
	if c.till != nil {
		c.till.serve(env)
	}
}

// hasBulk reports whether a message of either protocol carries bulk.
func hasBulk(message any) bool {
	switch m := message.(type) {
	case nakamoto.Item:
		return hasBulk(m.Command)
	case nakamoto.Block:
		return anyHasBulk(m.Items)
	case nakamoto.Chain:
		return anyHasBulk(m.Blocks)
	case tendermint.Proposal:
		return anyHasBulk(m.Value.Commands)
	case tendermint.Heard:
		return anyHasBulk(m.Messages)
	}
	return message == bulk{}
}

func anyHasBulk[T any](parts []T) bool {
	return slices.ContainsFunc(parts, func(part T) bool { return hasBulk(part) })
}

// alias is one of Alice's hundred names in a vote. Given a payment of hers, it signs a
// vote for a block with that payment, and shows the vote only to the shop that is paid.
type alias struct{}

func (alias) Start(sim.Env)         {}
func (alias) Timer(sim.Env, string) {}

func (alias) Receive(env sim.Env, from sim.ID, message any) {
	o, ok := message.(offer)
	if !ok || from != sim.Outside {
		return
	}
	const round = Computers // the first round in which one of the names proposes
	for _, p := range o.Payments {
		block, shop := tendermint.Block{Commands: []any{p}}, shopOf(p)
		if env.ID() == round {
			env.Send(shop, tendermint.Proposal{Round: round, Value: block, ValidRound: -1}.Signed(env))
		}
		env.Send(shop, tendermint.Precommit{Round: round, ID: block.ID()}.Signed(env))
	}
}

// shopOf returns the computer of the shop that a payment goes to.
func shopOf(p nakamoto.Payment) sim.ID {
	if p.To == davesAccount {
		return paris
	}
	return tokyo
}
