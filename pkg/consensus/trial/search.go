package trial

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/sim"
)

// mixed is the sim.Config.Workload of a schedule in which a Service without a
// Command asks for Mixed, and own that of any other schedule from Search or Story.
const mixed, own = "trial.Mixed", "trial.Service"

func marked(c sim.Config) bool { return c.Workload == mixed || c.Workload == own }

// Search looks for a run in which a property does not hold or a server panics,
// and says what its runs have reached. Replay and Story take the Schedule of the
// Findings. Without a Service.Command the clients ask for Mixed.
//
// With Options.Aim, explore.Search places the Weather's crashes, pauses and cuts in
// most runs, and Adjust does not see those. A run ends as soon as a violation is seen,
// and may end once the service has recovered. Service.Also is then asked during a run
// too, as by Now.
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
	system := explore.System{New: s.node, Crashes: s.Weather.Crashes, Pauses: s.Weather.Pauses, Cuts: s.Weather.Cuts, Most: s.Weather.Most, Calm: Calm}
	var plan monitor // for the world that was configured last
	system.Config = func(seed uint64) sim.Config {
		plan = monitor{least: Calm, horizon: Calm + grace + settling}
		c, _ := s.config(seed)
		return c
	}
	if o.Aim {
		system.Storm, system.Config = system.Config, func(seed uint64) (c sim.Config) {
			c, plan = s.aimed(seed)
			return c
		}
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
	if len(early) > 0 {
		if found.Schedule.Workload = workload; !early[0] {
			found.Schedule.Budget.Time = 0 // Replay knows when a whole run ends
		}
	}
	return found, err
}

// aimed is a world without the faults that explore.Search places, and when its run
// may end. Some lose no messages, so that much gets done between two faults.
func (s Service) aimed(seed uint64) (sim.Config, monitor) {
	s.Weather.Crashes, s.Weather.Pauses, s.Weather.Cuts = 0, 0, 0
	if seed%3 == 0 {
		s.Weather.Loss = 0
	}
	c, _ := s.config(seed)
	return c, monitor{horizon: Calm / time.Duration(1+seed%5)}
}

// of is the service with the clients of a schedule.
func (s Service) of(c sim.Config) Service {
	if s.Command == nil && c.Workload == mixed {
		s.Command = Mixed
	}
	if s = s.filled(); marked(c) {
		s.Clients = c.Clients
	}
	return s
}
