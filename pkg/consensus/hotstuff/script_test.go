package hotstuff

import (
	"fmt"
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"

	"github.com/faultline-go/faultline/pkg/internal/testkit/converse"
	"github.com/faultline-go/faultline/pkg/sim"
)

// TestScripts runs the conversations in testdata. Nothing happens unless they
// say so; to the commands of converse.Script come:
//
//	world N [key=value …]        begins anew with N replicas; liar=equivocator,
//	                             silent, withholder, forker or forger is the last
//	ask VALUE                    clients ask all replicas for a command
//	ask VALUE I                  they ask the replicas I, a list such as 0-1
func TestScripts(t *testing.T) {
	converse.Walk(t, func() *converse.Script {
		s := &script{}
		s.Show = s.show
		s.Commands = map[string]converse.Command{"world": s.begin, "ask": s.ask}
		return &s.Script
	})
}

// script is a world that a test file talks to.
type script struct {
	converse.Script
	n    int
	liar string
}

// ask is a client's request, from outside.
type ask struct{ Command string }

func init() { sim.Messages(ask{}) }

// scripted is a replica that also takes requests.
type scripted struct{ *Replica }

func (s scripted) Receive(env sim.Env, from sim.ID, message any) {
	if a, ok := message.(ask); ok {
		s.Propose(env, a.Command)
		return
	}
	s.Replica.Receive(env, from, message)
}

func (s *script) begin(t *testing.T, d *datadriven.TestData) string {
	s.n, s.liar = converse.Number(t, d, 0), ""
	c := Config{Timeout: time.Hour, Resend: time.Hour} // nothing is lost by chance
	converse.Settings(t, d, 1, map[string]any{
		"chained": &c.Chained, "term": &c.Term, "faulty": &c.Faulty, "quorum": &c.Quorum, "timeout": &c.Timeout,
		"mutant": func(m int) { c.Mutant = Mutant(m) },
		"liar":   func(names []string) { s.liar = names[0] },
	})
	s.Begin(t, sim.Config{Nodes: s.n}, func(id sim.ID) sim.Node {
		if int(id) == s.n-1 && s.liar != "" {
			return s.liarNode(t, c)
		}
		return scripted{New(c, &converse.Diary{})}
	})
	return ""
}

func (s *script) liarNode(t *testing.T, c Config) sim.Node {
	node := scripted{New(c, &converse.Diary{})}
	switch s.liar {
	case "equivocator":
		return Equivocator(node, scripted{New(c, &converse.Diary{})}, sim.ID(s.n-1), s.n, 0)
	case "silent":
		return sim.SilenceAll(node)
	case "withholder":
		return Withholder(node)
	case "forker":
		return Forker(node)
	case "forger":
		return Forger(node)
	}
	t.Fatalf("no liar %q", s.liar)
	return nil
}

func (s *script) ask(t *testing.T, d *datadriven.TestData) string {
	s.AskAll(t, d, 1, s.n, ask{d.CmdArgs[0].Key})
	return ""
}

// show has what arrives, and what is delivered, but not what a liar delivers.
func (s *script) show(e sim.Event) string {
	at := fmt.Sprintf("%4d ms  %d ", e.At.Milliseconds(), e.Node)
	switch {
	case e.Kind == sim.EventDeliver && e.Peer != sim.Outside:
		return fmt.Sprintf("%s<- %d  %s", at, e.Peer, Label(e.Value))
	case e.Kind == sim.EventOutput && (s.liar == "" || int(e.Node) < s.n-1):
		return fmt.Sprint(at, " ", e.Value)
	}
	return ""
}
