package gorelease

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// Find returns the absolute path of the user's go command. It looks in PATH, and then where
// set-up saw it, since a front end that is started from a desktop may have a bare PATH.
// In a kernel, the place of our wrapper in PATH stands for the command that it wraps.
func Find() (string, error) {
	recorded := os.Getenv("FAULTLINE_GO")
	var candidates []string
	for _, dir := range filepath.SplitList(os.Getenv("PATH")) {
		if isWrapper(dir) {
			candidates = append(candidates, recorded)
		} else {
			candidates = append(candidates, filepath.Join(dir, "go"))
		}
	}
	for _, path := range append(candidates, recorded, "/usr/local/go/bin/go", "/opt/homebrew/bin/go") {
		if found, err := exec.LookPath(path); err == nil && filepath.IsAbs(path) && !isWrapper(path) {
			return found, nil
		}
	}
	return "", errors.New("there is no go command in PATH: install Go 1.26 or newer, or add its bin folder to PATH, and run this again")
}

func isWrapper(path string) bool { return strings.Contains(path, filepath.Join(".faultline", "shim")) }
