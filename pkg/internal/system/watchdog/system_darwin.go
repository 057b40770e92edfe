package watchdog

import (
	"fmt"
	"sync"
	"syscall"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"
)

// The system call proc_info is what libproc's functions call. Calling it directly needs no C
// compiler. The numbers are from XNU's sys/proc_info.h and sys/resource.h.
const (
	callRusage = 9 // PROC_INFO_CALL_PIDRUSAGE
	rusageV1   = 1 // RUSAGE_INFO_V1
)

// rusageInfo is struct rusage_info_v1. Its times are in ticks of Mach's clock.
type rusageInfo struct {
	_                      [16]byte // UUID
	user, system           uint64
	_                      [5]uint64 // two kinds of wake-ups, page-ins, wired size, resident size
	footprint              uint64    // unlike the resident size, it includes compressed pages
	_                      [2]uint64 // times of start and exit
	childUser, childSystem uint64
	_                      [4]uint64 // the children's wake-ups, page-ins and elapsed time
}

// ticksPerSecond is 1,000,000,000 on Intel's processors and 24,000,000 on Apple's.
var ticksPerSecond = sync.OnceValues(func() (uint64, error) { return unix.SysctlUint64("hw.tbfrequency") })

// Sample returns what a process has used. It fails if there is no such process.
func Sample(pid int) (Usage, error) {
	frequency, err := ticksPerSecond()
	if err != nil {
		return Usage{}, fmt.Errorf("reading the frequency of the clock: %w", err)
	}
	var info rusageInfo
	_, _, errno := syscall.Syscall6(syscall.SYS_PROC_INFO, callRusage, uintptr(pid), rusageV1, 0, uintptr(unsafe.Pointer(&info)), 0)
	if errno != 0 {
		return Usage{}, fmt.Errorf("reading the usage of process %d: %w", pid, errno)
	}
	tick := float64(time.Second) / float64(frequency)
	return Usage{
		Memory:   int64(info.footprint),
		Time:     time.Duration(float64(info.user+info.system) * tick),
		Children: time.Duration(float64(info.childUser+info.childSystem) * tick),
	}, nil
}

// MachineMemory returns the machine's memory in bytes, or 0 if that is unknown.
func MachineMemory() int64 {
	size, _ := unix.SysctlUint64("hw.memsize")
	return int64(size)
}

// dieOnSIGXCPU restores the signal's default action, which os/signal cannot do.
func dieOnSIGXCPU() {
	var defaultAction [8]uint64 // a struct __sigaction of zeros
	_, _, _ = syscall.RawSyscall(syscall.SYS_SIGACTION, uintptr(syscall.SIGXCPU), uintptr(unsafe.Pointer(&defaultAction)), 0)
}
