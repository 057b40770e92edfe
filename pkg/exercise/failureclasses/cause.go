package failureclasses

import (
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

func (c *company) name(id sim.ID) string { return c.Trace().Name(id) }

func (c *company) describe(d delivery) string {
	return fmt.Sprintf("broadcast %d of %s", d.Number, c.name(d.Origin))
}

// dataOf returns the fields that all messages and outputs of a broadcast share.
func dataOf(value any) (Data, bool) {
	switch m := value.(type) {
	case Data:
		return m, true
	case Echo:
		return Data(m), true
	case Ready:
		return Data(m), true
	case Delivered:
		return Data(m), true
	}
	return Data{}, false
}

// history returns the correct processes' events of some kinds that belong to a broadcast.
func (c *company) history(d delivery, kinds ...sim.EventKind) (events []sim.Event) {
	for _, e := range c.Events() {
		word, ok := dataOf(e.Value)
		if ok && d.same(delivery{Data: word}) && slices.Contains(kinds, e.Kind) && slices.Contains(c.correct, e.Node) {
			events = append(events, e)
		}
	}
	return events
}

// firstToSay returns the process and step in which a correct process first sent a delivered value.
func (c *company) firstToSay(d delivery) (sim.ID, uint64) {
	for _, e := range c.history(d, sim.EventSend) {
		if word, _ := dataOf(e.Value); word == d.Data && e.Step <= d.step {
			return e.Node, e.Step
		}
	}
	return d.by, d.step
}

// firstUnjustified returns the process and step in which a correct process first echoed a second
// value, or acted on too few votes. If none did, it returns those of the delivery.
func (c *company) firstUnjustified(d delivery) (sim.ID, uint64) {
	echoed, f := map[sim.ID]Echo{}, len(c.faulty)
	for _, e := range c.history(d, sim.EventSend, sim.EventOutput) {
		switch m := e.Value.(type) {
		case Echo:
			if before, again := echoed[e.Node]; again && before != m {
				return e.Node, e.Step
			}
			echoed[e.Node] = m
		case Ready, Delivered:
			if word, _ := dataOf(m); c.voters(e.Node, e.Step, Echo(word)) <= 2*f && c.voters(e.Node, e.Step, Ready(word)) <= f {
				return e.Node, e.Step
			}
		}
	}
	return d.by, d.step
}

// voters counts the processes from which one has received a message up to a step.
func (c *company) voters(id sim.ID, step uint64, message any) int {
	senders := map[sim.ID]bool{}
	for _, e := range c.Events() {
		if e.Kind == sim.EventDeliver && e.Node == id && e.Step <= step && e.Value == message {
			senders[e.Peer] = true
		}
	}
	return len(senders)
}

// undelivered explains why a process has not delivered a broadcast that another has made or delivered.
func (c *company) undelivered(d delivery, id sim.ID, kind string) *play.Problem {
	what, reason := c.describe(d), "although its origin is correct"
	if d.step != play.LastStep {
		reason = fmt.Sprintf("although %s did", c.name(d.by))
	}
	p := play.Wrong(d.at+due, kind, "%s never delivered %s, %s.", c.name(id), what, reason)
	if c.Nodes["Traitor"] != nil && d.step != play.LastStep && c.voters(d.by, d.step, Ready(d.Data)) <= 2*len(c.faulty) {
		p.Kind = "few"
		if c.voters(d.by, d.step, Ready(d.Data)) == 0 {
			p.Kind = "unconfirmed"
		}
		return p.Blame(d.by, d.step) // that delivery came too early
	}
	for _, e := range c.history(d, sim.EventSend) {
		if word, _ := dataOf(e.Value); word != d.Data && slices.Contains(c.correct, d.Origin) {
			return play.Wrong(p.At, kind, "%s supported %q as %s, who never broadcast that.", c.name(e.Node), word.Value, what).Blame(e.Node, e.Step)
		}
	}
	for _, e := range slices.Backward(c.history(d, sim.EventDeliver)) {
		if e.Node == id {
			return p.Blame(id, e.Step)
		}
	}
	for _, e := range c.Events() {
		if e.Kind == sim.EventDeliver && e.Node == d.by && e.At == d.at {
			return p.Blame(d.by, e.Step) // it should have told the others here
		}
	}
	return p.Blame(d.by, d.step)
}
