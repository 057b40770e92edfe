package simtest

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/convert"
	"github.com/faultline-go/faultline/pkg/internal/twins"
	"github.com/faultline-go/faultline/pkg/sim"
)

// narrator puts the faults of a recorded run into words.
type narrator struct {
	*run
	recorded *sim.Trace
	timed    []sentence
}

type sentence struct {
	at   time.Duration
	text string
}

// faultsInWords returns a sentence for each fault of a run. Shrinking has left those that matter.
func (r *run) faultsInWords() []string {
	n := &narrator{run: r, recorded: r.trace()}
	n.tellOutages()
	list := n.tellAttack()
	slices.SortStableFunc(n.timed, func(a, b sentence) int { return cmp.Compare(a.at, b.at) })
	for _, s := range n.timed {
		list = append(list, fmt.Sprintf("At %v, %s.", round(s.at), s.text))
	}
	list = append(list, n.tellMessages()...)
	if drift := r.schedule.Clock.RateUpTo; drift > 0 {
		list = append(list, fmt.Sprintf("The clocks drift by up to %g ppm.", float64(drift)/float64(sim.PPM)))
	}
	if r.isUntimed() {
		list = append(list, "Messages and timers may take any time in this run, so its times show only the order of events.")
	}
	if len(list) == 0 && r.lacksProgress() {
		list = append(list, "This run needs no fault. If the nodes are only slow, raise Spec.Duration.")
	} else if len(list) == 0 {
		list = append(list, "This run needs no fault.")
	}
	if r.lacksProgress() {
		list = append(list, fmt.Sprintf("Progress stops at %v, although the run goes on until %v.", round(r.stall()), round(r.end)))
	}
	return list
}

func (n *narrator) say(at time.Duration, format string, args ...any) {
	n.timed = append(n.timed, sentence{at, fmt.Sprintf(format, args...)})
}

func (n *narrator) group(g sim.Group) string {
	g = slices.DeleteFunc(slices.Sorted(slices.Values(g)), func(id sim.ID) bool { return int(id) >= len(n.recorded.Names) })
	return cmp.Or(enumerate(convert.All(g, n.recorded.Name)), "nobody")
}

func enumerate(items []string) string {
	last := len(items) - 1
	if last < 1 {
		return strings.Join(items, "")
	}
	return strings.Join(items[:last], ", ") + " and " + items[last]
}

// remainder says how a cut ends that has been partly healed.
func (n *narrator) remainder(o outage) string {
	if o.until > 0 {
		return fmt.Sprint(", until ", round(o.until))
	}
	name := func(link [2]sim.ID) string { return n.recorded.Name(link[0]) + "–" + n.recorded.Name(link[1]) }
	return " (cut to the end: " + enumerate(convert.All(o.links, name)) + ")"
}

func (n *narrator) tellOutages() {
	for _, o := range outages(n.recorded.Faults) {
		length := "for the rest of the run"
		if o.until > 0 {
			length = fmt.Sprint("for ", round(o.until-o.At))
		}
		if o.thinned > 0 && o.thinned != o.until {
			length = fmt.Sprintf("for %v, and then only in part%s", round(o.thinned-o.At), n.remainder(o))
		}
		switch o.Kind {
		case sim.FaultCrash:
			n.tellCrash(o)
		case sim.FaultPause:
			n.say(o.At, "%s pauses %s", n.recorded.Name(o.Node), length)
		case sim.FaultPartition:
			n.say(o.At, "a partition separates %s from %s %s", n.group(o.A), n.group(o.B), length)
		case sim.FaultOneWay:
			n.say(o.At, "the links from %s to %s are cut %s", n.group(o.A), n.group(o.B), length)
		}
	}
	for _, f := range n.recorded.Faults {
		if f.Kind == sim.FaultClockStep && f.By > 0 {
			n.say(f.At, "the clock of %s jumps %v ahead", n.recorded.Name(f.Node), round(f.By))
		} else if f.Kind == sim.FaultClockStep {
			n.say(f.At, "the clock of %s jumps %v back", n.recorded.Name(f.Node), round(-f.By))
		}
	}
}

// tellCrash takes the time from the trace, because a crash within an event waits for that event.
func (n *narrator) tellCrash(o outage) {
	i := slices.IndexFunc(n.recorded.Events, func(e sim.Event) bool {
		return e.Kind == sim.EventCrash && e.Node == o.Node && e.At >= o.At
	})
	if i < 0 || int(o.Node) >= n.schedule.Nodes { // shrinking removes a client by crashing it
		return
	}
	at, text := n.recorded.Events[i].At, n.recorded.Name(o.Node)+" crashes"
	if o.Effects > 0 && at != o.until {
		text += " in the middle of an event"
	}
	if o.until > 0 && o.until >= at {
		n.say(at, "%s, and it restarts at %v", text, round(o.until))
	} else {
		n.say(at, "%s, and it stays down", text)
	}
}

