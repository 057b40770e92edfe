package jupyter

import (
	"crypto/rand"
	"os"

	"github.com/faultline-go/faultline/pkg/internal/system/watchdog"
	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/lab/limit"
	"github.com/faultline-go/faultline/pkg/lab/program"
)

// memoryFailure has the words of a crash for lack of memory. A program that is killed leaves no stack.
func memoryFailure() program.Failure {
	failure := (&program.Crash{Message: wording.OutOfMemory}).Failure(0)
	failure.Text += wording.MemoryAdvice
	return failure
}

// WithinMemory runs a cell's program within its memory limit. It calls run with the command that
// starts the program, and returns run's error, or the cell's failure if a process was killed at
// the limit. It is exported only for the lab's kernel, which is built in a module of its own.
//
// With ulimit, the system also refuses allocations beyond the limit where it can, and the program
// then crashes with a stack. That does not suit a program that reserves much more than it uses,
// as one built with -race does.
func WithinMemory(binary string, args []string, ulimit bool, run func(name string, args ...string) error) error {
	limits := watchdog.Limits{Memory: limit.Memory()}
	// GoNB starts the program without telling its process ID, so the shell writes it to a file.
	file := binary + "-" + rand.Text() + ".pid"
	defer os.Remove(file)
	script := `echo $$ >"$0" && exec "$@"`
	if ulimit {
		script = limits.Ulimit() + script
	}
	stop := limits.WatchFile(file)
	err := run("/bin/sh", append([]string{"-c", script, file, binary}, args...)...)
	if stop() != nil {
		return memoryFailure()
	}
	return err
}
