//go:build unix

package exercise

import (
	"syscall"
	"time"
)

// processorTime returns the time for which this program has run. Waiting on a busy machine does not count.
func processorTime() time.Duration {
	var usage syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &usage) // it fails only for invalid arguments
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}
