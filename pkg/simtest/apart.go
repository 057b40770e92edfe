package simtest

import (
	"fmt"
	"reflect"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// A package variable lets nodes communicate without messages, and survives their crashes. Repeating
// a run does not expose it once it has reached its last value, or if each run resets it. But two
// copies of a run that are made side by side disturb each other through it. A variable that
// only collects statistics, or caches a pure function, disturbs nothing.

// checkApart returns an error if the nodes depend on memory outside their world. It must come
// before any other run, which could leave such memory in a state that no longer changes.
func (s *Spec) checkApart() error {
	calm, c := s.calm()
	difference := disturbance(c, calm.nodes(c), s.duration(), 0)
	if difference == "" {
		return nil
	}
	a := auditor{timers: timers{}}
	if err := a.audit(calm, c, s.duration()); err != nil {
		return err // it names the event
	}
	return notApart(difference)
}

func notApart(difference string) error {
	return fmt.Errorf("the nodes are not deterministic, or share a variable: two copies of one run, made side by side, differ in %s; "+
		"turn each variable that a node changes into a field of that node, and do not depend on the order of a map", difference)
}

// disturbance makes a run twice, taking turns after each event, and returns what differs between the
// two, or "". The second begins once the first has had lead events.
func disturbance(c sim.Config, nodes func(sim.ID) sim.Node, end time.Duration, lead uint64) string {
	first, err := sim.New(c, nodes)
	if err != nil {
		return "" // the search will report it
	}
	runUpTo(first, lead, end)
	second, err := sim.New(c, nodes)
	if err != nil {
		return ""
	}
	p := pair{a: first, b: second, nodes: c.Nodes}
	return p.follow(end, maxEvents)
}

// runUpTo runs a world until it has had so many events. It returns false if the run ends before.
func runUpTo(w *sim.World, events uint64, end time.Duration) bool {
	hasHadThem := func(w *sim.World) bool { return w.Steps() >= events }
	return w.RunWithin(end-w.Now(), hasHadThem).Why == sim.Met
}

// pair is two worlds that should take the same course.
type pair struct {
	a, b         *sim.World
	nodes        int
	ignoresTimes bool // values of type time.Duration may differ
}

// follow lets the worlds take turns for at most so many events, and returns the first difference
// that it sees, or "". Comparing is expensive, so it does that at growing intervals, and at the end.
func (p pair) follow(end time.Duration, events int) string {
	for n, next := 1, 1; ; n++ {
		aGoesOn := runUpTo(p.a, p.a.Steps()+1, end)
		bGoesOn := runUpTo(p.b, p.b.Steps()+1, end)
		if !aGoesOn && !bGoesOn || n == events {
			return p.difference()
		}
		if n == next && aGoesOn && p.a.Steps() == p.b.Steps() {
			next *= 2
			if difference := p.difference(); difference != "" {
				return difference
			}
		}
	}
}

// difference names something that differs between the worlds, or returns "".
func (p pair) difference() string {
	c := comparison{followed: map[[2]uintptr]bool{}, ignoresTimes: p.ignoresTimes}
	for id := range sim.ID(p.nodes) {
		a, b := contentOf(p.a.Node(id)), contentOf(p.b.Node(id))
		if !a.IsValid() || !b.IsValid() || a.Type() != b.Type() || a.Kind() != reflect.Struct {
			if !c.same(a, b) {
				return fmt.Sprintf("the state of node %d", id)
			}
			continue
		}
		for i := range a.NumField() {
			if !c.same(a.Field(i), b.Field(i)) {
				return fmt.Sprintf("the field %s of node %d", a.Type().Field(i).Name, id)
			}
		}
	}
	if !c.same(reflect.ValueOf(p.a.Outputs()), reflect.ValueOf(p.b.Outputs())) {
		return "the nodes' outputs"
	}
	if p.a.Stats() != p.b.Stats() || !p.ignoresTimes && p.a.Checksum() != p.b.Checksum() {
		return "the nodes' messages, timers or writes"
	}
	return ""
}

// contentOf returns the value that holds the state of a node.
func contentOf(node sim.Node) reflect.Value {
	if t, isTapped := node.(*tapped); isTapped {
		node = t.node
	}
	return reflect.Indirect(reflect.ValueOf(node))
}
