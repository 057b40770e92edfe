package tendermint

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/internal/testkit/converse"
	"github.com/faultline-go/faultline/pkg/sim"
)

// TestScripts runs the conversations in testdata. No timeout passes unless they
// say so. Votes name the value that they are for, and signatures are left out.
// To the commands of converse.Script come:
//
//	world N [key=value …]            begins anew; process liar=I says nothing of its own
//	ask VALUE [A]                    processes A, such as 0-2, are asked for a command;
//	                                 nobody named: all but the liar
//	timeout I STEP                   the timeout of that step is over for process I
//	say I A proposal R VALUE VR      process I tells processes A what it likes, at the
//	say I A prevote|precommit R VALUE    height where it is; VALUE may be nil
//	states                           shows all processes
//	blame                            convicts and suspects, from what all but the liar
//	                                 have heard
func TestScripts(t *testing.T) {
	converse.Walk(t, func() *converse.Script {
		s := &script{}
		s.Show = s.show
		s.Commands = map[string]converse.Command{
			"world": s.begin, "ask": s.ask, "timeout": s.timeout, "say": s.say, "states": s.states, "blame": s.blame,
		}
		return &s.Script
	})
}

// script is a world that a test file talks to.
type script struct {
	converse.Script
	n     int
	liar  sim.ID
	names []string // what to call the digests of values: old, new …
}

// order tells a process of a script to do something.
type order struct {
	What, Value string
	To          []sim.ID
	Round, VR   int
}

func init() { sim.Messages(order{}) }

// scripted is a process that also takes orders.
type scripted struct {
	sim.Node
	*Replica // the same, but for the liar
}

func (n scripted) Start(env sim.Env)              { n.Node.Start(env) }
func (n scripted) Timer(env sim.Env, name string) { n.Node.Timer(env, name) }

func (n scripted) Receive(env sim.Env, from sim.ID, message any) {
	o, ok := message.(order)
	if !ok {
		n.Node.Receive(env, from, message)
		return
	}
	var id consensus.Digest
	if o.Value != "nil" {
		id = valued(o.Value).ID()
	}
	switch o.What {
	case "ask":
		n.Propose(env, o.Value)
		return
	case "timeout":
		n.Timer(env, o.Value)
		return
	case "proposal":
		message = Proposal{Height: n.Height, Round: o.Round, Value: valued(o.Value), ValidRound: o.VR}.Signed(env)
	case "prevote":
		message = Prevote{Height: n.Height, Round: o.Round, ID: id}.Signed(env)
	case "precommit":
		message = Precommit{Height: n.Height, Round: o.Round, ID: id}.Signed(env)
	}
	for _, to := range o.To {
		env.Send(to, message)
	}
}

func valued(text string) Block { return Block{Commands: []any{text}} }

func (s *script) begin(t *testing.T, d *datadriven.TestData) string {
	const never = 1000 * time.Hour
	s.n, s.liar, s.names = converse.Number(t, d, 0), -1, []string{Nil.String(), "nil"}
	c := Config{Timeout: never, Gossip: never, Archive: true}
	converse.Settings(t, d, 1, map[string]any{
		"liar": func(id int) { s.liar = sim.ID(id) }, "faulty": &c.Faulty, "quorum": &c.Quorum,
		"mutant": func(m int) { c.Mutant = Mutant(m) },
	})
	s.Begin(t, sim.Config{Nodes: s.n}, func(id sim.ID) sim.Node {
		r := New(c, &converse.Diary{})
		if id == s.liar {
			return scripted{sim.SilenceAll(r), r}
		}
		return scripted{r, r}
	})
	return ""
}

func (s *script) ask(t *testing.T, d *datadriven.TestData) string {
	o := order{What: "ask", Value: s.name(d.CmdArgs[0].Key)}
	if len(d.CmdArgs) > 1 {
		s.AskAll(t, d, 1, s.n, o)
		return ""
	}
	for id := range sim.ID(s.n) {
		if id != s.liar {
			s.Ask(t, id, o)
		}
	}
	return ""
}

func (s *script) timeout(t *testing.T, d *datadriven.TestData) string {
	s.Ask(t, converse.ID(t, d, 0), order{What: "timeout", Value: d.CmdArgs[1].Key})
	return ""
}

func (s *script) say(t *testing.T, d *datadriven.TestData) string {
	o := order{What: d.CmdArgs[2].Key, Value: s.name(d.CmdArgs[4].Key), To: converse.Group(t, d, 1), Round: converse.Number(t, d, 3)}
	if o.What == "proposal" {
		o.VR = converse.Number(t, d, 5)
	}
	s.Ask(t, converse.ID(t, d, 0), o)
	return ""
}

// name has the value's digest shown as the value from now on.
func (s *script) name(value string) string {
	s.names = append(s.names, valued(value).ID().String(), value)
	return value
}

var unread = regexp.MustCompile(` Signature:by -?\d+: [0-9a-f]+| Prevotes:\[\]| Height:\d+|Height:\d+ `)

// show leaves out orders, and what nobody wants to read.
func (s *script) show(e sim.Event) string {
	if _, ordered := e.Value.(order); ordered {
		return ""
	}
	return s.readable(s.Line(e))
}

func (s *script) readable(line string) string {
	return strings.NewReplacer(s.names...).Replace(unread.ReplaceAllString(line, ""))
}

func (s *script) states(*testing.T, *datadriven.TestData) string {
	var b strings.Builder
	for id := range sim.ID(s.n) {
		if !s.World.Up(id) {
			fmt.Fprintf(&b, "n%d  down\n", id)
			continue
		}
		r := s.World.Node(id).(scripted).Replica
		fmt.Fprintf(&b, "n%d  height %d, round %d, %v", id, r.Height, r.Round, r.Step)
		if r.LockedRound >= 0 {
			fmt.Fprintf(&b, "; locked %v in round %d", r.LockedValue.Commands, r.LockedRound)
		}
		if r.ValidRound >= 0 {
			fmt.Fprintf(&b, "; valid %v in round %d", r.ValidValue.Commands, r.ValidRound)
		}
		b.WriteByte('\n')
	}
	return b.String()
}

func (s *script) blame(*testing.T, *datadriven.TestData) string {
	var heard [][]consensus.Statement
	for id := range sim.ID(s.n) {
		if id != s.liar {
			heard = append(heard, s.World.Node(id).(scripted).Archive())
		}
	}
	var b strings.Builder
	quorum := consensus.ByzantineQuorum(s.n, consensus.Tolerable(s.n))
	for _, e := range Audit(quorum, heard...) {
		b.WriteString(s.readable(e.String()) + "\n")
	}
	for _, e := range Suspects(quorum, heard...) {
		b.WriteString(s.readable(fmt.Sprintf("server %d is a suspect: %s\n", e.Culprit, e.Why)))
	}
	return b.String() + "that is all\n"
}
