package prebuilt

import (
	"bytes"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

func cellsOf(programs ...string) (cells []*Cell) {
	for _, p := range programs {
		cells = append(cells, &Cell{Source: []byte("package main\n" + p + "\nfunc main() {}")})
	}
	return cells
}

func TestCellsShareAProgramUnlessThatCouldShow(t *testing.T) {
	for _, c := range []struct {
		why, first, second string
		programs           int
	}{
		{"different types", "type A int", "type A string", 1},
		{"a plain variable", "var a = make([]int, 3)", "var b = 1", 1},
		{"a function that is not called", "var a = func() { show() }", "", 1},
		{"a function that is called", "var a = func() int { return show() }()", "", 2},
		{"an initialiser with effects", "", "var a, b = show(), new(int)", 2},
		{"a generic type", "type A[T any] struct{}", "", 2},
		{"a large library", `import "github.com/faultline-go/faultline/pkg/game"`, "", 2},
		{"the same large library", `import "gonum.org/v1/plot"`, `import "gonum.org/v1/plot/vg"`, 1},
	} {
		var units []*unit
		for _, cell := range cellsOf(c.first, c.second) {
			u, err := newUnit(cell)
			if err != nil {
				t.Fatal(err)
			}
			units = append(units, u)
		}
		if groups := merge(units); len(groups) != c.programs {
			t.Errorf("%s: %d programs, want %d", c.why, len(groups), c.programs)
		}
	}
}

// The browser tests of package reader run the programs.
func TestACellThatFailsLeavesTheOthersTheirProgram(t *testing.T) {
	sample.Slow(t)
	h, err := setup.FindHere()
	if err != nil {
		t.Fatal(err)
	}
	var modules [2][]byte
	for i := range modules {
		cells := cellsOf("type A int", "import \"syscall\"\nvar _ = syscall.Mmap", "type A string", "type A int")
		programs, err := Build(t.Context(), h, cells)
		if err != nil || len(programs) != 1 || len(programs[0].Cells) != 3 {
			t.Fatalf("%d programs (%v), want one with three cells", len(programs), err)
		}
		if err := cells[1].Err; err == nil || !strings.Contains(err.Error(), "syscall.Mmap") {
			t.Errorf("the error does not name the cause: %v", err)
		}
		modules[i] = programs[0].Module
	}
	if !bytes.Equal(modules[0], modules[1]) {
		t.Error("the same cells give another program, which readers would have to download again")
	}
}
