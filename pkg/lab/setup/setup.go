package setup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"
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
	return h.setUp(ctx, h.newReporter(out), everything, nil)
}

// SetupKernel is [Setup] without the instructors' Python packages, and without ECharts' map and extensions.
func SetupKernel(ctx context.Context, h Home, out io.Writer) error {
	return h.setUp(ctx, h.newReporter(out), forStudents, nil)
}

// extent says how much a set-up prepares. Each includes the one before it.
type extent int

const (
	forStudents extent = iota
	forInstructors
	everything // so that nothing needs a network later
)

// setUp does the steps. If observe is set, it is called with the unfinished steps after each step.
func (h Home) setUp(ctx context.Context, report *reporter, scope extent, observe func(unfinished []step)) error {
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
	if err := h.announceGo(ctx, report); err != nil {
		return err
	}
	m, err := h.machine(ctx)
	if err != nil {
		return err
	}
	if h.extensionIsStale() {
		report.warn(staleExtension)
	}
	if observe != nil && h.buildsProgramLate() {
		if err := writeScript(h.Faultline(), standIn); err != nil {
			return h.writable(err)
		}
	}
	h.report = report
	h.opensEarly = observe != nil && h.buildsProgramLate()
	start := time.Now()
	ran, err := h.perform(ctx, report, observe, h.labSteps(m, scope), h.toolSteps(m), h.firstPackages(m))
	if err == nil && ran {
		report.say("Set up in %.1f s.", time.Since(start).Seconds())
	}
	return err
}

// perform does lists of steps, all lists at the same time: one waits for the
// network while the others compile. It reports whether any step had to be done.
func (h Home) perform(ctx context.Context, report *reporter, observe func([]step), lists ...[]step) (ran bool, err error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	var mu sync.Mutex
	unfinished := slices.Concat(lists...)
	finish := func(s step, did bool, problem error) {
		mu.Lock()
		defer mu.Unlock()
		ran = ran || did
		if problem != nil {
			err = cmp.Or(err, problem) // The first failure is the cause; it interrupts the other lists.
			cancel()
			return
		}
		unfinished = slices.DeleteFunc(unfinished, func(u step) bool { return u.name == s.name })
		if observe != nil && err == nil {
			observe(unfinished)
		}
	}
	var all sync.WaitGroup
	for _, steps := range lists {
		all.Go(func() {
			for _, s := range steps {
				did, problem := s.perform(ctx, h, report)
				if finish(s, did, problem); problem != nil {
					return
				}
			}
		})
	}
	all.Wait()
	return ran, err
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
	g, err := h.useGo(ctx, nil)
	if err != nil {
		return m, err
	}
	m.goCmd, m.goVersion = g.Command, g.Version+" "+g.Root
	if m.modules, err = h.fileKey("go.mod", "go.sum"); err != nil {
		return m, err
	}
	m.sources, err = h.sourceKey()
	return m, err
}

// steps lists all of set-up. Each depends on the ones before it in its own list
// only through what its key holds.
func (h Home) steps(m machine) []step {
	return slices.Concat(h.labSteps(m, everything), h.toolSteps(m))
}

// always is the key of a step that depends on no file of the clone.
func always(parts ...string) func() (string, error) {
	return func() (string, error) { return fingerprint(parts...), nil }
}

