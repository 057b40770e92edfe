package setup

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

const (
	newPip       = "pip==26.3.1"
	requirements = "requirements.txt" // relative to the root, because uv splits paths at spaces
)

// makeVenv creates a Python environment with what students need, and with the instructors'
// tools if the present one has them. It replaces the present one only when it is complete.
func (h Home) makeVenv(ctx context.Context) error {
	py, err := h.providePython(ctx)
	if err != nil {
		return err
	}
	fresh := h
	fresh.otherVenv = h.Venv() + ".new"
	if err := os.RemoveAll(fresh.Venv()); err != nil { // of an attempt that was killed
		return h.writable(err)
	}
	defer os.RemoveAll(fresh.Venv())
	if err := fresh.createVenv(ctx, py); err != nil {
		return err
	}
	err = fresh.install(ctx, py, "-c", requirements, "jupyterlab", "nbclient", "notebook")
	if err == nil && exists(h.script("nbgrader")) {
		err = fresh.install(ctx, py, "-r", requirements)
	}
	if err != nil {
		return err
	}
	if err := fresh.checkVenv(ctx); err != nil {
		return fmt.Errorf("the Python packages were installed, but %w: look for the cause in %s and run this again", err, h.log())
	}
	return h.writable(replaceFolder(h.Venv(), fresh.Venv()))
}

// createVenv creates an empty environment. Adding pip would take several seconds, and fail on Ubuntu.
func (h Home) createVenv(ctx context.Context, py python) error {
	err := h.runModule(ctx, py.path, "venv", "--without-pip", h.listable(h.Venv()))
	switch {
	case err == nil:
		return nil
	case noSpace.MatchString(outputOf(err)):
		return h.diskFull()
	}
	return fmt.Errorf("the Python environment could not be created (%w): the details are in %s", err, h.log())
}

// runModule runs venv or ensurepip.
func (h Home) runModule(ctx context.Context, interpreter string, args ...string) error {
	_, err := h.run(ctx, command{dir: h.Root, only: h.pipEnv(), argv: append(isolated(interpreter, "-m"), args...)})
	return err
}

// script returns the path of a program in the environment.
func (h Home) script(name string) string { return filepath.Join(h.Venv(), "bin", name) }

// addInstructorPackages installs the rest of the pinned packages.
func (h Home) addInstructorPackages(ctx context.Context) error {
	py, ok := probePython(ctx, h.Python())
	if !ok {
		return fmt.Errorf("%s does not run: remove %s and run this again", h.Python(), h.Venv())
	}
	if err := h.install(ctx, py, "-r", requirements); err != nil {
		return err
	}
	return h.writable(h.relocateScripts())
}

// checkVenv returns an error unless the environment's Python runs and finds JupyterLab.
// After an upgrade from 3.11 to 3.13, for example, it looks for packages in another folder.
func (h Home) checkVenv(ctx context.Context) error {
	cmd := pythonCommand(ctx, h.Python(), "-c", "import importlib.util as u, sys; sys.exit(not u.find_spec('jupyterlab'))")
	if cmd.Run() != nil {
		return fmt.Errorf("%s does not find JupyterLab", h.Python())
	}
	return nil
}

// install installs pip and other packages into the environment. If uv would ignore one of
// pip's settings, or fails for any reason, pip does the work, and only pip's failure is reported.
func (h Home) install(ctx context.Context, py python, what ...string) error {
	pip := h.findPip(ctx, py)
	if pip.argv == nil { // Only pip reads pip.conf, so it is installed before the other packages.
		if err := h.addPip(ctx, py, pip); err != nil {
			return err
		}
		pip = h.findPip(ctx, py)
	}
	if _, complete := pip.config.variables(); complete && h.fetchUVWheel(ctx, pip) == nil && h.installWithUV(ctx, pip, what...) == nil {
		return nil
	}
	if err := h.addPip(ctx, py, pip); err != nil {
		return err
	}
	// The pip that comes with Python may take four times as long as a newer one,
	// but it will do where there is no other.
	_ = h.pipInstall(ctx, h.venvPip(), "", newPip)
	if err := h.pipInstall(ctx, h.venvPip(), "", what...); err != nil {
		return h.pipProblem(py, err)
	}
	return nil
}

