package sandbox

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/source/gorelease"
)

// guestExperiments is the GOEXPERIMENT with which a release of Go builds submissions.
// Go 1.27 adds a second JSON implementation and an allocator for each object size. Both
// enlarge every guest, and the time to compile a guest to machine code grows with its size.
// The setting is per release because the go command refuses a name that it no longer knows.
var guestExperiments = map[string]string{
	"go1.27": "nojsonv2,nosizespecializedmalloc",
}

// goRelease matches the release within a version of Go, such as go1.27 in go1.27.3.
var goRelease = regexp.MustCompile(`go1\.\d+`)

// testedGo returns goCmd if it is of a tested release, and otherwise the go command of one that is.
// It also returns that command's version, such as go1.27.3.
// Builds run it with GOTOOLCHAIN=local, so only the command's own version counts.
func testedGo(ctx context.Context, goCmd string) (command, version string, err error) {
	c := exec.CommandContext(ctx, goCmd, "env", "GOVERSION")
	c.Dir, c.Env = "/", []string{"GOENV=off", "GOTOOLCHAIN=local"}
	out, err := c.Output()
	if err != nil {
		return "", "", fmt.Errorf("%s env does not work: %w", goCmd, err)
	}
	version, _, _ = strings.Cut(strings.TrimSpace(string(out)), " ")
	if !gorelease.IsTested(version) {
		g, err := gorelease.Substitute(ctx, goCmd, version, os.Stderr)
		if err != nil {
			return "", "", err
		}
		goCmd, version = filepath.Join(g.Root, "bin", "go"), g.Version
	}
	return goCmd, version, nil
}

// builtBy returns the release of Go that linked a module, or "" if the module does not say.
func builtBy(wasm []byte) (release string) {
	_, _ = RewriteModule(wasm, func(id byte, body []byte) ([]byte, error) {
		if id == customSection && string((&leb{data: body}).bytes()) == "producers" {
			release = string(goRelease.Find(body))
		}
		return nil, nil
	})
	return release
}
