package setup

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/source/gorelease"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/system/atomicfile"
)

// cellFlags are the GOFLAGS of what the go command builds for a cell: no version
// control stamp, the packages that pkg/lab/toolchain has compiled, and no symbol
// tables, since linking is most of what that costs.
const cellFlags = `-buildvcs=false ` + layout.ChartTags + ` '-ldflags=-s -w'`

// KernelEnv is the environment of a kernel and hence of its cells: our go
// before the real one, and a TMPDIR inside the module.
func (h Home) KernelEnv() ([]string, error) {
	goCmd, err := gorelease.Find()
	if err != nil {
		return nil, err
	}
	path := strings.Join([]string{h.listable(h.shim()), h.listable(h.Bin()), os.Getenv("PATH"), filepath.Dir(goCmd)}, string(os.PathListSeparator))
	return append(append(os.Environ(), withoutC()...),
		"PATH="+path,
		"TMPDIR="+h.Cells(),
		"GOTMPDIR="+realTemp(),
		"GOFLAGS="+cellFlags,
		"GOWORK=off",
		"GO111MODULE=on",
		"FAULTLINE_GO="+goCmd,
		"FAULTLINE_ROOT="+h.Root,
	), nil
}

// realTemp is the machine's folder for temporary files, also when asked from
// within a cell, whose TMPDIR is ours.
func realTemp() string {
	if dir := os.Getenv("GOTMPDIR"); dir != "" {
		return dir
	}
	return os.TempDir()
}

// GoNB runs `go mod init` in the kernel's folder; inside our module it must do
// nothing. Where a cell's own line, such as !go get, would change our go.mod, the notebook's is
// changed instead. A workspace cannot be combined with that go.mod, so `go work use` in
// the kernel's folder adds replace directives to it. Every other use is the real one's.
const goShim = `#!/bin/sh
if [ "$1" = mod ] && [ "$2" = init ]; then exit 0; fi
if [ "$1" = work ] && [ -f "$FAULTLINE_MODFILE" ] && [ . -ef "$GONB_TMP_DIR" ]; then
	if [ "$2" != init ] && [ "$2" != use ]; then
		echo "A notebook supports only go work init and go work use. Use go mod edit -replace or -dropreplace instead." >&2
		exit 1
	fi
	shift 2
	for dir; do
		[ "$dir" -ef . ] && continue
		[ -f "$dir/go.mod" ] || { echo "go work: there is no go.mod in $dir" >&2; exit 1; }
		module=$(cd "$dir" && "$FAULTLINE_GO" list -m -f '{{.Path}}={{.Dir}}') || exit
		"$FAULTLINE_GO" mod edit -replace "$module" "$FAULTLINE_MODFILE" || exit
	done
	exit 0
fi
if [ -f "$FAULTLINE_MODFILE" ] && [ "$("$FAULTLINE_GO" env GOMOD)" = "$FAULTLINE_ROOT/go.mod" ]; then
	if [ "$1" = mod ] && [ "$2" = edit ]; then shift 2; exec "$FAULTLINE_GO" mod edit "$@" "$FAULTLINE_MODFILE"; fi
	case $FAULTLINE_MODFILE in
	*\'*\"* | *\"*\'*) # GOFLAGS cannot quote this path, so name the file from the working directory.
		up=.
		until [ "$up" -ef "$FAULTLINE_ROOT" ] || [ "$up" -ef / ]; do up=$up/..; done
		export GOFLAGS="$GOFLAGS -modfile=$up${FAULTLINE_MODFILE#"$FAULTLINE_ROOT"}" ;;
	*\'*) export GOFLAGS="$GOFLAGS \"-modfile=$FAULTLINE_MODFILE\"" ;;
	*) export GOFLAGS="$GOFLAGS '-modfile=$FAULTLINE_MODFILE'" ;;
	esac
fi
exec "$FAULTLINE_GO" "$@"
`

// writeShim puts the go in place that stands before the real one in a kernel's
// PATH.
func (h Home) writeShim() error { return writeScript(filepath.Join(h.shim(), "go"), goShim) }

// writeScript writes a program as a whole, if it is not there already.
func writeScript(path, script string) error {
	if old, err := os.ReadFile(path); err == nil && string(old) == script {
		return nil
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return err
	}
	return atomicfile.Write(path, []byte(script), 0o755)
}

