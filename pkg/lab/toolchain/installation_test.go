package toolchain

import (
	"context"
	"debug/macho"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// versionedGo reports the version in FAKE_GO, and calls every package compiled.
const versionedGo = `#!/bin/sh
case "$*" in
env*) printf '%s\nlinux\n/tools\n' "$FAKE_GO";;
*-export*) printf 'strconv\t%s\n' "$0";;
esac
`

// A version manager or GOTOOLCHAIN changes the toolchain, and leaves the go command's file alone.
func TestAnotherGoBehindTheSameCommand(t *testing.T) {
	dir, listed := t.TempDir(), 0
	goCmd := filepath.Join(dir, "go")
	if err := os.WriteFile(goCmd, []byte(versionedGo), 0o755); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		version string
		listed  int
	}{{"go1.98.0", 1}, {"go1.98.0", 1}, {"go1.99.0", 2}} {
		tools, err := Open(t.Context(), Options{
			Go: goCmd, Root: dir, Index: filepath.Join(dir, "index.json"), Env: []string{"FAKE_GO=" + c.version},
			Packages: func(context.Context) ([]string, error) {
				listed++
				return nil, nil
			},
		})
		if err != nil || listed != c.listed {
			t.Fatalf("with %s, the index has been made %d times, want %d (%v)", c.version, listed, c.listed, err)
		}
		if _, err := tools.Import("strconv"); err == nil || !strings.Contains(err.Error(), "compiled by "+c.version) {
			t.Errorf("reading a package of %s gives %v, want a refusal", c.version, err)
		}
	}
}

func writeMain(t *testing.T, source string) (dir string) {
	t.Helper()
	dir = t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "main.go"), []byte(source), 0o644); err != nil {
		t.Fatal(err)
	}
	return dir
}

func goFor(t *testing.T, target, dir string, args ...string) (said string, env []string) {
	t.Helper()
	system, arch, _ := strings.Cut(target, "/")
	cmd := exec.Command("go", args...)
	cmd.Dir, cmd.Env = dir, append(os.Environ(), "GOOS="+system, "GOARCH="+arch, "CGO_ENABLED=0")
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("go %v: %v\n%s", args, err, out)
	}
	return string(out), cmd.Env
}

// The flags that decide what kind of code is made are those that go build -n prints.
func TestToolFlagsAreTheGoCommands(t *testing.T) {
	dir := writeMain(t, "package main\n\nfunc main() {}\n")
	deciding := func(flags []string) []string {
		return slices.DeleteFunc(flags, func(flag string) bool {
			name, _, _ := strings.Cut(flag, "=")
			return !slices.Contains([]string{"-shared", "-dynlink", "-buildmode", "-linkmode", "-installsuffix"}, name)
		})
	}
	for _, target := range []string{"linux/amd64", "darwin/arm64", "darwin/amd64"} {
		script, _ := goFor(t, target, dir, "build", "-n", "-o", "program", "main.go")
		var theirs []string
		for line := range strings.Lines(script) {
			if strings.Contains(line, " -p main ") || strings.Contains(line, "/link ") {
				theirs = append(theirs, strings.Fields(line)...)
			}
		}
		compile, link, known := index{installation: installation{System: filepath.Dir(target)}}.toolFlags(nil)
		if ours, want := deciding(append(compile, link...)), deciding(theirs); !known || !slices.Equal(ours, want) {
			t.Errorf("for %s, our flags are %q, and the go command's %q", target, ours, want)
		}
	}
}

// machO is what decides whether macOS loads a program.
type machO struct {
	header    macho.FileHeader
	commands  []uint32
	libraries []string
}

func readMachO(t *testing.T, path string) machO {
	t.Helper()
	file, err := macho.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	m := machO{header: file.FileHeader}
	for _, load := range file.Loads {
		m.commands = append(m.commands, file.ByteOrder.Uint32(load.Raw()))
	}
	if m.libraries, err = file.ImportedLibraries(); err != nil {
		t.Fatal(err)
	}
	return m
}

// A program for macOS from the fast route has the form of one from go build. The test
// compiles part of the standard library for two more systems, which takes a minute.
func TestFastRouteForMacOS(t *testing.T) {
	sample.Slow(t)
	const source = "package main\n\nimport \"os\"\n\nfunc main() { os.Stdout.WriteString(\"hello\") }\n"
	const uuid, signature = 0x1b, 0x1d // load commands
	usual := Usual
	Usual = []string{"os"}
	defer func() { Usual = usual }()
	for _, target := range []string{"darwin/arm64", "darwin/amd64"} {
		dir := writeMain(t, source)
		_, env := goFor(t, target, dir, "build", "-ldflags=-s -w", "-o", "theirs", "main.go")
		tools, err := Open(t.Context(), Options{
			Go: "go", Root: dir, Index: filepath.Join(dir, "index.json"), Env: env,
			Packages: func(context.Context) ([]string, error) { return nil, nil },
		})
		if err != nil {
			t.Fatal(err)
		}
		took, err := tools.Build(t.Context(), dir, []byte(source), filepath.Join(dir, "ours"))
		if err != nil || took.Link == 0 {
			t.Fatalf("%s: the fast route was not taken (%v)", target, err)
		}
		ours, theirs := readMachO(t, filepath.Join(dir, "ours")), readMachO(t, filepath.Join(dir, "theirs"))
		ours.header.Cmdsz, theirs.header.Cmdsz = 0, 0 // It counts the sections, such as that of the build information.
		if ours.header != theirs.header || !slices.Equal(ours.commands, theirs.commands) || !slices.Equal(ours.libraries, theirs.libraries) {
			t.Errorf("%s: ours is %+v, and that of go build %+v", target, ours, theirs)
		}
		signed := slices.Contains(ours.commands, signature)
		if ours.header.Flags&macho.FlagPIE == 0 || !slices.Contains(ours.commands, uuid) || signed != (target == "darwin/arm64") {
			t.Errorf("%s: the program is not position-independent, or lacks its UUID or signature: %+v", target, ours)
		}

		tools.known.Tools = dir // There is no compiler, so the go command has to take over.
		if _, err := tools.Build(t.Context(), dir, []byte(source), filepath.Join(dir, "slow")); err != nil {
			t.Errorf("%s: the fallback fails: %v", target, err)
		} else if slow := readMachO(t, filepath.Join(dir, "slow")); slow.header.Cpu != ours.header.Cpu {
			t.Errorf("%s: the fallback builds for %v", target, slow.header.Cpu)
		}
	}
}
