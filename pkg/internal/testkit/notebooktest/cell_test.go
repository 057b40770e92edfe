package notebooktest

import (
	"context"
	"encoding/json"
	"errors"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/lab/toolchain"
)

var errHangs = errors.New("the cell is still running after two minutes")

// runProgram builds and runs a cell's program, and returns everything that it shows.
func runProgram(t *testing.T, tools *toolchain.Toolchain, file string) (shown string, err error) {
	t.Helper()
	return runWith(t, buildProgram(t, tools, file), nil)
}

func buildProgram(t *testing.T, tools *toolchain.Toolchain, file string) (path string) {
	t.Helper()
	dir := t.TempDir()
	path = filepath.Join(dir, "cell")
	if _, err := tools.Build(t.Context(), dir, []byte(file), path); err != nil {
		t.Fatal(err)
	}
	return path
}

// runWith runs a built program with these options of its controls, by their labels.
func runWith(t *testing.T, path string, options map[string]string) (shown string, err error) {
	t.Helper()
	input, err := json.Marshal(live.Input{Marker: "@", Values: options})
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	defer cancel()
	cmd := exec.CommandContext(ctx, path)
	cmd.Dir = filepath.Dir(path)
	cmd.Env = []string{live.Variable + "=" + string(input)}
	out, err := cmd.CombinedOutput()
	if ctx.Err() != nil {
		err = errHangs
	}
	return string(out), err
}
