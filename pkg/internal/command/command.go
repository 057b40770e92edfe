// Package command runs a command line in the way that all of Faultline's programs share.
package command

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"syscall"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/internal/text/terminal"
)

// Execute runs root with the given arguments until it ends or is interrupted. It removes
// escape sequences from the output, and leaves it to the caller to print the error.
func Execute(root *cobra.Command, args []string, stdout, stderr io.Writer) error {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	root.SilenceUsage, root.SilenceErrors = true, true
	root.SetArgs(args)
	root.SetOut(terminal.Filter(stdout))
	root.SetErr(terminal.Filter(stderr))
	root.SetFlagErrorFunc(explainFlag)
	err := root.ExecuteContext(ctx)
	if errors.Is(err, syscall.ENOSPC) {
		return fmt.Errorf("%w: free some space there and run this again", err)
	}
	return err
}

// NotOnWindows returns the error of a command that does not exist on Windows.
func NotOnWindows(name string) error {
	return fmt.Errorf("%s does not run on Windows itself: use WSL 2, with Faultline's folder in the Linux home directory, or Docker", name)
}
