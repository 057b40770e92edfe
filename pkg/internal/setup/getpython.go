package setup

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
)

// providedVersion is the Python that uv downloads for a machine that has no usable one.
const providedVersion = "3.13"

// uvTargets names uv's builds by platform.
var uvTargets = map[string]string{
	"linux/amd64":  "x86_64-unknown-linux-gnu",
	"linux/arm64":  "aarch64-unknown-linux-gnu",
	"darwin/amd64": "x86_64-apple-darwin",
	"darwin/arm64": "aarch64-apple-darwin",
}

const platform = runtime.GOOS + "/" + runtime.GOARCH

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

// uvDownload returns the command that writes uv's release to a file, or nil if this machine has no way to.
// Without a Python there is no pip, so uv comes from GitHub, where it also gets the Python.
func uvDownload(file string) []string {
	target, ok := uvTargets[platform]
	if !ok {
		return nil
	}
	_, version, _ := strings.Cut(uvWheel, "==")
	address := fmt.Sprintf("https://github.com/astral-sh/uv/releases/download/%s/uv-%s.tar.gz", version, target)
	for _, argv := range [][]string{{"curl", "-fsSL", "--retry", "2", "-o"}, {"wget", "-nv", "--tries=3", "-O"}} {
		if _, err := exec.LookPath(argv[0]); err == nil {
			return append(argv, file, address)
		}
	}
	return nil
}

// providePython returns the machine's Python. If that is missing or too old, uv downloads one.
func (h Home) providePython(ctx context.Context) (python, error) {
	py, missing := findPython(ctx)
	if missing == nil || ctx.Err() != nil || uvDownload("") == nil {
		return py, missing
	}
	if why, ok := errors.AsType[noPython](missing); ok && h.report != nil {
		h.report.say("  %s, so uv downloads Python %s.", why.cause, providedVersion)
	}
	if err := h.downloadPython(ctx); err != nil {
		if noSpace.MatchString(outputOf(err)) {
			return py, h.diskFull()
		}
		return py, fmt.Errorf("%w, or check the network: Python %s could not be downloaded (%v; details: %s)", missing, providedVersion, err, h.log())
	}
	return findPython(ctx)
}

func (h Home) downloadPython(ctx context.Context) error {
	pythons, err := pythonsDir()
	if err != nil {
		return err
	}
	dir, err := os.MkdirTemp(h.Dir(), "uv-*")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	archive, uv := filepath.Join(dir, "uv.tar.gz"), filepath.Join(dir, "uv")
	if _, err := h.run(ctx, command{argv: uvDownload(archive)}); err != nil {
		return err
	}
	if _, err := h.run(ctx, command{dir: dir, argv: []string{"tar", "-xzf", archive, "--strip-components=1"}}); err != nil {
		return err
	}
	// Of the user's settings for uv, only those apply that say where Python comes from.
	only := slices.DeleteFunc(os.Environ(), func(entry string) bool {
		return strings.HasPrefix(entry, "UV_") && !strings.HasPrefix(entry, "UV_PYTHON_INSTALL_MIRROR=") && !strings.HasPrefix(entry, "UV_PYTHON_DOWNLOADS")
	})
	_, err = h.run(ctx, command{dir: dir, only: only,
		argv: []string{uv, "python", "install", "--no-config", "--no-bin", "--install-dir", pythons, providedVersion}})
	return err
}
