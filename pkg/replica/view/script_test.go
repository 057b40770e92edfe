package view_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/internal/testkit/converse"
	_ "github.com/faultline-go/faultline/pkg/internal/testkit/updateflag"
	"github.com/faultline-go/faultline/pkg/replica/chain"
	"github.com/faultline-go/faultline/pkg/replica/primarybackup"
	"github.com/faultline-go/faultline/pkg/replica/view"
	"github.com/faultline-go/faultline/pkg/sim"
)

// TestScripts runs the conversations in testdata. The master, which has the ID
// after the servers', takes for dead who is silent for 250 ms; pings and their
// answers are not shown. To the commands of converse.Script come:
//
//	world chain|backup N [mutant=M] [master=M]   begins anew
//	update I VALUE                 server I is asked for an update
//	query I                        server I is asked a query
//	histories                      all updates of each server, up to the bar delivered
func TestScripts(t *testing.T) {
	converse.Walk(t, func() *converse.Script {
		s := &script{}
		s.Show = s.show
		s.Commands = map[string]converse.Command{"world": s.begin, "update": s.order, "query": s.order, "histories": s.histories}
		return &s.Script
	})
}

// script is a world that a test file talks to.
type script struct {
	converse.Script
	n int
}

// order asks a server of a script for an update, or a query.
type order struct{ Update string }

func init() { sim.Messages(order{}) }

// replica is what the scripts run.
type replica interface {
	consensus.Log
	consensus.Reader
	History() ([]any, uint64)
}

// scripted is a server that takes orders.
type scripted struct{ replica }

func (n scripted) Receive(env sim.Env, from sim.ID, message any) {
	o, ok := message.(order)
	switch {
	case !ok:
		n.replica.Receive(env, from, message)
	case o.Update == "" && !n.Read(env, 1), o.Update != "" && !n.Propose(env, o.Update):
		env.Output("asked in vain")
	}
}

func (s *script) begin(t *testing.T, d *datadriven.TestData) string {
	s.n = converse.Number(t, d, 1)
	var mutant, master int
	converse.Settings(t, d, 2, map[string]any{"mutant": &mutant, "master": &master})
	c := view.Config{Replicas: s.n, Mutant: view.Mutant(master)}
	if d.CmdArgs[0].Key == "backup" {
		c.Shape = view.Star
	}
	s.Begin(t, sim.Config{Nodes: s.n + 1}, func(id sim.ID) sim.Node {
		switch {
		case id == c.Master():
			return view.NewMaster(c)
		case c.Shape == view.Star:
			return scripted{primarybackup.New(primarybackup.Config{Views: c, Mutant: primarybackup.Mutant(mutant)}, &converse.Diary{})}
		}
		return scripted{chain.New(chain.Config{Views: c, Mutant: chain.Mutant(mutant)}, &converse.Diary{})}
	})
	s.Pass(t, 100*time.Millisecond)
	return ""
}

func (s *script) order(t *testing.T, d *datadriven.TestData) string {
	o := order{}
	if d.Cmd == "update" {
		o.Update = d.CmdArgs[1].Key
	}
	s.Ask(t, converse.ID(t, d, 0), o)
	return ""
}

// show leaves out what is only about who lives.
func (s *script) show(e sim.Event) string {
	line, master := s.Line(e), sim.ID(s.n)
	if strings.Contains(line, "Ping{") || strings.Contains(line, "Grant{") || e.Kind == sim.EventDrop && (e.Node == master || e.Peer == master) {
		return ""
	}
	return line
}

func (s *script) histories(*testing.T, *datadriven.TestData) string {
	var b strings.Builder
	for id := range sim.ID(s.n) {
		if !s.World.Up(id) {
			fmt.Fprintf(&b, "n%d  down\n", id)
			continue
		}
		updates, delivered := s.World.Node(id).(scripted).History()
		fmt.Fprintf(&b, "n%d  %s:", id, s.World.Status(id))
		for i, u := range updates {
			if fmt.Fprintf(&b, " %s", u); uint64(i)+1 == delivered {
				b.WriteString(" |")
			}
		}
		b.WriteByte('\n')
	}
	return b.String()
}
