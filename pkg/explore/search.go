package explore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// System describes the system that Search tests.
type System struct {
	// Config returns the world's configuration for a seed, and New creates its nodes.
	Config func(seed uint64) sim.Config
	New    func(sim.ID) sim.Node
	// Run runs a world to its end, and returns an error if something went wrong. The nodes have
	// already started, as they have in the first state of an exhaustive search. A node's panic
	// fails the run even if Run ignores it.
	Run func(*sim.World) error
	// Crashes, Pauses and Cuts limit how many faults of each kind a search
	// adds to a run. The faults affect only servers, and end before Calm. If Config.Link
	// reorders messages, the search may also Hold messages back, up to Crashes + Cuts times.
	Crashes, Pauses, Cuts int
	Calm                  time.Duration
	// Most limits how many servers these crashes keep down at the same time. Zero means no
	// limit.
	Most int
	// Tactics decide when and where the faults are injected. The runs use them in rotation. If
	// Tactics is nil, Search uses five that suit most systems, with faults that last up to a
	// third of Calm. After 200 runs it adds two more for rare failures. It then also delays the
	// first strike in half of the runs, and gives every third run faults at random times.
	Tactics []Tactic
	// Tactic, if not nil, is used instead of Tactics, and returns the tactic for a seed.
	Tactic func(seed uint64) Tactic
	// Properties, if not nil, splits an error from Run by violated property, so that the
	// Findings count each property separately.
	Properties func(failure error) map[string]error
}

// Violation counts the runs of a search that violated one property.
type Violation struct {
	Property string
	Runs     int
	// First is the first such run, with only this property's error. Schedule replays it.
	First    Failure
	Schedule sim.Config
}

// Findings holds the failures that a search found, and a summary of what its runs reached.
type Findings struct {
	Result
	// Schedule replays the first failure. With Options.Aim, the seed alone is not enough for
	// that. Its Budget.Time is the time at which that run ended.
	Schedule sim.Config
	Reached  Reached
	// Violations count the failures by property, if the System has Properties. They are in
	// the order of their first failures.
	Violations []Violation

	unused string // a line for each setting without an effect
}

// String returns the result, followed by a summary of what the runs reached. If several
// properties failed, it includes a line for each.
func (f Findings) String() string {
	if len(f.Failures) == 0 {
		return fmt.Sprintf("%v\n%v%s", f.Result, f.Reached, f.unused)
	}
	text := fmt.Sprintf("%d of %d runs failed, the first with: %v\n", len(f.Failures), f.Runs, f.describe(f.Failures[0]))
	for _, v := range f.Violations {
		if len(f.Violations) > 1 && len(f.Failures) > 1 {
			text += fmt.Sprintf("%s failed in %d of them, first with: %v\n", v.Property, v.Runs, f.describe(v.First))
		}
	}
	return text + f.Reached.String() + f.unused
}

// add notes the failure of a run.
func (f *Findings) add(s *System, w *sim.World, failure Failure) {
	schedule := func() sim.Config {
		c := w.Schedule()
		c.Budget.Time = max(w.Now(), 1)
		return c
	}
	if f.Failures = append(f.Failures, failure); len(f.Failures) == 1 {
		f.Schedule = schedule()
	}
	if s.Properties == nil {
		return
	}
	parts := s.Properties(failure.Err)
	for _, property := range slices.Sorted(maps.Keys(parts)) {
		if i := slices.IndexFunc(f.Violations, func(v Violation) bool { return v.Property == property }); i >= 0 {
			f.Violations[i].Runs++
		} else {
			f.Violations = append(f.Violations, Violation{property, 1, Failure{failure.Seed, parts[property]}, schedule()})
		}
	}
}

// Search runs a system many times, looks for failures, and records what the runs reach.
//
// Without Options.Aim, it injects the System's faults at random times. With it, it injects
// them right after a server has answered a client, made a
// new output, changed its status or sent a message, as System.Tactics specify. After the
// first few runs, it also injects a fault whenever a run reaches a new abstract state.
//
// Search uses one core, and the same Options give the same Findings. It returns an error
// if it is interrupted, or if the system cannot be run.
//
// To test a protocol, start with package simtest, which calls Search and shrinks what fails.
func Search(ctx context.Context, o Options, s System) (Findings, error) {
	if err := s.validate(o); err != nil {
		return Findings{}, err
	}
	f := Findings{Result: Result{aimed: o.Aim}, unused: s.unused(o)}
	search := &searcher{System: s, aims: o.Aim, rules: o.Rules, all: newCoverage()}
	first := max(o.First, 1)
	if search.rules.Ahead != nil {
		search.runAhead(first)
		return f, nil
	}
	for f.Runs < o.Runs && ctx.Err() == nil && (o.All || len(f.Failures) == 0) {
		if err := search.addRun(&f, first+uint64(f.Runs)); err != nil {
			return f, err
		}
		if f.Runs++; o.Done != nil {
			o.Done(f.Runs, o.Runs)
		}
	}
	f.Reached = search.all.total()
	return f, ctx.Err()
}

// searcher makes the runs of a Search.
type searcher struct {
	System
	aims  bool
	rules Rules
	all   coverage
}

// addRun makes the next run unless the rules skip it, and adds its failure to the findings.
func (s *searcher) addRun(f *Findings, seed uint64) error {
	if s.rules.Skip != nil && s.rules.Skip(f.Runs, s.all.states) {
		return nil
	}
	w, failure, err := s.run(f.Runs, seed)
	switch {
	case err != nil:
		return err
	case failure != nil:
		f.add(&s.System, w, Failure{seed, failure})
	case s.rules.Passed != nil:
		return s.rules.Passed(w, f.Runs)
	}
	return nil
}

