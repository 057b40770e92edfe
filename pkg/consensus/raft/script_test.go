package raft

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"

	"github.com/faultline-go/faultline/pkg/internal/testkit/converse"
	_ "github.com/faultline-go/faultline/pkg/internal/testkit/updateflag"
	"github.com/faultline-go/faultline/pkg/sim"
)

// TestScripts runs the conversations in testdata. Nothing happens unless they
// say so: timeouts are years, and so are the intervals between heartbeats. To
// the commands of converse.Script come:
//
//	world N [key=value …]        begins anew; times are in ms, logs=(1-1-2,1) are
//	                             the terms of each server's entries, and
//	                             again=(0,1,3,40) delivers the third message of
//	                             0 to 1 once more, 40 ms after it was sent
//	stand I                      server I's election timeout is over
//	beat I                       leader I sends heartbeats
//	propose I VALUE              leader I is asked for an entry
//	read I                       a read past the log at I
//	members I A                  leader I is asked for members A, such as 0-2
//	rate I PPM                   how wrong I's clock runs from now on
//	logs                         shows all logs: terms, committed up to the bar
func TestScripts(t *testing.T) {
	converse.Walk(t, func() *converse.Script {
		s := &script{}
		s.Commands = map[string]converse.Command{
			"world": s.begin, "stand": s.order, "beat": s.order, "read": s.order, "propose": s.order,
			"members": s.members, "rate": s.rate, "logs": s.logs,
		}
		return &s.Script
	})
}

// script is a world that a test file talks to.
type script struct {
	converse.Script
	n int
}

// order tells a server of a script to do something.
type order struct{ What, Value string }

func init() { sim.Messages(order{}) }

// scripted is a server that also takes orders.
type scripted struct{ *Replica }

func (n scripted) Receive(env sim.Env, from sim.ID, message any) {
	o, ok := message.(order)
	if !ok {
		n.Replica.Receive(env, from, message)
		return
	}
	done := true
	switch o.What {
	case "stand":
		n.electionTimeout(env)
	case "beat":
		n.sendHeartbeats(env)
	case "read":
		done = n.Read(env, 1)
	case "propose":
		done = n.Propose(env, o.Value)
	}
	if !done {
		env.Output("asked in vain")
	}
}

const never = 1000 * time.Hour

func (s *script) begin(t *testing.T, d *datadriven.TestData) string {
	s.n = converse.Number(t, d, 0)
	c, under, logs := Config{ElectionMin: never, ElectionMax: 2 * never, Heartbeat: never}, sim.Config{Nodes: s.n}, make([]string, s.n)
	converse.Settings(t, d, 1, map[string]any{
		"logs":     func(terms []string) { copy(logs, terms) },
		"again":    func(vals []string) { under.Decisions = append(under.Decisions, again(t, d, vals)) },
		"min":      func(ms int) { c.ElectionMin, c.ElectionMax = time.Duration(ms)*time.Millisecond, 100*never },
		"lease":    &c.Lease,
		"prevote":  &c.PreVote,
		"batch":    &c.Batch,
		"snapshot": func(n int) { c.SnapshotEvery = uint64(n) },
		"members":  func(n int) { c.Members = first(n) },
		"noop":     func(n int) { c.WithoutNoOp = n == 0 },
		"term":     func(n int) { c.Term = uint64(n) },
		"mutant":   func(n int) { c.Mutant = Mutant(n) },
	})
	s.Begin(t, under, func(id sim.ID) sim.Node {
		c := c
		for i, term := range strings.FieldsFunc(logs[id], func(r rune) bool { return r == '-' }) {
			e := Entry{Term: uint64(converse.Numeral(t, d, term)), Command: fmt.Sprintf("%s.%d", term, i+1)}
			c.Log, c.Term = append(c.Log, e), max(c.Term, e.Term)
		}
		return scripted{New(c, &converse.Diary{})}
	})
	return ""
}

// first are the first n servers.
func first(n int) (members []sim.ID) {
	for id := range sim.ID(n) {
		members = append(members, id)
	}
	return members
}

// again delivers a message as usual, and once more.
func again(t *testing.T, d *datadriven.TestData, vals []string) sim.Decision {
	x := make([]int, len(vals))
	for i, text := range vals {
		x[i] = converse.Numeral(t, d, text)
	}
	return sim.Decision{
		Message: sim.MessageName{From: sim.ID(x[0]), To: sim.ID(x[1]), N: uint64(x[2])},
		Delays:  []time.Duration{10 * time.Millisecond, time.Duration(x[3]) * time.Millisecond},
	}
}

func (s *script) order(t *testing.T, d *datadriven.TestData) string {
	o := order{What: d.Cmd}
	if len(d.CmdArgs) > 1 {
		o.Value = d.CmdArgs[1].Key
	}
	s.Ask(t, converse.ID(t, d, 0), o)
	return ""
}

func (s *script) members(t *testing.T, d *datadriven.TestData) string {
	s.Ask(t, converse.ID(t, d, 0), Reconfigure{converse.Group(t, d, 1)})
	return ""
}

func (s *script) rate(t *testing.T, d *datadriven.TestData) string {
	rate := sim.Rate(converse.Number(t, d, 1)) * sim.PPM
	if err := s.World.Apply(sim.SetClockRate(s.World.Now(), converse.ID(t, d, 0), rate)); err != nil {
		t.Fatal(err)
	}
	return ""
}

// logs are those of the servers, as the paper's figures show them.
func (s *script) logs(*testing.T, *datadriven.TestData) string {
	var b strings.Builder
	for id := range sim.ID(s.n) {
		if !s.World.Up(id) {
			fmt.Fprintf(&b, "n%d  down\n", id)
			continue
		}
		r := s.World.Node(id).(scripted).Replica
		fmt.Fprintf(&b, "n%d  term %d, %s:", id, r.currentTerm, r.state)
		if r.log.base > 0 {
			fmt.Fprintf(&b, " (snapshot to %d)", r.log.base)
		}
		for i, e := range r.log.entries {
			fmt.Fprintf(&b, " %d", e.Term)
			if c, ok := e.Command.(Configuration); ok {
				fmt.Fprintf(&b, "%v", c)
			}
			if r.log.base+uint64(i)+1 == r.commitIndex {
				b.WriteString(" |")
			}
		}
		b.WriteByte('\n')
	}
	return b.String()
}
