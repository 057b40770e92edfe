package simtest

import "context"

// FindsFailure reports whether one of the default runs of a Spec fails. Unlike Search, it does
// not shrink that run, which would take most of a benchmark's time.
func FindsFailure(ctx context.Context, s Spec) (bool, error) {
	s.adapt(ctx)
	found, err := s.findFailure(ctx, s.newCoverage(), defaultRuns)
	return len(found.Failures) > 0, err
}
