package failover

import (
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise/internal/backtrack"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// The methods in this file trace a failure back to the server and the step that caused it.

// describe names a request, given the request or its answer.
func describe(value any) string {
	switch m := value.(type) {
	case Update:
		return fmt.Sprint("update ", m.ID)
	case Done:
		return fmt.Sprint("update ", m.ID)
	case Query:
		return fmt.Sprint("query ", m.ID)
	case Result:
		return fmt.Sprint("query ", m.ID)
	}
	return sim.Show(value)
}

// answeredEarly explains an answer during a ban.
func (p *script) answeredEarly(out sim.Out, b ban) (sim.ID, uint64) {
	if b.kind == "replaced" { // it has adopted an old view
		return out.Node, backtrack.Received[View](backtrack.Before(p.Events(), out.Step), out.Node)
	}
	return out.Node, out.Step
}

// lost explains why a result lacks an update that an earlier answer had promised.
func (p *script) lost(id uint64, promise, result sim.Out) (sim.ID, uint64) {
	events, server := backtrack.Before(p.Events(), result.Step), result.Node
	var views [servers]uint64
	got, replaced := backtrack.None, backtrack.None
	for _, e := range events {
		arrives := e.Kind == sim.EventDeliver && e.Node == server
		switch m := e.Value.(type) {
		case View:
			if e.Kind == sim.EventDeliver {
				views[e.Node] = max(views[e.Node], m.Number)
			}
		case Ack:
			if e.Kind == sim.EventSend && m.View != views[e.Node] {
				return e.Node, e.Step
			}
		case Update:
			if arrives && m.ID == id {
				got = min(got, e.Step)
			}
		case State:
			if arrives && slices.ContainsFunc(m.Log, func(u Update) bool { return u.ID == id }) {
				got, replaced = min(got, e.Step), backtrack.None
			} else if arrives && got < e.Step && reacts(events, e.Step) {
				replaced = min(replaced, e.Step)
			}
		}
	}
	switch {
	case views[server] < views[promise.Node]: // an old primary has answered
		return server, result.Step
	case got > promise.Step:
		return promise.Node, promise.Step
	case replaced != backtrack.None:
		return server, replaced
	}
	return server, got
}

// reacts reports whether a server has written or sent anything in a step.
func reacts(events []sim.Event, step uint64) bool {
	return slices.ContainsFunc(events, func(e sim.Event) bool {
		return e.Step == step && (e.Kind == sim.EventWrite || e.Kind == sim.EventSend)
	})
}

// stalled explains a missed deadline. It blames a backup that has not answered its last State,
// or else the primary's last event.
func (p *script) stalled(d deadline) (sim.ID, uint64) {
	events := p.Events()
	silent := func(step uint64) bool {
		return step != backtrack.None && !slices.ContainsFunc(events, func(e sim.Event) bool {
			return e.Step == step && e.Kind == sim.EventSend && e.Node != sim.Outside
		})
	}
	request := backtrack.Last(events, func(e sim.Event) bool {
		return e.Kind == sim.EventDeliver && e.At == d.At && e.Value == d.Message
	})
	if silent(request.Step) {
		return d.To, request.Step
	}
	state := backtrack.Last(events, func(e sim.Event) bool {
		_, ok := e.Value.(State)
		return ok && e.Kind == sim.EventDeliver && e.Peer == d.To && d.At <= e.At && e.At <= d.due
	})
	if silent(state.Step) {
		return state.Node, state.Step
	}
	return d.To, play.LastStep
}
