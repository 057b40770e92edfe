package chart

import (
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/text/show"
	"github.com/faultline-go/faultline/pkg/sim"
)

// fate is how a copy of a message ended.
type fate uint8

const (
	underway fate = iota // not yet, as far as the trace tells
	arrived
	lost    // by chance
	cut     // its link was cut
	refused // its receiver was down, or crashed before it looked
	damaged // a flipped bit left nothing that can be read
	unsent  // its sender omitted to send it
	unheard // its receiver omitted to receive it
)

func (f fate) words() string {
	return [...]string{
		"still under way", "received", "lost", "cut off", "to a crashed receiver",
		"damaged beyond reading", "omitted by the sender", "omitted by the receiver",
	}[f]
}

// stoppedAtOnce says that the message was dropped at the moment it was sent, so
// that the trace does not tell when it would have arrived.
func (f flight) stoppedAtOnce() bool { return f.known && f.ended == f.sent && f.fate > arrived }

// flight is one copy of a message on its way.
type flight struct {
	message     sim.MessageName
	from, to    sim.ID // the process that really sent it; its receiver
	copy        uint8  // 1, or more for the network's duplicates
	sent, ended time.Duration
	known       bool // whether the trace has its sending
	fate        fate
	late        bool   // it arrived after what was promised: see lateness
	forged      string // the process in whose name it was sent, or nothing
	corrupt     bool   // a bit of it was flipped on the way
	value       any    // what was sent
	got         any    // what arrives: another value only if it is corrupt
	begin, end  int    // places in the trace's Events; −1 where the trace has none
}

// flightsOf says what became of each copy of each message, in the order of the
// trace. A copy whose sending the trace does not have begins where it ends.
func flightsOf(t *sim.Trace) []flight {
	messages := t.Messages()
	all := make([]flight, len(messages))
	for i, m := range messages {
		last := t.Events[max(m.Send, m.Corrupt, m.End)]
		first := last
		if m.Send >= 0 {
			first = t.Events[m.Send]
		}
		all[i] = flight{
			message: m.MessageName, from: m.From, to: m.To, copy: m.Copy,
			sent: first.At, ended: last.At, known: m.Send >= 0, fate: fateOf(last),
			forged: forgedAs(first), corrupt: m.Corrupt >= 0, value: first.Value, got: last.Value,
			begin: m.Send, end: m.End,
		}
	}
	return all
}

// forgedAs is the process in whose name a message was sent or received, if its
// sender lied about that.
func forgedAs(e sim.Event) string {
	name, forged := strings.CutPrefix(e.Text, show.ForgedAs)
	if !forged || e.Kind != sim.EventSend && e.Kind != sim.EventDeliver {
		return ""
	}
	return name
}

var dropFates = map[string]fate{
	sim.DropCut: cut, sim.DropDown: refused, sim.DropHeld: refused,
	sim.DropDamaged: damaged, sim.DropUnsent: unsent, sim.DropUnheard: unheard,
}

// fateOf is the fate of a copy of which e is the last event.
func fateOf(e sim.Event) fate {
	switch e.Kind {
	case sim.EventDeliver:
		return arrived
	case sim.EventDrop:
		if f, known := dropFates[e.Text]; known {
			return f
		}
		return lost
	}
	return underway
}

// typical is the median time that messages took to arrive, or a sixteenth of
// the window if none did or all came at once.
func typical(flights []flight, window time.Duration) time.Duration {
	var took []time.Duration
	for _, f := range flights {
		if f.known && f.fate == arrived && f.from != sim.Outside && f.from != f.to {
			took = append(took, f.ended-f.sent)
		}
	}
	if len(took) == 0 {
		return window / 16
	}
	slices.Sort(took)
	return min(took[len(took)/2], window/4)
}

// lateness marks the flights that arrived too late. If a bound is given, which
// may be the one that a synchronous network promises or the one that it keeps
// from its stabilisation on, these are the ones that took longer. Otherwise
// they are those that their sender had given up: it sent the same value to the
// same process again, when a timer of its own had fired, before they arrived.
func lateness(t *sim.Trace, flights []flight, bound time.Duration) {
	if bound > 0 {
		for i := range flights {
			f := &flights[i]
			f.late = f.known && f.fate == arrived && f.ended-f.sent > bound
		}
		return
	}
	sent := map[int]int{} // event of a first copy's sending: its place in flights
	for i, f := range flights {
		if f.begin >= 0 && f.copy == 1 {
			sent[f.begin] = i
		}
	}
	var (
		timers = map[sim.ID]sim.Event{}
		links  = map[[2]sim.ID][]int{}
	)
	for i, e := range t.Events {
		switch e.Kind {
		case sim.EventTimer:
			timers[e.Node] = e
		case sim.EventSend:
			if e.Message.From == sim.Outside || e.Message.From == e.Message.To {
				continue
			}
			place, known := sent[i]
			if !known {
				continue
			}
			link := [2]sim.ID{e.Message.From, e.Message.To}
			if timer, fired := timers[e.Message.From]; fired && sameStep(timer, e) {
				giveUp(flights, links[link], place)
			}
			links[link] = append(last(links[link], resends-1), place)
		}
	}
}

// resends is how many messages back on a link a repetition is looked for.
const resends = 16

// giveUp marks those messages of a link that are repeated by another before
// they arrive.
func giveUp(flights []flight, link []int, again int) {
	for _, i := range link {
		f := &flights[i]
		if f.fate == arrived && f.ended > flights[again].sent && f.sent < flights[again].sent &&
			reflect.DeepEqual(f.value, flights[again].value) {
			f.late = true
		}
	}
}

// sameStep says whether two events belong to one call of a node.
func sameStep(a, b sim.Event) bool {
	return a.Step == b.Step && (a.Step > 0 || a.At == b.At)
}

// last is the end of a list, at most n long.
func last(list []int, n int) []int { return list[max(0, len(list)-n):] }

// lateIn tells which of the trace's events are arrivals after what was
// promised.
func lateIn(s *scene) map[int]bool {
	late := map[int]bool{}
	flights := flightsOf(s.trace)
	lateness(s.trace, flights, s.view.Bound)
	for _, f := range flights {
		if f.late && f.end >= 0 {
			late[f.end] = true
		}
	}
	return late
}
