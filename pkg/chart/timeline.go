package chart

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
	"github.com/faultline-go/faultline/pkg/sim"
)

// StateSpan is a period during which a process is in one state.
type StateSpan struct {
	// Name is the name of the process, and State is its state, such as leader or down.
	Name, State string
	// From and To are the start and the end of the period. From must be before To.
	From, To time.Duration
}

// Moment is a moment that a picture marks across all processes.
type Moment struct {
	At   time.Duration
	Text string
}

// mostRows and mostStates bound a timeline to what can be told apart.
const (
	mostRows   = 40
	mostStates = 12
)

// States draws a timeline of each process's states, with the processes in order of first
// appearance. The states leader, candidate, follower and down have fixed styles, and other
// states get the remaining ones. The spans of one process must not overlap. spec.X is
// time. Its range, Marks and Spans are in seconds, unless it has another Unit.
//
// A state that names a colour, such as "locked red in round 2", is drawn in that colour, and
// states with none or several are then grey. Its bar is solid if it says decided, chosen, committed,
// executed, applied or final, and has a thick border if it says locked, prepared, precommitted or accepted.
//
// A process's last decision is always labelled, at the end of its row if its bar is too short. The
// legend has only the states with a bar that is too small for its label. States that look alike
// share an entry.
func States(spec Spec, spans []StateSpan, moments ...Moment) *Picture {
	l := newTimeline(spec, spans, moments)
	if err := l.check(); err != nil {
		return failed("states: %w", err)
	}
	l.gather()
	if len(l.spans) == 0 {
		return failed("states: no span lies between %v and %v: widen the range of X", l.from, l.to)
	}
	l.makeRoom()
	picture := l.sheet(l.legend(l.unlabelled())).picture(l.describe())
	picture.repeatsLabels = true
	return picture.redrawnBy(spec, func(s Spec) *Picture { return States(s, spans, moments...) })
}

// StatesOf returns the periods that each server spent in each state, according to a trace.
// The function state returns the state that an event puts its process in, if any. If it is
// nil, the states are those set with Env.Status. A crashed process is "down" until it
// restarts. A paused process is "paused" until it resumes, and then returns to its
// previous state. A server that never has a state, while others do, has the state "no status".
// The last periods end when the run does, even if nothing happens in them; see [sim.Trace.End].
// If the run ends with a change of state or soon after a decision, the periods last a little
// longer, so that it is visible. The function state is called once for each event of a server,
// in the order of that server's events, so it may remember earlier ones.
func StatesOf(t *sim.Trace, state func(sim.Event) (string, bool)) []StateSpan {
	if t == nil || len(t.Events) == 0 {
		return nil
	}
	if state == nil {
		state = func(e sim.Event) (string, bool) { return clean(e.Text), e.Kind == sim.EventStatus }
	}
	rows := make([][]StateSpan, t.Servers)
	for id := range rows {
		rows[id] = statesOfOne(t, sim.ID(id), state)
	}
	end := endOfStates(rows, max(t.End, t.Events[len(t.Events)-1].At))
	start := end
	for _, row := range rows {
		if len(row) > 0 {
			start = min(start, row[0].From)
			row[len(row)-1].To = min(row[len(row)-1].To, end)
		}
	}
	for id := range rows {
		if rows[id] == nil && start < end {
			rows[id] = []StateSpan{{t.Name(sim.ID(id)), noStatus, start, end}}
		}
	}
	return slices.Concat(rows...)
}

// endOfStates returns when the states that outlast a trace end, given the end of its run.
func endOfStates(rows [][]StateSpan, last time.Duration) time.Duration {
	end := last
	for _, s := range slices.Concat(rows...) {
		switch {
		case s.To == endless && isDecision(s.State):
			end = max(end, s.From+max(s.From/4, time.Nanosecond))
		case s.From == last:
			end = max(end, last+max(last/10, time.Nanosecond))
		}
	}
	return end
}

// endless is the end of a state that outlasts its trace.
const endless = time.Duration(math.MaxInt64)

func statesOfOne(t *sim.Trace, id sim.ID, state func(sim.Event) (string, bool)) []StateSpan {
	var spans []StateSpan
	now, before, since := "", "", time.Duration(0)
	change := func(at time.Duration, to string) {
		if now != "" && to != now && at > since {
			spans = append(spans, StateSpan{t.Name(id), now, since, at})
		}
		if to != now {
			now, since = to, at
		}
	}
	for _, e := range t.Events {
		if e.Node != id {
			continue
		}
		switch e.Kind {
		case sim.EventCrash:
			change(e.At, "down")
		case sim.EventStart:
			change(e.At, "")
		case sim.EventPause:
			before = now
			change(e.At, "paused")
		case sim.EventResume:
			change(e.At, before)
		}
		if s, told := state(e); told {
			change(e.At, s)
		}
	}
	change(endless, "")
	return spans
}

