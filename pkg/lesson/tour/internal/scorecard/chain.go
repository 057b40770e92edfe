package scorecard

import (
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/nakamoto"
	"github.com/faultline-go/faultline/pkg/consensus/tendermint"
	"github.com/faultline-go/faultline/pkg/sim"
)

// chain is one computer's replica of the ledger.
type chain interface {
	consensus.Log
	// owner returns the account to which a coin has been paid, and the confirmations of
	// that payment. Both are zero if the coin is unspent.
	owner(coin nakamoto.Account) (to nakamoto.Account, confirmations int)
	// branch returns the [Branch.Payees] of one of its chains.
	branch(View) []string
}

// hashRate is that of one computer. Together, seven of them find a block in each blockInterval.
const hashRate = 600

func miningConfig(power uint64) nakamoto.Config {
	difficulty := Computers * hashRate * uint64(blockInterval/time.Second)
	return nakamoto.Config{Power: power, Difficulty: difficulty, Balances: coins, Quiet: true}
}

// minedChain is a miner.
type minedChain struct {
	*nakamoto.Replica
	blocks []nakamoto.Block // the best branch, when owner last looked
}

func (c *minedChain) owner(coin nakamoto.Account) (nakamoto.Account, int) {
	if len(c.blocks) == 0 || c.blocks[len(c.blocks)-1].ID != c.Tip().ID {
		c.blocks = c.Main()
	}
	for i, block := range c.blocks {
		for _, item := range block.Items {
			if p, ok := item.Command.(nakamoto.Payment); ok && p.From == coin {
				return p.To, len(c.blocks) - i
			}
		}
	}
	return 0, 0
}

// votedChain is a validator, and the application to which it delivers.
type votedChain struct {
	*tendermint.Replica
	decided []nakamoto.Payment
}

// newVotedChain makes a validator that asks the others what it has missed after this much time without progress.
func newVotedChain(quorum int, gossip time.Duration) *votedChain {
	c := &votedChain{}
	config := tendermint.Config{Quorum: quorum, Timeout: time.Second, Gossip: gossip}
	c.Replica = tendermint.New(config, c)
	return c
}

// Propose ignores a payment whose coin is spent, so a shop may offer it again at any time.
func (c *votedChain) Propose(env sim.Env, command any) bool {
	if p, ok := command.(nakamoto.Payment); ok {
		if _, confirmations := c.owner(p.From); confirmations > 0 {
			return false
		}
	}
	return c.Replica.Propose(withoutDisk{env}, command)
}

func (c *votedChain) Timer(env sim.Env, name string) { c.Replica.Timer(withoutDisk{env}, name) }

func (c *votedChain) Receive(env sim.Env, from sim.ID, message any) {
	c.Replica.Receive(withoutDisk{env}, from, message)
}

// withoutDisk discards a validator's writes. No trick restarts one, so they would never be
// read, and encoding them would keep the reader waiting.
type withoutDisk struct{ sim.Env }

func (e withoutDisk) Disk() sim.Disk { return discardedWrites{e.Env.Disk()} }

type discardedWrites struct{ sim.Disk }

func (discardedWrites) Put(string, any)    {}
func (discardedWrites) Append(string, any) {}
func (discardedWrites) Sync()              {}

func (c *votedChain) Deliver(_ sim.Env, e consensus.Entry) {
	if p, ok := e.Command.(nakamoto.Payment); ok {
		c.decided = append(c.decided, p)
	}
}

// Snapshot and Restore are not used, because package tendermint keeps its whole log.
func (*votedChain) Snapshot() any        { return nil }
func (*votedChain) Restore(sim.Env, any) {}

func (c *votedChain) owner(coin nakamoto.Account) (nakamoto.Account, int) {
	for _, p := range c.decided {
		if p.From == coin {
			return p.To, 1
		}
	}
	return 0, 0
}
