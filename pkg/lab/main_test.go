//go:build !windows

package main

import (
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/cli"
	"github.com/faultline-go/faultline/pkg/internal/text/terminal"
	"github.com/faultline-go/faultline/pkg/lab/labcommand"
)

// Each of these calls ends before set-up, with help or an error.
func TestArgumentsMeanWhatTheyMeanToFaultlineLab(t *testing.T) {
	for _, line := range []string{
		"--help", "-h", "stray --help", "--no-browser -h", "--help=false stray", "stray", "-", "stray -- --debug", "--no-browser true",
		"--port", "--port x", "--port=", "--port=1.5", "--port 99999999999999999999", "--port 70000", "--port=0x11170 -- --help", "--port -1",
		"--instructor=maybe", "--ip", "--prot 1", "--nobrowser", "--something=1", "-port 1", "-port=1", "-x",
	} {
		args := strings.Fields(line)
		var got, want strings.Builder
		code := 0
		if err := run(args, &got); err != nil {
			code = terminal.Fail(&got, err.Error())
		}
		wantCode := cli.Main(append([]string{"lab"}, args...), &want, &want)
		renamed := strings.NewReplacer("go run . lab", name, "help for lab", "help for "+name).Replace(want.String())
		if code != wantCode || got.String() != renamed {
			t.Errorf("%s ends with %d and says\n%s\nwant %d and\n%s", line, code, &got, wantCode, renamed)
		}
	}
}

func TestOptionsAfterTheDashesAreLeftAlone(t *testing.T) {
	flags := labcommand.New().Flags
	before, after, err := parse(flags, strings.Fields("--ip :: --no-browser -- --port=1 -- x"))
	if err != nil || len(before) > 0 || !slices.Equal(after, []string{"--port=1", "--", "x"}) {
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
