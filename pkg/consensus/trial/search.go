package trial

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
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
// With Options.Aim, explore.Search places the Weather's crashes, pauses and cuts,
// so Adjust does not see them; and a run ends as soon as a violation is seen or
// nothing is owed any more. Service.Also is then asked during a run too, as by Now.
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
	if o.Aim {
		s.Weather.Crashes, s.Weather.Pauses, s.Weather.Cuts = 0, 0, 0
	}
	system.Config = func(seed uint64) sim.Config {
		c, _ := s.config(seed)
		return c
	}
	var early []bool // for each failure, whether its run was cut short
	system.Run = func(w *sim.World) (err error) {
		j, decided := newJudge(s, w), false
		if o.Aim {
			decided, err = j.hurry()
		}
		if !decided {
			report, failure := j.finish(Calm)
			err = cmp.Or(failure, unmet(report.Verdicts))
		}
		if err != nil {
			early = append(early, decided)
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

// hurry runs the storm until its verdict is known. If it is not decided, the run
// must be finished.
func (j *judge) hurry() (decided bool, err error) {
	const stride = 20 * time.Millisecond
	for look := 8 * stride; j.world.Now() < Calm+grace-stride && j.world.Run(stride).Err == nil; {
		j.follow()
		if err := unmet([]check.Verdict{j.agreement, j.validity, j.integrity}); err != nil {
			return true, err
		}
		if j.settled() {
			err := unmet(j.verdicts(Calm))
			return err != nil || j.service.Also == nil || unmet(j.service.Also(j.world)) == nil, err
		}
		if j.world.Now() > Calm && j.answered() {
			break
		}
		if j.world.Now() >= look { // the other checks start from the beginning, so ever more rarely
			look *= 3
			if v := violation(j.service.Now(j.world, plainly), ""); v != nil {
				return true, errors.New(v.String())
			}
		}
	}
	return false, nil
}

// settled says whether all is answered, and all servers are up and up to date.
func (j *judge) settled() bool {
	for id := range sim.ID(j.service.Servers) {
		if _, behind := j.progress(id); behind || !j.world.Up(id) {
			return false
		}
	}
	return j.answered()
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
