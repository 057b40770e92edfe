package program

import (
	"fmt"
	"go/types"
	"strings"
	"testing"
)

// noImports is enough for cells that use no package.
type noImports struct{}

func (noImports) Import(path string) (*types.Package, error) { return nil, fmt.Errorf("no %s", path) }
func (noImports) Named(string) []string                      { return nil }
func (noImports) Names() []string                            { return nil }
func (noImports) Source(types.Object) (string, int)          { return "", 0 }

func notebookWith(sources ...string) *Notebook {
	n := &Notebook{}
	for i, source := range sources {
		n.Cells = append(n.Cells, NotebookCell{ID: fmt.Sprint(i), Source: source})
	}
	return n
}

// runLast runs a notebook's last cell, and returns the program or the error's text.
func runLast(b *Book, n *Notebook) string {
	last := n.Cells[len(n.Cells)-1]
	out := b.Run(Run{ID: last.ID, Number: 1, Source: last.Source, Notebook: n})
	if len(out.Problems) > 0 {
		return AsFailure(Refused(1, out.Problems)).Text
	}
	return string(out.File)
}

func TestCellSeesTheCellsAboveAsTheyStand(t *testing.T) {
	b := &Book{Packages: noImports{}}
	b.Run(Run{ID: "0", Number: 1, Source: "const n = 111"})
	got := runLast(b, notebookWith("const n = 222", "const m = 333", "%%\nprintln(n, m)"))
	if !strings.Contains(got, "222") || !strings.Contains(got, "333") || strings.Contains(got, "111") {
		t.Error(got)
	}
}

func TestCorrectCellIsNotBlamed(t *testing.T) {
	const kind, caller, use = "type T struct{}", "func (t T) Do() { help(1) }", "%%\nprintln(T{} == T{})"
	for helper, want := range map[string]string{
		"func help(int) { x := 1 }": "`help`, from code cell 3 from the top, does not compile",
		"func help(int) {":          "`help` is declared in code cell 3 from the top, which does not compile",
		"func hlep(int) {}":         "uses `help` in line 1, but no cell declares it",
		"func help() {}":            "calls `help`, from code cell 3 from the top, and the two do not match",
	} {
		if got := runLast(&Book{Packages: noImports{}}, notebookWith(kind, caller, helper, use)); !strings.Contains(got, want) {
			t.Errorf("with %q, want %q, got %s", helper, want, got)
		}
	}
	b := &Book{Packages: noImports{}} // a front end that does not send the notebook
	b.Run(Run{Number: 1, Source: caller})
	b.Run(Run{Number: 2, Source: kind})
	if got := Report(3, b.Run(Run{Number: 3, Source: use}).Problems); !strings.Contains(got, "no cell that has run declares it") || strings.Contains(got, "fix") {
		t.Error(got)
	}
}

func TestOldNumbersThatClashAreNotUsed(t *testing.T) {
	n := notebookWith("const a = 1", "func f() { x := 1 }", "%%\nf()")
	n.Cells[1].Number = 4
	if got := runLast(&Book{Packages: noImports{}}, n); !strings.Contains(got, "cell [4]") {
		t.Error(got)
	}
	n.Cells[0].Number = 4
	if got := runLast(&Book{Packages: noImports{}}, n); !strings.Contains(got, "code cell 2 from the top") {
		t.Error(got)
	}
}
