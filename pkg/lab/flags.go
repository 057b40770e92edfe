//go:build !windows

package main

import (
	"flag"
	"fmt"
	"io"
	"slices"

	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// parse sets the flags, which may stand before and after a folder. It returns the other
// arguments, and [flag.ErrHelp] if help is asked for.
func parse(flags *flag.FlagSet, args []string) (beforeDash, afterDash []string, err error) {
	if dash := slices.Index(args, "--"); dash >= 0 {
		args, afterDash = args[:dash], args[dash+1:]
	}
	flags.SetOutput(io.Discard) // the caller prints the error or the help
	for {
		if err := flags.Parse(args); err != nil {
			return nil, nil, fmt.Errorf("%w (--help lists the flags)", err)
		}
		if flags.NArg() == 0 {
			return beforeDash, afterDash, nil
		}
		beforeDash = append(beforeDash, flags.Arg(0))
		args = flags.Args()[1:]
	}
}

func printHelp(out io.Writer, flags *flag.FlagSet) {
	fmt.Fprintf(out, "%s\n\nExamples:\n%s\n\nFlags, with one dash or two:\n", setup.LabShort, setup.LabExample)
	flags.SetOutput(out)
	flags.PrintDefaults()
}
