// Package pytools gives tests the real tools that people run on notebooks. They are pinned in this
// package's requirements.txt, and installed into the user's cache, apart from the lab's environment.
package pytools

import (
	"crypto/sha256"
	_ "embed"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/gofrs/flock"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

//go:embed requirements.txt
var requirements []byte

// Path returns the path of jupytext, jupyter-nbconvert, nb-clean, nbstripout or papermill.
// The first call installs them from PyPI, so Path skips the test unless it has the build tag full.
func Path(t testing.TB, tool string) string {
	t.Helper()
	if !sample.All() {
		t.Skipf("it installs %s: run it with -tags full", tool)
	}
	cache, err := os.UserCacheDir()
	if err != nil {
		t.Fatal(err)
	}
	venv := filepath.Join(cache, "faultline-pytools", fmt.Sprintf("%.8x", sha256.Sum256(requirements)))
	if err := install(venv); err != nil {
		t.Fatalf("%s cannot be installed: %v", tool, err)
	}
	return filepath.Join(venv, "bin", tool)
}

// install creates the environment unless it is complete. Several test programs may call it at the same time.
func install(venv string) error {
	if err := os.MkdirAll(filepath.Dir(venv), 0o755); err != nil {
		return err
	}
	lock := flock.New(venv + ".lock")
	if err := lock.Lock(); err != nil {
		return err
	}
	defer lock.Close()
	wanted, installed := venv+".txt", filepath.Join(venv, "installed.txt")
	if _, err := os.Stat(installed); err == nil {
		return nil
	}
	if err := os.WriteFile(wanted, requirements, 0o644); err != nil {
		return err
	}
	for _, cmd := range []*exec.Cmd{
		exec.Command("python3", "-m", "venv", "--clear", venv),
		exec.Command(filepath.Join(venv, "bin", "pip"), "install", "--quiet", "--no-compile", "-r", wanted),
	} {
		if out, err := cmd.CombinedOutput(); err != nil {
			return fmt.Errorf("%s: %w\n%s", cmd, err, out)
		}
	}
	return os.Rename(wanted, installed)
}
