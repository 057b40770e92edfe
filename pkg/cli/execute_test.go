package cli

import (
	"context"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"strings"
	"syscall"
	"testing"

	"github.com/spf13/cobra"
)

func TestAWrongFlagIsExplained(t *testing.T) {
	for argument, want := range map[string]string{
		"--port=abc":                   `--port is "abc", but must be a whole number`,
		"--port=99999999999999999999":  `--port is "99999999999999999999", but must be a number with fewer digits`,
		"--seed=-1":                    `--seed is "-1", but must be a whole number that is not negative`,
		"--loss=0,5":                   `--loss is "0,5", but must be a number, such as 0.5`,
		"--json=yes":                   `--json is "yes", but must be true or false`,
		"--timeout=30":                 `--timeout is "30", but must be a duration with a unit, such as 90s or 5m`,
		"--prot=1":                     "unknown flag: --prot (did you mean --port?)",
		"-port=1":                      "unknown shorthand flag: 'p' in -port=1 (did you mean --port?)",
		"--verbose":                    "unknown flag: --verbose (--help lists the flags)",
		"--nodes=three":                `--nodes is "three", but must be a whole number`,
		"--nodes=99999999999999999999": `--nodes is "99999999999999999999", but must be a number with fewer digits`,
		"--port=8080":                  "<nil>",
	} {
		root, verb := &cobra.Command{Use: "faultline"}, &cobra.Command{Use: "verb", Run: func(*cobra.Command, []string) {}}
		root.AddCommand(verb)
		flags := verb.Flags()
		flags.Int("port", 0, "")
		flags.Uint64("seed", 0, "")
		flags.Float64("loss", 0, "")
		flags.Bool("json", false, "")
		flags.Duration("timeout", 0, "")
		standard := flag.NewFlagSet("", flag.ContinueOnError)
		standard.Int("nodes", 0, "")
		flags.AddGoFlagSet(standard)
		if got := fmt.Sprint(runCommand(root, []string{"verb", argument}, io.Discard, io.Discard)); got != want {
			t.Errorf("%s: got %s, want %s", argument, got, want)
		}
	}
}

func TestAFullDiskGetsARemedy(t *testing.T) {
	full := &fs.PathError{Op: "write", Path: "runs.jsonl", Err: syscall.ENOSPC}
	root := &cobra.Command{RunE: func(*cobra.Command, []string) error { return full }}
	if got, want := fmt.Sprint(runCommand(root, []string{}, io.Discard, io.Discard)), full.Error()+": free some space there and run this again"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestAnInterruptionIsExplained(t *testing.T) {
	root := &cobra.Command{RunE: func(*cobra.Command, []string) error { return context.Canceled }}
	if err := runCommand(root, []string{}, io.Discard, io.Discard); err == nil || !strings.Contains(err.Error(), "interrupted") {
		t.Errorf("the error is %v", err)
	}
}
