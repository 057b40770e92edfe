package export

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/sim"
)

// entry is an event that has a row. The remark of a message says what the row's place does not show.
type entry struct {
	sim.Event
	remark string
}

// entries returns the events of a trace that have rows.
func entries(t *sim.Trace) (list []entry) {
	sends, hasEnded := map[sim.MessageName]sim.Event{}, map[sim.MessageName]bool{}
	for _, e := range t.Events {
		switch e.Kind {
		case sim.EventSend:
			sends[e.Message] = e
		case sim.EventDeliver, sim.EventDrop:
			hasEnded[e.Message] = true
		}
	}
	reached := map[sim.ID]uint64{} // the latest step of each process that the rows above have shown
	crashes := map[sim.ID]uint64{} // the step of its latest crash, which may have interrupted that step
	for _, e := range t.Events {
		row := entry{Event: e}
		switch e.Kind {
		case sim.EventDuplicate, sim.EventSync, sim.EventStatus:
			continue
		case sim.EventSend:
			if hasEnded[e.Message] || t.Selected || e.Message.From == sim.Outside {
				continue
			}
			row.remark = "in flight"
		case sim.EventDeliver, sim.EventDrop:
			send, isKnown := sends[e.Message]
			from := e.Node
			if e.Kind == sim.EventDeliver {
				from = e.Peer
			}
			if crash, hasCrashed := crashes[from]; isKnown && hasCrashed && crash >= send.Step {
				row.remark = "sent before crash"
			} else if isKnown && reached[from] > send.Step {
				row.remark = fmt.Sprint("sent at ", rounded(send.At))
			} else if !isKnown && t.Dropped > 0 && reached[from] > 0 {
				row.remark = "sent earlier"
			}
			reached[from] = max(reached[from], send.Step)
		case sim.EventCrash:
			crashes[e.Node] = e.Step
		}
		if e.Kind != sim.EventDrop {
			reached[e.Node] = max(reached[e.Node], e.Step)
		}
		list = append(list, row)
	}
	return list
}
