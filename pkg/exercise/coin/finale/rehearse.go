package finale

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/coin"
	"github.com/faultline-go/faultline/pkg/exercise/coin/internal/script"
	"github.com/faultline-go/faultline/pkg/exercise/coin/wallet"
	"github.com/faultline-go/faultline/pkg/sim"
)

// This file questions single instances of the student's types, outside the race.

// solo is a node in a world of its own. Its messages and outputs go nowhere but into said.
type solo struct {
	node  sim.Node
	world *sim.World
	said  []any
	err   error // the first panic
}

func newSolo(node sim.Node) *solo {
	s := &solo{node: node}
	s.world, s.err = sim.New(sim.Config{Nodes: 2}, func(id sim.ID) sim.Node { return []sim.Node{s, coin.Idle{}}[id] })
	if s.err == nil {
		s.err = s.world.Run(time.Microsecond).Err
	}
	return s
}

func (s *solo) record(env sim.Env) sim.Env {
	return tapped{env, func(value any) any {
		s.said = append(s.said, value)
		return nil
	}}
}

func (s *solo) Start(env sim.Env)     { s.node.Start(s.record(env)) }
func (s *solo) Timer(sim.Env, string) {}

func (s *solo) Receive(env sim.Env, from sim.ID, message any) {
	s.node.Receive(s.record(env), from, message)
}

// tell gives the node these messages, and returns all values of type T that it sends or outputs meanwhile.
func tell[T any](s *solo, messages ...any) (values []T) {
	s.said = nil
	for _, message := range messages {
		if s.err == nil {
			s.err = cmp.Or(s.world.Request(0, message), s.world.Run(time.Microsecond).Err)
		}
	}
	for _, value := range s.said {
		if v, ok := value.(T); ok {
			values = append(values, v)
		}
	}
	return values
}

// These sentences continue a message whose cause may be in the ledger. They name its steps in 20a.
const (
	orProofs = ". The mistake may also be in the ledger, in step 3 or 4 of 20a"
	orBlocks = ". The mistake may also be in the ledger, in step 1, 2, 3, 5 or 6 of 20a"
	orAny    = ". The mistake may also be in the ledger, in any of steps 1 to 6 of 20a"
	orPanic  = ". If this has happened in the ledger, run the checks of steps 1 to 6 of 20a"
)

// blame returns the node's panic if there was one, and otherwise the advice.
func (s *solo) blame(role, advice string) error {
	if s.err != nil {
		return fmt.Errorf("%s has failed: %w%s", role, s.err, orPanic)
	}
	return errors.New(advice)
}

// rehearse takes one payment from a wallet into a block and back, and tries the attacker. Its
// error names the first piece of code that is missing.
func (c code) rehearse() error {
	w, n := newSolo(c.wallet()), newSolo(c.node())
	paid := tell[coin.Payment](w, coin.Open{Owner: "Ann"}, coin.Pay{To: coin.Ben, Amount: 1, Fee: 1})
	if len(paid) == 0 {
		return w.blame("your wallet", "your wallet makes no payment. Finish step 1")
	}
	mine := order(0)
	mine.Difficulty = coin.MinDifficulty
	blocks := tell[coin.Block](n, paid[0], mine)
	if len(blocks) == 0 || len(blocks[0].Payments) == 0 {
		return n.blame("your node", "your node does not mine your wallet's payment. The race needs the node of 20b, and a wallet that passes step 1"+orBlocks)
	}
	reports := tell[coin.Report](n, coin.Watch{Address: coin.Ann})
	if len(reports) == 0 || len(reports[0].Proofs) == 0 {
		return n.blame("your node", "your node does not prove a payment to a wallet. Finish step 8 of 20b"+orProofs)
	}
	if len(tell[coin.Confirmed](w, reports[0])) == 0 {
		return w.blame("your wallet", "your wallet does not confirm a payment that your node has proved. Finish step 2, and step 8 of 20b"+orProofs)
	}
	_, err := c.secretBranch(1)
	return err
}

// secretBranch returns the first blocks that the attacker mines. An attacker shows its blocks
// only when it wins, so they come from a twin that gets the same orders and has no rival.
func (c code) secretBranch(blocks int) ([]coin.Block, error) {
	twin := newSolo(c.attacker())
	early := tell[coin.Block](twin, append([]any{attack()}, slices.Repeat([]any{order(eve)}, blocks)...)...)
	branch := tell[coin.Block](twin, wallet.Delivered{})
	if len(early) > 0 || len(branch) != blocks {
		return nil, twin.blame("your attacker", "your attacker must keep its branch secret until the goods are delivered, and then publish it. Finish step 6"+orBlocks)
	}
	return branch, nil
}

// runsStandIn reports whether the node's ledger is coin.StandIn, which accepts a payment without
// a signature, but refuses a valid one to Mallory.
func (c code) runsStandIn() bool {
	unsigned := coin.Payment{From: coin.Ben, To: coin.Ann, Amount: 1}
	answers := tell[coin.Answer](newSolo(c.node()), unsigned, script.Pay("Ann", coin.Mallory, 1, 0, 0), coin.Ask{})
	return len(answers) > 0 && slices.Equal(answers[0].Pool, []coin.Payment{unsigned})
}
