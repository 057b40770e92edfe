//go:build !windows

package cli

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// TestDocsCellsRun runs the Go blocks of each page for learners and instructors as one notebook.
func TestDocsCellsRun(t *testing.T) {
	sample.Slow(t)
	pages := slices.Concat(matchingFiles(t, "../../docs/learn/*.md"), matchingFiles(t, "../../docs/teach/*.md"))
	for _, page := range sample.One(t, pagesWith(t, "go", pages)) {
		t.Run(strings.TrimPrefix(page, "../../"), func(t *testing.T) {
			if failure := runCells(t, readText(t, page)); failure != "" {
				t.Errorf("%s: %s", page, failure)
			}
		})
	}
}

func TestDocsBrokenCellIsNoticed(t *testing.T) {
	sample.Slow(t)
	failure := runCells(t, "```go\nconst one = 1\n```\nText.\n```go\n%%\nfmt.Println(one, two)\n```\n")
	if !strings.Contains(failure, "cell [2]") || !strings.Contains(failure, "undefined: two") {
		t.Errorf("the failure is %q", failure)
	}
}

// runCells executes the Go blocks of a page in one kernel. It returns "" if all of them pass.
func runCells(t *testing.T, page string) (failure string) {
	t.Helper()
	var n notebook.Notebook
	for i, block := range codeBlock("go").FindAllStringSubmatch(page, -1) {
		n.Cells = append(n.Cells, &notebook.Cell{ID: fmt.Sprint("block-", i+1), Type: notebook.Code, Source: strings.TrimSuffix(block[1], "\n")})
	}
	path := filepath.Join(t.TempDir(), "page.ipynb")
	if err := n.Write(path); err != nil {
		t.Fatal(err)
	}
	if code, out, errs := call("exec", path); code != 0 {
		return fmt.Sprintf("exit code %d\n%s%s", code, out, errs)
	}
	return ""
}
