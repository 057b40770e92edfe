//go:build !windows

// Command lab does what `go run . lab` does, with the same flags. It has only that one
// command, so on a first start it compiles sooner, and set-up builds the whole program
// while the user reads.
package main

import (
	"os"
	"strings"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/internal/command"
	"github.com/faultline-go/faultline/pkg/internal/command/labcommand"
	"github.com/faultline-go/faultline/pkg/jupyter"
)

const name = "go run ./pkg/lab"

func main() {
	cmd := labcommand.New(func(*cobra.Command) (jupyter.Home, error) { return jupyter.FindHere() })
	cmd.Annotations = map[string]string{cobra.CommandDisplayNameAnnotation: name}
	cmd.Example = strings.ReplaceAll(cmd.Example, "go run . lab", name)
	cmd.CompletionOptions.DisableDefaultCmd = true
	if err := command.Execute(cmd, os.Args[1:], os.Stdout, os.Stderr); err != nil {
		os.Exit(command.Fail(os.Stderr, err.Error()))
	}
}
