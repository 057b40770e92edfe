package explore_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus/paxos"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/sim"
)

type (
	Deposit struct{ Amount int }
	Ack     struct{}
)

// payer pays, and again when no answer comes, unless it tries only once.
type payer struct{ done, once bool }

func (p *payer) Start(env sim.Env) { p.Timer(env, "") }
func (p *payer) Timer(env sim.Env, _ string) {
	env.Send(0, Deposit{10})
	if !p.once {
		env.SetTimer("again", time.Second)
	}
}
func (p *payer) Receive(env sim.Env, _ sim.ID, _ any) {
	p.done = true
	env.CancelTimer("again")
}

// bank books a payment once, if it remembers and syncs.
type bank struct {
	remembers, syncs bool
	balance          int
}

func (b *bank) Start(env sim.Env) {
	env.Disk().Get("balance", &b.balance)
}
func (b *bank) Timer(sim.Env, string) {}
func (b *bank) Receive(env sim.Env, from sim.ID, m any) {
	if b.balance == 0 || !b.remembers {
		b.balance += m.(Deposit).Amount
		env.Disk().Put("balance", b.balance)
		if b.syncs {
			env.Disk().Sync()
		}
	}
	env.Send(from, Ack{})
}

// booked: a payment is booked once at most, and if its payer knows of it, then
// once.
func booked(s explore.State) error {
	b, up := s.Node(0).(*bank)
	if !up {
		return nil
	}
	if p, _ := s.Node(1).(*payer); b.balance > 10 || p != nil && p.done && b.balance == 0 {
		return fmt.Errorf("the balance is %d", b.balance)
	}
	return nil
}

// coin sends what it chooses.
type coin struct{}

func (coin) Receive(env sim.Env, _ sim.ID, m any) { env.Output(m) }
func (coin) Timer(sim.Env, string)                {}
func (coin) Start(env sim.Env) {
	if env.ID() == 0 {
		env.Send(1, Deposit{10*env.Choose(3) + env.Choose(4)})
	}
}

// TestFaults: what is needed for a mistake to show is found, with what the faults
// do; and nothing is found without. That a World repeats what is found, States
// sees to.
func TestFaults(t *testing.T) {
	money := func(remembers, syncs bool) func(sim.ID) sim.Node {
		return func(id sim.ID) sim.Node {
			if id == 0 {
				return &bank{remembers: remembers, syncs: syncs}
			}
			return &payer{}
		}
	}
	unlucky := func(s explore.State) error {
		for _, o := range s.Outputs() {
			if o.Value == (Deposit{23}) {
				return errors.New("the coins have fallen so")
			}
		}
		return nil
	}
	unpaid := func(s explore.State) error {
		if p, up := s.Node(1).(*payer); up && !p.done {
			return errors.New("the payer waits")
		}
		return nil
	}
	for name, c := range map[string]struct {
		node  func(sim.ID) sim.Node
		space explore.Space
		want  string
	}{
		"pays once, unless a timer fires":    {money(false, true), explore.Space{Holds: booked, Timers: 1}, "broken at event 3: the balance is 20"},
		"a duplicate":                        {money(false, true), explore.Space{Holds: booked, Depth: 2, Duplicates: 1}, "broken at event 2: the balance is 20"},
		"no timer":                           {money(false, true), explore.Space{Holds: booked, Depth: 2}, "stopped"},
		"remembers":                          {money(true, true), explore.Space{Holds: booked, Timers: 3, Duplicates: 2, Losses: 1, Crashes: 2, Restarts: 2}, "holds"},
		"forgets to sync":                    {money(true, false), explore.Space{Holds: booked, Timers: 1, Crashes: 1, Restarts: 1}, "broken at event 4: the balance is 0"},
		"forgets to sync, and never crashes": {money(true, false), explore.Space{Holds: booked, Timers: 3, Duplicates: 2}, "holds"},
		"a coin":                             {func(sim.ID) sim.Node { return coin{} }, explore.Space{Holds: unlucky}, "broken at event 1: the coins"},
		"waits for ever": {func(id sim.ID) sim.Node {
			if id == 0 {
				return &bank{}
			}
			return &payer{once: true}
		}, explore.Space{Owed: unpaid, Losses: 1, Depth: 1}, "broken at event 1: nothing can happen any more, and the payer waits"},
		"waits for a timer": {money(true, true), explore.Space{Owed: unpaid, Timers: 1, Losses: 2}, "holds"},
	} {
		v, err := explore.States(t.Context(), sim.Config{Nodes: 2}, c.node, c.space)
		if err != nil || !strings.HasPrefix(v.String(), c.want) {
			t.Errorf("%s: %v %v; want %s", name, v, err, c.want)
		}
	}
}

// TestSingle searches the library's own Paxos, as it is. An acceptor that accepts
// below its promise is found out; a right one is not within the bounds, which is no
// proof beyond them.
func TestSingle(t *testing.T) {
	for mutant, want := range map[paxos.Mutant]string{
		paxos.Right:               "stopped",
		paxos.AcceptsBelowPromise: "broken at event 10: {0} and {1} are chosen",
	} {
		v, err := explore.States(t.Context(), sim.Config{Nodes: 3}, func(id sim.ID) sim.Node {
			c := paxos.SingleConfig{Mutant: mutant, First: time.Second}
			if id < 2 {
				c.Value = int(id)
			}
			return paxos.NewSingle(c)
		}, explore.Space{Holds: agreement, Timers: 2, States: 20_000})
		if err != nil || !strings.HasPrefix(v.String(), want) {
			t.Errorf("%v %v; want %s", v, err, want)
		}
	}
}
