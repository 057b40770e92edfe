// Package launch runs the project's nodes and wallets as a living chain, in a notebook's cluster
// and as real processes. [Miner] gives a node a hash rate, and [Owner] gives a wallet an owner.
// Both use only the messages of package coin, so they work with any correct implementation.
package launch

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/exercise/coin"
	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Pay makes a [Miner] sign a payment in somebody's name and give it to its node, or makes
// an [Owner] pay with its wallet. The fee is one coin.
type Pay struct {
	From, To string // names, such as "Ann", "shop" or "n0"
	Amount   int
}

const fee = 1

// HashRate sets the number of nonces that a [Miner] tries per second.
type HashRate int

const maxHashRate = 1_000_000

// MineNow makes a [Miner] search until it has found a block.
type MineNow struct{}

// Mined is the output of a [Miner] that has found a block.
type Mined struct {
	Block  coin.Block
	Height int
}

// String describes the block and its payments.
func (m Mined) String() string {
	text := fmt.Sprintf("mined block %d (%s)", m.Height, m.Block.Hash())
	for _, p := range m.Block.Payments {
		text += ", " + describe(p)
	}
	return text
}

// reverted is the output of a miner whose chain has lost a payment in a reorganisation.
type reverted struct {
	Payment       coin.Payment
	Confirmations int // what it had
}

func (r reverted) String() string {
	return fmt.Sprintf("a reorganisation has undone %q, which had %s", describe(r.Payment), wording.Count(r.Confirmations, "confirmation"))
}

// rejected is the output of a miner whose node has refused a block.
type rejected struct {
	Block coin.Hash
	From  sim.ID
}

func (r rejected) String() string {
	return fmt.Sprintf("rejected the block %s from %s", r.Block, minerName(r.From))
}

// confirmed is a wallet's output, with a description for people.
type confirmed coin.Confirmed

func (c confirmed) String() string {
	return fmt.Sprintf("%q has %s", describe(c.Payment), wording.Count(c.Confirmations, "confirmation"))
}

// balance makes a miner reply with these accounts, or with all that have coins.
type balance struct{ Names []string }

// reply is the output that answers a Pay or a balance.
type reply struct{ Text string }

func (r reply) String() string { return r.Text }

func replyf(format string, args ...any) reply { return reply{fmt.Sprintf(format, args...)} }

func init() {
	sim.Messages(Pay{}, HashRate(0), MineNow{}, Mined{}, reverted{}, rejected{}, confirmed{}, balance{}, reply{})
}

// intercepted is an Env that shows each message and output to a function, which decides
// whether it is passed on.
type intercepted struct {
	sim.Env
	pass func(value any) bool
}

func (e intercepted) Send(to sim.ID, message any) {
	if e.pass(message) {
		e.Env.Send(to, message)
	}
}

func (e intercepted) Output(value any) {
	if e.pass(value) {
		e.Env.Output(value)
	}
}

// query gives a node a message, and returns its answer of type T without letting that out.
func query[T any](env sim.Env, node sim.Node, from sim.ID, message any) (answer T, ok bool) {
	node.Receive(intercepted{env, func(value any) bool {
		if v, fits := value.(T); fits {
			answer, ok = v, true
		}
		return false
	}}, from, message)
	return answer, ok
}