func (h Home) installWithUV(ctx context.Context, pip foundPip, what ...string) error {
	return h.uv(ctx, pip, append([]string{"pip", "install", "--python", h.listable(h.Python()), newPip}, what...)...)
}

// addPip gives the environment a pip, unless it has one. It tries the one that comes
// with Python, and then asks the machine's pip or uv to install one.
func (h Home) addPip(ctx context.Context, py python, pip foundPip) error {
	packages := filepath.Join(h.Venv(), "lib", fmt.Sprintf("python3.%d", py.minor), "site-packages")
	if h.hasPip() || h.runModule(ctx, h.Python(), "ensurepip", "--default-pip") == nil || h.pipInstall(ctx, pip.argv, packages, newPip) == nil {
		return nil
	}
	err := h.installWithUV(ctx, pip)
	switch {
	case err == nil:
		return nil
	case noSpace.MatchString(outputOf(err)):
		return h.diskFull()
	}
	return fmt.Errorf("pip could not be downloaded (%w): check the network and PIP_INDEX_URL, PIP_PROXY and PIP_CERT "+
		"(without pip, no pip.conf is read), or install Python's ensurepip (on Debian and Ubuntu the package is python3-venv), "+
		"and run this again (details: %s)", err, h.log())
}

func (h Home) hasPip() bool { return exists(h.script("pip")) }

func (h Home) venvPip() []string { return isolated(h.Python(), "-m", "pip") }

// pipInstall installs packages into the folder target or, if that is "", into our
// environment. Only flags can override where a pip.conf sends them, because pip ignores
// empty variables. Python compiles a module when it first uses it, and uses a third of them.
func (h Home) pipInstall(ctx context.Context, pip []string, target string, what ...string) error {
	if pip == nil {
		return errors.New("pip is not installed")
	}
	prefix := h.listable(h.Venv())
	if target != "" {
		prefix = "" // pip refuses to have both
	}
	argv := slices.Concat(pip, []string{"install"}, what, []string{"--target", target, "--prefix", prefix, "--root", "/", "--no-user",
		"--no-compile", "--disable-pip-version-check", "--no-input", "--retries", "2"})
	_, err := h.run(ctx, command{dir: h.Root, only: h.pipEnv(), argv: argv})
	return err
}

// pipEnv is the caller's environment without what would make pip leave packages out. For
// example, pip counts those in a cluster's PYTHONPATH as installed, but JupyterLab will
// not see them. Index, proxy and certificates stay.
func (h Home) pipEnv() []string {
	return append(h.JupyterEnv(), "PIP_REQUIRE_VIRTUALENV=0", "PIP_NO_DEPS=0", "PIP_DRY_RUN=0")
}

var pipRefused = regexp.MustCompile(`(?i)failed to establish a new connection|connection refused|NewConnectionError|name resolution|name or service not known|` +
	`no matching distribution|could not find a version|proxyerror|timed out|SSLError|403 client error|404 client error|network is unreachable|connection reset|connection broken`)

func (h Home) pipProblem(py python, err error) error {
	output := outputOf(err)
	switch {
	case errors.Is(err, context.Canceled):
		return err
	case noSpace.MatchString(output):
		return h.diskFull()
	case strings.Contains(output, "CERTIFICATE_VERIFY_FAILED"):
		return fmt.Errorf("the Python packages could not be downloaded, since pip does not trust the network's certificate (company proxies often have their own): set PIP_CERT to the file with that certificate and run this again (details: %s)", h.log())
	case py.obstacle() != "":
		return fmt.Errorf("the Python packages could not be installed, and %s: %s (details: %s)", py.obstacle(), installPython, h.log())
	case pipRefused.MatchString(output):
		return fmt.Errorf("the Python packages could not be downloaded: check the network, or the proxy and index that pip is configured with, and run this again (details: %s)", h.log())
	}
	return fmt.Errorf("pip could not install the packages of requirements.txt (%s): the details are in %s", lastLine(output), h.log())
}
