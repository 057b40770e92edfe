package cluster

import (
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster/move"
	"github.com/faultline-go/faultline/pkg/sim"
)

// headline says in a sentence what has started a frame.
func (b *builder) headline(e sim.Event) string {
	who := b.name(e.Node)
	switch e.Kind {
	case sim.EventStart:
		return who + " starts"
	case sim.EventCrash:
		return who + " crashes"
	case sim.EventPause:
		return who + " is paused"
	case sim.EventResume:
		return who + " resumes"
	case sim.EventTimer:
		return fmt.Sprintf("%s's timer %q fires", who, e.Text)
	case sim.EventDeliver:
		if e.Peer == e.Node {
			return fmt.Sprintf("%s receives %s from itself", who, b.kindOf(e))
		}
		return fmt.Sprintf("%s receives %s from %s", who, b.kindOf(e), b.name(e.Peer))
	case sim.EventDrop:
		return fmt.Sprintf("%s from %s does not reach %s", b.kindOf(e), who, b.name(e.Peer))
	case sim.EventClock:
		return who + "'s clock changes"
	case sim.EventFault:
		return e.Text
	}
	if e.Node == sim.Outside {
		return fmt.Sprintf("%s is sent to %s from outside", b.kindOf(e), b.name(e.Peer))
	}
	return who + " continues its work"
}

// describeMove says in a sentence what the reader has done.
func (b *builder) describeMove(m move.Move) string {
	verb := "You " + string(m.Kind) + " "
	switch m.Kind {
	case move.Fire:
		return fmt.Sprintf("You fire %s's timer %q", b.name(m.Process), m.Timer)
	case move.Request:
		return fmt.Sprintf("You send %s to %s", b.label(m.Value), b.name(m.Process))
	case move.Inject:
		return b.describeFault(m.Fault)
	case move.Cut:
		return verb + b.names(m.A) + " off from " + b.names(m.B)
	case move.Heal:
		if len(m.A) == 0 {
			return "You heal all links"
		}
		return "You reconnect " + b.names(m.A) + " with " + b.names(m.B)
	case move.Network:
		if m.Hold {
			return "You hold all new messages"
		}
		return fmt.Sprintf("You set the loss to %.0f%% and the delay to %.3g times the original", 100*m.Loss, m.Scale)
	case move.Deliver, move.Drop, move.Hold, move.Duplicate:
		if len(m.Messages) != 1 {
			return fmt.Sprintf("%s%d messages", verb, len(m.Messages))
		}
		name, kind := m.Messages[0].Name, "a message"
		if i := b.find(name, 1); i >= 0 {
			kind = b.kinds[b.Flights[i].Kind]
		}
		return fmt.Sprintf("%s%s from %s to %s", verb, kind, b.name(name.From), b.name(name.To))
	}
	return verb + b.name(m.Process)
}

func (b *builder) describeFault(f sim.Fault) string {
	switch {
	case f.Kind == sim.FaultPartition:
		return "A partition separates " + b.names(f.A) + " from " + b.names(f.B)
	case f.Kind == sim.FaultOneWay:
		return "The links from " + b.names(f.A) + " to " + b.names(f.B) + " are cut"
	case f.Kind == sim.FaultHeal && len(f.A) == 0:
		return "All links are healed"
	case f.Kind == sim.FaultHeal:
		return "The links between " + b.names(f.A) + " and " + b.names(f.B) + " are healed"
	case f.Kind == sim.FaultLink:
		return "Messages " + b.route(f.A, f.B) + " now " + DescribeLink(f.Link)
	case f.Kind == sim.FaultOmitSend:
		return fmt.Sprintf("%s now omits to send %.0f%% of its messages", b.name(f.Node), 100*f.Chance)
	}
	return fmt.Sprintf("%s now omits to receive %.0f%% of its messages", b.name(f.Node), 100*f.Chance)
}

// route says which messages go from one group to another.
func (b *builder) route(from, to sim.Group) string {
	name := func(g sim.Group, all string) string {
		if len(g) == len(b.Processes) {
			return all
		}
		return b.names(g)
	}
	if slices.Equal(from, to) {
		return "between " + name(from, "all processes")
	}
	return "from " + name(from, "any process") + " to " + name(to, "any process")
}

// DescribeLink says what a link does to messages, as in "take 10ms".
func DescribeLink(link *sim.Link) string {
	switch {
	case link == nil:
		return "behave as usual"
	case link.Loss == 1:
		return "are lost"
	}
	var text string
	switch delay := link.Latency; delay.Kind {
	case sim.LawConstant:
		text = fmt.Sprint("take ", delay.Least())
		if delay.Least() == 0 {
			text = "arrive immediately"
		}
	case sim.LawUniform:
		text = fmt.Sprintf("take %v to %v", delay.Least(), delay.B+delay.Shift)
	case sim.LawExponential, sim.LawNormal, sim.LawLognormal:
		text = fmt.Sprint("take about ", delay.A+delay.Shift)
	default:
		text = fmt.Sprint("take at least ", delay.Least())
	}
	for _, mishap := range []struct {
		chance float64
		verb   string
	}{{link.Loss, "lost"}, {link.Duplicate, "duplicated"}, {link.Reorder, "held back"}, {link.Corrupt, "corrupted"}} {
		if mishap.chance > 0 {
			text += fmt.Sprintf(", %.3g%% are %s", 100*mishap.chance, mishap.verb)
		}
	}
	return text
}

// rewordProcessFaults replaces the simulator's texts for changes of a speed, a disk or a
// clock, which name a process by its ID.
func (b *builder) rewordProcessFaults(faults []sim.Fault) {
	words := map[string]string{}
	for _, f := range faults {
		if text := b.describeProcessFault(f); text != "" {
			words[f.String()] = text
		}
	}
	reword := func(t *Text) {
		if text, ok := words[b.Texts[*t]]; ok {
			*t = b.text(text)
		}
	}
	for i := range b.Frames {
		reword(&b.Frames[i].Text)
		for k := range b.Frames[i].Effects {
			reword(&b.Frames[i].Effects[k].Text)
		}
	}
}

// describeProcessFault returns the headline of a change of speed or of a disk, the effect of a change of a clock, or "".
func (b *builder) describeProcessFault(f sim.Fault) string {
	switch {
	case f.Kind == sim.FaultSlow && (f.Factor > 1 || f.By > 0):
		return b.name(f.Node) + " slows down"
	case f.Kind == sim.FaultSlow:
		return b.name(f.Node) + " returns to its normal speed"
	case f.Kind == sim.FaultDisk:
		return b.name(f.Node) + "'s disk now behaves differently"
	case f.Kind == sim.FaultClockStep && f.By < 0:
		return fmt.Sprintf("jumps back by %v", -f.By)
	case f.Kind == sim.FaultClockStep:
		return fmt.Sprintf("jumps ahead by %v", f.By)
	case f.Kind == sim.FaultClockRate:
		return "changes its rate"
	}
	return ""
}
