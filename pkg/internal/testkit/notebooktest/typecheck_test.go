package notebooktest

import (
	"cmp"
	"encoding/json"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"iter"
	"os"
	"path/filepath"
	"testing"

	"github.com/faultline-go/faultline/pkg/lab/jupyter"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/program"
	"github.com/faultline-go/faultline/pkg/lab/toolchain"
)

// packages are what cells import, compiled.
func packages(t *testing.T) *toolchain.Toolchain {
	t.Helper()
	if err := os.MkdirAll(home(t).Dir(), 0o755); err != nil { // set-up may not have run yet
		t.Fatal(err)
	}
	compiled, err := jupyter.Toolchain(t.Context(), home(t), "")
	if err != nil {
		t.Fatal(err)
	}
	return compiled
}

// codeOf is the code of a notebook's cells, in order.
func codeOf(t *testing.T, path string) (cells []string) {
	t.Helper()
	n, err := notebook.Read(path)
	if err != nil {
		t.Fatal(err)
	}
	for _, cell := range n.CodeCells() {
		cells = append(cells, cell.Source)
	}
	return cells
}

// programs are what the kernel would run for each of a notebook's cells, in
// order; "" for a cell that only declares.
func programs(t *testing.T, from program.Packages, cells []string) (files []string) {
	t.Helper()
	book := program.Book{Packages: from}
	for i, source := range cells {
		out := book.Run(program.Run{Number: i + 1, Source: source})
		for _, p := range out.Problems {
			t.Error(p)
		}
		files = append(files, string(out.File))
	}
	return files
}

// runAll yields each code cell of a notebook with what the kernel makes of it during Run All.
// Unlike programs, it sends the notebook's text with each cell, as the lab does.
func runAll(t *testing.T, from program.Packages, path string) iter.Seq2[program.NotebookCell, program.Outcome] {
	t.Helper()
	var entry map[string]any
	data, err := os.ReadFile(path)
	if err == nil {
		err = json.Unmarshal(data, &entry)
	}
	if err != nil {
		t.Fatal(err)
	}
	entry["folder"] = filepath.Dir(path)
	n := program.NotebookOf(entry)
	return func(yield func(program.NotebookCell, program.Outcome) bool) {
		book := program.Book{Packages: from}
		for i, cell := range n.Cells {
			if cell.Text {
				continue
			}
			if !yield(cell, book.Run(program.Run{ID: cell.ID, Number: i + 1, Source: cell.Source, Notebook: n})) {
				return
			}
		}
	}
}

// checked is a program whose types are known.
type checked struct {
	text  string
	files *token.FileSet
	file  *ast.File
	info  types.Info
}

// check finds the first error, except that something is not used.
func check(text string, from types.Importer) (*checked, error) {
	c := &checked{text: text, files: token.NewFileSet()}
	c.info = types.Info{Types: map[ast.Expr]types.TypeAndValue{}, Uses: map[*ast.Ident]types.Object{}}
	var err error
	if c.file, err = parser.ParseFile(c.files, "", text, parser.SkipObjectResolution); err != nil {
		return nil, err
	}
	config := types.Config{Importer: from, Error: func(found error) {
		if !found.(types.Error).Soft {
			err = cmp.Or(err, found)
		}
	}}
	_, _ = config.Check("main", c.files, []*ast.File{c.file}, &c.info)
	return c, err
}
