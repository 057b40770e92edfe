// Package stamping reads the runs of the exercises on logical clocks, in which each message that a
// process receives is an event that it must stamp. It has the rules and the traffic
// that these exercises share.
package stamping

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/internal/turns"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Event is one call of Receive. S is the type of the output that stamps it.
type Event[S any] struct {
	turns.Turn
	Stamp S
	// Previous and Sending are the direct causes, or nil: the process's previous event, and the
	// event that sent the message.
	Previous, Sending *Event[S]
	Restarted         bool // since Previous

	stamped bool // Stamp was the event's only output
}

// Stamped returns the events of a run in order, up to the first that has no stamp.
func Stamped[S any](s *play.Stage) []*Event[S] {
	events := play.Once(s, readEvents[S])
	if i := slices.IndexFunc(events, func(e *Event[S]) bool { return !e.stamped }); i >= 0 {
		return events[:i]
	}
	return events
}

func readEvents[S any](s *play.Stage) (list []*Event[S]) {
	latest, started := make([]*Event[S], s.Config.Nodes), make([]bool, s.Config.Nodes)
	sending := map[sim.MessageName]*Event[S]{}
	for t := range turns.Of(s.Events(), sim.Any) {
		switch t.Kind {
		case sim.EventStart:
			started[t.Node] = latest[t.Node] != nil
		case sim.EventDeliver:
			e := &Event[S]{Turn: t, Previous: latest[t.Node], Sending: sending[t.Message], Restarted: started[t.Node]}
			if outputs := turns.Only(sim.EventOutput, t.Effects); len(outputs) == 1 {
				e.Stamp, e.stamped = outputs[0].Value.(S)
			}
			latest[t.Node], started[t.Node] = e, false
			list = append(list, e)
		}
		for _, sent := range turns.Only(sim.EventSend, t.Effects) {
			sending[sent.Message] = latest[t.Node]
		}
	}
	return list
}

// OneEach is the rule that each event outputs exactly one S, and nothing else does.
func OneEach[S any](s *play.Stage) *play.Problem {
	steps := map[uint64]bool{}
	for _, e := range play.Once(s, readEvents[S]) {
		switch name, outputs := s.Config.Names[e.Node], turns.Only(sim.EventOutput, e.Effects); {
		case len(outputs) != 1:
			return e.Wrong("outputs", "%s did not output exactly one Stamped for %s. Expected outputs: 1. Yours: %d.", name, sim.Show(e.Value), len(outputs))
		case !e.stamped:
			return e.Wrong("outputs", "%s output %s instead of a Stamped.", name, sim.Show(outputs[0].Value))
		}
		steps[e.Step] = true
	}
	for out := range play.Outputs[S](s) {
		if !steps[out.Step] {
			return play.Wrong(out.At, "stray", "%s output a Stamped outside Receive, where there is no event to stamp.", s.Config.Names[out.Node]).Blame(out.Node, out.Step)
		}
	}
	return nil
}

// OneLetter is the rule that a request W to write to a process sends one message, to that process.
func OneLetter[W ~struct{ To sim.ID }](s *play.Stage) *play.Problem {
	for t := range turns.Of(s.Events(), sim.Any) {
		write, ok := t.Value.(W)
		if !ok {
			continue
		}
		if to, sent := struct{ To sim.ID }(write).To, turns.Only(sim.EventSend, t.Effects); len(sent) != 1 || sent[0].Peer != to {
			return t.Wrong("unsent", "%s did not send one Letter to %s and nothing else, as Write asked. Messages sent: %d.",
				s.Config.Names[t.Node], s.Config.Names[to], len(sent))
		}
	}
	return nil
}

// Traffic plans random requests until end. One in three is work, and the others are a W to write to a peer.
func Traffic[W ~struct{ To sim.ID }](s *play.Stage, work any, end time.Duration) {
	for at := time.Millisecond; at < end; at += s.Between(time.Millisecond, 12*time.Millisecond) {
		if id := s.AnyServer(); s.Rand.IntN(3) == 0 {
			s.RequestAt(at, id, work)
		} else {
			s.RequestAt(at, id, W{AnyPeer(s, id)})
		}
	}
}

// AnyPeer returns a random process other than id.
func AnyPeer(s *play.Stage, id sim.ID) sim.ID {
	return (id + 1 + sim.ID(s.Rand.IntN(s.Config.Nodes-1))) % sim.ID(s.Config.Nodes)
}
