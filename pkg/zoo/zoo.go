// Package zoo collects mutants: protocols with a known mistake built in. Each has a
// story, the property that it breaks, and a seed that shows the failure. The checks
// catch every mutant, which is our evidence that they work. Start with [All].
package zoo

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/internal/text/wording"
)

// Mutant is a protocol with a known mistake built in.
type Mutant struct {
	Name     string        // lower case, with dashes
	Protocol string        // the protocol that has the mistake
	Story    string        // a few sentences: the mistake, and its consequences
	Property string        // the name of the check that it fails
	Seed     uint64        // the lowest seed, from 1, with which Service fails and Right passes
	Service  trial.Service // with the mistake
	Right    trial.Service // the same, without it
}

// Own holds the mutants that a program has passed to cli.MainWith, while that runs.
var Own []Mutant

// All lists the mutants, protocol by protocol, and then those in [Own].
func All() []Mutant {
	var all []Mutant
	for _, group := range groups {
		all = append(all, group()...)
	}
	return append(all, Own...)
}

// Caught performs the mutant's run, and returns the verdict on the property that it
// breaks. It returns an error if the run does not show the mistake.
func (m Mutant) Caught() (trial.Report, check.Verdict, error) {
	report, err := trial.Run(m.Service, m.Seed)
	if err != nil {
		return report, check.Verdict{}, err
	}
	v, found := m.violation(report)
	if !found {
		return report, v, fmt.Errorf("%s: seed %d does not violate %s", m.Name, m.Seed, m.Property)
	}
	return report, v, nil
}

func (m Mutant) violation(r trial.Report) (check.Verdict, bool) {
	for _, v := range r.Verdicts {
		if v.Property == m.Property && v.Outcome == check.Violated {
			return v, true
		}
	}
	return check.Verdict{}, false
}

// Hunt looks for the lowest seed that shows the mistake and with which the correct
// protocol passes. It returns an error if it is interrupted or finds no such seed.
func (m Mutant) Hunt(ctx context.Context, runs int) (uint64, error) {
	result, err := explore.Seeds(ctx, explore.Options{Runs: runs}, func(seed uint64) error {
		m := m
		m.Seed = seed
		if _, _, err := m.Caught(); err != nil {
			return nil
		}
		if right, err := trial.Run(m.Right, seed); err != nil || right.Err() != nil {
			return nil
		}
		return fmt.Errorf("caught")
	})
	if err == nil && len(result.Failures) == 0 {
		err = fmt.Errorf("%s: none of the seeds 1 to %d violates %s", m.Name, runs, m.Property)
	}
	if err != nil {
		return 0, err
	}
	return result.Failures[0].Seed, nil
}

// FullName is the mutant's protocol and name, "raft/vote-not-persisted":
// several protocols may have a mutant of the same name.
func (m Mutant) FullName() string { return m.Protocol + "/" + m.Name }

// Find returns the mutant with that name, given with or without its protocol. If the
// name is unknown or ambiguous, the error lists the choices.
func Find(name string) (Mutant, error) {
	var meant []Mutant
	var near []string
	for _, m := range All() {
		if name == m.FullName() || name == m.Name {
			meant = append(meant, m)
		}
		if name != "" && strings.Contains(m.FullName(), strings.ToLower(name)) {
			near = append(near, m.FullName())
		}
	}
	switch {
	case len(meant) == 1:
		return meant[0], nil
	case len(meant) > 1:
		return Mutant{}, &wording.Choice{Problem: fmt.Sprintf("there are %d mutants called %s", len(meant), name), Names: convert.All(meant, Mutant.FullName)}
	case len(near) > 0:
		return Mutant{}, &wording.Choice{Problem: fmt.Sprintf("there is no mutant %q", name), Names: near}
	}
	return Mutant{}, fmt.Errorf("there is no mutant %q: `go run . zoo` lists them", name)
}

// When returns the virtual time at which the mutant's run first violates the
// property. For a liveness property it returns the time at which the run ended.
func (m Mutant) When() (time.Duration, error) {
	report, _, err := m.Caught()
	if err != nil || trial.Awaited(m.Property) {
		return report.Ended, err
	}
	at, found, err := trial.Moment(m.Service, m.Seed, m.Property)
	if !found {
		at = report.Ended
	}
	return at, err
}
