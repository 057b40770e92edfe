//go:build !windows

package main

import (
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// Each of these calls ends before set-up, with help or an error.
func TestHelpAndMistakes(t *testing.T) {
	for line, want := range map[string]string{
		"--help":             "-setup-only",
		"stray -h":           "go run ./pkg/lab ../autumn",
		"stray -- --debug":   `does not know what to do with "stray"`,
		"--no-browser true":  `does not know what to do with "true"`,
		"--port":             "needs an argument: -port",
		"--port x":           `invalid value "x" for flag -port`,
		"--port 70000":       "70000",
		"--instructor=maybe": `invalid boolean value "maybe"`,
		"stray --prot 1":     "not defined: -prot (--help lists the flags)",
	} {
		var said strings.Builder
		if err := run(strings.Fields(line), &said); err != nil {
			said.WriteString(err.Error())
		}
		if !strings.Contains(said.String(), want) {
			t.Errorf("%s says\n%s\nwant %s", line, &said, want)
		}
	}
}

func TestFlagsCountOnBothSidesOfTheFolderUpToTheDashes(t *testing.T) {
	flags := setup.NewLabCommand().Flags
	before, after, err := parse(flags, strings.Fields("--ip :: autumn --no-browser -- --port=1 -- x"))
	if err != nil || !slices.Equal(before, []string{"autumn"}) || !slices.Equal(after, []string{"--port=1", "--", "x"}) {
		t.Errorf("the arguments are %q and %q (%v)", before, after, err)
	}
	for name, want := range map[string]string{"ip": "::", "no-browser": "true", "port": "0"} {
		if got := flags.Lookup(name).Value.String(); got != want {
			t.Errorf("--%s is %s, want %s", name, got, want)
		}
	}
}

// The README's first command says nothing until all of these packages are downloaded and compiled.
func TestTheProgramNeedsLittle(t *testing.T) {
	list, err := exec.Command("go", "list", "-deps", "-f", "{{if or .Standard (not .Module.Main)}}{{.ImportPath}}{{end}}", ".").Output()
	if err != nil {
		t.Fatal(err)
	}
	slow := []string{"net", "runtime/cgo", "go/ast", "math/big", "text/template"}
	for pkg := range strings.FieldsSeq(string(list)) {
		if first, _, _ := strings.Cut(pkg, "/"); strings.Contains(first, ".") || slices.Contains(slow, pkg) {
			t.Errorf("the program needs %s: leave that work to the kernel or to faultline", pkg)
		}
	}
}
