package trial

import (
	"context"
	"time"

	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/internal/library/restrict"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Package simtest needs some functions that are not part of this package's API.
func init() {
	restrict.TrialNodes = nodesOf
	restrict.TrialStates = states
	restrict.TrialStretch = func(s *Service, faults, waits time.Duration) { s.scale = timescale{faults, waits} }
}

func nodesOf(s Service, c sim.Config) func(sim.ID) sim.Node {
	s = s.of(c)
	return s.node
}

func states(ctx context.Context, s Service, b Bounds, adjust func(*explore.Space)) (explore.Verdict, error) {
	if err := s.validate(); err != nil {
		return explore.Verdict{}, err
	}
	s, workload := s.searched()
	v, err := s.searchWithin(s.confine(ctx), b, adjust)
	v.Schedule.Workload = s.label(workload, 1)
	return v, err
}
