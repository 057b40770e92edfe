package pbft

import (
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"

	"github.com/faultline-go/faultline/pkg/internal/testkit/converse"
	"github.com/faultline-go/faultline/pkg/sim"
)

// TestScripts runs the conversations in testdata. Nothing happens unless they
// say so; to the commands of converse.Script come:
//
//	world N [key=value …]     begins anew; times are in ms, a mutant is its number,
//	                          and conceals=0 makes replica 0 lie so
//	request X [I]             a client asks for X, at all replicas or only at I, such as 1-2-3
func TestScripts(t *testing.T) {
	converse.Walk(t, func() *converse.Script {
		s := &script{}
		s.Commands = map[string]converse.Command{"world": s.begin, "request": s.request}
		return &s.Script
	})
}

// script is a world that a test file talks to.
type script struct {
	converse.Script
	n int
}

// wish is a client's request, straight to the log.
type wish struct{ What string }

func init() { sim.Messages(wish{}) }

// scripted is a replica that also takes wishes.
type scripted struct{ *Replica }

func (n scripted) Receive(env sim.Env, from sim.ID, message any) {
	if m, ok := message.(wish); ok {
		n.Propose(env, m.What)
		return
	}
	n.Replica.Receive(env, from, message)
}

func (s *script) begin(t *testing.T, d *datadriven.TestData) string {
	const never = 1000 * time.Hour
	s.n = converse.Number(t, d, 0)
	c, traitors := Config{Timeout: never, Resend: never}, map[sim.ID]Attack{}
	settings := map[string]any{
		"timeout": &c.Timeout, "resend": &c.Resend, "checkpoint": &c.Checkpoint,
		"mutant": func(m int) { c.Mutant = Mutant(m) },
		"batch":  func(n int) { c.Batch, c.Window = n, 1 },
	}
	for _, a := range Attacks() {
		settings[a.String()] = func(id int) { traitors[sim.ID(id)] = a }
	}
	converse.Settings(t, d, 1, settings)
	s.Begin(t, sim.Config{Nodes: s.n}, func(id sim.ID) sim.Node {
		node := scripted{New(c, &converse.Diary{})}
		if a, lies := traitors[id]; lies {
			return Traitor(a, node, sim.Group{sim.ID(s.n - 1)})
		}
		return node
	})
	return ""
}

func (s *script) request(t *testing.T, d *datadriven.TestData) string {
	s.AskAll(t, d, 1, s.n, wish{d.CmdArgs[0].Key})
	return ""
}
