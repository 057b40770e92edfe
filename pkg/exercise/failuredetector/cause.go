package failuredetector

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/internal/backtrack"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// explain says how a server's opinion of a peer is contrary to a demand.
func (h *history) explain(d demand, by, peer sim.ID, at time.Duration) *play.Problem {
	switch d {
	case suspect:
		return play.Wrong(at, h.symptomOfMiss(by, peer, at), "%s still trusts %s, which has been silent for %v.",
			h.name(by), h.name(peer), notice).Blame(by, h.missedAt(by, at))
	case suspectAgain:
		return play.Wrong(at, "unbounded", "%s still trusts %s at the deadline of %v for a peer that has been silent before.",
			h.name(by), h.name(peer), patience).Blame(by, h.missedAt(by, at))
	}
	return h.falseSuspicion(by, peer, at)
}

func (h *history) symptomOfMiss(by, peer sim.ID, at time.Duration) string {
	switch {
	case !slices.ContainsFunc(h.Outputs(), func(out sim.Out) bool { _, is := out.Value.(Suspect); return is }):
		return "silent"
	case h.latest(by, forever, outputOf(Suspect{peer})).At > at:
		return "late"
	case slices.ContainsFunc(h.outages[by], func(o outage) bool { return o.has(at) }):
		return "alone"
	}
	return "missed"
}

// falseSuspicion explains why a server suspects a peer that it should trust.
func (h *history) falseSuspicion(by, peer sim.ID, at time.Duration) *play.Problem {
	kind := "hasty"
	if at < 200*ms {
		kind = "at once"
	} else if at > time.Minute {
		kind = "given up"
	}
	suspected, heard := h.latest(by, at, outputOf(Suspect{peer})), h.lastHeard(by, peer, at)
	if heard.Step > suspected.Step {
		return play.Wrong(at, kind, "%s has heard from %s again, but still suspects it.", h.name(by), h.name(peer)).Blame(by, heard.Step)
	}
	sentBy := at - slowest // a later heartbeat may still be in flight
	if gap := sentBy - h.latest(peer, sentBy, sendTo(by)).At; gap > 900*ms {
		return play.Wrong(at, kind, "%s is running, but is suspected because it sent %s no heartbeat for %v.",
			h.name(peer), h.name(by), gap.Round(100*ms)).Blame(peer, h.latest(peer, at, isTick).Step)
	}
	if heard.Kind == sim.EventStart { // The peer may not have started yet.
		return play.Wrong(at, kind, "%s suspects %s after waiting only %v for its first heartbeat.",
			h.name(by), h.name(peer), (suspected.At-heard.At).Round(ms)).Blame(by, suspected.Step)
	}
	return play.Wrong(at, kind, "%s suspects %s, which is running, after only %v of silence.",
		h.name(by), h.name(peer), (suspected.At-heard.At).Round(ms)).Blame(by, suspected.Step)
}

// lastHeard returns the event from which a server measures a peer's silence.
func (h *history) lastHeard(by, peer sim.ID, at time.Duration) sim.Event {
	return h.latest(by, at, func(e sim.Event) bool {
		return e.Kind == sim.EventDeliver && e.Peer == peer || e.Kind == sim.EventStart
	})
}

// lostInARow counts the peer's messages to a server that were lost since the last one that arrived.
func (h *history) lostInARow(by, peer sim.ID, at time.Duration) (lost int) {
	heard := h.lastHeard(by, peer, at)
	for _, e := range h.Events() {
		if e.Node == peer && e.Peer == by && e.Text == sim.DropLost && e.Message.N >= heard.Message.N && e.At < at {
			lost++
		}
	}
	return lost
}

// missedAt returns the step to blame for a missing suspicion. That is the server's latest
// Trust, where timeouts grow, or else its last chance to look.
func (h *history) missedAt(by sim.ID, at time.Duration) uint64 {
	e := h.latest(by, at, func(e sim.Event) bool {
		_, trusts := e.Value.(Trust)
		return trusts || e.Kind == sim.EventStart
	})
	if e.Kind != sim.EventOutput {
		e = h.latest(by, at, isTick)
	}
	return e.Step
}

// latest returns a server's last matching event up to a time.
func (h *history) latest(id sim.ID, at time.Duration, matches func(sim.Event) bool) sim.Event {
	return backtrack.Last(h.Events(), func(e sim.Event) bool { return e.Node == id && e.At <= at && matches(e) })
}

func isTick(e sim.Event) bool { return e.Kind == sim.EventTimer || e.Kind == sim.EventStart }

func sendTo(id sim.ID) func(sim.Event) bool {
	return func(e sim.Event) bool { return e.Kind == sim.EventSend && e.Peer == id }
}

func outputOf(value any) func(sim.Event) bool {
	return func(e sim.Event) bool { return e.Kind == sim.EventOutput && e.Value == value }
}
