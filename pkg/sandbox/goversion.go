package sandbox

import (
	"context"
	"fmt"
	"os/exec"
	"regexp"

	"github.com/faultline-go/faultline/pkg/internal/publish/wasmfile"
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

// releaseOf returns the release of a go command.
func releaseOf(ctx context.Context, goCmd string) (string, error) {
	c := exec.CommandContext(ctx, goCmd, "version")
	c.Env = []string{"GOENV=off", "GOTOOLCHAIN=local"}
	out, err := c.Output()
	if err != nil {
		return "", fmt.Errorf("%s version does not work: %w", goCmd, err)
	}
	return string(goRelease.Find(out)), nil
}

// builtBy returns the release of Go that linked a module, or "" if the module does not say.
func builtBy(wasm []byte) (release string) {
	_, _ = wasmfile.Rewrite(wasm, func(id byte, body []byte) ([]byte, error) {
		if id == customSection && string((&leb{data: body}).bytes()) == "producers" {
			release = string(goRelease.Find(body))
		}
		return nil, nil
	})
	return release
}
