package watchdog

import (
	"bytes"
	"fmt"
	"os"
	"path"
	"strconv"
	"strings"
	"syscall"
	"time"
	"unsafe"
)

// Sample returns what a process has used. It fails if there is no such process.
func Sample(pid int) (Usage, error) {
	stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	if err != nil {
		return Usage{}, err
	}
	// The process's name is in parentheses, and may contain anything.
	fields := strings.Fields(string(stat[bytes.LastIndexByte(stat, ')')+1:]))
	if len(fields) < 15 {
		return Usage{}, fmt.Errorf("/proc/%d/stat has too few fields", pid)
	}
	const tick = time.Second / 100 // USER_HZ is the same on every Linux that Go runs on.
	var user, system, childUser, childSystem int64
	if _, err := fmt.Sscan(strings.Join(fields[11:15], " "), &user, &system, &childUser, &childSystem); err != nil {
		return Usage{}, fmt.Errorf("/proc/%d/stat: %w", pid, err)
	}
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	return Usage{
		Memory:   size(status, "VmRSS") - size(status, "RssFile") + size(status, "VmSwap"),
		Time:     time.Duration(user+system) * tick,
		Children: time.Duration(childUser+childSystem) * tick,
	}, err
}

// MachineMemory returns the machine's memory in bytes, or its container's limit if that is
// lower. It returns 0 if the memory is unknown.
func MachineMemory() int64 { return machineMemory("/") }

func machineMemory(root string) int64 {
	read := func(parts ...string) []byte {
		text, _ := os.ReadFile(path.Join(root, path.Join(parts...))) // A missing file sets no limit.
		return text
	}
	memory := size(read("proc/meminfo"), "MemTotal")
	for line := range strings.Lines(string(read("proc/self/cgroup"))) {
		_, line, _ = strings.Cut(strings.TrimSpace(line), ":")
		controller, group, _ := strings.Cut(line, ":")
		file, ok := cgroupLimits[controller]
		// The limits of all enclosing groups apply, and a container may see its own group as the root.
		for group = path.Join("/", group); ok; group = path.Dir(group) {
			text := bytes.TrimSpace(read("sys/fs/cgroup", controller, group, file))
			if limit, err := strconv.ParseInt(string(text), 10, 64); err == nil {
				memory = min(memory, limit)
			}
			ok = group != "/"
		}
	}
	return memory
}

// cgroupLimits names the file with the memory limit by controller. Version 2 of cgroups names no controller.
var cgroupLimits = map[string]string{"": "memory.max", "memory": "memory.limit_in_bytes"}

// size returns the bytes of a line such as "VmRSS: 12 kB", or 0 if there is no such line.
func size(text []byte, name string) int64 {
	for line := range strings.Lines(string(text)) {
		if value, ok := strings.CutPrefix(line, name+":"); ok {
			kilobytes, _ := strconv.ParseInt(strings.Trim(value, " \t\nkB"), 10, 64)
			return kilobytes << 10
		}
	}
	return 0
}

// dieOnSIGXCPU restores the signal's default action, which os/signal cannot do.
func dieOnSIGXCPU() {
	var defaultAction [8]uint64 // a struct sigaction of zeros
	const maskSize = 8
	_, _, _ = syscall.RawSyscall6(syscall.SYS_RT_SIGACTION, uintptr(syscall.SIGXCPU), uintptr(unsafe.Pointer(&defaultAction)), 0, maskSize, 0, 0)
}
