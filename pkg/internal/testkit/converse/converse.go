// Package converse runs test files that direct a simulated world, so that a test
// reads as a conversation: what happens to the protocol, and how it reacts. A
// [Script] has the commands that all protocols share; each protocol adds its own.
// Start with [Walk].
package converse

import (
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"

	"github.com/faultline-go/faultline/pkg/director"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Command executes one line of a test file and returns the answer. If that is
// empty, the answer is what has happened since the line before.
type Command func(t *testing.T, d *datadriven.TestData) string

// Script is a world that a test file directs. All scripts have these commands:
//
//	cut A B | oneway A B | heal    A and B are lists such as 0-1
//	crash I | restart I
//	run MS                         lets time pass, and shows what happens
//	pass MS                        lets time pass, and does not
type Script struct {
	World *sim.World
	// Commands are the protocol's own. The one that makes the world calls Begin.
	Commands map[string]Command
	// Show writes an event; it leaves out those for which it returns "". Nil: Line.
	Show func(e sim.Event) string

	stage *director.Stage // of World
}

// Walk runs the files in testdata, each with a script of its own. With datadriven's
// flag -rewrite (-update in Faultline's own tests) it writes the answers into them.
func Walk(t *testing.T, newScript func() *Script) {
	datadriven.Walk(t, "testdata", func(t *testing.T, path string) {
		s := newScript()
		if s.Show == nil {
			s.Show = s.Line
		}
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string { return s.do(t, d) })
	})
}

// Begin makes a world in which messages take 10 ms unless the Config says
// otherwise, and starts its processes. Nothing of that is shown.
func (s *Script) Begin(t *testing.T, c sim.Config, newNode func(sim.ID) sim.Node) {
	c.Seed, c.Link.Latency = 1, sim.Constant(10*time.Millisecond)
	s.stage = director.Open(c, newNode)
	s.World = s.stage.World
	s.Pass(t, 0)
}

// Pass lets time pass, and shows nothing of it.
func (s *Script) Pass(_ *testing.T, d time.Duration) {
	s.stage.Run(d)
	s.stage.News()
}

func (s *Script) do(t *testing.T, d *datadriven.TestData) string {
	answer := ""
	if own := s.Commands[d.Cmd]; own != nil {
		answer = own(t, d)
	} else {
		s.shared(t, d)
	}
	if answer == "" {
		answer = s.news()
	}
	return answer
}

func (s *Script) shared(t *testing.T, d *datadriven.TestData) {
	switch d.Cmd {
	case "run":
		s.stage.Run(time.Duration(Number(t, d, 0)) * time.Millisecond)
	case "pass":
		s.Pass(t, time.Duration(Number(t, d, 0))*time.Millisecond)
	case "cut":
		s.stage.Apply(sim.Partition(0, Group(t, d, 0), Group(t, d, 1)))
	case "oneway":
		s.stage.Apply(sim.OneWay(0, Group(t, d, 0), Group(t, d, 1)))
	case "heal":
		s.stage.Heal()
	case "crash":
		s.stage.Crash(ID(t, d, 0))
	case "restart":
		s.stage.Restart(ID(t, d, 0))
	default:
		d.Fatalf(t, "no command %q", d.Cmd)
	}
}

// Ask sends a request to a process from outside.
func (s *Script) Ask(_ *testing.T, id sim.ID, request any) { s.stage.Request(id, request) }

// AskAll sends a request to the processes that the i-th argument lists; without
// that argument, to the first n.
func (s *Script) AskAll(t *testing.T, d *datadriven.TestData, i, n int, request any) {
	if i < len(d.CmdArgs) {
		for _, id := range Group(t, d, i) {
			s.Ask(t, id, request)
		}
		return
	}
	for id := range sim.ID(n) {
		s.Ask(t, id, request)
	}
}

// news shows the events since the last time.
func (s *Script) news() string {
	var b strings.Builder
	for _, e := range s.stage.News() {
		if line := s.Show(e); line != "" {
			b.WriteString(line + "\n")
		}
	}
	if b.Len() == 0 {
		return "ok\n"
	}
	return b.String()
}

// Line is the trace's line of an event, or "" for one that need not be shown: a
// send, since the message is shown when it arrives or is lost, and what only the
// process itself notices.
func (s *Script) Line(e sim.Event) string {
	switch e.Kind {
	case sim.EventSend, sim.EventTimer, sim.EventSync, sim.EventWrite, sim.EventFault:
		return ""
	}
	line := strings.TrimSpace(s.World.Trace().Line(e))
	if before, text, ok := strings.Cut(line, "output string("); ok {
		line = before + strings.TrimSuffix(text, ")")
	}
	return line
}

// Number is the i-th argument as a number.
func Number(t *testing.T, d *datadriven.TestData, i int) int {
	if i >= len(d.CmdArgs) {
		d.Fatalf(t, "%s needs %d arguments", d.Cmd, i+1)
	}
	return Numeral(t, d, d.CmdArgs[i].Key)
}

// Numeral reads a number in a test file.
func Numeral(t *testing.T, d *datadriven.TestData, text string) int {
	x, err := strconv.Atoi(text)
	if err != nil {
		d.Fatalf(t, "%v", err)
	}
	return x
}

// ID is the i-th argument as a process.
func ID(t *testing.T, d *datadriven.TestData, i int) sim.ID { return sim.ID(Number(t, d, i)) }

// Group is the i-th argument as a list of processes: 0-1-4.
func Group(t *testing.T, d *datadriven.TestData, i int) (g sim.Group) {
	for _, id := range strings.Split(d.CmdArgs[i].Key, "-") {
		g = append(g, sim.ID(Numeral(t, d, id)))
	}
	return g
}

// Settings reads the arguments from the i-th on, each name=value. The map says
// where each value goes. It is a number, or for a time.Duration a number of
// milliseconds; a func([]string) gets a and b of name=(a,b).
func Settings(t *testing.T, d *datadriven.TestData, i int, into map[string]any) {
	for _, arg := range d.CmdArgs[i:] {
		if all, ok := into[arg.Key].(func([]string)); ok {
			all(arg.Vals)
			continue
		}
		if len(arg.Vals) != 1 {
			d.Fatalf(t, "%s has %d values, not one", arg.Key, len(arg.Vals))
		}
		value := Numeral(t, d, arg.Vals[0])
		switch to := into[arg.Key].(type) {
		case *int:
			*to = value
		case *bool:
			*to = value != 0
		case *time.Duration:
			*to = time.Duration(value) * time.Millisecond
		case func(int):
			to(value)
		default:
			d.Fatalf(t, "no setting %q", arg.Key)
		}
	}
}
