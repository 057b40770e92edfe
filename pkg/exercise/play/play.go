// Package play judges runs in which some processes are a student's and the others
// say lines that were written for them. A [Scenario] is a check; its Play directs
// one run on a [Stage], and returns what went wrong. A [Rule] judges the runs of
// several checks.
package play

import (
	"fmt"
	"maps"
	"math"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Scenario is a check, and the play that judges one run of it.
type Scenario struct {
	Name   string
	Points int
	Expect string // in one sentence
	// Play sets the stage, opens it, and looks at what happens. It returns nil
	// if all is well.
	Play func(*Stage) *Problem
}

// Problem is what went wrong, and when.
type Problem struct {
	At            time.Duration
	Kind, Message string          // Kind is the Symptom of exercise.Outcome
	Cause         *exercise.Cause // see Blame

	broken Rule // the zero value, unless a rule has found the problem
}

// Wrong makes a problem; the message is one sentence, followed by any values that differ.
func Wrong(at time.Duration, kind, format string, args ...any) *Problem {
	return &Problem{At: at, Kind: kind, Message: fmt.Sprintf(format, args...)}
}

// LastStep is a step for [Problem.Blame]. It stands for a process's last event before the failure.
const LastStep uint64 = math.MaxUint64

// Blame names the process at fault, and the step in which it went wrong or should have acted.
// The debugger opens there. Blame returns p, which may be nil.
func (p *Problem) Blame(process sim.ID, step uint64) *Problem {
	if p != nil {
		p.Cause = &exercise.Cause{Process: process, Step: step}
	}
	return p
}

// Repertoire is all scenarios of an exercise.
type Repertoire struct {
	Config    sim.Config // of every run, but for its Seed and Record
	Runs      int        // of each check
	Scenarios []Scenario // in the order of the steps
	Rules     []Rule
}

// Checks are the scenarios as an exercise's checks.
func (r Repertoire) Checks() []exercise.Check {
	list := make([]exercise.Check, len(r.Scenarios))
	for i, s := range r.Scenarios {
		rules := r.rulesOf(i)
		list[i] = exercise.Check{Name: s.Name, Points: s.Points, Expect: s.Expect, Runs: r.Runs,
			Run: func(sub exercise.Submission, seed uint64, _ bool) exercise.Outcome {
				return r.perform(i, rules, seed, sub.Nodes)
			}}
	}
	return list
}

// perform plays scenario i. The run is always recorded: plays read what the
// processes send.
func (r Repertoire) perform(i int, rules []Rule, seed uint64, nodes exercise.Nodes) exercise.Outcome {
	s := &Stage{Config: r.Config, Rand: sim.NewRand(seed<<8 | uint64(i)), Nodes: exercise.Nodes{}, rules: rules}
	maps.Copy(s.Nodes, nodes)
	s.Config.Seed, s.Config.Record = seed, sim.Everything
	s.Student = sim.ID(seed % uint64(s.Config.Nodes))
	s.Problem = r.Scenarios[i].Play(s)
	s.ApplyRules()
	if broken := s.Trial.Broken(); broken != nil {
		return *broken
	}
	p := s.Problem
	if p == nil {
		return exercise.Outcome{Passed: true}
	}
	return exercise.Outcome{Message: p.Message, Expected: p.broken.Says, ExpectedSince: p.broken.From,
		Symptom: p.Kind, At: p.At, Cause: p.Cause, Trace: exercise.Before(s.Trace(), p.At)}
}
