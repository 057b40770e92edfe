package show

import (
	"errors"
	"fmt"
	"strings"
	"time"
)

// These phrases are part of the format of a stored trace, and must not change.
const (
	ForgedAs      = "forged as "
	ClockStepped  = "step clock %d by %v"
	ClockRate     = "clock %d at %d ppb"
	ClockAdjusted = "adjusted by %v over %v"
)

// RunError is why a world has failed, and when.
type RunError struct {
	Cause error
	Seed  uint64
	At    time.Duration
	Event uint64
}

func (e *RunError) Error() string {
	return fmt.Sprintf("%v (seed %d, %v, event %d)", e.Cause, e.Seed, e.At, e.Event)
}

// Unwrap returns the cause.
func (e *RunError) Unwrap() error { return e.Cause }

// WithoutSeed returns the text of an error, but not the seed of a RunError in it.
func WithoutSeed(err error) string {
	return reworded(err, func(e *RunError) string { return fmt.Sprintf("%v (%v, event %d)", e.Cause, e.At, e.Event) })
}

// WithoutRun returns the text of an error, with only the cause of a RunError in it.
func WithoutRun(err error) string {
	return reworded(err, func(e *RunError) string { return e.Cause.Error() })
}

func reworded(err error, text func(*RunError) string) string {
	if e, ok := errors.AsType[*RunError](err); ok {
		return strings.Replace(err.Error(), e.Error(), text(e), 1)
	}
	return err.Error()
}
