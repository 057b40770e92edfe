// Package watchdog limits the memory and processor time of processes on Linux and macOS.
//
// The system's resource limits are not enough. macOS has none for memory, and at its limit of
// processor time it only sends a signal that Go programs ignore. A watchdog therefore samples
// each process and kills the one that exceeds a limit. Only the sampling differs between the
// systems. Resource limits are set as well where they work, because they act immediately, and
// still hold when the process that watches has died.
package watchdog

import (
	"cmp"
	"errors"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/system/process"
)

// Usage is what a process has used.
type Usage struct {
	Memory   int64         // bytes now, including swapped or compressed pages but not mapped files
	Time     time.Duration // processor time of all its threads
	Children time.Duration // processor time of the children that it has waited for
}

// Limits apply to each process separately. A limit of zero does not apply.
type Limits struct {
	Memory    int64         // bytes
	Time      time.Duration // for Usage.Time
	TotalTime time.Duration // for the sum of Usage.Time and Usage.Children
}

// The reasons for which a process is killed.
var (
	ErrMemory = errors.New("the process has exceeded its memory limit")
	ErrTime   = errors.New("the process has exceeded its limit of processor time")
)

// interval is the time between samples. A process can exceed a limit by what it uses in that time.
const interval = 100 * time.Millisecond

// Check returns ErrMemory or ErrTime if the usage exceeds a limit.
func (l Limits) Check(u Usage) error {
	switch {
	case l.Memory > 0 && u.Memory > l.Memory:
		return ErrMemory
	case l.Time > 0 && u.Time > l.Time, l.TotalTime > 0 && u.Time+u.Children > l.TotalTime:
		return ErrTime
	}
	return nil
}

// Watch kills the process, or any of its descendants, if it exceeds a limit. Call stop once, as
// soon as the process has ended. It returns the reason for the first kill, or nil.
func (l Limits) Watch(pid int) (stop func() error) {
	return l.watch(func() int { return pid })
}

// WatchFile is Watch for a process that will write a line with its ID to a file.
func (l Limits) WatchFile(path string) (stop func() error) {
	pid := 0
	return l.watch(func() int {
		if pid == 0 {
			text, _ := os.ReadFile(path) // The next sample tries again.
			if line, complete := strings.CutSuffix(string(text), "\n"); complete {
				pid, _ = strconv.Atoi(line)
			}
		}
		return pid
	})
}

// watch asks for the process's ID before each sample. Zero means that it has not started yet.
func (l Limits) watch(find func() int) (stop func() error) {
	result := make(chan error)
	done := make(chan struct{})
	go func() {
		tick := time.NewTicker(interval)
		defer tick.Stop()
		var first error
		for {
			select {
			case <-done:
				result <- first
				return
			case <-tick.C:
			}
			if pid := find(); pid > 0 {
				first = cmp.Or(first, l.enforce(pid))
			}
		}
	}()
	return func() error {
		close(done)
		return <-result
	}
}

// enforce samples a process and its descendants once, and kills those that exceed a limit.
func (l Limits) enforce(pid int) error {
	usage, err := Sample(pid)
	if err != nil {
		return nil // It has ended.
	}
	var below error
	for _, child := range process.Children(pid) {
		below = cmp.Or(below, l.enforce(child))
	}
	reason := l.Check(usage)
	if reason == nil || !kill(pid) {
		return below
	}
	return reason
}

// kill reports whether the process got the signal.
func kill(pid int) bool {
	p, err := os.FindProcess(pid)
	if err != nil {
		return false
	}
	defer p.Release()
	return p.Kill() == nil
}
