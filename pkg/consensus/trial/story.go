package trial

import (
	"cmp"
	"errors"
	"fmt"
	"strings"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Story returns a short run that violates the same property as the run of a schedule; see
// explore.Story. If property is empty, it uses the first one that the run violates. The
// Report's World has the trace, which uses the same process names as the verdict, and a
// Schedule for Replay.
//
// If a server panics in the original run, the short run also leads to a panic, which is
// returned as the error. Otherwise, Story returns an error if the service is not checked
// for the property.
//
// A liveness property (see Awaited) fails only at the end of a run, so such a run keeps
// its length, and only clients and faults are removed. Any other property of Service.Also
// must be checkable at every moment.
func Story(s Service, c sim.Config, property string) (Report, error) {
	whole, failure := Replay(s, c)
	if whole.World == nil {
		return whole, failure
	}
	v := violation(whole.Verdicts, property)
	if v == nil && failure == nil {
		if err := s.of(c).validateProperty(property, whole.World); property != "" && err != nil {
			return whole, err
		}
		return whole, fmt.Errorf("trial: this run does not violate %s: give Story the schedule of a failure; Findings.Violations has one for each property", cmp.Or(property, "any property"))
	}
	if s = s.of(c); !marked(c) {
		c.Workload = s.label(own, workloadSeed(c))
	}
	c.Names = names(c, v != nil && strings.Contains(strings.ToLower(v.Reason), "process "))
	if v != nil && violation(s.Now(whole.World, plainly), v.Property) == nil {
		c = s.shrinkWait(c, v.Property)
	} else {
		c.Budget.Time = max(whole.World.Now(), 1)
		var err error
		c, err = explore.Story(c, s.Node, func(w *sim.World) error {
			if v != nil && s.breaks(w, v.Property) {
				return errViolated
			}
			return nil
		})
		if err != nil {
			return whole, err
		}
	}
	c.Record = sim.Everything
	return Replay(s, c)
}

var errViolated = errors.New("violated")

// violation is the first verdict that violates the property; empty: any.
func violation(verdicts []check.Verdict, property string) *check.Verdict {
	for i, v := range verdicts {
		if v.Outcome == check.Violated && (property == "" || v.Property == property) {
			return &verdicts[i]
		}
	}
	return nil
}

// breaks says whether the world violates the property as it stands. The logs are
// judged alone where that is enough, since the other checks cost more.
func (s Service) breaks(w *sim.World, property string) bool {
	if s.Once == nil && s.Also == nil && property != "linearizability" {
		j := newJudge(s, w)
		j.follow()
		return violation([]check.Verdict{j.agreement, j.validity, j.integrity}, property) != nil
	}
	return violation(s.Now(w, plainly), property) != nil
}

// names are what verdicts call the processes.
func names(c sim.Config, processes bool) (list []string) {
	for id := range c.Nodes + c.Clients {
		kind := "server"
		if id >= c.Nodes {
			kind = "client"
		} else if processes {
			kind = "process"
		}
		list = append(list, fmt.Sprint(kind, " ", id))
	}
	return list
}

// cutShort performs a run up to its Budget.Time, and judges it as it stands.
func (s Service) cutShort(c sim.Config) (Report, error) {
	w, err := sim.New(c, s.Node)
	if err != nil {
		return Report{}, err
	}
	report := Report{Seed: c.Seed, World: w}
	if stop := w.Run(c.Budget.Time); stop.Why == sim.Failed {
		return report, stop.Err
	}
	report.Verdicts, report.Ended = s.Now(w, plainly), w.Now()
	if s.Once == nil {
		j := newJudge(s, w)
		j.follow()
		report.Decided = j.highest
	} else if len(w.Outputs()) > 0 {
		report.Decided = 1
	}
	return report, nil
}
