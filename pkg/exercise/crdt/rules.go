package crdt

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/internal/backtrack"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

var rules = []play.Rule{
	{From: "alone", Watch: unshownChange, Says: "After Add the element is on the list, and after Remove it is gone. The replica outputs Shown immediately."},
	{From: "spread", Watch: unshownList, Says: "A replica merges each List that it receives, and outputs Shown immediately."},
	{From: "spread", Watch: returned, Says: "No old list brings a removed addition back."},
	{From: "spread", Watch: slowNews, Says: "A replica sends its news within half a second, even while more changes keep coming."},
}

// moment is a delivery, with the lists that its replica showed before and after that instant.
type moment struct {
	*sim.Event
	before, after []string
	isLast        bool // no further message reaches the replica at this instant
}

// moments returns the deliveries of a run. It divides the run into instants instead of turns,
// because only the last list that a replica shows at an instant counts.
func moments(s *play.Stage) (all []moment) {
	var shown [replicas][]string
	for events := s.Events(); len(events) > 0; {
		var last [replicas]int
		n, before := 0, shown
		for ; n < len(events) && events[n].At == events[0].At; n++ {
			if e := &events[n]; e.Kind == sim.EventDeliver {
				last[e.Node] = n
			} else if list, ok := e.Value.(Shown); ok && e.Kind == sim.EventOutput {
				shown[e.Node] = list.Elements
			}
		}
		for i := range n {
			if e := &events[i]; e.Kind == sim.EventDeliver {
				all = append(all, moment{e, before[e.Node], shown[e.Node], i == last[e.Node]})
			}
		}
		events = events[n:]
	}
	return all
}

// unshownChange finds a replica that does not show its old list with its own changes applied.
func unshownChange(s *play.Stage) *play.Problem {
	var instant [replicas][]any // the messages of the current instant
	for _, m := range play.Once(s, moments) {
		messages := append(instant[m.Node], m.Value)
		if instant[m.Node] = messages; !m.isLast {
			continue
		}
		instant[m.Node] = messages[:0]
		if want, ok := applied(m.before, messages); ok && !slices.Equal(m.after, want) {
			return wrongList(s, m.At, m.Node, m.after, want)
		}
	}
	return nil
}

// applied returns the list after these messages, or false unless all are changes.
func applied(list []string, messages []any) ([]string, bool) {
	for _, message := range messages {
		switch m := message.(type) {
		case Add:
			list = slices.Compact(slices.Sorted(slices.Values(append([]string{m.Element}, list...))))
		case Remove:
			list = slices.DeleteFunc(slices.Clone(list), func(e string) bool { return e == m.Element })
		default:
			return nil, false
		}
	}
	return list, true
}

// unshownList finds a replica that has received an element which nobody has removed, and does not show it.
func unshownList(s *play.Stage) *play.Problem {
	removed := map[string]time.Duration{} // when each element was first removed
	for _, e := range slices.Backward(s.Events()) {
		if r, ok := e.Value.(Remove); ok {
			removed[r.Element] = e.At
		}
	}
	for _, m := range play.Once(s, moments) {
		list, _ := m.Value.(List)
		for _, t := range list.Added {
			if at, ok := removed[t.Element]; (!ok || at > m.At) && !slices.Contains(m.after, t.Element) {
				p := play.Wrong(m.At, "unshown", "%s received a list with %q, but does not show it.", s.Config.Names[m.Node], t.Element)
				return p.Blame(m.Node, m.Step)
			}
		}
	}
	return nil
}

// returned finds an element that has appeared at a replica more often than it was added.
func returned(s *play.Stage) *play.Problem {
	left := map[string][replicas]int{} // how often an element may still appear at each replica
	for _, m := range play.Once(s, moments) {
		if a, ok := m.Value.(Add); ok {
			n := left[a.Element]
			left[a.Element] = [replicas]int{n[0] + 1, n[1] + 1, n[2] + 1}
		}
		if !m.isLast || slices.Equal(m.before, m.after) {
			continue
		}
		for _, element := range m.after {
			if n := left[element]; !slices.Contains(m.before, element) {
				if n[m.Node]--; n[m.Node] < 0 {
					p := play.Wrong(m.At, "returned", "%s showed %q again after it had shown its removal, although nobody added it again.", s.Config.Names[m.Node], element)
					return p.Blame(m.Node, m.Step)
				}
				left[element] = n
			}
		}
	}
	return nil
}

// slowNews finds a new element that no other replica shows in time. A removal of it, or a
// lost or held-back message, excuses that.
func slowNews(s *play.Stage) *play.Problem {
	const limit = 550 * ms // half a second, and the longest delay of a message
	var news []sim.Event
	added := map[Add]bool{}
	element := func(e sim.Event) string { return e.Value.(Add).Element }
	for _, e := range s.Events() {
		if len(news) > 0 && e.At > news[0].At+limit {
			id := news[0].Node
			p := play.Wrong(news[0].At+limit, "slow", "%s added %q more than half a second ago, but no other replica shows it yet.", s.Config.Names[id], element(news[0]))
			return p.Blame(id, backtrack.Timer(backtrack.Before(s.Events(), e.Step), id))
		}
		switch m := e.Value.(type) {
		case Add:
			if e.Kind == sim.EventDeliver && !added[m] {
				added[m], news = true, append(news, e)
			}
		case Remove:
			news = slices.DeleteFunc(news, func(n sim.Event) bool { return element(n) == m.Element })
		case Shown:
			news = slices.DeleteFunc(news, func(n sim.Event) bool { return n.Node != e.Node && slices.Contains(m.Elements, element(n)) })
		}
		if e.Kind == sim.EventDrop || s.Config.Link.Reorder > 0 {
			news = nil
		}
	}
	return nil
}
