package failuredetector

import (
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/internal/backtrack"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// falseSuspicion explains why one server suspects another that it should trust.
func (g *group) falseSuspicion(by, of int, at time.Duration, kind string) *play.Problem {
	suspected := g.latest(by, at, outputOf(Suspect{sim.ID(of)}))
	hears := func(e sim.Event) bool { return e.Kind == sim.EventDeliver && int(e.Peer) == of }
	for _, e := range g.Events() {
		if int(e.Node) == by && hears(e) && e.Step > suspected.Step && e.At <= at {
			return play.Wrong(at, kind, "%s has heard from %s again, but still suspects it.", g.name(by), g.name(of)).Blame(e.Node, e.Step)
		}
	}
	sentBy := at - 50*ms // a later heartbeat may still be in flight
	if gap := sentBy - g.latest(of, sentBy, sendTo(by)).At; gap > 900*ms {
		return play.Wrong(at, kind, "%s is running, but is suspected because it sent %s no heartbeat for %v.",
			g.name(of), g.name(by), gap.Round(100*ms)).Blame(sim.ID(of), g.latest(of, at, isTick).Step)
	}
	heard := g.latest(by, at, func(e sim.Event) bool { return hears(e) || e.Kind == sim.EventStart })
	lost := 0
	for _, e := range g.Events() {
		if e.Text == sim.DropLost && int(e.Node) == of && int(e.Peer) == by && (span{heard.At, suspected.At}).has(e.At) {
			lost++
		}
	}
	if lost > streak {
		kind = unlucky
	}
	return play.Wrong(at, kind, "%s suspects %s, which is running, after only %v of silence.",
		g.name(by), g.name(of), (suspected.At-heard.At).Round(ms)).Blame(sim.ID(by), suspected.Step)
}

// missedAt returns the step to blame for a missing suspicion. That is the server's latest
// Trust, where timeouts grow, or else its last chance to look.
func (g *group) missedAt(by int, at time.Duration) uint64 {
	e := g.latest(by, at, func(e sim.Event) bool {
		_, trusts := e.Value.(Trust)
		return trusts || e.Kind == sim.EventStart
	})
	if e.Kind != sim.EventOutput {
		e = g.latest(by, at, isTick)
	}
	return e.Step
}

// latest returns a server's last matching event up to a time.
func (g *group) latest(id int, at time.Duration, matches func(sim.Event) bool) sim.Event {
	return backtrack.Last(g.Events(), func(e sim.Event) bool { return int(e.Node) == id && e.At <= at && matches(e) })
}

func isTick(e sim.Event) bool { return e.Kind == sim.EventTimer || e.Kind == sim.EventStart }

func sendTo(id int) func(sim.Event) bool {
	return func(e sim.Event) bool { return e.Kind == sim.EventSend && int(e.Peer) == id }
}

func outputOf(value any) func(sim.Event) bool {
	return func(e sim.Event) bool { return e.Kind == sim.EventOutput && e.Value == value }
}
