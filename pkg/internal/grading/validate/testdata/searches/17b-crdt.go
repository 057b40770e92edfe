// Refutes: postpones-gossip drops-tombstones tells-once

package main

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/crdt"
	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

// shownLists returns the list that each replica shows.
func shownLists(s simtest.State) (lists [3][]string) {
	for out, shown := range lesson.Outputs[crdt.Shown](s) {
		lists[out.Node] = shown.Elements
	}
	return lists
}

// allShow requires all replicas to show this list.
func allShow(want ...string) func(simtest.State) error {
	return func(s simtest.State) error {
		for id, list := range shownLists(s) {
			if !slices.Equal(list, want) {
				return fmt.Errorf("replica %d shows %q instead of %q", id, list, want)
			}
		}
		return nil
	}
}

// saltStaysRemoved requires that the salt, which is added only once, never returns to a list.
func saltStaysRemoved(s simtest.State) error {
	var had, gone [3]bool
	for out, shown := range lesson.Outputs[crdt.Shown](s) {
		has := slices.Contains(shown.Elements, "salt")
		if has && gone[out.Node] {
			return fmt.Errorf("the salt returns to replica %d", out.Node)
		}
		had[out.Node] = had[out.Node] || has
		gone[out.Node] = had[out.Node] && !has
	}
	return nil
}

// shopping leaves only milk, whose last addition comes too late for any removal to have seen it.
func shopping() []sim.Request {
	const step = 100 * time.Millisecond
	return slices.Concat(
		lesson.Requests(0, crdt.Add{Element: "salt"}, 0),
		lesson.Requests(0, crdt.Add{Element: "milk"}, 0, 1, 2),
		lesson.Requests(step, crdt.Add{Element: "tea"}, 1, 1),
		lesson.Requests(3*step, crdt.Remove{Element: "tea"}, 1),
		lesson.Requests(5*step, crdt.Remove{Element: "salt"}, 0),
		lesson.Requests(7*step, crdt.Remove{Element: "milk"}, 0, 1, 2),
		lesson.Requests(7*step+1, crdt.Add{Element: "milk"}, 2),
	)
}

// steadyLoad has replica 0 add an element every 10 ms, and also returns the sorted elements.
func steadyLoad() (requests []sim.Request, added []string) {
	for i := range 80 {
		element, at := fmt.Sprintf("spice %02d", i), time.Duration(i)*10*time.Millisecond
		added = append(added, element)
		requests = append(requests, lesson.Requests(at, crdt.Add{Element: element}, 0)...)
	}
	return requests, added
}

func attacks() []attack {
	newReplica := func(sim.ID) sim.Node { return new(Replica) }
	load, added := steadyLoad()
	sentInTime := func(s simtest.State) error {
		lists := shownLists(s)
		due := (simtest.Now(s) - 550*time.Millisecond) / (10 * time.Millisecond)
		if n := max(len(lists[1]), len(lists[2])); n < min(int(due), len(load)) {
			return fmt.Errorf("only %d of the %d additions that are due have reached another replica", n, due)
		}
		return nil
	}
	return []attack{{"lists agree", simtest.Spec{
		Nodes:      3,
		New:        newReplica,
		Requests:   shopping(),
		Faults:     simtest.Faults{Partitions: 3, Loss: 0.2, Duplication: 0.3, Reordering: 0.3},
		Invariant:  saltStaysRemoved,
		Eventually: allShow("milk"),
	}}, {"steady load", simtest.Spec{
		Nodes:      3,
		New:        newReplica,
		Requests:   load,
		Latency:    sim.Uniform(5*time.Millisecond, 50*time.Millisecond),
		Invariant:  sentInTime,
		Eventually: allShow(added...),
		Duration:   time.Second,
		Timed:      true,
		Runs:       30,
	}}}
}
