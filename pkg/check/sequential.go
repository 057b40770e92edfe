package check

import "github.com/faultline-go/faultline/pkg/sim"

const sequential = "sequential consistency"

// Sequential checks whether all operations can be put into one order that
// keeps each client's own order and that the model explains, whatever the
// clocks said (Lamport 1979). A client's operations follow each other, but for
// those that it had under way at once, which may come in either order, and for
// pending ones: these may take effect at any time after what came before them,
// or never. Sequential consistency is not local, so the search, which the
// model's States bound, is one over all Keys.
func Sequential(m Model, history []sim.Operation) Verdict {
	if v, bad := m.cannot(sequential, history); bad {
		return v
	}
	s := &search{model: m, before: func(a, b *operation) bool { return a.index < b.index && follows(b.Operation, a.Operation) }, states: m.states()}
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
func follows(b, a sim.Operation) bool {
	together := b.Invoked < a.Returned && (b.Pending || a.Invoked < b.Returned)
	return a.Client == b.Client && !together
}
