package check

import "github.com/faultline-go/faultline/pkg/sim"

const sequential = "sequential consistency"

// Sequential checks sequential consistency (Lamport 1979): whether the operations can be
// put in one order that the model allows and that preserves each client's own order,
// regardless of real time.
//
// A client's overlapping operations may come in either order. A pending operation may take
// effect at any time after the operations before it, or never. Sequential consistency is
// not local, so a single search covers all keys; Model.States limits it.
func Sequential(m Model, history []sim.Operation) Verdict {
	if v, bad := m.cannot(sequential, history); bad {
		return v
	}
	s := &search{model: m, before: func(a, b *operation) bool { return a.index < b.index && follows(b, a) }, states: m.states()}
	switch order, outcome := s.find(m.prepare(history)); outcome {
	case Holds:
		return holds(sequential, order)
	case Unknown:
		return m.gaveUp(sequential)
	}
	return violated(sequential, s.stuck.index, "No order that preserves each client's own order explains %s.%s",
		Say(s.stuck.Operation), m.answeredWrite(history...))
}

// follows says whether b is later than a, which is not pending, in the order of
// their client, given that it is later in the history.
func follows(b, a *operation) bool {
	together := b.begin < a.end && a.begin < b.end
	return a.Client == b.Client && !together
}
