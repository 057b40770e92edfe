//go:build linux || darwin

package watchdog

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"syscall"
	"testing"
	"time"
)

// What the test's processes use.
const (
	allocated = 128 << 20
	burnt     = 200 * time.Millisecond
)

const roleVariable = "WATCHDOG_TEST_ROLE"

// TestMain lets the test binary be the process that is watched. That process does the work of
// its role, prints a line, and waits for the end of its input, so no result depends on the load.
func TestMain(m *testing.M) {
	var kept []byte
	switch os.Getenv(roleVariable) {
	case "":
		os.Exit(m.Run())
	case "allocate":
		kept = bytes.Repeat([]byte{1}, allocated)
	case "burn":
		burn(burnt)
	case "delegate":
		child := exec.Command(os.Args[0])
		child.Env = append(os.Environ(), roleVariable+"=burn")
		must(child.Run())
	case "limit itself":
		must(Limits{Time: time.Second}.LimitSelf())
		burn(time.Minute)
	case "limit itself as on macOS":
		must(Limits{Time: time.Hour}.LimitSelf())
		// A soft limit below the hard one makes Linux send SIGXCPU in place of SIGKILL.
		must(syscall.Setrlimit(syscall.RLIMIT_CPU, &syscall.Rlimit{Cur: 1, Max: 3600}))
		burn(10 * time.Second)
	}
	fmt.Println("ready")
	_, _ = io.Copy(io.Discard, os.Stdin)
	runtime.KeepAlive(kept)
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}

func burn(limit time.Duration) {
	for usage := (syscall.Rusage{}); time.Duration(usage.Utime.Nano()+usage.Stime.Nano()) < limit; {
		must(syscall.Getrusage(syscall.RUSAGE_SELF, &usage))
	}
}

type subject struct {
	*exec.Cmd
	in  io.Closer
	out *bufio.Reader
}

// start runs a shell script in which $0 is this program with the role.
func start(t *testing.T, role, script string, args ...string) subject {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), "/bin/sh", append([]string{"-c", script, os.Args[0]}, args...)...)
	cmd.Env = append(os.Environ(), roleVariable+"="+role)
	in, inErr := cmd.StdinPipe()
	out, outErr := cmd.StdoutPipe()
	if err := errors.Join(inErr, outErr, cmd.Start()); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = cmd.Wait() })
	return subject{cmd, in, bufio.NewReader(out)}
}

func (p subject) awaitReady(t *testing.T) {
	t.Helper()
	if _, err := p.out.ReadString('\n'); err != nil {
		t.Fatal(err)
	}
}

func (p subject) signal() syscall.Signal { return p.ProcessState.Sys().(syscall.WaitStatus).Signal() }

// The samples have the right units, and agree with what the system reports after the exit.
func TestSample(t *testing.T) {
	for _, role := range []string{"idle", "allocate", "burn", "delegate"} {
		t.Run(role, func(t *testing.T) {
			t.Parallel()
			p := start(t, role, `exec "$0"`)
			p.awaitReady(t)
			usage, err := Sample(p.Process.Pid)
			if err := errors.Join(err, p.in.Close(), p.Wait()); err != nil {
				t.Fatal(err)
			}
			if large := usage.Memory >= allocated; large != (role == "allocate") || usage.Memory <= 0 || usage.Memory > 8*allocated {
				t.Errorf("the memory is %d bytes", usage.Memory)
			}
			const rounding = 20 * time.Millisecond // Linux rounds down two numbers to 10 ms.
			if role == "burn" && usage.Time < burnt-rounding || (role == "delegate") != (usage.Children >= burnt-rounding) {
				t.Errorf("the times are %+v", usage)
			}
			if total := p.ProcessState.UserTime() + p.ProcessState.SystemTime(); usage.Time+usage.Children > total+rounding {
				t.Errorf("the times are %+v, but the process used only %v", usage, total)
			}
			if usage, err := Sample(p.Process.Pid); err == nil {
				t.Errorf("a process that has ended has used %+v", usage)
			}
		})
	}
}

// No resource limit is set here, so this is what limits a process on macOS.
func TestWatchKills(t *testing.T) {
	for _, c := range []struct {
		role   string
		limits Limits
		want   error
	}{
		{"allocate", Limits{Memory: allocated / 2}, ErrMemory},
		{"burn", Limits{Time: burnt / 2}, ErrTime},
		{"delegate", Limits{TotalTime: burnt / 2}, ErrTime},
	} {
		t.Run(c.role, func(t *testing.T) {
			t.Parallel()
			p := start(t, c.role, `exec "$0"`)
			p.awaitReady(t)
			stop := c.limits.Watch(p.Process.Pid)
			_ = p.Wait()
			if err := stop(); err != c.want || p.signal() != syscall.SIGKILL {
				t.Errorf("the reason is %v, and the process ended with %v", err, p.ProcessState)
			}
		})
	}
}

func TestWatchKillsOnlyTheDescendantThatExceedsALimit(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "pid")
	stop := Limits{Memory: allocated / 2}.WatchFile(file)
	p := start(t, "allocate", `echo $$ >"$1"; ("$0"; exit $?); exit $?`, file)
	_ = p.Wait()
	if err := stop(); err != ErrMemory || p.ProcessState.ExitCode() != 128+int(syscall.SIGKILL) {
		t.Errorf("the reason is %v, and the shell ended with %v", err, p.ProcessState)
	}
}

func TestWaitingUsesNoTime(t *testing.T) {
	t.Parallel()
	p := start(t, "idle", `exec "$0"`)
	p.awaitReady(t)
	before, err := Sample(p.Process.Pid)
	stop := Limits{Memory: allocated, Time: before.Time + 2*interval}.Watch(p.Process.Pid)
	time.Sleep(5 * interval)
	if err := errors.Join(err, p.in.Close(), p.Wait(), stop()); err != nil {
		t.Error(err)
	}
}

func TestLimitSelfEndsAGoProgram(t *testing.T) {
	for _, role := range []string{"limit itself", "limit itself as on macOS"} {
		t.Run(role, func(t *testing.T) {
			t.Parallel()
			p := start(t, role, `exec "$0"`)
			_ = p.in.Close()
			_ = p.Wait()
			if s := p.signal(); s != syscall.SIGXCPU && s != syscall.SIGKILL {
				t.Errorf("the process ended with %v", p.ProcessState)
			}
		})
	}
}

func TestMachineMemory(t *testing.T) {
	if size := MachineMemory(); size < 256<<20 || size > 1<<46 {
		t.Errorf("the machine has %d bytes", size)
	}
}
