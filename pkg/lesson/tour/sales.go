package tour

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/nb"
	"github.com/faultline-go/faultline/pkg/sim"
)

// This file holds what the scenes of the first two chapters share.

// The first computers of the story.
const (
	tokyoID sim.ID = iota
	seoulID
	berlinID
)

// linkOf returns a reliable link with a constant latency.
func linkOf(milliseconds int) sim.Link {
	return sim.Link{Latency: sim.Constant(time.Duration(milliseconds) * time.Millisecond)}
}

// bothWays returns the rules that give two processes a link of their own.
func bothWays(a, b sim.ID, link sim.Link) []sim.LinkRule {
	return []sim.LinkRule{{From: a, To: b, Link: link}, {From: b, To: a, Link: link}}
}

// arrival returns a payment that a customer makes at the counter of a process.
func arrival(at time.Duration, to sim.ID, p Payment) sim.Request {
	return sim.Request{When: sim.When{At: at}, To: to, Message: p}
}

// twoShops returns the islands of Bob and Dave in one row of the stage, with the two
// shopkeepers in their second rows. The first rows are left to the computers.
func twoShops(row int) []nb.Actor {
	return slices.Concat(
		[]nb.Actor{island(west, row), island(east, row)},
		[]nb.Actor{person(bob, west, 2), person(dave, east, 2)},
		shop(bob), shop(dave),
	)
}

// deliverBikes gives the customer of each payment a bike. A shop's first sale is the bike
// that stands beside it.
func deliverBikes(v *nb.View, sales []Payment) {
	sold := map[string]int{}
	for _, p := range sales {
		if sold[p.To]++; sold[p.To] == 1 {
			handOver(v, p.To, p.From)
		} else {
			key := wording.Count(sold[p.To], bikeOf(p.To))
			v.Cast = append(v.Cast, nb.Actor{Kind: "bike", Key: key, Beside: p.From})
		}
	}
}

// acceptedBy returns those of the payments that a node has accepted at any time. A bike that
// has been handed over does not come back.
func acceptedBy(w *sim.World, id sim.ID, payments ...Payment) []Payment {
	var accepted []Payment
	for _, p := range payments {
		if hasOutput(w, id, Accepted{p}) {
			accepted = append(accepted, p)
		}
	}
	return accepted
}

// narrate shows the caption of the latest event that has one. A node's note is a caption too.
func narrate(w *sim.World, v *nb.View, captionOf func(sim.Event) string) {
	for _, e := range slices.Backward(w.EventsFrom(0)) {
		if e.Kind == sim.EventNote {
			v.Caption = e.Text
			return
		}
		if caption := captionOf(e); caption != "" {
			v.Caption = caption
			return
		}
	}
}

// eventsWith returns the events of a kind whose message or output has the type T.
func eventsWith[T any](w *sim.World, kind sim.EventKind) []sim.Event {
	var events []sim.Event
	for _, e := range w.EventsFrom(0) {
		if _, ok := e.Value.(T); ok && e.Kind == kind {
			events = append(events, e)
		}
	}
	return events
}

// whichOfTwo holds the answers to a bet on two things, each of which may happen.
type whichOfTwo struct{ first, second, both, neither string }

func (a whichOfTwo) all() []string { return []string{a.first, a.second, a.both, a.neither} }

func (a whichOfTwo) of(first, second bool) string {
	switch {
	case first && second:
		return a.both
	case first:
		return a.first
	case second:
		return a.second
	}
	return a.neither
}

// paymentLabel labels payments and the answers to them, and hides other messages.
func paymentLabel(message any) string {
	switch m := message.(type) {
	case Payment:
		return "pay " + m.To
	case Accepted:
		return "paid"
	case Refused:
		return "refused"
	}
	return ""
}

// clerk is a shopkeeper who passes each payment on to Tokyo, and outputs the answer. If he has
// patience, he gives up after that time, and ignores later answers.
type clerk struct {
	lesson.Idle
	patience   time.Duration
	hasGivenUp bool
}

// gaveUp is what a clerk outputs when his patience ends.
type gaveUp struct{}

func (c *clerk) Receive(env sim.Env, _ sim.ID, message any) {
	switch message.(type) {
	case Payment:
		env.Send(tokyoID, message)
		if c.patience > 0 {
			env.SetTimer("patience", c.patience)
		}
	case Accepted, Refused:
		if !c.hasGivenUp {
			env.CancelTimer("patience")
			env.Output(message)
		}
	}
}

func (c *clerk) Timer(env sim.Env, _ string) {
	c.hasGivenUp = true
	env.Output(gaveUp{})
}
