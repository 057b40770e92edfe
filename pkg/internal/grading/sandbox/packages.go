package sandbox

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/lines/instrument"
)

// listTime is how long the go command may take to compile what submissions import.
const listTime = 10 * time.Minute

// packagesFor returns the list of compiled packages for a submission that is built in dir. If Warm
// has not built its exercise's package, that is compiled into dir.
func (w *Workshop) packagesFor(ctx context.Context, dir string, s Source) (string, error) {
	if s.Own.Dir == "" && strings.Contains(w.warmed, "packagefile "+s.Package+"=") {
		return w.warmed, nil
	}
	overlay, err := w.overlayFor(dir, s)
	if err != nil {
		return "", fmt.Errorf("the submission could not be laid out for its build: %w", err)
	}
	return w.listPackages(ctx, dir, filepath.Join(dir, "cache"), overlay, strings.Fields(s.Package))
}

// listPackages compiles the exercises' packages and all else that a submission may import. New results
// go into the folder of that name. It returns an import configuration for the compiler and the linker,
// whose paths hold in any scratch folder of the workshop, also after the clone has moved.
func (w *Workshop) listPackages(ctx context.Context, dir, results, overlay string, packages []string) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, listTime)
	defer cancel()
	self, err := os.Executable()
	if err == nil {
		self, err = quoteProgram(self, dir)
	}
	if err != nil {
		return "", fmt.Errorf("a build needs a process of its own: %w", err)
	}
	const entry = "{{if .Export}}packagefile {{.ImportPath}}={{.Export}}{{end}}"
	args := []string{"list", "-export", "-deps", "-f", entry, "-mod=readonly", "-trimpath", "-buildvcs=false", overlay}
	args = slices.Concat(args, []string{guestPackage, guestLesson, simPackage, instrument.Package}, Imports, packages)
	c := exec.CommandContext(ctx, w.goCmd, args...)
	c.Dir = dir
	c.Env = append(w.guestEnv(dir),
		"CGO_ENABLED=0", "GOENV=off", "GOPROXY=off", "GOSUMDB=off", "GOVCS=*:off", "GOTOOLCHAIN=local", "GOWORK=off",
		"GOMODCACHE="+w.mods, "GOCACHE="+filepath.Join(dir, "gocache"), fmt.Sprintf("GOCACHEPROG=%s %s cache", self, HelperVerb),
		helperMark+"=1", warmMark+"="+w.warm(), newMark+"="+results)
	said := &capped{}
	c.Stderr = said
	c.SysProcAttr = ownGroup()
	c.Cancel = func() error { return syscall.Kill(-c.Process.Pid, syscall.SIGKILL) }
	c.WaitDelay = 5 * time.Second
	list, err := c.Output()
	if err != nil {
		return "", fmt.Errorf("the packages that submissions use do not build: %s (%w)", tidy(string(said.kept)), firstError(ctx.Err(), err))
	}
	return strings.ReplaceAll(string(list), "="+w.dir, "=.."), nil
}

// quoteProgram returns a program's path as one word for a go command that runs in dir. Go
// knows no escapes there, so a path with double quotes is replaced by a link in dir.
func quoteProgram(path, dir string) (string, error) {
	if !strings.Contains(path, `"`) {
		return `"` + path + `"`, nil
	}
	return "./program", os.Symlink(path, filepath.Join(dir, "program"))
}
