// Package scratch creates temporary files and folders that a later run removes if their process
// was killed. Each name says which process owns it, so runs that are still going keep theirs.
package scratch

import (
	"errors"
	"fmt"
	"hash/fnv"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"
)

// Dir is [os.MkdirTemp] for a name that begins with prefix. The caller removes the folder.
func Dir(parent, prefix string) (string, error) {
	return os.MkdirTemp(parent, prepare(parent, prefix))
}

// File is [os.CreateTemp] for a name that begins with prefix. The caller removes or renames the file.
func File(parent, prefix string) (*os.File, error) {
	return os.CreateTemp(parent, prepare(parent, prefix))
}

// A name is the prefix, this marker, and then MACHINE-PID-RANDOM.
const marker = "-scratch-"

// swept has the folders in which this process has already looked for leftovers.
var swept sync.Map

// prepare sweeps a folder once, and returns the pattern for a name in it.
func prepare(parent, prefix string) string {
	if _, done := swept.LoadOrStore(parent, true); !done {
		Sweep(parent)
	}
	return fmt.Sprintf("%s%s%s-%d-*", prefix, marker, machine(), os.Getpid())
}

// machine identifies the computer or container within which process IDs have a meaning.
var machine = sync.OnceValue(func() string {
	host, _ := os.Hostname()
	container, _ := os.Readlink("/proc/self/ns/pid") // only Linux has it
	hash := fnv.New32a()
	hash.Write([]byte(host + container))
	return fmt.Sprintf("%08x", hash.Sum32())
})

// longestRun is the age after which another machine's files count as abandoned.
const longestRun = 7 * 24 * time.Hour

// Sweep removes what processes that have ended left directly in a folder. An empty path means
// [os.TempDir]. What cannot be removed stays, because it only takes room.
func Sweep(parent string) {
	if parent == "" {
		parent = os.TempDir()
	}
	entries, _ := os.ReadDir(parent)
	for _, entry := range entries {
		if isAbandoned(entry) {
			_ = os.RemoveAll(filepath.Join(parent, entry.Name()))
		}
	}
}

func isAbandoned(entry os.DirEntry) bool {
	_, owner, _ := strings.Cut(entry.Name(), marker)
	parts := strings.Split(owner, "-")
	if len(parts) != 3 || len(parts[0]) != len(machine()) {
		return false
	}
	pid, err := strconv.Atoi(parts[1])
	if _, random := strconv.ParseUint(parts[2], 10, 64); err != nil || random != nil {
		return false
	}
	if parts[0] == machine() {
		return hasEnded(pid)
	}
	info, err := entry.Info()
	return err == nil && time.Since(info.ModTime()) > longestRun
}

func hasEnded(pid int) bool {
	process, err := os.FindProcess(pid)
	if err != nil {
		return !errors.Is(err, os.ErrPermission)
	}
	defer process.Release()
	return errors.Is(process.Signal(syscall.Signal(0)), os.ErrProcessDone)
}
