package check

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"sort"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Patience bounded the search in time.
//
// Deprecated: it bounds nothing. Set a Model's States.
const Patience = 20 * time.Second

const linearizability = "linearizability"

// Linearizable checks whether every operation can be given an instant between its
// start and its end at which it took effect atomically, as the model prescribes
// (Herlihy & Wing 1990). A pending operation may have taken effect at any time after
// its start, or never. It does not matter which client an operation belongs to. An
// operation that starts just as another returns overlaps it.
//
// For Registers in which each value is written only once, the check needs no search,
// however many operations there are. Otherwise it searches at most as many states as
// the model's States allows.
//
// A violation names the operation that completes it: the history was linearizable
// until just before that operation returned. It may name a later operation if States
// is too small to find the first.
func Linearizable(m Model, history []sim.Operation) Verdict {
	if v, bad := m.cannot(linearizability, history); bad {
		return v
	}
	ops := byBeginning(m.prepare(history))
	s := &search{model: m, before: func(a, b *operation) bool { return a.Returned < b.Invoked }, states: m.states()}
	switch order, outcome := s.linearize(ops, nil); outcome {
	case Holds:
		return holds(linearizability, order)
	case Unknown:
		return m.gaveUp(linearizability)
	}
	// What begins with a history that is not linearizable is not either.
	returned := slices.DeleteFunc(slices.Clone(ops), func(o *operation) bool { return o.Pending })
	slices.SortFunc(returned, byReturn)
	last := returned[sort.Search(len(returned)-1, func(i int) bool {
		_, outcome := s.linearize(ops, returned[i])
		return outcome == Violated
	})]
	return violated(linearizability, last.index, "%s", m.why(last.Operation, history))
}

// byBeginning sorts the operations. Those that begin together may come in any
// order; the one that results from sorting the returns with them is the order
// that the notebooks' pictures show.
func byBeginning(ops []*operation) (sorted []*operation) {
	type moment struct {
		at      time.Duration
		returns int
		*operation
	}
	var moments []moment
	for _, o := range ops {
		moments = append(moments, moment{o.Invoked, 0, o}, moment{o.Returned, 1, o})
	}
	slices.SortFunc(moments, func(a, b moment) int { return cmp.Or(cmp.Compare(a.at, b.at), a.returns-b.returns) })
	for _, m := range moments {
		if m.returns == 0 {
			sorted = append(sorted, m.operation)
		}
	}
	return sorted
}

// linearize orders what has happened when the last operation returned, or, if
// that is nil, everything: one object's operations after the other's.
func (s *search) linearize(ops []*operation, last *operation) (order []int, outcome Outcome) {
	objects := map[int][]*operation{}
	for _, o := range ops {
		cut := *o
		if last != nil && o.Invoked > last.Returned {
			break
		} else if last != nil && byReturn(o, last) > 0 {
			cut.Pending, cut.Returned = true, never
		}
		cut.object = 0
		objects[o.object] = append(objects[o.object], &cut)
	}
	outcome = Holds
	for _, object := range slices.Sorted(maps.Keys(objects)) {
		part, found := []int(nil), Unknown
		if s.model.registers() {
			part, found = byValue(s.model.Initial, objects[object])
		}
		if found == Unknown {
			part, found = s.find(objects[object])
		}
		if found == Violated {
			return nil, Violated
		}
		order, outcome = append(order, part...), min(outcome, found)
	}
	return order, outcome
}

// why says what is wrong with the operation.
func (m Model) why(o sim.Operation, history []sim.Operation) string {
	reason := fmt.Sprintf("No order explains %s.", Say(o))
	read, ok := o.Input.(Read)
	if !ok {
		return reason + m.answeredWrite(o)
	}
	if invented := unwritten(m.Initial, history, o); m.registers() && invented != "" {
		return invented
	}
	var latest *sim.Operation
	for i, w := range history {
		if input, ok := w.Input.(Write); ok && input.Key == read.Key && !w.Pending && w.Returned < o.Invoked &&
			(latest == nil || w.Returned > latest.Returned) {
			latest = &history[i]
		}
	}
	if latest == nil || same(latest.Input.(Write).Value, o.Output) {
		return reason
	}
	return reason + fmt.Sprintf(" The last write to finish before it began was %s.", Say(*latest))
}
