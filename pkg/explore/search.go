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
	// Run runs a world to its end, and returns an error if something went wrong.
	Run func(*sim.World) error
	// Crashes, Pauses and Cuts limit how many faults of each kind a search with Options.Aim
	// adds to a run. The faults affect only servers, and end before Calm. If Config.Link
	// reorders messages, the search may also Hold messages back, up to Crashes + Cuts times.
	Crashes, Pauses, Cuts int
	Calm                  time.Duration
	// Most limits how many servers these crashes keep down at the same time. Zero means no
	// limit.
	Most int
	// Tactics decide when and where the faults are injected. The runs use them in rotation. If
	// Tactics is nil, Search uses five that suit most systems, with faults that last up to a
	// third of Calm. After 200 runs it adds two more for rare failures.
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
}

// String returns the result, followed by a summary of what the runs reached. If several
// properties failed, it includes a line for each.
func (f Findings) String() string {
	if len(f.Failures) == 0 {
		return fmt.Sprintf("%v\n%v", f.Result, f.Reached)
	}
	text := fmt.Sprintf("%d of %d runs failed, the first with: %v\n", len(f.Failures), f.Runs, f.Failures[0].Err)
	for _, v := range f.Violations {
		if len(f.Violations) > 1 && len(f.Failures) > 1 {
			text += fmt.Sprintf("%s failed in %d of them, first with: %v\n", v.Property, v.Runs, v.First.Err)
		}
	}
	return text + f.Reached.String()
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
// With Options.Aim, it injects faults right after a server has answered a client, made a
// new output, changed its status or sent a message, as System.Tactics specify. After the
// first few runs, it also injects a fault whenever a run reaches a new abstract state.
//
// Search uses one core, and the same Options give the same Findings. It returns an error
// if it is interrupted, or if the system cannot be run.
func Search(ctx context.Context, o Options, s System) (Findings, error) {
	if err := s.validate(o); err != nil {
		return Findings{}, err
	}
	later := s.Tactics
	if len(s.Tactics) == 0 {
		s.Tactics = usualTactics(s.Calm)
		later = slices.Concat(s.Tactics, rareTactics(s.Calm))
	}
	f, all := Findings{}, newCoverage()
	for f.Runs < o.Runs && ctx.Err() == nil && (o.All || len(f.Failures) == 0) {
		seed := max(o.First, 1) + uint64(f.Runs)
		c := s.Config(seed)
		w, err := sim.New(c, s.New)
		if err != nil {
			return f, err
		}
		run := newObserver(&all, c.Nodes)
		t := s.Tactics[f.Runs%len(s.Tactics)]
		if s.Tactic != nil {
			t = s.Tactic(seed)
		} else if f.Runs >= commonRuns {
			t = later[f.Runs%len(later)]
		}
		if err := t.validate(); err != nil {
			return f, fmt.Errorf("explore: the Tactic of seed %d %w", seed, err)
		}
		if o.Aim && len(t.Strikes) > 0 && s.Crashes+s.Pauses+s.Cuts > 0 {
			novelty := f.Runs >= len(s.Tactics) // in the first runs, nearly every state is new
			a := &aimer{observer: run, striker: newStriker(&s, &c, seed), Tactic: t, novelty: novelty, sent: map[kindSent]bool{}}
			w.Watch(a.see, append(counted[:], sim.EventSend)...)
		} else {
			w.Watch(func(e sim.Event) []sim.Fault { run.note(&e); return nil }, counted[:]...)
		}
		if err := try(func(uint64) error { return cmp.Or(s.Run(w), failureOf(w)) }, seed); err != nil {
			f.add(&s, w, Failure{seed, err})
		}
		run.end(w.Now())
		if f.Runs++; o.Done != nil {
			o.Done(f.Runs, o.Runs)
		}
	}
	f.Reached = all.total()
	return f, ctx.Err()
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