// runAhead makes the runs of Rules.Ahead.
func (s *searcher) runAhead(first uint64) {
	for n := range s.rules.Ahead {
		s.all = newCoverage()
		if w, failure, err := s.run(n, first+uint64(n)); failure == nil && err == nil {
			states, r := slices.Collect(maps.Keys(s.all.states)), s.all.reached
			s.rules.PassedAhead(w, n, Reach{States: states, Answered: r.Answered, Faults: r.Faults})
		}
	}
}

var errNotAhead = errors.New("explore: a run with Tactic.Then depends on the messages of earlier runs")

// tactic returns the tactic of the n-th run, counted from 0, and whether that run has faults at
// random times instead.
func (s *searcher) tactic(n int, seed uint64) (t Tactic, plain bool) {
	switch {
	case s.Tactic != nil:
		return s.Tactic(seed), false
	case !s.aims:
		return Tactic{}, true
	case len(s.Tactics) > 0:
		return s.Tactics[n%len(s.Tactics)], false
	case n%plainEvery == 0:
		return Tactic{}, true
	}
	tactics := usualTactics(s.Calm)
	if n >= commonRuns {
		tactics = append(tactics, rareTactics(s.Calm)...)
	}
	t = tactics[n%len(tactics)]
	if s.varies(n) && n%outputsEvery == 1 && t.After&OnOutput != 0 {
		t.After = OnOutput
	}
	return t, false
}

// run makes the n-th run. The error is not nil if the system cannot be run.
func (s *searcher) run(n int, seed uint64) (w *sim.World, failure, err error) {
	c := s.Config(seed)
	if s.rules.Adjust != nil {
		s.rules.Adjust(&c, seed)
	}
	t, plain := s.tactic(n, seed)
	if err := t.validate(); err != nil {
		return nil, nil, fmt.Errorf("explore: the Tactic of seed %d %w", seed, err)
	}
	isAhead := s.rules.Ahead != nil
	if isAhead && len(t.Then) > 0 {
		return nil, nil, errNotAhead
	}
	injects := s.Crashes+s.Pauses+s.Cuts > 0 && c.Nodes > 0
	k := newStriker(&s.System, &c, seed, s.rules)
	k.long = s.rules.LongFaults && n%longEvery >= longEvery-2
	k.majority = s.varies(n) && n%halvesEvery != 0
	if injects && plain {
		c.Faults = slices.Concat(c.Faults, k.scatter())
	}
	if w, err = sim.New(c, s.New); err != nil {
		return nil, nil, err
	}
	run := newObserver(&s.all, c.Nodes)
	see, kinds := func(e sim.Event) []sim.Fault { run.note(&e); return nil }, append(counted[:], sim.EventPause)
	if injects && s.aims && len(t.Strikes) > 0 {
		a := &aimer{observer: run, striker: k, Tactic: t, sent: map[kindSent]bool{}}
		a.novelty = !isAhead && n >= cmp.Or(len(s.Tactics), usualRuns) // in the first runs, nearly every state is new
		if s.Tactic == nil && len(s.Tactics) == 0 && a.rand.Bool(0.5) {
			a.first = a.moment()
		}
		see, kinds = a.see, append(kinds, sim.EventSend)
	}
	pauses := 0
	w.Watch(func(e sim.Event) []sim.Fault {
		if e.Kind != sim.EventPause {
			return see(e)
		}
		pauses++
		return nil
	}, kinds...)
	failure = try(func(uint64) error {
		startAll(w, c.Nodes+c.Clients)
		return cmp.Or(s.Run(w), failureOf(w))
	}, seed)
	run.end(w.Now())
	s.all.reached.count(&s.System, &c, w, pauses)
	return w, failure, nil
}

// startAll lets the processes start. It lets no time pass, so one that is paused stays as it is.
func startAll(w *sim.World, processes int) {
	next := sim.ID(0)
	w.RunWithin(0, func(w *sim.World) bool {
		for int(next) < processes && w.Started(next) == w.Up(next) {
			next++
		}
		return int(next) == processes
	})
}

// failureOf returns a node's panic or misuse, which System.Run may have overlooked. It takes no step.
func failureOf(w *sim.World) error {
	if stop := w.RunUntil(func(*sim.World) bool { return true }); stop.Why == sim.Failed {
		return stop.Err
	}
	return nil
}

func (s System) validate(o Options) error {
	switch {
	case o.Runs < 1:
		return fmt.Errorf("explore: Options.Runs is %d: say how many runs to try", o.Runs)
	case s.Config == nil || s.New == nil || s.Run == nil:
		return errors.New("explore: the System lacks Config, New or Run: give all three")
	case min(s.Crashes, s.Pauses, s.Cuts, s.Most) < 0:
		return errors.New("explore: one of System.Crashes, Pauses, Cuts and Most is negative: give 0 or more")
	case s.Crashes+s.Pauses+s.Cuts > 0 && s.Calm <= 0:
		return fmt.Errorf("explore: System.Calm is %v: say by when all faults must be over", s.Calm)
	}
	for i, t := range s.Tactics {
		if err := t.validate(); err != nil {
			return fmt.Errorf("explore: System.Tactics[%d] %w", i, err)
		}
	}
	return nil
}

func (t Tactic) validate() error {
	if min(t.Delay, t.Length, t.Rest) < 0 || !(t.Chance >= 0 && t.Chance <= 1) {
		return errors.New("is out of range: give a Chance from 0 to 1, and times of 0 or more")
	}
	return nil
}
