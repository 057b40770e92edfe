package trial

import (
	"slices"
	"sort"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Moment returns the virtual time at which the run with that seed first violates a
// property, or false if it never does. That is the earliest time at which stopping the run
// would give a violation. It is meant for safety properties, such as agreement, and not
// for liveness properties, such as termination.
//
// An unknown property is an error, unless Service.Also is set, because Also may report a
// property only when it is violated.
func Moment(s Service, seed uint64, property string) (time.Duration, bool, error) {
	s = s.seeded(seed).filled()
	whole, err := Run(s, seed)
	if err != nil {
		return 0, false, err
	}
	if err := s.validateProperty(property, whole.World); err != nil && s.Also == nil {
		return 0, false, err
	}
	outputs := whole.World.Outputs() // a verdict changes only with one of them
	i := sort.Search(len(outputs), func(i int) bool {
		if err != nil {
			return true
		}
		var violated bool
		violated, err = s.violates(seed, property, outputs[i].At)
		return violated
	})
	if err != nil || i == len(outputs) {
		return 0, false, err
	}
	return outputs[i].At, true, nil
}

// violates judges the run of that seed up to a moment.
func (s Service) violates(seed uint64, property string, until time.Duration) (bool, error) {
	verdicts, err := s.judgedAt(seed, until)
	return slices.ContainsFunc(verdicts, func(v check.Verdict) bool { return v.Property == property && v.Outcome == check.Violated }), err
}

func (s Service) judgedAt(seed uint64, until time.Duration) ([]check.Verdict, error) {
	if s.Once != nil {
		once := *s.Once
		once.Length = until
		report, err := once.perform(once.Config(seed), s.New)
		return report.Verdicts, err
	}
	c, calm := s.config(seed)
	w, err := sim.New(c, s.node)
	if err != nil {
		return nil, err
	}
	j := newJudge(s, w)
	if stop := w.Run(until); stop.Why == sim.Failed {
		return nil, stop.Err
	}
	verdicts := j.verdicts(calm)
	if s.Also != nil {
		verdicts = append(verdicts, s.Also(w)...)
	}
	return verdicts, nil
}
