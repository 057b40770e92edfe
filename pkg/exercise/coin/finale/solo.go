package finale

import (
	"cmp"
	"errors"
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

// secretBranch returns the first blocks that the attacker mines. An attacker shows its blocks
// only when it wins, so they come from a twin that gets the same orders and has no rival.
func (c code) secretBranch(blocks int) ([]coin.Block, error) {
	twin := newSolo(c.attacker())
	early := tell[coin.Block](twin, append([]any{attack()}, slices.Repeat([]any{order(eve)}, blocks)...)...)
	branch := tell[coin.Block](twin, wallet.Delivered{})
	if len(early) > 0 || len(branch) != blocks {
		return nil, cmp.Or(twin.err, errors.New("the secret branch is incomplete, or not secret"))
	}
	return branch, nil
}

// standInProbes returns an invalid payment that coin.StandIn accepts, and a valid one that it refuses.
func standInProbes() (unsigned, toMallory coin.Payment) {
	return coin.Payment{From: coin.Ben, To: coin.Ann, Amount: 1}, script.Pay("Ann", coin.Mallory, 1, 0, 0)
}

// runsStandIn reports whether the node's ledger is coin.StandIn.
func (c code) runsStandIn() bool {
	unsigned, toMallory := standInProbes()
	answers := tell[coin.Answer](newSolo(c.node()), unsigned, toMallory, coin.Ask{})
	return len(answers) > 0 && slices.Equal(answers[0].Pool, []coin.Payment{unsigned})
}
