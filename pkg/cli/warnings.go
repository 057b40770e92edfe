//go:build !windows

package cli

import (
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/lab/program"
	"github.com/faultline-go/faultline/pkg/lab/setup"
	"github.com/faultline-go/faultline/pkg/lab/toolchain"
)

// addWarnings adds to a report's note what the cell of its first failed check would warn of.
// That needs go/types, which has no limits, so it is done only for a student's own notebook.
// The grade is complete without warnings, so any error only leaves them out.
func addWarnings(ctx context.Context, h setup.Home, r *verdict.Verdict) {
	failed := firstFailed(*r)
	if failed == "" || r.Error != "" || !isOwn(h, workPaths(h), *r) {
		return
	}
	var decoded any
	if data, err := os.ReadFile(r.Submission); err != nil || json.Unmarshal(data, &decoded) != nil {
		return
	}
	n := program.NotebookOf(decoded)
	if n == nil {
		return
	}
	i := slices.IndexFunc(n.Cells, func(c program.NotebookCell) bool {
		return !c.Text && checkCall.MatchString(c.Source) && strings.Contains(c.Source, strconv.Quote(failed))
	})
	if i < 0 {
		return
	}
	goCmd, err := setup.Go()
	if err != nil {
		return
	}
	// Without the lab's index, h.Toolchain would first compile all that any notebook may import.
	packages, err := toolchain.Open(ctx, toolchain.Options{
		Go: goCmd, Root: h.Root, Packages: h.CellPackages, Index: filepath.Join(h.Dir(), "packages.json"), OnDemand: true,
	})
	if err != nil {
		return
	}
	packages.AutoGet(false)
	book, cell := program.Book{Packages: packages}, n.Cells[i]
	warnings := book.Run(program.Run{ID: cell.ID, Number: cell.Number, Source: cell.Source, Notebook: n}).Warnings
	isInHint := func(warning string) bool {
		return slices.ContainsFunc(r.Checks, func(c verdict.Check) bool { return strings.Contains(c.Hint, warning) })
	}
	r.Note = strings.TrimSpace(r.Note + " " + strings.Join(slices.DeleteFunc(warnings, isInHint), " "))
}
