package setup

import (
	"context"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
)

// pythonsDir holds what uv has provided. It is outside of the clone, which may be moved.
func pythonsDir() (string, error) {
	cache, err := os.UserCacheDir()
	return filepath.Join(cache, "faultline", "python"), err
}

// providedPythons lists the interpreters that uv has provided.
func providedPythons() (paths []string) {
	dir, err := pythonsDir()
	if err != nil {
		return nil
	}
	names, _ := fs.Glob(os.DirFS(dir), "cpython-*/bin/python3") // the pattern is valid
	for _, name := range names {
		paths = append(paths, filepath.Join(dir, name))
	}
	return paths
}

// providePython returns the machine's Python. If that is missing or unsuitable, uv downloads one.
func (h Home) providePython(ctx context.Context) (python, error) {
	py, unsuitable := findPython(ctx)
	if unsuitable == nil || ctx.Err() != nil {
		return py, unsuitable
	}
	if h.report != nil {
		h.report.say("  %v, so uv downloads Python %s.", unsuitable, pythonRelease)
	}
	err := h.downloadPython(ctx, py)
	switch {
	case err == nil:
		return findPython(ctx)
	case noSpace.MatchString(outputOf(err)):
		return py, h.diskFull()
	case py.mayWork():
		if h.report != nil {
			h.report.say("  The download has failed, so set-up tries %s.", py.path)
		}
		return py, nil
	}
	return py, fmt.Errorf("%w: %s, or check the network and HTTPS_PROXY, since Python %s could not be downloaded (%v; details: %s)",
		unsuitable, installPython, pythonRelease, err, h.log())
}

func (h Home) downloadPython(ctx context.Context, py python) error {
	pythons, err := pythonsDir()
	if err != nil {
		return err
	}
	pip := h.findPip(ctx, py)
	args := []string{"python", "install", "--no-bin", "--install-dir", pythons, pythonRelease}
	err = h.uv(ctx, pip, args...)
	if err != nil && pip.config["cert"] != "" { // It replaces the system's certificates, but may be only a mirror's.
		delete(pip.config, "cert")
		return h.uv(ctx, pip, args...)
	}
	return err
}
