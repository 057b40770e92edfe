// Package prebuilt compiles the live cells of a notebook to WebAssembly, so that their
// controls and clusters work in a page that has no compiler. Start with [Build].
package prebuilt

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/publish/frontend"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/jupyter"
	"github.com/faultline-go/faultline/pkg/notebook"
	"github.com/faultline-go/faultline/pkg/program"
	"github.com/faultline-go/faultline/pkg/program/toolchain"
)

// Variable is the environment variable that tells a program which of its cells to run.
// Its value is the cell's index among all cells of the notebook.
const Variable = "FAULTLINE_CELL"

// Program is a WebAssembly program that can run several cells.
type Program struct {
	Cells  []int // indexes among all cells of the notebook
	Module []byte
}

// Build returns the programs for those cells of a notebook whose outputs include a control
// or a cluster. Go's runtime and our packages make up nearly all of a program, so
// cells share a program where they can.
func Build(ctx context.Context, h jupyter.Home, n *notebook.Notebook) ([]Program, error) {
	sources, err := Sources(ctx, h, n)
	if err != nil {
		return nil, err
	}
	groups, err := merge(sources)
	if err != nil {
		return nil, err
	}
	var programs []Program
	for _, g := range groups {
		module, err := compile(ctx, h, g.source())
		if err != nil {
			return nil, err
		}
		programs = append(programs, Program{g.cells, module})
	}
	return programs, nil
}

// Sources returns the program that a kernel would compile for each live cell, by the cell's index.
func Sources(ctx context.Context, h jupyter.Home, n *notebook.Notebook) (map[int][]byte, error) {
	if !slices.ContainsFunc(n.Cells, IsLive) {
		return nil, nil
	}
	if err := os.MkdirAll(h.Dir(), 0o755); err != nil {
		return nil, err
	}
	packages, err := h.Toolchain(ctx, "")
	if err != nil {
		return nil, err
	}
	book, sources, number := program.Book{Packages: packages}, map[int][]byte{}, 0
	for i, cell := range n.Cells {
		if cell.Type != notebook.Code {
			continue
		}
		number++
		outcome := book.Run(program.Run{ID: fmt.Sprint(i), Number: number, Source: cell.Source})
		if !IsLive(cell) {
			continue
		}
		if len(outcome.Problems) > 0 {
			return nil, fmt.Errorf("code cell %d does not compile: %s", number, program.Report(number, outcome.Problems))
		}
		if outcome.File == nil {
			return nil, fmt.Errorf("code cell %d has outputs, but runs nothing: run the notebook again and save it", number)
		}
		sources[i] = outcome.File
	}
	return sources, nil
}

// IsLive reports whether a cell's outputs include a control or a cluster.
func IsLive(cell *notebook.Cell) bool {
	return slices.ContainsFunc(cell.Outputs, func(o *notebook.Output) bool {
		return slices.ContainsFunc(live.MIMEs(), func(mime string) bool { return o.Data[mime] != nil })
	})
}

func compile(ctx context.Context, h jupyter.Home, source []byte) ([]byte, error) {
	dir, err := os.MkdirTemp(h.Dir(), "prebuilt-*") // inside the module, so that the source can import our packages
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	path := filepath.Join(dir, "cells")
	if err := os.WriteFile(path+".go", source, 0o644); err != nil {
		return nil, err
	}
	if _, err := Go(ctx, h, "build", "-ldflags=-s -w", "-o", path, path+".go"); err != nil {
		return nil, err
	}
	return os.ReadFile(path)
}

// Go runs the go command with the settings for a browser, and returns what it prints.
func Go(ctx context.Context, h jupyter.Home, args ...string) (string, error) {
	cmd := exec.CommandContext(ctx, "go", args...)
	cmd.Dir = h.Root
	cmd.Env = append(os.Environ(), "GOOS=js", "GOARCH=wasm", "GOWORK=off", "GOFLAGS=-trimpath -buildvcs=false "+toolchain.Tags)
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("go %s for the browser has failed (%w): %s", args[0], err, strings.TrimSpace(stderr.String()))
	}
	return strings.TrimSpace(string(out)), nil
}

// Bundler returns the bundler for pages that run Go programs. It has wasm_exec.js, the
// script that those need in a browser, with its licence.
func Bundler(ctx context.Context, h jupyter.Home) (frontend.Bundler, error) {
	root, err := Go(ctx, h, "env", "GOROOT")
	if err != nil {
		return frontend.Bundler{}, err
	}
	script, err := os.ReadFile(filepath.Join(root, "lib", "wasm", "wasm_exec.js"))
	if err != nil {
		return frontend.Bundler{}, fmt.Errorf("this Go has no support for browsers (%w): install the one from go.dev", err)
	}
	if licence, err := os.ReadFile(filepath.Join(root, "LICENSE")); err == nil { // distributions keep it elsewhere
		script = fmt.Appendf(script, "\n/*!\n%s*/\n", licence) // esbuild keeps such a comment
	}
	return frontend.Bundler{Root: h.Root, Support: script, Minify: true}, nil
}
