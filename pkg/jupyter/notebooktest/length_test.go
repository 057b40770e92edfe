package notebooktest

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/notebook"
)

const longestCell = 20

var (
	nodeMethod    = regexp.MustCompile(`(?m)^func \([^)]*\) (Start|Receive|Timer)\(`)
	typeOrMethod  = regexp.MustCompile(`(?m)^(type |func \()(.*[{(]( //.*)?\n(\t.*\n|\n)*[})]|.*)$`)
	emptyLines    = regexp.MustCompile(`(?m)^\n`)
	packedAppends = regexp.MustCompile(`= append\(.*\), append\(`)
)

// lengthOf returns the number of lines that count towards a cell's limit. A node can be as
// long as it needs to be, so in a cell that defines one, types, methods and empty lines are free.
func lengthOf(source string) int {
	source = strings.TrimSpace(source) + "\n"
	if nodeMethod.MatchString(source) {
		source = emptyLines.ReplaceAllString(typeOrMethod.ReplaceAllString(source, ""), "")
	}
	return strings.Count(source, "\n")
}

func TestOnlyANodeMayMakeACellLong(t *testing.T) {
	const node = "type N struct { // a node\n\tn int\n}\n\nfunc (N) Start(sim.Env) {}\n\nfunc (N) Timer(env sim.Env, _ string) {\n\ta()\n\n\tb()\n}\n"
	for source, want := range map[string]int{
		"%%\na()\n\nb()\n": 4,
		node:               0,
		node + "\nfunc f() {\n\tg()\n}\n\n%%\nf()":    5,
		"type T int\n\nfunc (T) String() string {\n}": 4,
	} {
		if got := lengthOf(source); got != want {
			t.Errorf("%q counts as %d lines, want %d", source, got, want)
		}
	}
}

// On the main lines of the lessons 01 to 19, the code that a reader sees is short and plain.
func TestVisibleCellsAreShort(t *testing.T) {
	for _, path := range paths(t) {
		name := filepath.Base(path)
		if name < "01" || name >= "90" {
			continue
		}
		n, err := notebook.Read(path)
		if err != nil {
			t.Fatal(err)
		}
		for _, cell := range n.Cells {
			if cell.Type == notebook.Markdown && curious.MatchString(cell.Source) {
				break
			}
			if settings, _ := cell.Metadata["jupyter"].(map[string]any); cell.Type != notebook.Code || settings["source_hidden"] == true {
				continue
			}
			if length := lengthOf(cell.Source); length > longestCell {
				t.Errorf("%s, cell %s has %d lines, more than %d: split it, or move its titles, axes and captions into a folded cell", name, cell.ID, length, longestCell)
			}
			if packedAppends.MatchString(cell.Source) {
				t.Errorf("%s, cell %s appends to two lists in one line: use Series.Add, or two lines", name, cell.ID)
			}
		}
	}
}
