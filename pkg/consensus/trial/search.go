package trial

import (
	"cmp"
	"context"
	"errors"
	"strings"

	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/sim"
)

// mixed is the sim.Config.Workload of a schedule in which a Service without a
// Command asks for Mixed, and own that of any other schedule from Search or Story.
const mixed, own = "trial.Mixed", "trial.Service"

// hurried ends the Workload of a schedule whose clients hardly think, and retry soon.
const hurried = ", hurried"

func marked(c sim.Config) bool {
	return strings.HasPrefix(c.Workload, mixed) || strings.HasPrefix(c.Workload, own)
}

// Search looks for a run in which a property does not hold or a server panics,
// and says what its runs have reached. Replay and Story take the Schedule of the
// Findings. Without a Service.Command the clients ask for Mixed.
//
// With Options.Aim, explore.Search places the Weather's crashes, pauses and cuts in
// most runs, and Adjust does not see those. Most of these runs have clients in a hurry.
// A run ends as soon as a violation is seen, and may end once the service has recovered.
// Service.Also is then asked during a run too, as by Now.
// A service that decides Once keeps its own faults.
func Search(ctx context.Context, o explore.Options, s Service) (explore.Findings, error) {
	if s.New == nil || s.Once == nil && s.Servers < 1 {
		return explore.Findings{}, errors.New("trial: the Service has no servers: set Servers and New")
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
	var plan monitor                                            // for the world that was configured last
	system.New = func(id sim.ID) sim.Node { return s.node(id) } // and so is s.hurried
	inTurn := func(variants ...variant) func(uint64) sim.Config {
		runs := 0
		return func(seed uint64) sim.Config {
			v := variants[runs%len(variants)]
			runs++
			plan, s.hurried = v.monitor(), v.hurried
			return v.config(s, seed, workload)
		}
	}
	if system.Config = inTurn(storm); o.Aim && system.Crashes+system.Pauses+system.Cuts > 0 {
		system.Config, system.Storm = inTurn(aimed...), inTurn(s.unaimed(max(o.First, 1))...)
	}
	var early []bool // for each failure, whether its run was cut short
	system.Run = func(w *sim.World) (err error) {
		m := plan
		if m.judge = newJudge(s, w); o.Aim {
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
		s.Clients, s.hurried = c.Clients, strings.HasSuffix(c.Workload, hurried)
	}
	return s
}
