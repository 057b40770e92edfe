package nakamoto

import (
	"fmt"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"github.com/faultline-go/faultline/pkg/internal/testkit/converse"
	_ "github.com/faultline-go/faultline/pkg/internal/testkit/updateflag"
	"github.com/faultline-go/faultline/pkg/sim"
)

// TestScripts runs the conversations in testdata. Nobody finds a block unless
// they say so; to the commands of converse.Script come:
//
//	world N [key=value …]     begins anew with N nodes, of whom account 7 has one
//	                          coin; selfish=0 and thief=0 make node 0 one, depth is
//	                          the shop's; a mutant is its number
//	find I                    node I finds a block, called a, b, c … in the order of
//	                          finding; first is the one that everybody has
//	pay I TO                  account 7 pays its coin to another one, at node I
//	chain [I]                 the branches that all nodes, or these, hold for true,
//	                          and who has the coin there
func TestScripts(t *testing.T) {
	converse.Walk(t, func() *converse.Script {
		s := &script{names: map[string]string{ID(0).String(): "first"}}
		s.Show = s.named
		s.Commands = map[string]converse.Command{"world": s.begin, "find": s.find, "pay": s.pay, "chain": s.chain}
		return &s.Script
	})
}

// script is a world that a test file talks to.
type script struct {
	converse.Script
	replicas []*Replica
	names    map[string]string // of blocks, by their IDs
}

// luck finds a block.
type luck struct{}

func init() { sim.Messages(luck{}) }

// scripted is a node that finds blocks by luck alone.
type scripted struct{ *Replica }

func (n scripted) Receive(env sim.Env, from sim.ID, message any) {
	if message == (luck{}) {
		n.find(env)
		return
	}
	n.Replica.Receive(env, from, message)
}

const payer Account = 7

func (s *script) begin(t *testing.T, d *datadriven.TestData) string {
	n, selfish, thief, depth := converse.Number(t, d, 0), -1, -1, 0
	c := Config{Balances: []Balance{{payer, 1}}}
	converse.Settings(t, d, 1, map[string]any{"selfish": &selfish, "thief": &thief, "depth": &depth, "mutant": func(m int) { c.Mutant = Mutant(m) }})
	s.replicas = make([]*Replica, n)
	s.Begin(t, sim.Config{Nodes: n}, func(id sim.ID) sim.Node {
		r := New(c, nil)
		switch int(id) {
		case selfish:
			r = NewSelfish(c)
		case thief:
			r = NewThief(c, Theft{Public: Payment{payer, 8, 1}, Secret: Payment{payer, 9, 1}, Depth: uint32(depth), Victim: sim.Outside})
		}
		s.replicas[id] = r
		return scripted{r}
	})
	return ""
}

func (s *script) find(t *testing.T, d *datadriven.TestData) string {
	s.Ask(t, converse.ID(t, d, 0), luck{})
	s.run(t)
	return ""
}

func (s *script) pay(t *testing.T, d *datadriven.TestData) string {
	s.Ask(t, converse.ID(t, d, 0), Payment{payer, Account(converse.Number(t, d, 1)), 1})
	s.run(t)
	return ""
}

// run lets happen what happens at once.
func (s *script) run(t *testing.T) {
	if stop := s.World.Run(0); stop.Err != nil {
		t.Fatal(stop.Err)
	}
}

func (s *script) chain(t *testing.T, d *datadriven.TestData) string {
	var b strings.Builder
	for id, r := range s.replicas {
		if len(d.CmdArgs) > 0 && int(converse.ID(t, d, 0)) != id {
			continue
		}
		fmt.Fprintf(&b, "node %d: first", id)
		for _, block := range r.Main() {
			fmt.Fprintf(&b, " ← %v", s.names[block.ID.String()])
		}
		for account := range Account(10) {
			if r.Balance(account) != 0 {
				fmt.Fprintf(&b, "; account %d has %d", account, r.Balance(account))
			}
		}
		b.WriteString("\n")
	}
	return b.String()
}

// named is the trace's line of an event, with the blocks' names.
func (s *script) named(e sim.Event) string {
	if found, ok := e.Value.(Found); ok {
		s.names[found.Block.String()] = string(rune('a' + len(s.names) - 1))
	}
	line := s.Line(e)
	for id, name := range s.names {
		line = strings.ReplaceAll(line, id, name)
	}
	return line
}
