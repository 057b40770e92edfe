package gorelease

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// Go is a go command and the toolchain that it runs.
type Go struct {
	Command   string
	Version   string // such as go1.27.3
	Root      string // the toolchain's GOROOT
	InPlaceOf string // the untested version that Command would run by itself, or ""

	stamp string
}

// Use makes sure that the go commands of this process and its children run a tested release.
// If goCmd runs another one in the folder dir, Use sets GOTOOLCHAIN. It downloads the tested
// release if that is necessary and the user's settings allow it, and says so on out.
// If out is nil, it leaves the network alone. An error says how to get a tested release.
func Use(ctx context.Context, goCmd, dir string, out io.Writer) (Go, error) {
	var settings []string
	if out == nil {
		settings = []string{offline}
	}
	g, err := ask(ctx, goCmd, dir, settings...)
	if err != nil {
		return Go{}, fmt.Errorf("%s does not run (%v): install Go 1.27 or newer and run this again", goCmd, err)
	}
	if !IsTested(g.Version) {
		if g, err = Substitute(ctx, goCmd, g.Version, out); err != nil {
			return Go{}, err
		}
		if err := os.Setenv("GOTOOLCHAIN", g.Version); err != nil {
			return Go{}, err
		}
	}
	g.stamp = g.now()
	return g, nil
}

const offline = "GOPROXY=off"

// Substitute returns the tested release that takes the place of goCmd's untested version.
// It is like [Use], but does not change the environment.
func Substitute(ctx context.Context, goCmd, untested string, out io.Writer) (Go, error) {
	want := Tested()
	if release(want) == "" || want == release(want) || !strings.HasPrefix(want, "go1.") {
		return Go{}, fmt.Errorf("%s is %q, which is not a whole version of Go: write one such as %s", TestedVariable, want, tested[len(tested)-1])
	}
	const nowhere = string(filepath.Separator) // No go.mod has a say there.
	g, err := ask(ctx, goCmd, nowhere, "GOTOOLCHAIN="+want, offline)
	if err != nil {
		if err = whyNoDownload(ctx, goCmd, out); err == nil {
			fmt.Fprintf(out, "Faultline has not been tested with %s, so it downloads %s for its own use. Your Go stays as it is.\n", untested, want)
			if g, err = ask(ctx, goCmd, nowhere, "GOTOOLCHAIN="+want); err != nil {
				err = fmt.Errorf("could not be downloaded (%w)", err)
			}
		}
	}
	if err == nil && g.Version != want {
		err = fmt.Errorf("%s does not switch to", goCmd)
	}
	if ctx.Err() != nil {
		return Go{}, ctx.Err()
	}
	if err != nil {
		return Go{}, fmt.Errorf("%s has not been tested, and Faultline needs %s, which %v: "+
			"run `GOTOOLCHAIN=%[2]s go version` once with a network, or install %[2]s from https://go.dev/dl "+
			"(to try your Go anyway, set %[4]s=%[1]s)", untested, want, err, TestedVariable)
	}
	g.InPlaceOf = untested
	return g, nil
}

// whyNoDownload returns nil if a toolchain may be downloaded. An error continues a sentence about it.
func whyNoDownload(ctx context.Context, goCmd string, out io.Writer) error {
	setting := usersToolchain(ctx, goCmd)
	if setting == "local" || strings.HasSuffix(setting, "path") {
		return fmt.Errorf("it may not download because of GOTOOLCHAIN=%s", setting)
	}
	if out == nil {
		return errors.New("is not on this computer yet")
	}
	return nil
}

// usersToolchain returns the GOTOOLCHAIN of the environment or of `go env -w`. It leaves out
// the installation's default, which Fedora sets to "local".
func usersToolchain(ctx context.Context, goCmd string) (setting string) {
	file, _ := goEnv(ctx, goCmd, "", nil, "GOENV") // If this fails, the download says why.
	written, _ := os.ReadFile(file)
	for line := range strings.Lines(string(written)) {
		if value, ok := strings.CutPrefix(line, "GOTOOLCHAIN="); ok {
			setting = strings.TrimSpace(value)
		}
	}
	return cmp.Or(os.Getenv("GOTOOLCHAIN"), setting)
}

// ask returns the toolchain that goCmd runs in dir, with the settings added to the environment.
func ask(ctx context.Context, goCmd, dir string, settings ...string) (Go, error) {
	said, err := goEnv(ctx, goCmd, dir, settings, "GOVERSION", "GOROOT")
	if err != nil {
		return Go{}, err
	}
	version, root, _ := strings.Cut(said, "\n")
	if release(version) == "" {
		return Go{}, fmt.Errorf("its version is %q", version)
	}
	return Go{Command: goCmd, Version: plain(version), Root: root}, nil
}

// goEnv runs go env. An error is the last line of what the command said.
func goEnv(ctx context.Context, goCmd, dir string, settings []string, names ...string) (string, error) {
	cmd := exec.CommandContext(ctx, goCmd, append([]string{"env"}, names...)...)
	cmd.Dir = dir
	// Without modules, the go command ignores GOTOOLCHAIN.
	cmd.Env = append(append(os.Environ(), "GO111MODULE=on", "GOWORK=off"), settings...)
	var stderr strings.Builder
	cmd.Stderr = &stderr
	said, err := cmd.Output()
	if complaint := strings.TrimSpace(stderr.String()); err != nil && complaint != "" {
		err = errors.New(complaint[strings.LastIndexByte(complaint, '\n')+1:])
	}
	return strings.TrimSpace(string(said)), err
}

// Replaced reports whether the command or its toolchain may have changed since [Use] returned g.
// It starts no process, so it can be asked before each cell.
func (g Go) Replaced() bool { return g.stamp != g.now() }

func (g Go) now() string {
	stamp := "GOTOOLCHAIN=" + os.Getenv("GOTOOLCHAIN")
	for _, path := range []string{g.Command, filepath.Join(g.Root, "VERSION")} {
		if info, err := os.Stat(path); err == nil {
			stamp += fmt.Sprintln(path, info.Size(), info.ModTime().UnixNano())
		}
	}
	return stamp
}
