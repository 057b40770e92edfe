//go:build !windows

package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/grade"
	"github.com/faultline-go/faultline/pkg/internal/sample"
	"github.com/faultline-go/faultline/pkg/jupyter"
	"github.com/faultline-go/faultline/pkg/notebook"
)

func TestAFailingGradeHasTheWarningsOfACheckCell(t *testing.T) {
	sample.Slow(t)
	const name = "12a-tendermint-lock"
	n, err := notebook.Read(filepath.Join(clone, "solutions", name+".ipynb"))
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range n.Cells {
		c.Source = strings.Replace(c.Source, "func (v *Validator) consider", "func (v Validator) consider", 1)
	}
	folder, err := filepath.EvalSymlinks(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	h := jupyter.Home{Root: clone, Folder: folder}
	own, other := notebookOf(h, name), filepath.Join(folder, "exercises", "somebody-else.ipynb")
	if err := os.Mkdir(filepath.Dir(own), 0o755); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		path         string
		passed, want bool
	}{{own, false, true}, {own, true, false}, {other, false, false}} {
		if err := n.Write(c.path); err != nil {
			t.Fatal(err)
		}
		r := grade.Report{Exercise: name, Submission: c.path, Checks: []grade.Check{{Name: "prevote", Passed: c.passed}}}
		addWarnings(t.Context(), h, &r)
		if strings.Contains(r.Note, "`consider` gets a copy") != c.want {
			t.Errorf("%+v: the note is %q", c, r.Note)
		}
	}
}
