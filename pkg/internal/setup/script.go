package setup

import (
	"context"
	_ "embed"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

//go:embed lifeline.py
var lifeline string

// Script returns a command that runs a Python program in the environment, in a process group of
// its own. The program ends when its standard input is closed. It fails unless kernels can start.
func (h Home) Script(ctx context.Context, program string, args ...string) (*exec.Cmd, error) {
	if !h.ready() || !exists(h.Python()) {
		return nil, fmt.Errorf("%s is not set up: run `go run ./pkg/lab --setup-only` there", h.Root)
	}
	cmd := exec.CommandContext(ctx, h.Python(), append([]string{"-c", lifeline + program}, args...)...)
	cmd.Env = h.JupyterEnv()
	ownGroup(cmd)
	return cmd, nil
}

// JupyterEnv is the environment of everything of Jupyter's: its settings,
// state and temporary files in the clone, Python's own switches off.
func (h Home) JupyterEnv() []string {
	env := os.Environ()
	kept := env[:0]
	for _, entry := range env {
		name, _, _ := strings.Cut(entry, "=")
		switch {
		case strings.HasPrefix(name, "JUPYTER"), strings.HasPrefix(name, "PYTHON"), name == "VIRTUAL_ENV", name == "IPYTHONDIR":
		default:
			kept = append(kept, entry)
		}
	}
	state := h.state()
	return append(kept,
		"PATH="+filepath.Join(h.listable(h.Venv()), "bin")+string(os.PathListSeparator)+os.Getenv("PATH"),
		"VIRTUAL_ENV="+h.Venv(),
		"JUPYTER_CONFIG_DIR="+filepath.Join(state, "config"),
		"JUPYTER_DATA_DIR="+filepath.Join(state, "data"),
		"JUPYTER_RUNTIME_DIR="+filepath.Join(state, "runtime"),
		"JUPYTER_PREFER_ENV_PATH=1",
		"IPYTHONDIR="+filepath.Join(state, "ipython"),
		"PYTHONNOUSERSITE=1",
		"PYTHONWARNINGS=ignore",
		"PYTHONUTF8=1",
	)
}
