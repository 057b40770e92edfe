package failover

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/internal/backtrack"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// The functions in this file trace a failure back to the server and the step that caused it.

// lost explains why a result lacks an update that an earlier answer had promised.
func lost(s *play.Stage, id uint64, promise, result sim.Out) (sim.ID, uint64) {
	events, server := backtrack.Before(s.Events(), result.Step), result.Node
	var latest views
	got, replaced := backtrack.None, backtrack.None
	for _, e := range events {
		arrives := e.Kind == sim.EventDeliver && e.Node == server
		latest.follow(e)
		switch m := e.Value.(type) {
		case Ack:
			if e.Kind == sim.EventSend && m.View != latest[e.Node].Number {
				return e.Node, e.Step
			}
		case Update:
			if arrives && m.ID == id {
				got = min(got, e.Step)
			}
		case State:
			if arrives && holds(m.Log, id) {
				got, replaced = min(got, e.Step), backtrack.None
			} else if arrives && got < e.Step && reacts(events, e.Step) {
				replaced = min(replaced, e.Step)
			}
		}
	}
	switch {
	case latest[server].Number < latest[promise.Node].Number: // an old primary has answered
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
func stalled(events []sim.Event, r sim.Request, due time.Duration) (sim.ID, uint64) {
	silent := func(step uint64) bool {
		return step != backtrack.None && !slices.ContainsFunc(events, func(e sim.Event) bool {
			return e.Step == step && e.Kind == sim.EventSend && e.Node != sim.Outside
		})
	}
	arrival := backtrack.Last(events, func(e sim.Event) bool {
		return e.Kind == sim.EventDeliver && e.At == r.At && e.Value == r.Message
	})
	if silent(arrival.Step) {
		return r.To, arrival.Step
	}
	state := backtrack.Last(events, func(e sim.Event) bool {
		_, ok := e.Value.(State)
		return ok && e.Kind == sim.EventDeliver && e.Peer == r.To && r.At <= e.At && e.At <= due
	})
	if silent(state.Step) {
		return state.Node, state.Step
	}
	return r.To, play.LastStep
}
