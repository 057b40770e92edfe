//go:build !windows

package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"strconv"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/text/spelling"
	"github.com/faultline-go/faultline/pkg/lab/labcommand"
)

const name = "go run ./pkg/lab"

// parse sets the flags, and returns the other arguments. It follows the rules and the
// messages of cobra, which would have to be downloaded and imports package net.
func parse(flags *flag.FlagSet, args []string) (beforeDash, afterDash []string, err error) {
	for len(args) > 0 {
		arg := args[0]
		args = args[1:]
		switch {
		case arg == "--":
			return beforeDash, args, nil
		case arg == "-h":
			arg = "--help"
		case arg == "-" || !strings.HasPrefix(arg, "-"):
			beforeDash = append(beforeDash, arg)
			continue
		}
		typed, value, hasValue := strings.Cut(arg, "=")
		f := flags.Lookup(strings.TrimPrefix(typed, "--"))
		switch {
		case f == nil:
			return nil, nil, unknownFlag(flags, arg)
		case hasValue:
		case kindOf(f) == "":
			value = "true"
		case len(args) == 0:
			return nil, nil, fmt.Errorf("flag needs an argument: %s", arg)
		default:
			value, args = args[0], args[1:]
		}
		if f.Value.Set(value) != nil {
			return nil, nil, invalidValue(f, value)
		}
	}
	return beforeDash, nil, nil
}

// kindOf returns the type of a flag's value, or "" if the flag needs none.
func kindOf(f *flag.Flag) string {
	kind, _ := flag.UnquoteUsage(f)
	return kind
}

func unknownFlag(flags *flag.FlagSet, arg string) error {
	typed, _, _ := strings.Cut(arg, "=")
	problem := "unknown flag: " + typed
	if !strings.HasPrefix(arg, "--") {
		problem = fmt.Sprintf("unknown shorthand flag: %q in %s", []rune(arg)[1], arg)
	}
	var names []string
	flags.VisitAll(func(f *flag.Flag) { names = append(names, f.Name) })
	if meant := spelling.Closest(strings.TrimLeft(typed, "-"), names); meant != "" {
		return fmt.Errorf("%s (did you mean --%s?)", problem, meant)
	}
	return fmt.Errorf("%s (--help lists the flags)", problem)
}

func invalidValue(f *flag.Flag, value string) error {
	want := "a whole number"
	if kindOf(f) == "" {
		want = "true or false"
	} else if _, err := strconv.ParseInt(value, 0, 0); errors.Is(err, strconv.ErrRange) {
		want = "a number with fewer digits"
	}
	return fmt.Errorf("--%s is %q, but must be %s", f.Name, value, want)
}

func printHelp(out io.Writer, flags *flag.FlagSet) error {
	text := fmt.Sprintf("%s\n\nUsage:\n  %s [flags]\n\nExamples:\n%s\n\nFlags:\n", labcommand.Short, name, labcommand.Example)
	flags.VisitAll(func(f *flag.Flag) {
		short := ""
		if f.Name == "help" {
			short = "-h,"
		}
		text += fmt.Sprintf("  %3s --%-12s %s\n", short, f.Name+" "+kindOf(f), f.Usage)
	})
	_, err := io.WriteString(out, text)
	return err
}
