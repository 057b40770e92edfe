package program_test

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/lab/program"
)

// lastSays runs cells, and returns the last one's notes with its problems or its output.
func lastSays(t *testing.T, cells ...string) string {
	book := program.Book{Packages: opened}
	var out program.Outcome
	for i, source := range cells {
		out = book.Run(program.Run{Number: i + 1, Source: source})
	}
	if len(out.Problems) > 0 {
		return program.Report(len(cells), out.Problems)
	}
	dir, err := os.MkdirTemp(moduleDir, ".cell-*") // the go command has to be in the module
	if err != nil {
		t.Fatal(err)
	}
	defer os.RemoveAll(dir)
	if _, err := opened.Build(t.Context(), dir, out.File, dir+"/cell"); err != nil {
		return err.Error()
	}
	printed, _ := exec.Command(dir + "/cell").CombinedOutput() // the output says how it failed
	return strings.Join(out.Notes, "\n") + string(printed)
}

var moduleDir, _ = os.Getwd()

func inFolderWith(t *testing.T, name, content string) string {
	packages(t)
	dir := t.TempDir()
	t.Chdir(dir)
	if err := os.WriteFile(name, []byte(content), 0o644); err != nil {
		t.Fatal(err)
	}
	return dir
}

func TestCellsCallC(t *testing.T) {
	inFolderWith(t, "three.h", "#define THREE 3\n")
	cells := []string{"// static int twice(int n) { return 2 * n; }\nimport \"C\"",
		"func answer() int { return int(C.twice(21)) }",
		"/*\n#include \"three.h\"\n*/\nimport \"C\"\n%%\nfmt.Println(answer(), C.THREE)"}
	if enabled, _ := exec.Command("go", "env", "CGO_ENABLED").Output(); string(enabled) == "1\n" {
		if got := lastSays(t, cells...); got != "42 3\n" {
			t.Error(got)
		}
		if got := lastSays(t, cells[0], "%%\n\nC.thrice(1)"); !strings.HasPrefix(got, "Cell [2], line 3: could not determine") {
			t.Error(got)
		}
	}
	t.Setenv("CGO_ENABLED", "0")
	if got := lastSays(t, cells[0]+"\n%%\nC.twice(1)"); !strings.Contains(got, "install a C compiler") {
		t.Error(got)
	}
}

func TestEmbedLooksBesideTheNotebook(t *testing.T) {
	dir := inFolderWith(t, "seed.txt", "hello")
	const cell = "import _ \"embed\"\n//go:embed seed.txt\nvar seed string"
	if got := lastSays(t, cell, "%%\nprint(seed)"); got != "hello" {
		t.Error(got)
	}
	if got := lastSays(t, strings.Replace(cell, "seed.txt", "sed.txt", 1), "%%\nprint(seed)"); !strings.HasPrefix(got, "Cell [1], line 2: pattern sed.txt") || !strings.HasSuffix(got, "looks for files in "+dir) {
		t.Error(got)
	}
}
