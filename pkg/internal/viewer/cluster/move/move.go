// Package move is the model of moves that `faultline play` and the cluster in a
// notebook share. A [Move] edits a schedule at one moment and leaves everything
// before that moment as it was. Running the edited schedule shows its effect.
package move

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Held is the delay of a message that waits until the player delivers it.
const Held = 10_000 * time.Hour

// Kind is what a move does.
type Kind string

// The kinds of moves, and the fields of Move that each one uses.
const (
	Crash     Kind = "crash"     // Process
	Restart   Kind = "restart"   // Process
	Pause     Kind = "pause"     // Process
	Resume    Kind = "resume"    // Process
	Fire      Kind = "fire"      // Process, Timer
	Request   Kind = "request"   // Process, Value
	Cut       Kind = "cut"       // A, B
	Heal      Kind = "heal"      // A and B, or neither for all links
	Network   Kind = "network"   // Loss, Scale, Hold
	Deliver   Kind = "deliver"   // Messages
	Drop      Kind = "drop"      // Messages, Behind
	Hold      Kind = "hold"      // Messages
	Duplicate Kind = "duplicate" // Messages, After
	Inject    Kind = "inject"    // Fault
)

// Move is one action of the player.
type Move struct {
	Kind Kind          `json:"kind"`
	At   time.Duration `json:"at"`
	// Step places a fault or a request between events that share a time; see sim.When.
	Step uint64 `json:"step,omitempty"`

	Process sim.ID    `json:"process,omitempty"`
	Timer   string    `json:"timer,omitempty"`
	Value   any       `json:"-"`
	Fault   sim.Fault `json:"-"`
	A       sim.Group `json:"a,omitempty"`
	B       sim.Group `json:"b,omitempty"`

	// Loss replaces the loss rate of all links, and Scale multiplies the delays that
	// the Config gave them. Hold makes new messages wait for the player instead.
	Loss  float64 `json:"loss,omitempty"`
	Scale float64 `json:"scale,omitempty"`
	Hold  bool    `json:"hold,omitempty"`

	Messages []Message `json:"messages,omitempty"`
	// Behind are the later messages in flight on the same link. On a FIFO link
	// they must not move up into the past when the message before them is dropped.
	Behind []Message `json:"behind,omitempty"`
	// After is how long after the move a duplicate arrives.
	After time.Duration `json:"after,omitempty"`
}

// Message is one copy of a message, as it was before the move.
type Message struct {
	Name sim.MessageName `json:"name"`
	Copy int             `json:"copy"` // from 1
	Sent time.Duration   `json:"sent"`
	// Delays has the delay of every copy of the message. A negative one stands for Held.
	Delays []time.Duration `json:"delays"`
}

// Apply adds the move to the schedule. It copies the lists that it changes, so
// earlier copies of the Config stay as they are. What sim.New checks anyway, such
// as the IDs, is not checked here.
func (m Move) Apply(c *sim.Config) error {
	switch m.Kind {
	case Crash:
		m.add(c, sim.Crash(m.At, m.Process))
	case Restart:
		m.add(c, sim.Restart(m.At, m.Process))
	case Pause:
		m.add(c, sim.Pause(m.At, m.Process))
	case Resume:
		m.add(c, sim.Resume(m.At, m.Process))
	case Fire:
		m.add(c, sim.Fire(m.At, m.Process, m.Timer))
	case Cut:
		if stable(c, m.At) {
			return errors.New("links cannot be cut after the global stabilisation time (GST): go back to an earlier moment")
		}
		m.add(c, sim.Partition(m.At, m.A, m.B))
	case Heal:
		m.add(c, sim.Fault{Kind: sim.FaultHeal, A: m.A, B: m.B})
	case Request:
		c.Requests = append(slices.Clip(c.Requests), sim.Request{When: sim.When{At: m.At, Step: m.Step}, To: m.Process, Message: m.Value})
	case Inject:
		m.add(c, m.Fault)
	case Network:
		m.changeLinks(c)
	case Deliver, Drop, Hold, Duplicate:
		return m.decide(c)
	default:
		return fmt.Errorf("there is no move %q", m.Kind)
	}
	return nil
}

func stable(c *sim.Config, at time.Duration) bool {
	return c.Timing.Model == sim.PartiallySynchronous && at >= c.Timing.GST
}

