package simtest

import (
	"cmp"
	"fmt"
	"reflect"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// A package variable lets nodes communicate without messages, and survives their crashes. If it keeps
// its value from one run to the next, the first run of all differs from its repetitions. If each run
// resets it, two copies of a run that are made side by side disturb each other through it. A variable
// that only collects statistics, or caches a pure function, does neither.

// sharingLimit states the limit of these checks. If the first event that uses a variable also gives it its
// final value, the program does exactly what it would do with a constant, and no later run can show otherwise.
const sharingLimit = "this result assumes that the nodes share no package variable, which the search cannot always detect"

// firstRun is a run without faults that was made before any other.
type firstRun struct {
	config sim.Config
	nodes  func(sim.ID) sim.Node
	end    time.Duration
	// stages are copies of the run that were stopped after 1, 2, 4 and so on events. They were made in
	// this order, so the first that changed a variable still found its initial value.
	stages []*sim.World
}

// checkApart returns an error if the nodes depend on memory outside their world. It must come
// before any other run, which could leave such memory in a state that no longer changes.
func (s *Spec) checkApart() (*firstRun, error) {
	calm, c := s.calm()
	first := &firstRun{config: c, nodes: calm.nodes(c), end: s.duration()}
	first.makeStages()
	err := first.repeat()
	if err == nil {
		err = disturbance(c, first.nodes, first.end, 0)
	}
	if err == nil {
		return first, nil
	}
	a := auditor{timers: timers{}}
	return nil, cmp.Or(a.audit(calm, c, first.end), err) // the audit may name the event
}

func (r *firstRun) makeStages() {
	for events, goesOn := uint64(1), true; goesOn; events *= 2 {
		w, err := sim.New(r.config, r.nodes)
		if err != nil {
			return // the search will report it
		}
		goesOn = runUpTo(w, events, r.end)
		r.stages = append(r.stages, w)
	}
}

// repeat returns an error if the run takes another course when it is made again. At each of its stages,
// another run comes between, which may reset or overwrite a variable that each run sets once.
func (r *firstRun) repeat() error {
	other := r.config
	create := func(uint64) { _, _ = sim.New(other, r.nodes) } // the search will report an error
	overtake := func(events uint64) {
		other.Seed++
		if w, err := sim.New(other, r.nodes); err == nil {
			runUpTo(w, 2*events, r.end)
		}
	}
	if err := r.repeatWith(create); err != nil {
		return err
	}
	// A short run has few stages, so it is repeated more often.
	const events, most = 1024, 4
	for range min(max(events>>len(r.stages), 1), most) {
		if err := r.repeatWith(overtake); err != nil {
			return err
		}
	}
	return nil
}

// repeatWith makes the run once more, and calls disturb at each stage with the number of its events.
func (r *firstRun) repeatWith(disturb func(events uint64)) error {
	w, err := sim.New(r.config, r.nodes)
	if err != nil {
		return nil // the search will report it
	}
	for i, stage := range r.stages {
		runUpTo(w, 1<<i, r.end)
		p := pair{a: stage, b: w, nodes: r.config.Nodes}
		if difference := p.difference(); difference != "" {
			return notApart("the first run and a repetition of it", difference)
		}
		disturb(1 << i)
	}
	return nil
}

func notApart(runs, difference string) error {
	return fmt.Errorf("the nodes are not deterministic, or share a variable: %s differ in %s; "+
		"turn each variable that a node changes into a field of that node, and do not depend on the order of a map", runs, difference)
}

// disturbance makes a run twice, taking turns after each event, and returns an error if the
// two differ. The second begins once the first has had lead events.
func disturbance(c sim.Config, nodes func(sim.ID) sim.Node, end time.Duration, lead uint64) error {
	first, err := sim.New(c, nodes)
	if err != nil {
		return nil // the search will report it
	}
	runUpTo(first, lead, end)
	second, err := sim.New(c, nodes)
	if err != nil {
		return nil
	}
	p := pair{a: first, b: second, nodes: c.Nodes}
	if difference := p.follow(end, maxEvents); difference != "" {
		return notApart("two copies of one run, made side by side,", difference)
	}
	return nil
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
				return "the state of " + p.name(id)
			}
			continue
		}
		for i := range a.NumField() {
			if !c.same(a.Field(i), b.Field(i)) {
				return fmt.Sprintf("the field %q of %s", a.Type().Field(i).Name, p.name(id))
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

// name returns the name that the Spec gives a node, or else its number.
func (p pair) name(id sim.ID) string {
	if names := p.a.Schedule().Names; int(id) < len(names) {
		return names[id]
	}
	return fmt.Sprint("node ", int(id))
}

// contentOf returns the value that holds the state of a node.
func contentOf(node sim.Node) reflect.Value {
	if t, isTapped := node.(*tapped); isTapped {
		node = t.node
	}
	return reflect.Indirect(reflect.ValueOf(node))
}
