package cli

import (
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"syscall"
)

// handover is returned by a verb that has done nothing, because another build of this
// program has to do its work.
type handover struct{ to *exec.Cmd }

func (h handover) Error() string { return "this has to be done by " + h.to.Path }

// run gives the command line to the other program, and returns its exit code.
func (h handover) run(args []string, stdout, stderr io.Writer) int {
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, os.Interrupt, syscall.SIGTERM)
	defer close(signals)
	defer signal.Stop(signals)
	cmd := h.to
	cmd.Args, cmd.Stdin, cmd.Stdout, cmd.Stderr = append(cmd.Args, args...), os.Stdin, stdout, stderr
	err := cmd.Start()
	if err == nil {
		go func() {
			for s := range signals {
				_ = cmd.Process.Signal(s) // It may have ended.
			}
		}()
		err = cmd.Wait()
	}
	if exit, ok := errors.AsType[*exec.ExitError](err); ok && exit.ExitCode() > 0 {
		return exit.ExitCode()
	}
	if err != nil {
		err = fmt.Errorf("%s has failed: %w", cmd.Path, err)
	}
	return exitCode(err, stderr)
}