func newTimeline(spec Spec, spans []StateSpan, moments []Moment) *timeline {
	hasValues := slices.ContainsFunc(spans, func(s StateSpan) bool { return mentionsColour(s.State) })
	return &timeline{spec: spec, spans: spans, moments: moments, hasValues: hasValues, row: stateRow}
}

func (l *timeline) check() error {
	if err := l.spec.check(); err != nil {
		return err
	}
	if len(l.spans) == 0 {
		return fmt.Errorf("there is no span: give at least one, or have the nodes report their state with Env.Status")
	}
	of, end := map[string][]StateSpan{}, time.Duration(0)
	names, states := map[string]bool{}, map[string]bool{}
	for i, s := range l.spans {
		if s.From < 0 || s.To <= s.From {
			return fmt.Errorf("span %d of %s goes from %v to %v: From must be 0 or more and before To", i, named(s.Name, i), s.From, s.To)
		}
		names[s.Name], states[l.kindOf(s.State)] = true, true
		of[s.Name] = append(of[s.Name], s)
		end = max(end, s.To)
	}
	for _, s := range l.spans {
		list := of[s.Name]
		slices.SortFunc(list, func(a, b StateSpan) int { return int(min(max(a.From-b.From, -1), 1)) })
		for i := 1; i < len(list); i++ {
			if list[i].From < list[i-1].To {
				return fmt.Errorf("%q is %s until %v and %s from %v: spans of one process must not overlap",
					clean(s.Name), clean(list[i-1].State), list[i-1].To, clean(list[i].State), list[i].From)
			}
		}
		delete(of, s.Name)
	}
	most := mostStates
	if l.hasValues { // their bars also differ by the value
		most *= 2
	}
	if len(names) > mostRows || len(states) > most {
		return fmt.Errorf("there are %d processes and %d states: at most %d and %d can be told apart", len(names), len(states), mostRows, most)
	}
	for _, m := range l.moments {
		if m.At < 0 {
			return fmt.Errorf("moment %q is at %v: time begins at 0", clean(m.Text), m.At)
		}
	}
	return l.spec.checkTime(end)
}

// visible returns the part of a span that lies within the time axis.
func (l *timeline) visible(s StateSpan) (from, to time.Duration) {
	return max(s.From, l.from), min(s.To, l.to)
}

func (l *timeline) describe() string {
	held, periods := map[string]time.Duration{}, map[string]int{}
	for _, s := range l.spans {
		from, to := l.visible(s)
		held[s.State] += to - from
		periods[s.State]++
	}
	text := fmt.Sprintf("States of %d processes from %v to %v; total time in each state: %s.", len(l.names), l.from, l.to,
		joined(l.states, ", ", func(name string) string {
			return fmt.Sprintf("%s %v in %s", clean(name), held[name].Round(time.Microsecond), wording.Count(periods[name], "period"))
		}))
	for _, m := range l.moments {
		text += fmt.Sprintf(" At %v: %s.", m.At, strings.TrimRight(clean(m.Text), "."))
	}
	return headline(l.spec) + text
}

// timeline is a picture of states before it is drawn.
type timeline struct {
	spec     Spec
	spans    []StateSpan
	moments  []Moment
	names    []string // of processes, from the top
	states   []string // in the order of the legend
	looks    map[string]stateLook
	from, to time.Duration

	hasValues bool // a state names a colour

	row    draw.Length // the height that a row should have
	column draw.Length // the room after the rows, for decisions that do not fit their bars
}

// gather finds the rows, the states with their looks, and the range of time. It drops the spans outside that range.
func (l *timeline) gather() {
	l.from, l.to, l.looks = l.spans[0].From, l.spans[0].To, map[string]stateLook{}
	for _, s := range l.spans {
		if !slices.Contains(l.names, s.Name) {
			l.names = append(l.names, s.Name)
		}
		l.from, l.to = min(l.from, s.From), max(l.to, s.To)
	}
	l.from, l.to = l.spec.X.window(l.from, l.to)
	l.spans = slices.DeleteFunc(slices.Clone(l.spans), func(s StateSpan) bool { return s.To <= l.from || s.From >= l.to })
	for _, s := range l.spans {
		if !slices.Contains(l.states, s.State) {
			l.states = append(l.states, s.State)
		}
	}
	order := []string{"leader", "primary", "candidate", "follower", "backup", "", "paused", "down", noStatus}
	rank := func(state string) int {
		if i := slices.Index(order, state); i >= 0 {
			return i
		}
		return slices.Index(order, "")
	}
	slices.SortStableFunc(l.states, func(a, b string) int { return cmp.Compare(rank(a), rank(b)) })
	l.chooseLooks()
}
