package site

import (
	"context"
	"os"
	"path/filepath"
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/lab/jupyter"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/program"
)

// firstNotebook is where the full course begins.
const firstNotebook = "00-start-here.ipynb"

// firstProgram builds the first program of the course in advance, so that it need
// not wait for the compiler's download. The page finds it by its source: a cell
// that the student has changed is compiled like any other.
func (b *builder) firstProgram(ctx context.Context) error {
	if !slices.Contains(b.list.Lessons, layout.Lessons+"/"+firstNotebook) {
		return nil
	}
	n, err := notebook.Read(filepath.Join(b.home.Notebooks(), firstNotebook))
	if err != nil {
		return err
	}
	packages, err := jupyter.Toolchain(ctx, b.home, "")
	if err != nil {
		return err
	}
	book := program.Book{Packages: packages}
	for i, cell := range n.CodeCells() {
		source := book.Run(program.Run{Number: i + 1, Source: cell.Source}).File
		if source == nil {
			continue
		}
		path := filepath.Join(b.home.Dir(), "site", "first")
		if err := os.WriteFile(path+".go", source, 0o644); err != nil {
			return err
		}
		defer os.Remove(path + ".go")
		if _, err := b.goCommand(ctx, "build", "-ldflags=-s -w", "-o", path, path+".go"); err != nil {
			return err
		}
		b.index.First = string(source)
		b.index.Programs["first"], err = b.storeFile(path)
		return err
	}
	return nil
}
