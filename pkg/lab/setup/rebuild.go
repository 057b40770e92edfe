package setup

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"sync"

	"github.com/faultline-go/faultline/pkg/internal/source/gorelease"
)

// rebuild does the named steps of set-up, which must need nothing but Go. The first one must succeed.
func (h Home) rebuild(ctx context.Context, out io.Writer, names ...string) error {
	for _, dir := range []string{h.Bin(), h.stamps()} {
		if err := os.MkdirAll(dir, 0o755); err != nil {
			return h.writable(err)
		}
	}
	report := h.newReporter(out)
	report.header = ""
	unlock, err := h.lock(ctx, report)
	if err != nil {
		return err
	}
	defer unlock()
	m, err := h.machine(ctx)
	if err != nil {
		return err
	}
	steps := slices.DeleteFunc(h.toolSteps(m), func(s step) bool { return !slices.Contains(names, s.name) })
	steps[0].optional = false
	_, err = h.perform(ctx, report, nil, steps)
	return err
}

// MatchingProgram makes this process use a tested release of Go. It returns nil if that release
// has built this program, which can then read what it compiles. Otherwise it builds our program
// with that release, and returns the command for it, without arguments.
func (h Home) MatchingProgram(ctx context.Context, out io.Writer) (*exec.Cmd, error) {
	own := gorelease.Own()
	g, err := h.useGo(ctx, out)
	if err != nil || gorelease.SameRelease(g.Version, own) {
		return nil, err
	}
	fmt.Fprintf(out, "This program was built by %s, so the work is done by a copy that is built by %s.\n", own, g.Version)
	if err := h.rebuild(ctx, out, programStep); err != nil {
		return nil, err
	}
	cmd := exec.Command(h.Faultline())
	cmd.Env = append(os.Environ(), gorelease.BuiltWith(g))
	return cmd, nil
}

// GoWatch notices that the Go of a running kernel is no longer the one that built it.
// Its methods may be called at the same time.
type GoWatch struct {
	Root string // of the clone

	mu       sync.Mutex
	accepted gorelease.Go // what the kernel works with; its Command is "" before the first look
}

// Check returns nil if the kernel can go on as it is. It is quick and needs no network.
func (w *GoWatch) Check(ctx context.Context) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.accepted.Version == "" {
		w.accepted.Version = gorelease.Own()
	}
	if w.accepted.Command != "" && !w.accepted.Replaced() {
		return nil
	}
	g, err := Home{Root: w.Root}.useGo(ctx, nil)
	if err != nil {
		return err
	}
	if g.Version != w.accepted.Version || w.moved(g) {
		return errors.New("the Go installation has changed: run the cell again, which rebuilds the kernel")
	}
	return w.accept(g)
}

// moved reports whether g is another command than the one that the kernel has begun to use.
func (w *GoWatch) moved(g gorelease.Go) bool {
	return w.accepted.Command != "" && w.accepted.Command != g.Command
}

func (w *GoWatch) accept(g gorelease.Go) error {
	w.accepted = g
	return os.Setenv("FAULTLINE_GO", g.Command) // An upgrade may have removed the one that our wrapper calls.
}

// Follow deals with a changed Go, and tells the user about it on out. If the kernel has to be
// replaced, Follow builds another one and returns the command for it, without its last argument,
// the connection file. A kernel that is used, because cells have run, survives a patch release.
func (w *GoWatch) Follow(ctx context.Context, out io.Writer, used bool) (*exec.Cmd, error) {
	if w.Check(ctx) == nil {
		return nil, nil
	}
	h := Home{Root: w.Root}
	g, err := h.useGo(ctx, out)
	if err != nil {
		return nil, err
	}
	w.mu.Lock()
	old := w.accepted.Version
	stays := !w.moved(g) && (g.Version == old || used && gorelease.SameRelease(g.Version, old))
	if stays {
		err = w.accept(g)
	}
	w.mu.Unlock()
	change := fmt.Sprintf("Go has changed from %s to %s", old, g.Version)
	if g.Version == old {
		change = "Go has moved to " + g.Command
	}
	if stays {
		if g.Version != old {
			fmt.Fprintf(out, "%s, so the packages for cells are compiled again. This can take a few minutes.\n", change)
		}
		return nil, err
	}
	fmt.Fprintf(out, "%s, so the kernel is rebuilt. This can take a few minutes.\n", change)
	if err := h.rebuild(ctx, out, "gonb", "cells"); err != nil {
		return nil, err
	}
	if used {
		fmt.Fprintln(out, "The kernel has restarted. Run the earlier cells again if this one needs them.")
	}
	cmd := exec.Command(filepath.Join(h.Bin(), "gonb"), "guard")
	cmd.Env = append(os.Environ(), gorelease.BuiltWith(g))
	return cmd, nil
}
