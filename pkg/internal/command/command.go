// Package command runs a command line in the way that all of Faultline's programs share.
package command

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"strconv"
	"strings"
	"syscall"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/faultline-go/faultline/pkg/internal/terminal"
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
	root.SetFlagErrorFunc(func(_ *cobra.Command, err error) error { return explainValue(err) })
	return root.ExecuteContext(ctx)
}

// Fail prints an error, and returns the exit code for it.
func Fail(stderr io.Writer, problem string) int {
	fmt.Fprintf(terminal.Filter(stderr), "faultline: %s\n", problem)
	return 2
}

// NotOnWindows returns the error of a command that does not exist on Windows.
func NotOnWindows(name string) error {
	return fmt.Errorf("%s does not run on Windows itself: use WSL 2, with Faultline's folder in the Linux home directory, or Docker", name)
}

// explainValue replaces Go's message about a flag's value with one that says what the flag takes.
func explainValue(err error) error {
	invalid, ok := errors.AsType[*pflag.InvalidValueError](err)
	if !ok {
		return err
	}
	var want string
	switch kind := invalid.GetFlag().Value.Type(); {
	case kind == "duration":
		want = "a duration with a unit, such as 90s or 5m"
	case errors.Is(err, strconv.ErrRange):
		want = "a number with fewer digits"
	case !errors.Is(err, strconv.ErrSyntax):
		return err
	case kind == "bool":
		want = "true or false"
	case strings.HasPrefix(kind, "uint"):
		want = "a whole number that is not negative"
	case strings.HasPrefix(kind, "int"):
		want = "a whole number"
	default:
		want = "a number, such as 0.5"
	}
	return fmt.Errorf("--%s is %q, but must be %s", invalid.GetFlag().Name, invalid.GetValue(), want)
}
