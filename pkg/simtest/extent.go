package simtest

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/sim"
)

// extent holds the delays and the workload of the runs that have passed.
type extent struct {
	Shortest, Longest time.Duration // of all delays, and of those on an ordinary link
	IsUnbounded       bool          // a few of those delays exceed Longest
	Slowest           time.Duration // of the delays, including those of messages that are held back
	Events            uint64        // of the largest run
	Operations        int           // of the run with the most
}

// extentOf returns the extent of a finished run. It goes by the distributions of the delays,
// because measuring each message would slow the search down.
func extentOf(w *sim.World) extent {
	c := w.Schedule()
	e := extent{Shortest: c.Link.Latency.Least(), Events: w.Stats().Events}
	e.Longest, e.IsUnbounded = longestDelay(c.Link.Latency)
	e.Slowest = e.Longest
	if w.Stats().Reordered > 0 {
		extra, _ := longestDelay(c.Link.HoldBack)
		e.Slowest += cmp.Or(extra, e.Longest) // without a HoldBack, the link draws its latency twice
	}
	for _, f := range c.Faults {
		if f.Link != nil {
			delay, _ := longestDelay(f.Link.Latency)
			e.Shortest = min(e.Shortest, f.Link.Latency.Least())
			e.Slowest = max(e.Slowest, delay)
		}
	}
	for _, out := range w.Outputs() {
		if _, asks := out.Value.(sim.Invoke); asks {
			e.Operations++
		}
	}
	return e
}

// longestDelay returns the upper end of a distribution. If it has none, few delays exceed the result.
func longestDelay(law sim.Law) (delay time.Duration, isUnbounded bool) {
	switch law.Kind {
	case sim.LawConstant, sim.LawUniform:
		return max(law.A, law.B) + law.Shift, false
	case sim.LawEmpirical:
		return slices.Max(law.Table) + law.Shift, false
	case sim.LawExponential:
		return 7*law.A + law.Shift, true // one delay in a thousand is longer
	}
	return largestSample(law), true
}

// add widens the extent. The zero extent has no runs.
func (e *extent) add(other extent) {
	if e.Events == 0 || other.Shortest < e.Shortest {
		e.Shortest = other.Shortest
	}
	e.Longest = max(e.Longest, other.Longest)
	e.IsUnbounded = e.IsUnbounded || other.IsUnbounded
	e.Slowest = max(e.Slowest, other.Slowest)
	e.Events = max(e.Events, other.Events)
	e.Operations = max(e.Operations, other.Operations)
}

// describe returns a clause on the delays and the workload.
func (e extent) describe(s *Spec) string {
	delays := fmt.Sprintf("could take %v to %v", round(e.Shortest), round(e.Longest))
	if e.IsUnbounded {
		delays = fmt.Sprintf("could take %v to %v (rarely more)", round(e.Shortest), round(e.Longest))
	} else if e.Shortest == e.Longest {
		delays = fmt.Sprint("took ", round(e.Longest))
	}
	if e.Slowest > e.Longest {
		delays += fmt.Sprintf(", or up to %v if it was held back", round(e.Slowest))
	}
	var work []string
	if len(s.Requests) > 0 {
		work = append(work, wording.Count(len(s.Requests), "request"))
	}
	if e.Operations > 0 {
		work = append(work, wording.Count(e.Operations, "operation"))
	}
	work = append(work, wording.Count(int(e.Events), "event"))
	return fmt.Sprintf("a message %s, and a run had at most %s", delays, enumerate(work))
}

// attacks returns a clause on what each kind of Byzantine node was able to do.
func (s *Spec) attacks() (clauses []string) {
	if len(s.Faults.Byzantine) > 0 {
		clauses = append(clauses, "a Byzantine node ran as two copies of its code, called twins, which could "+
			"contradict each other, withhold messages and fall silent, but never invented a message or timed one on purpose")
	}
	if s.hasScriptedLiar() {
		clauses = append(clauses, scriptedLiar+", and the search tried no other lie and did not time its messages on purpose")
	}
	return clauses
}

const scriptedLiar = "a Byzantine node did only what its own code says"

// hasScriptedLiar reports whether Spec.New itself makes a Byzantine node.
func (s *Spec) hasScriptedLiar() bool {
	for id := range sim.ID(s.Nodes) {
		isListed := s.Clients != nil && slices.Contains(s.Clients.Byzantine, id)
		if !s.isByzantine(id) && (isListed || cluster.IsByzantine(s.New(id))) {
			return true
		}
	}
	return false
}
