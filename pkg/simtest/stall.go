package simtest

import (
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/faultline-go/faultline/pkg/sim"
)

// stall returns the last time at which something new happened: an output, an outage, a restart, a loss, another
// error from Eventually, a new kind of message, or a status, a timer or a note that is new to its node. A protocol
// that is stuck often goes on counting rounds, so digits do not count, and in notes that never end only the verb does.
func (r *run) stall() (last time.Duration) {
	type novelty struct {
		node sim.ID
		kind sim.EventKind
		text string
	}
	seen := map[novelty]bool{}
	for _, e := range r.trace().Events {
		n := novelty{node: e.Node, kind: e.Kind}
		switch _, asks := e.Value.(sim.Invoke); {
		case e.Kind == sim.EventCrash, e.Kind == sim.EventStart, e.Kind == sim.EventOutput && !asks:
			last = e.At
			continue
		case e.Kind == sim.EventStatus, e.Kind == sim.EventTimer:
			n.text = withoutDigits(e.Text)
		case e.Kind == sim.EventNote:
			verb, _, _ := strings.Cut(e.Text, " ")
			n.text = withoutDigits(verb)
		case e.Kind == sim.EventDeliver:
			n.node, n.text = sim.Outside, kindOf(e.Value)
		default:
			continue
		}
		if !seen[n] {
			seen[n], last = true, e.At
		}
	}
	for _, o := range outages(r.faults) {
		last = max(last, o.At)
	}
	return max(last, r.lastLoss, r.settled, r.lastNews())
}

// lastNews returns when a node last writes a note that it has not written before. It returns 0 if
// that happens in the run's last three quarters, as it does if the notes count rounds that get longer.
func (r *run) lastNews() (at time.Duration) {
	type note struct {
		node sim.ID
		text string
	}
	seen := map[note]bool{}
	for _, e := range r.trace().Events {
		if n := (note{e.Node, e.Text}); e.Kind == sim.EventNote && !seen[n] {
			seen[n], at = true, e.At
		}
	}
	if at > r.end/4 {
		return 0
	}
	return at
}

// keepsNoting reports whether the nodes still write notes in the second half of a stall, as they do in a livelock.
func (r *run) keepsNoting(stall time.Duration) bool {
	middle := (stall + r.end) / 2
	return slices.ContainsFunc(r.trace().Events, func(e sim.Event) bool { return e.Kind == sim.EventNote && e.At > middle })
}

func withoutDigits(text string) string {
	return strings.Join(strings.FieldsFunc(text, unicode.IsDigit), "")
}

// lastChange returns when the error of Eventually changes for the last time in a run. It
// returns 0 if the error changes in the run's second half,
// as it does if it counts rounds.
func (s *Spec) lastChange(r *run) (at time.Duration) {
	w, err := sim.New(r.schedule, r.nodes)
	if err != nil {
		return 0
	}
	var before string
	w.RunWithin(r.end, func(w *sim.World) bool {
		if now := fmt.Sprint(s.judge(eventually, s.Eventually, w)); now != before {
			before, at = now, w.Now()
		}
		return at > r.end/2
	})
	if at > r.end/2 {
		return 0
	}
	return at
}
