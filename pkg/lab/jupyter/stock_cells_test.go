package jupyter

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// stockCells holds steps of the form
//
//	run [id=CELL] [typed=INPUT] [differs=NAME] [crlf]
//
// with the output of our kernel. A step that differs also has GoNB's output, and
// docs/learn/cells.md gives the reason under that name. With -update, today's outputs are recorded.
const stockCells = "testdata/stock.txt"

// submatches returns the sorted, distinct first groups of a pattern's matches in a file.
func submatches(t *testing.T, file, pattern string) (found []string) {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range regexp.MustCompile(pattern).FindAllStringSubmatch(string(text), -1) {
		found = append(found, m[1])
	}
	if slices.Sort(found); len(found) == 0 {
		t.Fatalf("nothing in %s matches %s", file, pattern)
	}
	return slices.Compact(found)
}

// TestStockCellsCoverHelp fails if GoNB's %help gains a command or a variable that no cell uses.
func TestStockCellsCoverHelp(t *testing.T) {
	dir, err := exec.Command("go", "list", "-m", "-f", "{{.Dir}}", "github.com/janpfeifer/gonb").Output()
	if err != nil {
		t.Fatal(err)
	}
	help := filepath.Join(strings.TrimSpace(string(dir)), "internal", "specialcmd", "help.md")
	const command, variable = `(%%\w*|%\w+|!\*?)`, `\b(GONB_[A-Z_]+)`
	used := append(submatches(t, stockCells, `(?m)^`+command), submatches(t, stockCells, variable)...)
	for _, name := range append(submatches(t, help, "`"+command), submatches(t, help, variable)...) {
		if !slices.Contains(used, name) {
			t.Errorf("%%help describes %s, but no cell in %s uses it", name, stockCells)
		}
	}
}

func TestDifferencesFromStockAreDocumented(t *testing.T) {
	tested := submatches(t, stockCells, `(?m)^run .*differs=([\w-]+)`)
	documented := submatches(t, "../../../docs/learn/cells.md", `(?m)^- \*\*([\w-]+):\*\* .+$`)
	if !slices.Equal(tested, documented) {
		t.Errorf("the cells show the differences\n%q\nbut docs/learn/cells.md gives reasons for\n%q", tested, documented)
	}
}
