package trial

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/sim"
)

// mixed is the sim.Config.Workload of a schedule in which a Service without a
// Command asks for Mixed, and own that of any other schedule from Search or Story.
const mixed, own = "trial.Mixed", "trial.Service"

func marked(c sim.Config) bool {
	return strings.HasPrefix(c.Workload, mixed) || strings.HasPrefix(c.Workload, own)
}

// Search looks for a run that violates a property or in which a server panics, and reports
// what its runs reached. Pass the Schedule of the Findings to Replay or Story. With
// Options.All, the Findings' Violations count the failures of each property, and each has
// its own Schedule. Service.Properties selects the properties. If Service.Command is nil,
// the clients use Mixed.
//
// With Options.Aim, explore.Search injects the Weather's crashes, pauses and cuts in most
// runs, and Service.Adjust does not see those faults. The clients' timing differs in these
// runs, and some clients start only after the faults have ended. A run ends at its first
// violation, so Service.Also is also called during the run, as by Now. A run may also end
// once the service has recovered. With Faulty servers, one run in nine ends at a limit on
// events, without a verdict on termination. Ten runs cover every common kind of run. After
// 200, they alternate with runs that aim at rare failures. Service.Tactics replace all of
// these kinds.
//
// Run compares the servers' logs at one moment, when a new leader's entry may still be in
// flight, so very short timeouts can cause a false alarm on termination there. An aimed search
// accepts any moment at which the logs are level.
//
// A service that sets Once keeps its own faults.
func Search(ctx context.Context, o explore.Options, s Service) (explore.Findings, error) {
	if err := s.validate(); err != nil {
		return explore.Findings{}, err
	}
	if s.Once != nil {
		return explore.Search(ctx, o, explore.System{Config: s.Once.Config, New: s.New, Properties: byProperty, Run: func(w *sim.World) error {
			return cmp.Or(w.Run(s.Once.Length).Err, unmet(s.judged(s.Once.verdicts(w))))
		}})
	}
	if err := s.validateTactics(o); err != nil {
		return explore.Findings{}, err
	}
	operations := s.Operations
	s, workload := s.searched()
	offered := slices.Clone(builtIn)
	s.offered = &offered
	s.longOutages = o.Rules.LongFaults
	system := explore.System{Crashes: s.Weather.Crashes, Pauses: s.Weather.Pauses, Cuts: s.Weather.Cuts, Most: s.Weather.Most, Calm: s.scale.calm(), Properties: byProperty}
	variants, first := []variant{storm}, max(o.First, 1)
	later := variants
	if len(s.Tactics) > 0 {
		variants = convert.All(s.Tactics, usersVariant)
		later = variants
	} else if o.Aim && s.Weather.strikes() > 0 {
		variants = s.portfolio(first)
		later = slices.Concat(variants, rare)
	}
	if o.Aim && s.Weather.strikes() > 0 { // their number decides when the search begins to follow new states
		system.Tactics = convert.All(variants, func(v variant) explore.Tactic { return v.Tactic })
	}
	var v variant // of the present run: explore.Search performs one after the other
	var current uint64
	system.Tactic = func(uint64) explore.Tactic { return v.Tactic }
	system.Config = func(seed uint64) sim.Config {
		if v = variants[(seed-first)%uint64(len(variants))]; seed-first >= commonRuns {
			v = later[(seed-first)%uint64(len(later))]
		}
		if o.Rules.MoreKinds {
			v = v.orFurther(seed-first, operations == 0, s.Weather.Cuts > 0)
		}
		v = s.scale.stretchVariant(v)
		s.Operations = cmp.Or(operations, v.operations, usualOperations)
		current, s.Command = seed, s.seeded(seed).Command
		c := v.config(&s, seed)
		s.pace, c.Workload = v.pace, v.mark(s.label(workload, seed))
		return c
	}
	system.New = s.node
	whole := map[uint64]bool{} // the failures whose runs were not cut short
	system.Run = func(w *sim.World) (err error) {
		m := monitor{judge: newJudge(s, w), length: v.length, invariant: o.Rules.Invariant}
		if o.Aim {
			err = m.run()
		} else {
			report, failure := m.finish(s.scale.calm())
			err = cmp.Or(failure, unmet(report.Verdicts))
		}
		if err != nil && !m.ended {
			whole[current] = true
		}
		return err
	}
	found, err := explore.Search(ctx, o, system)
	if len(found.Failures) > 0 && whole[found.Failures[0].Seed] {
		found.Schedule.Budget.Time = 0 // Replay knows when a whole run ends
	}
	for i, v := range found.Violations {
		if whole[v.First.Seed] {
			found.Violations[i].Schedule.Budget.Time = 0
		}
	}
	if err == nil && len(found.Failures) == 0 {
		err = s.validateProperties(offered)
	}
	return found, err
}

// validateTactics refuses tactics that would inject no faults.
func (s Service) validateTactics(o explore.Options) error {
	if len(s.Tactics) > 0 && (!o.Aim || s.filled().Weather.strikes() == 0) {
		return errors.New("trial: Service.Tactics would have no effect: set Options.Aim, and use a Weather with crashes, pauses or cuts")
	}
	if i := slices.IndexFunc(s.Tactics, neverStrikes); i >= 0 {
		return fmt.Errorf("trial: Service.Tactics[%d] would never strike: set After and Chance as well as Strikes", i)
	}
	return nil
}

func neverStrikes(t explore.Tactic) bool {
	return len(t.Strikes) > 0 && (t.After == 0 || t.Chance == 0)
}

// searched returns the service with the defaults of a search, and the sim.Config.Workload of its schedules.
func (s Service) searched() (Service, string) {
	if s.Command == nil && s.Workload == nil {
		s.Command = Mixed
		return s.filled(), mixed
	}
	return s.seeded(1).filled(), own
}

// of is the service with the clients of a schedule.
func (s Service) of(c sim.Config) Service {
	s = s.seeded(workloadSeed(c))
	if s.Command == nil && strings.HasPrefix(c.Workload, mixed) {
		s.Command = Mixed
	}
	if !marked(c) {
		return s.filled()
	}
	s.pace = paceOf(c.Workload)
	s.Operations = cmp.Or(s.Operations, s.pace.operations)
	s = s.filled()
	s.Clients = c.Clients
	return s
}

// NodesOf returns the function that makes the servers and clients of a schedule.
func (s Service) NodesOf(c sim.Config) func(sim.ID) sim.Node {
	s = s.of(c)
	return s.node
}
