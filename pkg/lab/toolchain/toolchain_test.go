package toolchain

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/lab/program"
)

const module = "github.com/faultline-go/faultline"

// clone is the folder of this module.
func clone(t testing.TB) string {
	t.Helper()
	root, err := filepath.Abs("../../..")
	if err != nil {
		t.Fatal(err)
	}
	return root
}

func open(t testing.TB, modfile string) *Toolchain {
	t.Helper()
	goCmd, err := exec.LookPath("go")
	if err != nil {
		t.Fatal(err)
	}
	tools, err := Open(t.Context(), Options{
		Go: goCmd, Root: clone(t), Index: filepath.Join(t.TempDir(), "index.json"), Modfile: modfile,
		Packages: func(context.Context) ([]string, error) {
			return []string{module + "/pkg/sim", module + "/pkg/broadcast/atomic", module + "/pkg/nb", module + "/pkg/chart"}, nil
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	return tools
}

// TestBuild compiles and runs a sequence of cells. Each must succeed and print what it should.
func TestBuild(t *testing.T) {
	tools := open(t, "")
	if err := tools.Update(t.Context()); err != nil {
		t.Fatal(err)
	}
	book := program.Book{Packages: tools}
	dir := t.TempDir()
	for i, cell := range []struct{ source, prints string }{
		{"type Clerk struct{ count int }\nfunc (c *Clerk) Add() { c.count++ }\n%%\nc := &Clerk{}\nc.Add()\nfmt.Println(sim.ID(c.count), strings.ToUpper(\"x\"))", "1 X\n"},
		{"%%\nc := &Clerk{}\nc.Add()\nfmt.Println(sim.ID(c.count), rand.IntN(1), atomic.AddInt64(new(int64), 1))", "1 0 1\n"},
		{"%%\nnb.Show(chart.Lines(chart.Spec{Title: \"Two lines\"},\n	chart.Series{Name: \"a\", X: []float64{0, 1, 2}, Y: []float64{0, 1, 3}},\n))", "Two lines"},
		{"%%\nnb.Show(chart.Lines(chart.Spec{Title: \"Two lines\"},\n	chart.Series{Name: \"a\", X: []float64{0, 1, 2}, Y: []float64{0, 1, 4}},\n))", "Two lines"},
	} {
		out := book.Run(program.Run{Number: i + 1, Source: cell.source})
		if len(out.Problems) > 0 {
			t.Fatalf("cell %d: %v", i+1, out.Problems)
		}
		exe := filepath.Join(dir, "cell")
		if _, err := tools.Build(t.Context(), dir, out.File, exe); err != nil {
			t.Fatalf("cell %d: %v", i+1, err)
		}
		run := exec.Command(exe)
		run.Dir = dir
		if printed, err := run.CombinedOutput(); err != nil || !strings.Contains(string(printed), cell.prints) {
			t.Errorf("cell %d ends with %v and prints %q, want success and %q", i+1, err, printed, cell.prints)
		}
	}
}

// A cell with a simulated process compiles its own lines, and not the engine
// again: what generic types a World holds decides that.
func TestACellCompilesOnlyItself(t *testing.T) {
	tools := open(t, "")
	book := program.Book{Packages: tools}
	size := func(cell string) int64 {
		t.Helper()
		out := book.Run(program.Run{Number: 1, Source: cell})
		if len(out.Problems) > 0 {
			t.Fatal(out.Problems)
		}
		dir := t.TempDir()
		if _, err := tools.Build(t.Context(), dir, out.File, filepath.Join(dir, "cell")); err != nil {
			t.Fatal(err)
		}
		object, err := os.Stat(filepath.Join(dir, "main.a"))
		if err != nil {
			t.Skipf("here the go command builds cells: %v", err)
		}
		return object.Size()
	}
	bare := size("%%\nfmt.Println(1)")
	simulated := size(`type quiet struct{}
func (quiet) Start(sim.Env)                {}
func (quiet) Receive(sim.Env, sim.ID, any) {}
func (quiet) Timer(sim.Env, string)        {}
%%
world, err := sim.New(sim.Config{Nodes: 2}, func(sim.ID) sim.Node { return quiet{} })
fmt.Println(world != nil, err)`)
	if simulated > 4*bare {
		t.Errorf("a cell with a process compiles to %d bytes, a bare one to %d", simulated, bare)
	}
}
