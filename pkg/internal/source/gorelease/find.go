package gorelease

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
)

// Find returns the absolute path of the user's go command. It looks in PATH, and then where
// set-up saw it, since a front end that is started from a desktop may have a bare PATH.
// In a kernel, the place of our wrapper in PATH stands for the command that it wraps.
func Find() (string, error) { return first(append(inPath(), installed()...)) }

// FindInstalled is like [Find], but looks in PATH last. It is for builds in an empty
// environment, in which a version manager's script named go would not work.
func FindInstalled() (string, error) { return first(append(installed(), inPath()...)) }

// Command returns a command that runs the go of [Find]. It fails to start if there is none.
func Command(ctx context.Context, args ...string) *exec.Cmd {
	path, err := Find()
	cmd := exec.CommandContext(ctx, path, args...)
	cmd.Err = err
	return cmd
}

// installed lists the Go that built this program, and the usual places.
func installed() []string {
	//lint:ignore SA1019 go env would need the go command, which is what is being looked for
	own := filepath.Join(runtime.GOROOT(), "bin", "go")
	return []string{own, "/usr/local/go/bin/go", "/opt/homebrew/bin/go", "/usr/lib/go/bin/go"}
}

func inPath() []string {
	recorded := os.Getenv("FAULTLINE_GO")
	var candidates []string
	for _, dir := range filepath.SplitList(os.Getenv("PATH")) {
		if isWrapper(dir) {
			candidates = append(candidates, recorded)
		} else {
			candidates = append(candidates, filepath.Join(dir, "go"))
		}
	}
	return append(candidates, recorded)
}

func first(candidates []string) (string, error) {
	for _, path := range candidates {
		if found, err := exec.LookPath(path); err == nil && filepath.IsAbs(path) && !isWrapper(path) {
			return found, nil
		}
	}
	return "", errors.New("there is no go command in PATH: install Go 1.27 or newer, or add its bin folder to PATH, and run this again")
}

func isWrapper(path string) bool { return strings.Contains(path, filepath.Join(".faultline", "shim")) }
