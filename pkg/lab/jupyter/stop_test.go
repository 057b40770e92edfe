package jupyter

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// In each cell, a child writes its id to the file PID before the cell prints "go". It would
// then outlive the patience of the session's driver.
var cellsWithChildren = map[string]string{
	"a shell command":          `!sh -c 'echo $$ >PID; echo go; exec sleep 500'; echo after`,
	"a script":                 "%%bash\nsh -c 'echo $$ >PID; echo go; exec sleep 500' | cat\necho after",
	"a child without a parent": `!(sleep 500 & echo $! >PID); echo go; sleep 500`,
	"a child that ignores it":  `!sh -c 'trap "" INT; echo $$ >PID; echo go; exec sleep 500'; echo after`,
	// This is how every shell looks on macOS.
	"a hidden environment": `!exec env -i sh -c "sh -c 'echo \$\$ >PID; echo go; exec sleep 500'; echo after"`,
	"a program's child": `%%
cmd := exec.Command("sleep", "500")
cmd.Stdout = os.Stdout
cmd.Env, cmd.SysProcAttr = []string{}, &syscall.SysProcAttr{Setsid: true}
cmd.Start()
os.WriteFile("PID", []byte(strconv.Itoa(cmd.Process.Pid)), 0o644)
fmt.Println("go")
cmd.Wait()`,
}

func TestStopEndsWhatTheCellHasStarted(t *testing.T) {
	sample.Slow(t)
	s, dir := newSession(t, readyHome(t)), t.TempDir()
	earlier := filepath.Join(dir, "earlier")
	s.ask("execute", "!sleep 500 >/dev/null 2>&1 & echo $! >"+earlier)
	server := pidOf(earlier)
	if server == 0 {
		t.Fatal("the first cell has started nothing")
	}
	defer syscall.Kill(server, syscall.SIGKILL)

	for name, cell := range cellsWithChildren {
		file := filepath.Join(t.TempDir(), "pid")
		a := s.ask("interrupt", strings.ReplaceAll(cell, "PID", file))
		if !strings.Contains(a.Text, "This cell was stopped") || strings.Contains(a.Text, "after") {
			t.Errorf("%s: the cell ends with %q and shows %q", name, a.Status, a.Text)
		}
		if pid := pidOf(file); pid == 0 || !within(10*time.Second, func() bool { return !isRunning(pid) }) {
			t.Errorf("%s: the process %d has not ended", name, pid)
		}
	}
	if a := s.ask("execute", "!sleep 0.6; echo fine"); a.Text != "fine\n" {
		t.Errorf("the next cell shows %q", a.Text)
	}
	if !isRunning(server) {
		t.Error("Stop has ended a process of an earlier cell")
	}
}

// isRunning does not count a process that has ended, but that nobody has waited for.
func isRunning(pid int) bool {
	stat, _ := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	return syscall.Kill(pid, 0) == nil && !strings.Contains(string(stat), ") Z ")
}
