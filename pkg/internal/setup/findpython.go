package setup

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// The minor versions of Python 3 for which every pin of requirements.txt has a wheel.
const (
	oldestPython = 10
	newestPython = 15
)

var installPython = fmt.Sprintf("install Python 3.%d to 3.%d and run this again", oldestPython, newestPython)

// python is an interpreter found on the machine.
type python struct {
	path    string
	version string // "3.11.2"
	minor   int    // 11; 0 for Python 2
	// unusual is true for PyPy and for free-threaded builds, which need other wheels.
	unusual bool
	noVenv  bool // it lacks venv, or both ensurepip and pip, which Debian packages separately
}

func (p python) hasWheels() bool {
	return oldestPython <= p.minor && p.minor <= newestPython && !p.unusual
}

// unsupported says why an interpreter has no wheels.
func (p python) unsupported() string {
	if p.unusual {
		return fmt.Sprintf("%s is PyPy or a free-threaded Python, but the packages are pinned for standard CPython", p.path)
	}
	return fmt.Sprintf("%s is Python %s, but the packages are pinned for 3.%d to 3.%d", p.path, p.version, oldestPython, newestPython)
}

// pythonProbe prints the version, followed by a word for each obstacle to set-up.
const pythonProbe = `import sys, sysconfig; w = ['%d.%d.%d' % sys.version_info[:3]]; ` +
	`w += ['unusual'] * bool(hasattr(sys, 'pypy_version_info') or sysconfig.get_config_var('Py_GIL_DISABLED')); ` +
	`has = sys.version_info >= (3, 4) and __import__('importlib.util').util.find_spec; ` +
	`w += ['novenv'] * (not (has and has('venv') and (has('ensurepip') or has('pip')))); ` +
	`print(' '.join(w))`

func probePython(ctx context.Context, path string) (p python, ok bool) {
	cmd := exec.CommandContext(ctx, path, "-c", pythonProbe)
	cmd.Env = append(os.Environ(), "PYTHONPATH=", "PYTHONNOUSERSITE=1") // Set-up would not see a pip there.
	answer, err := cmd.Output()
	words := strings.Fields(string(answer))
	if err != nil || len(words) == 0 {
		return p, false
	}
	p = python{path: path, version: words[0], unusual: slices.Contains(words, "unusual"), noVenv: slices.Contains(words, "novenv")}
	var major int
	if _, err := fmt.Sscanf(p.version, "%d.%d", &major, &p.minor); err != nil {
		return p, false
	}
	if major < 3 {
		p.minor = 0
	}
	return p, true
}

// pythonsInPath lists the interpreters in PATH in order of preference: each python3,
// then those with a version in their name, newest first, and then each python.
func pythonsInPath() (paths []string) {
	names := []string{"python3"}
	for minor := newestPython; minor >= oldestPython; minor-- {
		names = append(names, fmt.Sprintf("python3.%d", minor))
	}
	for _, name := range append(names, "python") {
		for _, dir := range filepath.SplitList(os.Getenv("PATH")) {
			if path, err := exec.LookPath(filepath.Join(dir, name)); err == nil && filepath.IsAbs(path) {
				paths = append(paths, path)
			}
		}
	}
	return paths
}

// findPython returns the first supported Python that can create an environment. If there
// is none, it returns another one that is new enough, since pip may be able to build the
// packages for it. Its errors are whole sentences.
func findPython(ctx context.Context) (python, error) {
	var others []python
	for _, path := range append(pythonsInPath(), providedPythons()...) {
		if p, ok := probePython(ctx, path); ok && p.hasWheels() && !p.noVenv {
			return p, nil
		} else if ok {
			others = append(others, p)
		}
	}
	if ctx.Err() != nil {
		return python{}, ctx.Err()
	}
	for _, usable := range []func(python) bool{python.hasWheels, func(p python) bool { return p.minor >= oldestPython }} {
		if i := slices.IndexFunc(others, usable); i >= 0 {
			return others[i], nil
		}
	}
	if len(others) > 0 {
		return python{}, noPython{fmt.Sprintf("%s is Python %s, but JupyterLab needs 3.%d or newer", others[0].path, others[0].version, oldestPython), installPython}
	}
	return python{}, noPython{
		"Python 3 is not installed, and JupyterLab needs it",
		fmt.Sprintf("install python3 (3.%d to 3.%d; on Debian and Ubuntu python3 and python3-venv) and run this again", oldestPython, newestPython),
	}
}

// noPython is the error of a machine without a Python that is new enough.
type noPython struct{ cause, cure string }

func (e noPython) Error() string { return e.cause + ": " + e.cure }
