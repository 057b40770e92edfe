package field

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

type (
	Block struct {
		Name     string
		Payments []string
	}
	Chain   struct{ Blocks []Block }
	Payment struct{ Name string }
	Ledger  struct {
		Blocks      []Block
		Pool        []string
		Paid, Mined int
	}
)

// Miner follows the longest chain, and keeps a pool of waiting payments. It is correct if Bug is empty.
type Miner struct {
	Bug string
	Ledger
}

// Has reports whether a payment is in the chain.
func (m *Miner) Has(payment string) bool {
	return slices.ContainsFunc(m.Blocks, func(b Block) bool { return slices.Contains(b.Payments, payment) })
}

func (m *Miner) scheduleBlock(env sim.Env) {
	env.SetTimer("mine", env.Rand().Duration(sim.Exponential(1500*time.Millisecond)))
}

func (m *Miner) Start(env sim.Env) {
	env.Disk().Get("ledger", &m.Ledger)
	m.scheduleBlock(env)
	env.SetTimer("pay", 700*time.Millisecond)
	env.SetTimer("announce", 500*time.Millisecond)
}

func (m *Miner) save(env sim.Env) {
	env.Disk().Put("ledger", m.Ledger)
	env.Disk().Sync()
}

func (m *Miner) Timer(env sim.Env, name string) {
	switch name {
	case "pay":
		if m.Paid < 3 {
			m.Paid++
			p := Payment{fmt.Sprintf("p%d.%d", env.ID(), m.Paid)}
			m.Pool = append(m.Pool, p.Name)
			m.save(env)
			env.Output(p)
			sim.Broadcast(env, p)
			env.SetTimer("pay", 700*time.Millisecond)
		}
	case "mine":
		m.Mined++
		b := Block{fmt.Sprintf("b%d.%d", env.ID(), m.Mined), m.Pool}
		m.Blocks, m.Pool = append(slices.Clone(m.Blocks), b), nil
		m.save(env)
		env.Note("mines %s at height %d with %v", b.Name, len(m.Blocks), b.Payments)
		sim.Broadcast(env, Chain{m.Blocks})
		m.scheduleBlock(env)
	case "announce":
		sim.Broadcast(env, Chain{m.Blocks})
		for _, p := range m.Pool {
			sim.Broadcast(env, Payment{p})
		}
		env.SetTimer("announce", 500*time.Millisecond)
	}
}

func (m *Miner) admit(p string) {
	if !m.Has(p) && !slices.Contains(m.Pool, p) {
		m.Pool = append(m.Pool, p)
	}
}

func (m *Miner) Receive(env sim.Env, _ sim.ID, message any) {
	switch msg := message.(type) {
	case Payment:
		m.admit(msg.Name)
		m.save(env)
	case Chain:
		if len(msg.Blocks) <= len(m.Blocks) {
			return
		}
		old := m.Blocks
		m.Blocks = msg.Blocks
		m.Pool = slices.DeleteFunc(slices.Clone(m.Pool), m.Has)
		for i, b := range old {
			if b.Name == m.Blocks[i].Name {
				continue
			}
			env.Note("abandons %s", b.Name)
			for _, p := range b.Payments {
				if m.Bug != "reorg-drops-payments" {
					m.admit(p)
				}
			}
		}
		m.save(env)
	}
}

func chainSpec(bug string) simtest.Spec {
	return simtest.Spec{Nodes: 3, New: func(sim.ID) sim.Node { return &Miner{Bug: bug} }, Faults: faults,
		Eventually: func(s simtest.State) error {
			for id := range sim.ID(3) {
				if !s.Up(id) {
					return fmt.Errorf("node %d is down", id)
				}
				for _, out := range s.Outputs() {
					if p := out.Value.(Payment).Name; !s.Node(id).(*Miner).Has(p) {
						return fmt.Errorf("payment %s is not in the chain of node %d", p, id)
					}
				}
			}
			return nil
		}}
}