// homeOfKernel finds the clone of a kernel: the one around the working
// directory if it is set up, else the one whose program this is.
func homeOfKernel() (Home, error) {
	here, hereErr := FindHere()
	if hereErr == nil && here.ready() {
		return here, nil
	}
	if self, err := os.Executable(); err == nil {
		if h, err := Find(filepath.Dir(self)); err == nil && h.ready() {
			return h, nil
		}
	}
	if hereErr != nil {
		return Home{}, hereErr
	}
	return Home{}, fmt.Errorf("%s is not set up: run `go run ./pkg/lab --setup-only` there", here.Root)
}

// ready reports whether a kernel can start.
func (h Home) ready() bool {
	_, err := os.Stat(filepath.Join(h.Bin(), "gonb"))
	return err == nil
}

// RunKernel runs a kernel for Jupyter's connection file until it ends. It
// stays beside the kernel as its guard: when Jupyter dies without a word, the
// kernel and what its cell has started are ended.
func RunKernel(ctx context.Context, connectionFile string) error {
	h, err := homeOfKernel()
	if err != nil {
		return err
	}
	env, err := h.KernelEnv()
	if err != nil {
		return err
	}
	if err := os.MkdirAll(h.Cells(), 0o755); err != nil {
		return h.writable(err)
	}
	h.sweepCells()
	if err := h.writeShim(); err != nil {
		return h.writable(err)
	}
	cmd := exec.Command(filepath.Join(h.Bin(), "gonb"), connectionFile)
	cmd.Env = env
	cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
	return guard(ctx, cmd)
}

// guard runs cmd, in our process group, to its end. Jupyter signals the whole
// group, so a signal needs no passing on, only waiting for.
func guard(ctx context.Context, cmd *exec.Cmd) error {
	signal.Ignore(syscall.SIGINT)
	parent := os.Getppid()
	if err := cmd.Start(); err != nil {
		return fmt.Errorf("the kernel does not start (%v): run `go run . doctor`", err)
	}
	ended := make(chan error, 1)
	go func() { ended <- cmd.Wait() }()
	orphaned := time.NewTicker(time.Second)
	defer orphaned.Stop()
	for {
		select {
		case err := <-ended:
			return kernelEnd(err)
		case <-ctx.Done():
			return endGroup(cmd, ended, 2*time.Second)
		case <-orphaned.C:
			if os.Getppid() != parent {
				_ = cmd.Process.Signal(syscall.SIGTERM)
				return endGroup(cmd, ended, 2*time.Second)
			}
		}
	}
}

// endGroup gives the kernel a moment, then kills it and, where the group is
// ours, everything in it.
func endGroup(cmd *exec.Cmd, ended <-chan error, grace time.Duration) error {
	select {
	case <-ended:
	case <-time.After(grace):
		_ = cmd.Process.Kill()
	}
	if pid := os.Getpid(); syscall.Getpgrp() == pid {
		_ = syscall.Kill(-pid, syscall.SIGKILL)
	}
	return nil
}

func kernelEnd(err error) error {
	var exit *exec.ExitError
	if errors.As(err, &exit) && exit.ExitCode() > 0 {
		return fmt.Errorf("the kernel ended with %v: run `go run . doctor`", err)
	}
	return nil
}

// kernelFolder is the name of a folder that a kernel works in, below our own
// folder or among the machine's temporary ones. It carries the kernel's process id.
var kernelFolder = regexp.MustCompile(`^(?:gonb_([0-9a-f]{8})|faultline-([0-9a-f]{8})-\d+)$`)

// sweepCells removes what kernels that are gone have left.
func (h Home) sweepCells() {
	for _, dir := range []string{h.Cells(), realTemp()} {
		entries, err := os.ReadDir(dir)
		if err != nil {
			continue
		}
		for _, entry := range entries {
			foreign := dir != h.Cells() && strings.HasPrefix(entry.Name(), "gonb_") // An unmodified GoNB works there.
			if !foreign && stale(entry.Name()) {
				_ = os.RemoveAll(filepath.Join(dir, entry.Name()))
			}
		}
	}
}

func stale(folder string) bool {
	name := kernelFolder.FindStringSubmatch(folder)
	if name == nil {
		return false
	}
	pid, err := strconv.ParseInt(name[1]+name[2], 16, 32)
	if err != nil || pid <= 0 {
		return true
	}
	err = syscall.Kill(int(pid), 0)
	return err != nil && !errors.Is(err, syscall.EPERM)
}
