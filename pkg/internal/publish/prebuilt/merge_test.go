package prebuilt

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

func merged(t *testing.T, programs ...string) []*group {
	t.Helper()
	sources := map[int][]byte{}
	for i, p := range programs {
		sources[i] = []byte("package main\n" + p)
	}
	groups, err := merge(sources)
	if err != nil {
		t.Fatal(err)
	}
	return groups
}

func TestCellsShareAProgramUnlessTheyConflict(t *testing.T) {
	for _, c := range []struct {
		why, first, second string
		programs           int
	}{
		{"equal declarations", "type A int; const b = 1", "const b = 1; type A int", 1},
		{"a plain variable", "var a = make([]int, 3)", "var b = 1", 1},
		{"different types", "type A int", "type A string", 2},
		{"different methods", "type A int", `type A int; func (*A) String() string { return "" }`, 2},
		{"different packages", `import "math/rand"`, `import "crypto/rand"`, 2},
		{"a package and a function", `import "sort"`, "func sort() {}", 2},
		{"an initialiser with effects", "var a = show()", "", 2},
		{"a large package", `import "github.com/faultline-go/faultline/pkg/game"`, "", 2},
		{"a predeclared name", "", "func min() {}", 2},
	} {
		if groups := merged(t, c.first, c.second); len(groups) != c.programs {
			t.Errorf("%s: %d programs, want %d", c.why, len(groups), c.programs)
		}
	}
}

func TestAMergedProgramRunsOneCell(t *testing.T) {
	const shared = "import \"fmt\"\ntype Ping struct{}\n"
	groups := merged(t,
		shared+"func main() { fmt.Printf(\"%T\", Ping{}); return }\nfunc init() { fmt.Print(\"first \") }",
		shared+"func twice(n int) int { return 2 * n }\nfunc main() { fmt.Print(Ping{}, twice(4)) }")
	path := filepath.Join(t.TempDir(), "cells")
	if err := os.WriteFile(path+".go", groups[0].source(), 0o644); err != nil {
		t.Fatal(err)
	}
	if said, err := exec.Command("go", "build", "-ldflags=-s -w", "-o", path, path+".go").CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, said)
	}
	for index, want := range []string{"first main.Ping", "{} 8"} {
		cmd := exec.Command(path)
		cmd.Env = []string{fmt.Sprint(Variable, "=", index)}
		if got, err := cmd.CombinedOutput(); err != nil || string(got) != want {
			t.Errorf("cell %d prints %q (%v), want %q", index, got, err, want)
		}
	}
}
