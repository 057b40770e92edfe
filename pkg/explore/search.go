package explore

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// System is what Search tries.
type System struct {
	// Config is the world of a seed, and New makes its nodes.
	Config func(seed uint64) sim.Config
	New    func(sim.ID) sim.Node
	// Run runs a world for as long as it takes, and says what went wrong.
	Run func(*sim.World) error
	// Crashes, Pauses and Cuts are how many of each a search that aims may add to
	// a run. They hit servers, and end before Calm.
	Crashes, Pauses, Cuts int
	Calm                  time.Duration
	// Most is how many servers these crashes may keep down at once. Zero: all.
	Most int
	// Tactics say where these faults go. Runs take them in turn. Nil: five that
	// suit most systems, with faults of up to a third of Calm.
	Tactics []Tactic
}

// Findings are the failures of a search, and what its runs have reached.
type Findings struct {
	Result
	// Schedule repeats the first failure, which its seed alone does not if the
	// search aimed. Its Budget.Time is when that run ended.
	Schedule sim.Config
	Reached  Reached
}

// String is the result, and below it what was reached.
func (f Findings) String() string {
	if len(f.Failures) == 0 {
		return fmt.Sprintf("%v\n%v", f.Result, f.Reached)
	}
	return fmt.Sprintf("%d of %d runs failed, the first with: %v\n%v", len(f.Failures), f.Runs, f.Failures[0].Err, f.Reached)
}

// Search performs runs of a system, and counts what they reach. With Options.Aim
// it adds faults right after a server has answered a client, output something new,
// changed its status or sent a message; System.Tactics say which. After
// the first few runs, it also adds one in each abstract state that is new.
//
// Search performs one run after the other, on one core, and the same
// Options give the same Findings. The error is that of an interruption, or says
// why the system cannot be run.
func Search(ctx context.Context, o Options, s System) (Findings, error) {
	if err := s.validate(o); err != nil {
		return Findings{}, err
	}
	if len(s.Tactics) == 0 {
		s.Tactics = usualTactics(s.Calm)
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
		if t := s.Tactics[f.Runs%len(s.Tactics)]; o.Aim && len(t.Strikes) > 0 && s.Crashes+s.Pauses+s.Cuts > 0 {
			novelty := f.Runs >= len(s.Tactics) // in the first runs, nearly every state is new
			a := &aimer{observer: run, striker: newStriker(&s, c.Nodes, seed), Tactic: t, novelty: novelty}
			w.Watch(a.see, append(counted[:], sim.EventSend)...)
		} else {
			w.Watch(func(e sim.Event) []sim.Fault { run.note(&e); return nil }, counted[:]...)
		}
		if err := try(func(uint64) error { return s.Run(w) }, seed); err != nil {
			if f.Failures = append(f.Failures, Failure{seed, err}); len(f.Failures) == 1 {
				f.Schedule = w.Schedule()
				f.Schedule.Budget.Time = max(w.Now(), 1)
			}
		}
		run.end(w.Now())
		if f.Runs++; o.Done != nil {
			o.Done(f.Runs, o.Runs)
		}
	}
	f.Reached = all.total()
	return f, ctx.Err()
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
		if min(t.Delay, t.Length, t.Rest) < 0 || !(t.Chance >= 0 && t.Chance <= 1) {
			return fmt.Errorf("explore: System.Tactics[%d] is out of range: give a Chance from 0 to 1, and times of 0 or more", i)
		}
	}
	return nil
}
