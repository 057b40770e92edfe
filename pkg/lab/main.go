//go:build !windows

// Command lab starts the lab in a clone. It is the command `faultline lab` alone, and needs
// no other module, so on a first start it compiles in seconds. Set-up then builds the
// kernel and the whole program while the user reads.
package main

import (
	"errors"
	"flag"
	"io"
	"os"

	"github.com/faultline-go/faultline/pkg/internal/system/process"
	"github.com/faultline-go/faultline/pkg/internal/text/terminal"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

func main() {
	if err := run(os.Args[1:], terminal.Filter(os.Stdout)); err != nil {
		os.Exit(terminal.Fail(os.Stderr, err.Error()))
	}
}

func run(args []string, out io.Writer) error {
	lab := setup.NewLabCommand()
	beforeDash, afterDash, err := parse(lab.Flags, args)
	if errors.Is(err, flag.ErrHelp) {
		printHelp(out, lab.Flags)
		return nil
	}
	if err != nil {
		return err
	}
	if err := lab.Accept(beforeDash, afterDash); err != nil {
		return err
	}
	h, err := setup.FindHere()
	if err != nil {
		return err
	}
	ctx, stop := process.Interruptible()
	defer stop()
	return lab.Run(ctx, h, out)
}
