package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"syscall"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/internal/system/process"
	"github.com/faultline-go/faultline/pkg/internal/text/terminal"
)

// runCommand runs root with the given arguments until it ends or is interrupted. It removes
// escape sequences from the output, and leaves it to the caller to print the error.
func runCommand(root *cobra.Command, args []string, stdout, stderr io.Writer) error {
	ctx, stop := process.Interruptible()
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
	if err == context.Canceled { // a command that says more wraps it
		return errors.New("the command was interrupted")
	}
	return err
}