// labSteps make JupyterLab, and what it draws with.
func (h Home) labSteps(m machine, scope extent) []step {
	pins := func() (string, error) {
		pins, err := h.fileKey(requirements)
		return fingerprint("2", newPip, pins), err
	}
	steps := []step{
		{
			name: "python", says: "Python packages (JupyterLab, nbclient)",
			key:   pins,
			makes: []string{h.Python(), h.script("jupyter-lab")},
			check: h.checkVenv,
			do:    h.makeVenv,

			keepsOld: true,
		}, {
			name: "settings", says: "JupyterLab's settings",
			key:   always("2", h.Root, settingsText()),
			makes: []string{h.Python(), filepath.Join(h.Venv(), "etc", "jupyter", "nbgrader_config.py")},
			do:    func(context.Context) error { return h.writable(errors.Join(h.writeSettings(), h.relocateScripts())) },
		}, {
			name: "charts", says: "our extension of JupyterLab",
			key:   h.extensionKey,
			makes: []string{h.Python(), filepath.Join(h.extensionDir(), "package.json")},
			do:    func(context.Context) error { return h.installExtension() },

			keepsOld: true,
		}, {
			name: "kernelspec", says: "the kernel's entry in Jupyter",
			key:   always("1", h.Root, m.goCmd),
			makes: []string{filepath.Join(h.Data(), "kernels", KernelName, "kernel.json"), filepath.Join(h.shim(), "go")},
			do: func(context.Context) error {
				if _, err := h.InstallKernel(h.Data()); err != nil {
					return h.writable(err)
				}
				return h.writable(h.writeShim())
			},
		},
	}
	if scope >= forInstructors {
		steps = append(steps, step{
			name: instructorStep, says: "tools for instructors (nbgrader, JupyterLite)",
			key:   pins,
			makes: []string{h.script("nbgrader"), h.script("jupyter-lite")},
			do:    h.addInstructorPackages,

			keepsOld: true,
		})
	}
	// The downloads that follow would compete with JupyterLab's, so they come last.
	steps = append(steps, step{
		name: "modules", says: "Go modules, downloaded ahead",
		key:      always("1", m.modules),
		do:       func(ctx context.Context) error { return h.downloadModules(ctx, m.goCmd) },
		optional: true, missing: "each build downloads what it needs", background: true,
	}, h.echartsStep())
	if scope == everything {
		steps = append(steps, h.echartsExtrasStep())
	}
	return steps
}

const instructorStep = "instructor"

// toolSteps build the programs, and what they import: the first cell and the
// first grade are then as fast as the next.
func (h Home) toolSteps(m machine) []step {
	h.yields = h.opensEarly // These builds compete with JupyterLab's start, and then with the reader's cells.
	kernel := step{
		name: "gonb", says: "gonb, the Go kernel",
		key:   always("3", m.goVersion, m.sources),
		makes: []string{filepath.Join(h.Bin(), "gonb")},
		do:    func(ctx context.Context) error { return h.buildKernel(ctx, m.goCmd) },
	}
	program := step{
		name: programStep, says: "faultline itself",
		key:   always("1", m.goVersion, m.sources),
		makes: []string{h.Faultline()},
		check: func(context.Context) error {
			if !h.isBuilt() {
				return fmt.Errorf("%s is only a stand-in", h.Faultline())
			}
			return nil
		},
		do: func(ctx context.Context) error { return h.build(ctx, m.goCmd, h.Root, ".", "faultline") },
		// Someone who is changing our sources keeps the last one that built.
		optional: h.isBuilt(), missing: "the previous build stays in use",
	}
	cells := step{
		name: "cells", says: "packages for cells, compiled once",
		key:      always("2", m.goVersion, m.sources, h.Root), // Go compiles a moved module again.
		do:       func(ctx context.Context) error { return h.warm(ctx, m.goCmd) },
		optional: true, missing: "the first cells will be slow", background: true,
	}
	sandbox := step{
		name: "sandbox", says: "packages for grading, compiled once",
		key:      always("2", m.goVersion, m.sources),
		do:       h.warmSandbox,
		optional: true, missing: "the first grade will be slow", background: true,
	}
	if h.opensEarly { // The stand-in waits for both.
		kernel.background, program.background = true, true
		tour := h.compileStep(m, "tour", "the tour, with the warm-up", "./pkg/lesson/tour", "./pkg/exercise/warmup")
		return []step{kernel, tour, program, sandbox, cells}
	}
	return []step{kernel, program, cells, sandbox}
}

const programStep = "faultline"
