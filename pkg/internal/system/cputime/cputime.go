//go:build unix

// Package cputime reads processor time, which does not count waiting on a busy machine.
package cputime

import (
	"syscall"
	"time"
)

// Self returns the processor time of this process.
func Self() time.Duration { return used(syscall.RUSAGE_SELF) }

// Children returns the processor time of the children for which this process has waited.
func Children() time.Duration { return used(syscall.RUSAGE_CHILDREN) }

func used(who int) time.Duration {
	var usage syscall.Rusage
	_ = syscall.Getrusage(who, &usage) // it fails only for an unknown who
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}
