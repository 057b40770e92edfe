package paxos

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
//	world KIND N [key=value …]   begins anew; KIND is single, log or fast
//	lead I                       process I begins phase 1
//	propose I VALUE              process I is asked for a value (fast: all are, I first)
//	read I                       a read past the log at I
func TestScripts(t *testing.T) {
	converse.Walk(t, func() *converse.Script {
		s := &script{}
		s.Commands = map[string]converse.Command{
			"world": s.begin, "lead": s.order, "read": s.order, "propose": s.propose,
		}
		return &s.Script
	})
}

// script is a world that a test file talks to.
type script struct {
	converse.Script
	kind string
}

// order tells a process of a script to begin phase 1 or to read.
type order struct{ What, Value string }

func init() { sim.Messages(order{}) }

// scripted is a node that also takes orders.
type scripted struct{ sim.Node }

func (n scripted) Receive(env sim.Env, from sim.ID, message any) {
	o, ok := message.(order)
	if !ok {
		n.Node.Receive(env, from, message)
		return
	}
	switch node := n.Node.(type) {
	case *Replica:
		switch {
		case o.What == "lead":
			node.campaign(env)
		case o.What == "read" && !node.Read(env, 1), o.What == "propose" && !node.Propose(env, o.Value):
			env.Output("asked in vain")
		}
	case *Single:
		if node.prepare(env); o.What == "propose" {
			panic("a single process is asked with a Propose")
		}
	case *Fast:
		node.single.prepare(env)
	}
}

func (s *script) begin(t *testing.T, d *datadriven.TestData) string {
	s.kind = d.CmdArgs[0].Key
	c := Config{Timeout: 1000 * time.Hour, Heartbeat: time.Hour}
	converse.Settings(t, d, 2, map[string]any{
		"heartbeat": &c.Heartbeat, "snapshot": &c.Snapshot, "window": &c.Window, "batch": &c.Batch,
		"mutant": func(m int) { c.Mutant = Mutant(m) },
	})
	s.Begin(t, sim.Config{Nodes: converse.Number(t, d, 1)}, func(sim.ID) sim.Node { return scripted{s.node(c)} })
	return ""
}

func (s *script) node(c Config) sim.Node {
	never := sim.Constant(1000 * time.Hour)
	switch s.kind {
	case "single":
		return NewSingle(SingleConfig{Retry: never, Mutant: c.Mutant})
	case "fast":
		return NewFast(FastConfig{Retry: never, Recover: true})
	}
	return New(c, &converse.Diary{})
}

func (s *script) order(t *testing.T, d *datadriven.TestData) string {
	s.Ask(t, converse.ID(t, d, 0), order{What: d.Cmd})
	return ""
}

func (s *script) propose(t *testing.T, d *datadriven.TestData) string {
	var request any = Suggest{d.CmdArgs[1].Key}
	switch s.kind {
	case "log":
		request = order{d.Cmd, d.CmdArgs[1].Key}
	case "single":
		request = Propose{d.CmdArgs[1].Key}
	}
	s.Ask(t, converse.ID(t, d, 0), request)
	return ""
}
