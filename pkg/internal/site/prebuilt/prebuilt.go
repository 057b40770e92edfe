// Package prebuilt compiles the live cells of notebooks to WebAssembly, so that their
// controls and clusters work in a page that has no compiler. Start with [Cells] and [Build].
// [ComputeAnswers] runs slow cells in advance, so that they need no program.
package prebuilt

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/source/gorelease"
	"github.com/faultline-go/faultline/pkg/internal/system/parallel"
	"github.com/faultline-go/faultline/pkg/internal/system/scratch"
	"github.com/faultline-go/faultline/pkg/internal/viewer/frontend"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/lab/jupyter"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/program"
	"github.com/faultline-go/faultline/pkg/lab/setup"
	"github.com/faultline-go/faultline/pkg/lab/toolchain"
)

// entryVariable is the environment variable that tells a program which of its cells to run.
// Its value is the cell's Entry.
const entryVariable = "FAULTLINE_CELL"

// Cell is a live cell: one whose outputs need its program to answer the reader.
type Cell struct {
	Index  int    // among all cells of its notebook
	Source []byte // the program that a kernel would compile
	Entry  string // its name in a Program, which Build sets
	Err    error  // why it can have no program

	Answers    []Answer // take the place of a program, if ComputeAnswers has set them
	AnswersErr error    // why ComputeAnswers has tried that in vain

	number  int      // among the code cells
	choices []choice // its saved controls, if nothing else needs its program
}

// Program is a WebAssembly program that can run several cells.
type Program struct {
	Cells  []*Cell
	Module []byte
}

// Build returns the programs for the cells without Answers, and sets the Err of those that do not compile.
// Go's runtime and our packages make up most of a program, so cells share one where they can.
func Build(ctx context.Context, h setup.Home, cells []*Cell) ([]Program, error) {
	var units []*unit
	for _, cell := range cells {
		if cell.Err != nil || cell.Answers != nil {
			continue
		}
		u, err := newUnit(cell)
		if err != nil {
			return nil, err
		}
		units = append(units, u)
	}
	if units == nil {
		return nil, nil
	}
	dir, err := scratch.Dir("", "faultline-prebuilt")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	l := &linker{home: h, dir: dir}
	if err := l.compile(ctx, units); err != nil {
		return nil, err
	}
	groups := merge(slices.DeleteFunc(units, func(u *unit) bool { return u.Err != nil }))
	programs := make([]Program, len(groups))
	_, err = parallel.Each(ctx, 0, len(groups), nil, func(i int) (err error) {
		for _, u := range groups[i] {
			programs[i].Cells = append(programs[i].Cells, u.Cell)
		}
		programs[i].Module, err = l.link(ctx, groups[i])
		return err
	})
	return programs, cmp.Or(err, ctx.Err())
}

// Cells returns the live cells of each notebook.
func Cells(ctx context.Context, h setup.Home, notebooks ...*notebook.Notebook) ([][]*Cell, error) {
	cells := make([][]*Cell, len(notebooks))
	if !slices.ContainsFunc(notebooks, func(n *notebook.Notebook) bool { return slices.ContainsFunc(n.Cells, IsLive) }) {
		return cells, nil
	}
	if err := os.MkdirAll(h.Dir(), 0o755); err != nil {
		return nil, err
	}
	packages, err := jupyter.Toolchain(ctx, h, "")
	if err != nil {
		return nil, err
	}
	for i, n := range notebooks {
		cells[i] = liveCells(&program.Book{Packages: packages}, n)
	}
	return cells, nil
}

func liveCells(book *program.Book, n *notebook.Notebook) (cells []*Cell) {
	whole := &program.Notebook{Ungraded: true}
	for i, cell := range n.Cells {
		if cell.Type != notebook.Code {
			continue
		}
		number := len(whole.Cells) + 1
		whole.Cells = append(whole.Cells, program.NotebookCell{ID: fmt.Sprint(i), Number: number, Source: cell.Source})
		if IsLive(cell) {
			cells = append(cells, &Cell{Index: i, number: number, choices: onlyChoices(cell.Outputs)})
		}
	}
	for _, c := range cells {
		outcome := book.Run(program.Run{ID: fmt.Sprint(c.Index), Number: c.number, Source: n.Cells[c.Index].Source, Notebook: whole})
		c.Source = outcome.File
		if len(outcome.Problems) > 0 {
			c.Err = fmt.Errorf("code cell %d does not compile: %s", c.number, program.Report(c.number, outcome.Problems))
		} else if outcome.File == nil {
			c.Err = fmt.Errorf("code cell %d has outputs, but runs nothing: run the notebook again and save it", c.number)
		}
	}
	return cells
}

// IsLive reports whether a cell's outputs include a control, a scene or a cluster. A bet
// and a recorded run, such as a counterexample, need no program.
func IsLive(cell *notebook.Cell) bool {
	return slices.ContainsFunc(cell.Outputs, needsProgram)
}

func needsProgram(o *notebook.Output) bool {
	var cluster struct{ Key string }
	_ = json.Unmarshal([]byte(o.String(live.ClusterMIME)), &cluster) // any other output leaves the key empty
	isScene := o.Data[live.SceneMIME] != nil && !live.IsBet(o.String(live.SceneMIME))
	return o.Data[live.ControlMIME] != nil || isScene || cluster.Key != ""
}

// Go runs the go command with the settings for a browser, and returns what it prints.
func Go(ctx context.Context, h setup.Home, args ...string) (string, error) {
	cmd := gorelease.Command(ctx, args...)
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
func Bundler(ctx context.Context, h setup.Home, pako []byte) (frontend.Bundler, error) {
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
	return frontend.Bundler{Root: h.Root, Support: script, Pako: pako, Minify: true}, nil
}
