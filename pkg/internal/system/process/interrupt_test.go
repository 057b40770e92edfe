//go:build linux || darwin

package process

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"os/exec"
	"syscall"
	"testing"
	"time"
)

// ignoreContext is a program whose work never looks at its context, and whose grandchild is in
// another process group.
func ignoreContext() {
	ctx, _ := Interruptible()
	child := exec.Command("sh", "-c", "sleep 60 & echo started; wait")
	child.Stdout, child.SysProcAttr = os.Stdout, &syscall.SysProcAttr{Setpgid: true}
	if err := child.Start(); err != nil {
		panic(err)
	}
	<-ctx.Done()
	fmt.Println("cancelled")
	time.Sleep(time.Minute)
}

func TestTheSecondSignalEndsTheProgramAndItsDescendants(t *testing.T) {
	const role = "FAULTLINE_TEST_IGNORES_CONTEXT"
	if os.Getenv(role) != "" {
		ignoreContext()
	}
	for _, signal := range []os.Signal{os.Interrupt, syscall.SIGTERM} {
		program := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$")
		program.Env = append(os.Environ(), role+"=1")
		pipe, _ := program.StdoutPipe()
		if err := program.Start(); err != nil {
			t.Fatal(err)
		}
		out, start := bufio.NewReader(pipe), time.Now()
		for _, want := range []string{"started\n", "cancelled\n"} {
			if line, err := out.ReadString('\n'); line != want {
				t.Fatalf("the program says %q (%v), not %q", line, err, want)
			}
			time.Sleep(2 * echo)
			_ = program.Process.Signal(signal)
		}
		_, _ = io.Copy(io.Discard, out) // It returns when no descendant has the pipe any more.
		if err := program.Wait(); program.ProcessState.ExitCode() != interrupted || time.Since(start) > grace {
			t.Errorf("after %v and %v: %v", signal, time.Since(start), err)
		}
	}
}