func (m Move) add(c *sim.Config, f sim.Fault) {
	f.When = sim.When{At: m.At, Step: m.Step}
	c.Faults = append(slices.Clip(c.Faults), f)
}

// decide replaces the schedule's decisions on the move's messages.
func (m Move) decide(c *sim.Config) error {
	c.Decisions = slices.Clone(c.Decisions)
	decided := map[sim.MessageName]bool{}
	for _, message := range m.Messages {
		d := decisionOn(c, message.Name)
		if !decided[message.Name] { // the move may name several copies of it
			decided[message.Name], d.Delays = true, message.delays()
		}
		i := message.Copy - 1
		switch {
		case m.At < message.Sent:
			return fmt.Errorf("message %v has not been sent yet", message.Name)
		case m.Kind == Duplicate:
			d.Delays = append(d.Delays, m.At+m.After-message.Sent)
		case i < 0 || i >= len(d.Delays):
			return fmt.Errorf("message %v has no copy %d", message.Name, message.Copy)
		case m.Kind == Deliver:
			d.Delays[i] = m.At - message.Sent
		case m.Kind == Drop && stable(c, message.Sent):
			return errors.New("messages that are sent after the global stabilisation time (GST) cannot be lost: go back to an earlier moment")
		case m.Kind == Drop && len(d.Delays) == 1:
			d.Delays = nil
		default: // a dropped copy is held forever, so that the other copies keep their numbers
			d.Delays[i] = Held
		}
	}
	if hasFIFO(c) {
		m.keepBehind(c)
	}
	return nil
}

func (m Move) keepBehind(c *sim.Config) {
	for _, message := range m.Behind {
		decisionOn(c, message.Name).Delays = message.delays()
	}
}

func hasFIFO(c *sim.Config) bool {
	return c.Link.FIFO || slices.ContainsFunc(c.Links, func(r sim.LinkRule) bool { return r.Link.FIFO }) ||
		slices.ContainsFunc(c.Faults, func(f sim.Fault) bool { return f.Link != nil && f.Link.FIFO })
}

func (m Message) delays() []time.Duration {
	delays := slices.Clone(m.Delays)
	for i, d := range delays {
		if d < 0 {
			delays[i] = Held
		}
	}
	return delays
}

// decisionOn returns the schedule's decision on a message, which it adds if there is none.
func decisionOn(c *sim.Config, m sim.MessageName) *sim.Decision {
	i := slices.IndexFunc(c.Decisions, func(d sim.Decision) bool { return d.Message == m })
	if i < 0 {
		i, c.Decisions = len(c.Decisions), append(c.Decisions, sim.Decision{Message: m})
	}
	return &c.Decisions[i]
}

// changeLinks changes the default link, and then each link with a rule of its own,
// so that these keep their proportions.
func (m Move) changeLinks(c *sim.Config) {
	group := func(id sim.ID) (g sim.Group) {
		for each := range sim.ID(c.Nodes + c.Clients) {
			if id == sim.Any || id == each {
				g = append(g, each)
			}
		}
		return g
	}
	for _, rule := range append([]sim.LinkRule{{From: sim.Any, To: sim.Any, Link: c.Link}}, c.Links...) {
		link := rule.Link
		if m.Loss != c.Link.Loss {
			link.Loss = m.Loss
		}
		link.Latency, link.HoldBack = scaled(link.Latency, m.Scale), scaled(link.HoldBack, m.Scale)
		if m.Hold {
			link.Latency = sim.Constant(Held)
		}
		m.add(c, sim.SetLink(m.At, group(rule.From), group(rule.To), link))
	}
}

// scaled returns the distribution with every delay multiplied by the factor.
func scaled(l sim.Law, factor float64) sim.Law {
	times := func(d time.Duration) time.Duration { return time.Duration(float64(d) * factor) }
	l.A, l.B, l.Shift = times(l.A), times(l.B), times(l.Shift)
	l.Table, l.Parts = slices.Clone(l.Table), slices.Clone(l.Parts)
	for i, d := range l.Table {
		l.Table[i] = times(d)
	}
	for i, part := range l.Parts {
		l.Parts[i].Law = scaled(part.Law, factor)
	}
	return l
}
