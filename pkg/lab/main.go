//go:build !windows

// Command lab does what `go run . lab` does, with the same flags. It has only that one
// command, so on a first start it compiles sooner, and set-up builds the whole program
// while the user reads.
package main

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"strings"
	"syscall"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/internal/labcommand"
	"github.com/faultline-go/faultline/pkg/internal/terminal"
	"github.com/faultline-go/faultline/pkg/jupyter"
)

const name = "go run ./pkg/lab"

func main() {
	cmd := labcommand.New(func(*cobra.Command) (jupyter.Home, error) { return jupyter.FindHere() })
	cmd.Annotations = map[string]string{cobra.CommandDisplayNameAnnotation: name}
	cmd.Example = strings.ReplaceAll(cmd.Example, "go run . lab", name)
	cmd.SilenceUsage, cmd.SilenceErrors = true, true
	cmd.CompletionOptions.DisableDefaultCmd = true
	cmd.SetOut(terminal.Filter(os.Stdout))
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := cmd.ExecuteContext(ctx)
	if stop(); err != nil {
		fmt.Fprintf(terminal.Filter(os.Stderr), "faultline: %v\n", err)
		os.Exit(2)
	}
}
