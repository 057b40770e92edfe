package game

import (
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster/move"
	"github.com/faultline-go/faultline/pkg/sim"
)

// position is a moment of a game.
type position struct {
	config   sim.Config // its Budget.Time is now
	trace    *sim.Trace
	messages []Message // all that were sent, by number - 1
	servers  []Server
	next     sim.Event      // the next timer; of no kind: none is running
	broken   *check.Verdict // nil: all promises are kept
}

// Message is one that a process has sent to another.
type Message struct {
	Name         sim.MessageName
	Sent         time.Duration
	Value        any
	Flying, Lost bool // neither: it has arrived
}

// Server is what can be said of a server.
type Server struct {
	Up     bool
	Status string
	Log    []string // what it has delivered since it started, or decided
}

func (p *position) at() time.Duration { return p.config.Budget.Time }

// look runs a schedule up to now, and then on until it sees the next timer.
func (g *Game) look(c sim.Config) (*position, error) {
	w, err := sim.New(c, g.Setup.Service.Node)
	if err != nil {
		return nil, err
	}
	if stop := w.Run(c.Budget.Time); stop.Err != nil {
		return nil, stop.Err
	}
	p := &position{config: c, trace: w.Trace(), servers: make([]Server, c.Nodes)}
	for id := range p.servers {
		p.servers[id].Up, p.servers[id].Status = w.Up(sim.ID(id)), w.Status(sim.ID(id))
	}
	p.read(g.Setup.Service.Once != nil)
	for _, v := range g.Setup.Service.Now(w, Say) {
		if v.Outcome == check.Violated && p.broken == nil {
			p.broken = &v
		}
	}
	for w.Step() && w.Now() < move.Held && p.next.Kind == 0 {
		p.next = timerIn(w.EventsFrom(len(p.trace.Events)))
	}
	return p, nil
}

func timerIn(events []sim.Event) sim.Event {
	for _, e := range events {
		if e.Kind == sim.EventTimer {
			return e
		}
	}
	return sim.Event{}
}

// read finds out what became of the messages, and what each server has delivered or,
// if the protocol decides once, output.
func (p *position) read(once bool) {
	events := p.trace.Events
	for _, m := range p.trace.Messages() {
		if m.From != m.To && m.Copy == 1 {
			sent := events[m.Send]
			p.messages = append(p.messages, Message{
				Name: m.MessageName, Sent: sent.At, Value: sent.Value,
				Flying: m.End < 0, Lost: m.End >= 0 && events[m.End].Kind == sim.EventDrop,
			})
		}
	}
	for _, e := range events {
		switch e.Kind {
		case sim.EventStart:
			if int(e.Node) < len(p.servers) {
				p.servers[e.Node].Log = nil
			}
		case sim.EventOutput:
			if _, ok := e.Value.(consensus.Delivered); ok || once {
				s := &p.servers[e.Node]
				s.Log = append(s.Log, Say(e.Value))
			}
		}
	}
}
