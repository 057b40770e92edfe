package setup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// pythonMinor is the minor version of Python 3 for which requirements.txt is pinned.
const pythonMinor = 15

var (
	pythonRelease = fmt.Sprintf("3.%d", pythonMinor)
	installPython = "install Python " + pythonRelease + " and run this again"
)

// python is an interpreter found on the machine. The zero value stands for a missing one.
type python struct {
	path    string
	version string // "3.15.1"
	minor   int    // 15
	// unusual is true for PyPy and for free-threaded builds, which need other wheels.
	unusual bool
	noVenv  bool // Debian's package python3-minimal lacks the module.
}

// obstacle says why the interpreter is unsuitable. It returns "" for a suitable one.
func (p python) obstacle() string {
	switch {
	case p.path == "":
		return "Python 3 is not installed, and JupyterLab needs it"
	case p.minor != pythonMinor:
		return fmt.Sprintf("%s is Python %s, but the packages are pinned for %s", p.path, p.version, pythonRelease)
	case p.noVenv:
		return p.path + " has no venv module"
	case p.unusual:
		return p.path + " is PyPy or a free-threaded Python, but the packages are pinned for standard CPython"
	}
	return ""
}

// mayWork reports whether the interpreter can run the packages, provided that they can be built for it.
func (p python) mayWork() bool { return p.minor >= pythonMinor && !p.noVenv }

// pythonProbe prints the version and a word for each obstacle to set-up.
const pythonProbe = `import importlib.util, sys, sysconfig
unusual = hasattr(sys, 'pypy_version_info') or sysconfig.get_config_var('Py_GIL_DISABLED')
print('%d.%d.%d' % sys.version_info[:3], 'unusual' if unusual else '', '' if importlib.util.find_spec('venv') else 'novenv')`

func probePython(ctx context.Context, path string) (p python, ok bool) {
	answer, err := pythonCommand(ctx, path, "-c", pythonProbe).Output()
	words := strings.Fields(string(answer))
	if err != nil || len(words) == 0 {
		return p, false
	}
	p = python{path: path, version: words[0], unusual: slices.Contains(words, "unusual"), noVenv: slices.Contains(words, "novenv")}
	_, err = fmt.Sscanf(p.version, "3.%d", &p.minor)
	return p, err == nil
}

// pythonsInPath lists the interpreters in PATH in order of preference: each python3,
// then those with our release in their name, and then each python.
func pythonsInPath() (paths []string) {
	for _, name := range []string{"python3", "python" + pythonRelease, "python"} {
		for _, dir := range filepath.SplitList(os.Getenv("PATH")) {
			if path, err := exec.LookPath(filepath.Join(dir, name)); err == nil && filepath.IsAbs(path) {
				paths = append(paths, path)
			}
		}
	}
	return paths
}

// findPython returns the first suitable Python. If there is none, it returns the best
// of the others, and an error that names its obstacle.
func findPython(ctx context.Context) (best python, err error) {
	for _, path := range append(pythonsInPath(), providedPythons()...) {
		p, ok := probePython(ctx, path)
		if ok && p.obstacle() == "" {
			return p, nil
		}
		if ok && (best.path == "" || p.mayWork() && !best.mayWork()) {
			best = p
		}
	}
	return best, cmp.Or(ctx.Err(), errors.New(best.obstacle()))
}
