//go:build linux || darwin

package watchdog

import (
	"fmt"
	"runtime"
	"syscall"
	"time"
)

// systemLimitsMemory is whether RLIMIT_DATA limits the memory that a Go program uses.
const systemLimitsMemory = runtime.GOOS == "linux"

// Ulimit returns the shell commands that set Memory and Time as resource limits, as far as the
// system has them. Each ends with a semicolon. They do not replace Watch.
func (l Limits) Ulimit() string {
	script := ""
	if l.Memory > 0 && systemLimitsMemory {
		script += fmt.Sprintf("ulimit -d %d 2>/dev/null; ", l.Memory>>10) // It fails if the limit is already lower.
	}
	if l.Time > 0 {
		script += fmt.Sprintf("ulimit -t %d; ", l.seconds())
	}
	return script
}

// LimitSelf sets Memory and Time as resource limits of this process, as far as the system has
// them, and turns off core dumps. The limit of time works on both systems.
func (l Limits) LimitSelf() error {
	_ = setLimit(syscall.RLIMIT_CORE, 0) // Lowering a limit is always allowed.
	if l.Memory > 0 && systemLimitsMemory {
		_ = setLimit(syscall.RLIMIT_DATA, uint64(l.Memory)) // It fails if the limit is already lower.
	}
	if l.Time == 0 {
		return nil
	}
	dieOnSIGXCPU()
	return setLimit(syscall.RLIMIT_CPU, l.seconds())
}

// seconds returns Time in the system's unit, rounded down but at least 1.
func (l Limits) seconds() uint64 { return uint64(max(l.Time/time.Second, 1)) }

func setLimit(resource int, limit uint64) error {
	return syscall.Setrlimit(resource, &syscall.Rlimit{Cur: limit, Max: limit})
}
