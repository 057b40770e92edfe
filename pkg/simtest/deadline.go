package simtest

import (
	"cmp"
	"context"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// A node may compare its clock with a deadline, such as the end of a lease, without setting a timer.
// Such a deadline shows if all clocks jump ahead just before a node reads one: the run takes the
// same course after any two jumps that both pass the deadline, and another after a shorter jump.

// longestDeadline bounds the jumps, because a node may catch up with its clock in a loop.
const longestDeadline = time.Hour

// clocks is what the tapped nodes of one world have in common.
type clocks struct {
	ahead  time.Duration // is added to each reading
	isRead bool
}

// deadlineProbe repeats a run with clocks that jump.
type deadlineProbe struct {
	spec   *Spec
	config sim.Config
	end    time.Duration
}

// findDeadline returns an upper bound of the longest deadline that the nodes read from their clocks,
// which is less than twice that deadline. It returns 0 if it finds none above least.
func (s *Spec) findDeadline(ctx context.Context, calm deadlineProbe, least time.Duration) time.Duration {
	length := least
	for _, p := range append([]deadlineProbe{calm}, s.probesWithFaults(ctx)...) {
		length = p.raise(length)
	}
	if length == least {
		return 0
	}
	return min(length, longestDeadline)
}

// probesWithFaults returns probes for a few runs with faults. A node may look at a
// deadline only after a restart, or while a peer is silent.
func (s *Spec) probesWithFaults(ctx context.Context) (probes []deadlineProbe) {
	plain := *s
	plain.Invariant, plain.Eventually, plain.Sometimes = nil, nil, nil
	plain.Faults.ClockJumps = 0 // they would add to the probe's own jumps
	rules := plain.rules()
	rules.Passed = func(w *sim.World, _ int) error {
		if w.Stats().Events > affordable {
			return errTooLong
		}
		c := w.Schedule()
		c.Record, c.Budget = 0, sim.Budget{Events: affordable}
		probes = append(probes, deadlineProbe{&plain, c, w.Now()})
		return nil
	}
	runs := min(cmp.Or(s.Runs, defaultRuns), ordinaryRuns)
	_, _ = plain.searchUnder(ctx, rules, plain.newCoverage(), runs) // the search will report any error
	return probes
}

// raise doubles a length until it exceeds each deadline that shows in the probe's run.
func (p deadlineProbe) raise(length time.Duration) time.Duration {
	for _, event := range p.readings() {
		// If even the longest jumps differ, the nodes compute with the time, as in the number of a round.
		if !p.matters(event, length) || p.matters(event, longestDeadline) {
			continue
		}
		length *= 2
		for length < longestDeadline && p.matters(event, length) {
			length *= 2
		}
	}
	return length
}

// readings returns a sample of the events in which a node reads its clock, mostly early ones.
func (p deadlineProbe) readings() (events []uint64) {
	w, clocks := p.world()
	if w == nil {
		return nil
	}
	for count, next := 0, 1; runUpTo(w, w.Steps()+1, p.end); clocks.isRead = false {
		if !clocks.isRead {
			continue
		}
		if count++; count == next {
			events = append(events, w.Steps())
			next += 1 + next/3
		}
	}
	return events
}

// matters reports whether the nodes act differently if their clocks jump by a length before an
// event than if they jump beyond every deadline.
func (p deadlineProbe) matters(event uint64, length time.Duration) bool {
	const followed = 256 // events after the jump
	a, b := p.jumped(event, length), p.jumped(event, 2*longestDeadline)
	if a == nil || b == nil {
		return false
	}
	worlds := pair{a: a, b: b, nodes: p.spec.Nodes, ignoresTimes: true}
	return worlds.follow(p.end, followed) != ""
}

// jumped returns a world that is about to have an event, and whose clocks have just jumped.
func (p deadlineProbe) jumped(event uint64, by time.Duration) *sim.World {
	w, clocks := p.world()
	if w != nil {
		runUpTo(w, event-1, p.end)
		clocks.ahead = by
	}
	return w
}

// world returns nil if the world cannot be made, which the search will report.
func (p deadlineProbe) world() (*sim.World, *clocks) {
	clocks := &clocks{}
	w, err := sim.New(p.config, p.spec.tapping(p.spec.nodes(p.config), tap{clocks: clocks}))
	if err != nil {
		return nil, nil
	}
	return w, clocks
}
