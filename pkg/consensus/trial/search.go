package trial

import (
	"cmp"
	"context"
	"strings"

	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/internal/convert"
	"github.com/faultline-go/faultline/pkg/sim"
)

// mixed is the sim.Config.Workload of a schedule in which a Service without a
// Command asks for Mixed, and own that of any other schedule from Search or Story.
const mixed, own = "trial.Mixed", "trial.Service"

func marked(c sim.Config) bool {
	return strings.HasPrefix(c.Workload, mixed) || strings.HasPrefix(c.Workload, own)
}

// Search looks for a run in which a property does not hold or a server panics,
// and says what its runs have reached. Replay and Story take the Schedule of the
// Findings. Without a Service.Command the clients ask for Mixed.
//
// With Options.Aim, explore.Search places the Weather's crashes, pauses and cuts in
// most runs, and Adjust does not see those. In these runs the clients have other timing,
// and some begin only when it is calm. A run ends as soon as a violation is seen, so
// Service.Also is asked during a run too, as by Now. It may end once the service has
// recovered. With Faulty servers, one run in nine has a limit of events, at which it
// ends without a verdict on termination. Ten runs include every kind of run.
//
// A service that decides Once keeps its own faults.
func Search(ctx context.Context, o explore.Options, s Service) (explore.Findings, error) {
	if err := s.validate(); err != nil {
		return explore.Findings{}, err
	}
	if s.Once != nil {
		return explore.Search(ctx, o, explore.System{Config: s.Once.Config, New: s.New, Run: func(w *sim.World) error {
			return cmp.Or(w.Run(s.Once.Length).Err, unmet(s.Once.verdicts(w)))
		}})
	}
	workload := own
	if s.Command == nil {
		s.Command, workload = Mixed, mixed
	}
	s = s.filled()
	system := explore.System{Crashes: s.Weather.Crashes, Pauses: s.Weather.Pauses, Cuts: s.Weather.Cuts, Most: s.Weather.Most, Calm: Calm}
	variants, first := []variant{storm}, max(o.First, 1)
	if w := s.Weather; o.Aim && w.Crashes+w.Pauses+w.Cuts > 0 {
		variants = s.portfolio(first)
	}
	system.Tactics = convert.All(variants, func(v variant) explore.Tactic { return v.Tactic })
	var v variant // of the present run: explore.Search performs one after the other
	system.Config = func(seed uint64) sim.Config {
		v = variants[(seed-first)%uint64(len(variants))]
		c := v.config(&s, seed)
		s.pace, c.Workload = v.pace, v.mark(workload)
		return c
	}
	system.New = s.node
	var early []bool // for each failure, whether its run was cut short
	system.Run = func(w *sim.World) (err error) {
		m := monitor{judge: newJudge(s, w), length: v.length}
		if o.Aim {
			err = m.run()
		} else {
			report, failure := m.finish(Calm)
			err = cmp.Or(failure, unmet(report.Verdicts))
		}
		if err != nil {
			early = append(early, m.ended)
		}
		return err
	}
	found, err := explore.Search(ctx, o, system)
	if len(early) > 0 && !early[0] {
		found.Schedule.Budget.Time = 0 // Replay knows when a whole run ends
	}
	return found, err
}

// of is the service with the clients of a schedule.
func (s Service) of(c sim.Config) Service {
	if s.Command == nil && strings.HasPrefix(c.Workload, mixed) {
		s.Command = Mixed
	}
	if s = s.filled(); marked(c) {
		s.Clients, s.pace = c.Clients, paceOf(c.Workload)
	}
	return s
}
