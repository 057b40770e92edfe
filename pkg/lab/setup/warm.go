package setup

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/source/gorelease"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
)

// gonbui is GoNB's own package for cells: displays and widgets.
const gonbui = gonbModule + "/gonbui"

// CellImports lists the packages outside the standard library that cells find by name.
func (h Home) CellImports(ctx context.Context) ([]string, error) {
	packages, err := h.CellPackages(ctx)
	return append(append(packages, gonbui), layout.ChartPackages...), err
}

// warm compiles everything that cells import. The toolchain alone would silently
// leave out a package that cannot be downloaded or compiled.
func (h Home) warm(ctx context.Context, goCmd string) error {
	packages, err := h.CellImports(ctx)
	if err != nil {
		return err
	}
	_, err = h.run(ctx, command{dir: h.Root, env: append(withoutC(), "GOWORK=off"), argv: slices.Concat([]string{goCmd, "build", layout.ChartTags}, packages)})
	if err == nil { // The kernel lists the compiled packages, because that takes Go's type checker.
		_, err = h.run(ctx, command{dir: h.Root, env: withoutC(), argv: []string{filepath.Join(h.Bin(), "gonb"), "index"}})
	}
	if err != nil {
		return h.goProblem("the code that cells import", err)
	}
	return ctx.Err()
}

// firstPackages compiles what the first cell imports, if the lab opens early. These packages import
// each other in a chain, which keeps only one core busy, so they are compiled beside the kernel.
func (h Home) firstPackages(m machine) []step {
	if !h.opensEarly {
		return nil
	}
	return []step{h.compileStep(m, "basics", "the simulator, with its pictures", "./pkg/nb", "./pkg/lesson")}
}

// compileStep compiles packages that a new reader needs early. Until the step "cells" has ended,
// a kernel compiles any other package when a cell imports it.
func (h Home) compileStep(m machine, name, says string, packages ...string) step {
	h.yields = true
	argv := append([]string{m.goCmd, "list", "-e", "-export", layout.ChartTags}, packages...)
	return step{
		name: name, says: says, background: true,
		key: always("1", m.goVersion, m.sources, h.Root),
		do: func(ctx context.Context) error {
			// The step "cells" includes these packages, and reports their errors.
			_, _ = h.run(ctx, command{dir: h.Root, env: append(withoutC(), "GOWORK=off"), argv: argv})
			return ctx.Err()
		},
	}
}

// downloadModules fetches the modules of the cells and of our program while the kernel is compiled.
func (h Home) downloadModules(ctx context.Context, goCmd string) error {
	argv := slices.Concat([]string{goCmd, "list", "-deps", "-f", "{{/* nothing */}}", ".", gonbui}, layout.ChartPackages)
	if _, err := h.run(ctx, command{dir: h.Root, env: []string{"GOWORK=off"}, argv: argv}); err != nil {
		return h.goProblem("faultline", err)
	}
	return nil
}

// CellPackages lists our packages that a cell may import.
func (h Home) CellPackages(ctx context.Context) ([]string, error) {
	goCmd, err := gorelease.Find()
	if err != nil {
		return nil, err
	}
	output, err := h.run(ctx, command{dir: h.Root, env: []string{"GOWORK=off"},
		argv: []string{goCmd, "list", "-f", "{{if and .GoFiles (ne .Name \"main\")}}{{.ImportPath}}{{end}}", "./pkg/..."}})
	if err != nil {
		return nil, h.goProblem("the list of our packages", err)
	}
	var packages []string
	for _, pkg := range strings.Fields(output) {
		if strings.HasPrefix(pkg, Module+"/") && layout.CellsOf(strings.TrimPrefix(pkg, Module+"/")) != layout.Nowhere {
			packages = append(packages, pkg)
		}
	}
	return packages, nil
}

// WarmVerb is the verb of our program that compiles what grading needs. The
// sandbox is above this package, so set-up asks the program that it has built.
const WarmVerb = "warm"

// warmSandbox compiles what submissions import, with the sandbox's own
// settings, so that the first grade is as fast as the next.
func (h Home) warmSandbox(ctx context.Context) error {
	_, err := h.run(ctx, command{dir: h.Root, argv: []string{h.Faultline(), WarmVerb}})
	if err != nil {
		return h.goProblem("the grading sandbox", err)
	}
	return nil
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}
