package jupyter

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/gofrs/flock"
)

// Setup makes whatever of the clone's environment is missing: the Python
// packages, the kernel and its helpers, our own program, the kernelspec, and
// the compiled form of what cells import. What is there already is left
// alone, without a look at the network. Several callers may run at once: one
// works, the others wait. A set-up that was cut short is completed.
//
// Each step is reported to out with the time it took. An error is one
// sentence that says what to do.
func Setup(ctx context.Context, h Home, out io.Writer) error {
	report := newReporter(out, fmt.Sprintf("Setting up %s (once; later starts skip the finished steps)", h.Dir()))
	for _, dir := range []string{h.Dir(), h.Bin(), h.Cells(), h.stamps(), h.state()} {
		if err := os.MkdirAll(dir, 0o755); err != nil {
			return h.writable(err)
		}
	}
	unlock, err := h.lock(ctx, report)
	if err != nil {
		return err
	}
	defer unlock()
	if err := h.revokeOldSignatures(); err != nil {
		return err
	}
	m, err := h.machine(ctx)
	if err != nil {
		return err
	}
	start := time.Now()
	ran, err := h.perform(ctx, report, h.labSteps(), h.toolSteps(m))
	if err != nil {
		return err
	}
	last, err := h.perform(ctx, report, h.kernelSteps(m))
	if err != nil {
		return err
	}
	if ran+last > 0 {
		report.say("Set up in %.1f s.", time.Since(start).Seconds())
	}
	return nil
}

// perform does lists of steps, all lists at the same time: one waits for the
// network while the other one compiles. It returns how many steps had to be done.
func (h Home) perform(ctx context.Context, report *reporter, lists ...[]step) (ran int, err error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	counts, problems := make([]int, len(lists)), make([]error, len(lists))
	var all sync.WaitGroup
	for i, steps := range lists {
		all.Go(func() {
			for _, s := range steps {
				did, err := s.perform(ctx, h, report)
				if err != nil {
					problems[i] = err
					cancel()
					return
				}
				if did {
					counts[i]++
				}
			}
		})
	}
	all.Wait()
	for i, problem := range problems {
		ran += counts[i]
		// What another list's failure has interrupted is not the problem.
		if problem != nil && (err == nil || errors.Is(err, errInterrupted)) {
			err = problem
		}
	}
	return ran, err
}

// lock makes set-ups of one clone take turns.
func (h Home) lock(ctx context.Context, report *reporter) (unlock func(), err error) {
	lock := flock.New(filepath.Join(h.Dir(), "lock"))
	got, err := lock.TryLock()
	if err != nil {
		return nil, h.writable(err)
	}
	if !got {
		report.say("Another set-up of this clone is running; waiting for it.")
		if got, err = lock.TryLockContext(ctx, 200*time.Millisecond); err != nil || !got {
			return nil, fmt.Errorf("interrupted while waiting for another set-up of %s", h.Root)
		}
	}
	return func() { _ = lock.Unlock() }, nil
}

// machine is what set-up finds on the computer and builds upon.
type machine struct {
	goCmd     string
	goVersion string
	modules   string // fingerprint of go.mod and go.sum
	sources   string // fingerprint of our sources
}

func (h Home) machine(ctx context.Context) (machine, error) {
	var m machine
	var err error
	if m.goCmd, err = findGo(); err != nil {
		return m, err
	}
	if m.goVersion, err = goVersion(ctx, h, m.goCmd); err != nil {
		return m, err
	}
	if m.modules, err = h.fileKey("go.mod", "go.sum"); err != nil {
		return m, err
	}
	m.sources, err = h.sourceKey()
	return m, err
}

// steps lists all of set-up. Each depends on the ones before it in its own list
// only through what its key holds.
func (h Home) steps(m machine) []step {
	return slices.Concat(h.labSteps(), h.toolSteps(m), h.kernelSteps(m))
}

// always is the key of a step that depends on no file of the clone.
func always(parts ...string) func() (string, error) {
	return func() (string, error) { return fingerprint(parts...), nil }
}

// labSteps make JupyterLab, and what it draws with.
func (h Home) labSteps() []step {
	return []step{
		{
			name: "python", says: "Python packages (JupyterLab, nbclient, nbgrader)",
			key: func() (string, error) {
				pins, err := h.fileKey("requirements.txt")
				return fingerprint("1", newPip, pins, h.Root), err
			},
			makes: []string{h.Python(), filepath.Join(h.Venv(), "bin", "jupyter-lab")},
			do:    h.makeVenv,
		}, {
			name: "settings", says: "JupyterLab's settings",
			key:   always("1", h.Root, settingsText()),
			makes: []string{h.Python(), filepath.Join(h.Venv(), "etc", "jupyter", "nbgrader_config.py")},
			do:    func(context.Context) error { return h.writable(h.writeSettings()) },
		}, {
			name: "charts", says: "our extension of JupyterLab",
			key:   h.extensionKey,
			makes: []string{h.Python(), filepath.Join(h.extensionDir(), "package.json")},
			do:    func(context.Context) error { return h.writable(h.installExtension()) },
		},
		h.echartsStep(),
	}
}

// toolSteps build the programs, and what they import: the first cell and the
// first grade are then as fast as the next.
func (h Home) toolSteps(m machine) []step {
	bin := func(name string) string { return filepath.Join(h.Bin(), name) }
	return []step{
		{
			name: "gonb", says: "gonb, the Go kernel",
			key:   always("2", m.goVersion, m.sources),
			makes: []string{bin("gonb")},
			do:    func(ctx context.Context) error { return h.buildKernel(ctx, m.goCmd) },
		}, {
			name: "faultline", says: "faultline itself",
			key:   always("1", m.goVersion, m.sources),
			makes: []string{h.Faultline()},
			do:    func(ctx context.Context) error { return h.build(ctx, m.goCmd, h.Root, ".", "faultline") },
			// Someone who is changing our sources keeps the last one that built.
			optional: exists(h.Faultline()), missing: "the previous build stays in use",
		}, {
			name: "cells", says: "packages for cells, compiled once",
			key:      always("2", m.goVersion, m.sources),
			do:       h.warm,
			optional: true, missing: "the first cells will be slow",
		}, {
			name: "sandbox", says: "packages for grading, compiled once",
			key:      always("2", m.goVersion, m.sources),
			do:       h.warmSandbox,
			optional: true, missing: "the first grade will be slow",
		},
	}
}

// kernelSteps make the kernel known to the JupyterLab that is there by then.
func (h Home) kernelSteps(m machine) []step {
	return []step{{
		name: "kernelspec", says: "the kernel's entry in Jupyter",
		key:   always("1", h.Root, m.goCmd),
		makes: []string{filepath.Join(h.Data(), "kernels", KernelName, "kernel.json"), filepath.Join(h.shim(), "go")},
		do: func(context.Context) error {
			if _, err := h.InstallKernel(h.Data()); err != nil {
				return h.writable(err)
			}
			return h.writable(h.writeShim())
		},
	}}
}
