package setup

import (
	"context"
	_ "embed"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
)

//go:embed lifeline.py
var lifeline string

// Script returns a command that runs a Python program in the environment, in a process group of
// its own. The program ends when its standard input is closed. It fails unless kernels can start.
func (h Home) Script(ctx context.Context, program string, args ...string) (*exec.Cmd, error) {
	if !h.ready() || !exists(h.Python()) {
		return nil, fmt.Errorf("%s is not set up: run `go run ./pkg/lab --setup-only` there", h.Root)
	}
	cmd := pythonCommand(ctx, h.Python(), append([]string{"-c", lifeline + program}, args...)...)
	cmd.Env = h.JupyterEnv()
	ownGroup(cmd)
	return cmd, nil
}

// isolated returns the command line for a Python that imports nothing from the working directory, where
// a student's random.py would replace the library's. It also ignores Python's variables, so ours become flags.
func isolated(interpreter string, args ...string) []string {
	return append([]string{interpreter, "-I", "-Wignore", "-Xutf8"}, args...)
}

func pythonCommand(ctx context.Context, interpreter string, args ...string) *exec.Cmd {
	return exec.CommandContext(ctx, interpreter, isolated(interpreter, args...)[1:]...)
}

// runtimeDir returns the folder for Jupyter's secrets. Jupyter insists on mode 600 for them, which a
// Windows drive under WSL cannot store, so they go into the clone only if there is no other place.
func (h Home) runtimeDir() string {
	if chosen := os.Getenv("JUPYTER_RUNTIME_DIR"); chosen != "" {
		return chosen
	}
	const writeAccess = 2
	cache, err := os.UserCacheDir()
	ours := filepath.Join(cache, "faultline")
	if err != nil || os.MkdirAll(ours, 0o755) != nil || syscall.Access(ours, writeAccess) != nil {
		return filepath.Join(h.state(), "runtime")
	}
	return filepath.Join(ours, fmt.Sprintf("runtime-%d", os.Getuid())) // sudo may keep the user's HOME.
}

// JupyterEnv is the environment of Jupyter's programs. It keeps their settings and state in
// the clone, and leaves out the user's settings for other installations of Jupyter and Python.
func (h Home) JupyterEnv() []string {
	env := os.Environ()
	kept := env[:0]
	for _, entry := range env {
		name, _, _ := strings.Cut(entry, "=")
		switch {
		case name == "JUPYTER_ALLOW_INSECURE_WRITES":
			kept = append(kept, entry)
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
		"JUPYTER_RUNTIME_DIR="+h.runtimeDir(),
		"JUPYTER_PREFER_ENV_PATH=1",
		"IPYTHONDIR="+filepath.Join(state, "ipython"),
		"PYTHONNOUSERSITE=1",
		"PYTHONWARNINGS=ignore",
		"PYTHONUTF8=1",
	)
}
