package export

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/sim"
)

// entry is an event that has a row. The remark of a message says what the row's place does not show.
type entry struct {
	sim.Event
	remark string
}

// entries returns the events of a trace that have rows.
func entries(t *sim.Trace) (list []entry) {
	hasEnded := map[sim.MessageName]bool{}
	for _, m := range t.Messages() {
		hasEnded[m.MessageName] = hasEnded[m.MessageName] || m.End >= 0
	}
	order := sendOrder{sends: map[sim.MessageName]*send{}, senders: map[sim.ID]*sender{}, isPartial: t.Dropped > 0}
	for _, e := range t.Events {
		switch e.Kind {
		case sim.EventDuplicate, sim.EventSync, sim.EventStatus:
		case sim.EventSend:
			order.addSend(e)
			if !hasEnded[e.Message] && !t.Selected && e.Message.From != sim.Outside {
				order.addDeed(e)
				list = append(list, entry{e, "in flight"})
			}
		case sim.EventDeliver:
			list = append(list, entry{e, order.date(e.Message, e.Peer)})
			order.addDeed(e)
		case sim.EventDrop:
			list = append(list, entry{e, order.date(e.Message, e.Node)})
		default:
			list = append(list, entry{Event: e})
			order.addDeed(e)
		}
	}
	return list
}

// sendOrder tells when an arrow lies below something that its sender did after the send.
type sendOrder struct {
	sends     map[sim.MessageName]*send
	senders   map[sim.ID]*sender
	isPartial bool // the trace lacks its beginning
}

type send struct {
	sim.Event
	before string // a later deed whose time may be the same
}

type sender struct {
	reached uint64  // the latest step that a row has shown
	sends   []*send // since its latest crash
}

func (o sendOrder) sender(id sim.ID) *sender {
	o.senders[id] = cmp.Or(o.senders[id], new(sender))
	return o.senders[id]
}

func (o sendOrder) addSend(e sim.Event) {
	s, from := &send{Event: e}, o.sender(e.Node)
	o.sends[e.Message] = s
	from.sends = append(from.sends, s)
}

// addDeed records an event that has a row.
func (o sendOrder) addDeed(e sim.Event) {
	from := o.sender(e.Node)
	from.reached = max(from.reached, e.Step)
	deed := map[sim.EventKind]string{sim.EventWrite: "write", sim.EventOutput: "output", sim.EventCrash: "crash"}[e.Kind]
	for _, s := range slices.Backward(from.sends) {
		if s.Step != e.Step && e.Kind != sim.EventCrash {
			break
		}
		s.before = cmp.Or(s.before, deed)
	}
	if e.Kind == sim.EventCrash {
		from.sends = nil
	}
}

// date records the arrow of a message, and returns its remark.
func (o sendOrder) date(message sim.MessageName, id sim.ID) string {
	s, from := o.sends[message], o.sender(id)
	if s == nil && o.isPartial && from.reached > 0 {
		return "sent earlier"
	} else if s == nil {
		return ""
	}
	from.reached = max(from.reached, s.Step)
	switch {
	case s.before != "":
		return "sent before " + s.before
	case from.reached > s.Step:
		return fmt.Sprint("sent at ", rounded(s.At))
	}
	return ""
}