// tellAttack tells whom the twins talk to, and returns sentences that introduce them.
func (n *narrator) tellAttack() (introduction []string) {
	isByzantine := func(id sim.ID) bool { return int(id) < n.schedule.Nodes && !Honest(n.world, id) }
	honest := func(g sim.Group) string { return n.group(slices.DeleteFunc(slices.Clone(g), isByzantine)) }
	speaks := map[sim.ID]bool{}
	for _, e := range n.recorded.Events {
		a, directs := e.Value.(twins.Audiences)
		switch name := n.recorded.Name(e.Node); {
		case !directs || e.Kind != sim.EventDeliver:
		case len(a.A)+len(a.B) > 0:
			speaks[e.Node] = true
			text := fmt.Sprintf("twin A of %s talks to %s, while twin B talks to %s", name, honest(a.A), honest(a.B))
			if !slices.Contains(a.B, e.Node) {
				text += ", and ignores its own messages"
			}
			n.say(e.At, "%s", text)
		case speaks[e.Node]:
			n.say(e.At, "%s falls silent", name)
		}
	}
	for id := range sim.ID(n.schedule.Nodes) {
		if name := n.recorded.Name(id); twinsOf(n.world, id) != nil && !speaks[id] {
			introduction = append(introduction, name+" is Byzantine, and stays silent.")
		} else if twins.Are(n.world.Node(id)) {
			introduction = append(introduction, name+" is Byzantine: it runs as two twins under one name.")
		} else if isByzantine(id) {
			introduction = append(introduction, name+" is Byzantine.")
		}
	}
	return introduction
}

// tellMessages returns a sentence for each way in which the network or a twin has mistreated messages.
func (n *narrator) tellMessages() (list []string) {
	var lost, duplicated, late []string
	arrivals, sent := n.arrivals(), map[sim.MessageName]string{}
	for _, e := range n.recorded.Events {
		switch m := e.Message; {
		case e.Kind == sim.EventSend && m.From != sim.Outside:
			sent[m] = fmt.Sprintf("%s from %s to %s", kindOf(e.Value), n.recorded.Name(m.From), n.recorded.Name(m.To))
			if delay := arrivals[m] - e.At; n.isUntimed() && arrivals[m] > n.end && e.At < n.end {
				late = append(late, sent[m])
			} else if !n.isUntimed() && delay > n.usualDelay {
				late = append(late, fmt.Sprintf("%s (by %v)", sent[m], round(delay)))
			}
		case e.Kind == sim.EventDrop && e.Text == sim.DropLost:
			lost = append(lost, sent[m])
		case e.Kind == sim.EventDuplicate:
			duplicated = append(duplicated, sent[m])
		}
	}
	tell := func(action string, messages []string) {
		const most = 4
		if len(messages) > most+1 {
			messages = append(messages[:most], fmt.Sprintf("%d more messages", len(messages)-most))
		}
		if len(messages) > 0 {
			list = append(list, fmt.Sprintf("%s %s.", action, enumerate(messages)))
		}
	}
	for id := range sim.ID(n.schedule.Nodes) {
		if node := twinsOf(n.world, id); node != nil {
			tell(n.recorded.Name(id)+" withholds", convert.All(node.Log().Withheld, func(w twins.Withheld) string {
				return fmt.Sprintf("twin %c's %s to %s", 'A'+w.Side, kindOf(w.Message), n.recorded.Name(w.To))
			}))
		}
	}
	tell("The network loses", lost)
	tell("The network duplicates", duplicated)
	tell("The network holds back", late)
	return list
}

// arrivals returns when the network first delivers each message. The trace cannot tell, because
// a message may then wait for a receiver that is paused or busy.
func (n *narrator) arrivals() map[sim.MessageName]time.Duration {
	const most = 20_000 // events, because each look takes as long as there are messages in flight
	times := map[sim.MessageName]time.Duration{}
	note := func(m sim.MessageName, _ uint8, due time.Duration) { times[m] = min(cmp.Or(times[m], due), due) }
	if w, err := sim.New(n.schedule, n.nodes); err == nil {
		w.RunWithin(n.end, func(w *sim.World) bool {
			w.Arrivals(note)
			return w.Steps() > most
		})
	}
	return times
}

// kindOf returns the name of a message's type, without its package and its type arguments.
func kindOf(message any) string {
	name, _, _ := strings.Cut(fmt.Sprintf("%T", twins.Content(message)), "[")
	return name[strings.LastIndexByte(name, '.')+1:]
}
