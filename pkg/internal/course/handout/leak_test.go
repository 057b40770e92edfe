package handout

import (
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

const root = "../../../.."

func TestACopyOfASolutionIsFound(t *testing.T) {
	solution, err := os.ReadFile(root + "/solutions/09a-paxos.ipynb")
	if err != nil {
		t.Fatal(err)
	}
	n, err := notebook.Parse(solution)
	if err != nil {
		t.Fatal(err)
	}
	code := ""
	for _, cell := range n.CodeCells() {
		code += strings.ReplaceAll(cell.Source, "\t", "  ") + "\n"
	}
	blank, err := os.ReadFile(root + "/pkg/course/blank/09a-paxos.ipynb")
	if err != nil {
		t.Fatal(err)
	}
	found, err := FindLeaks(root, fstest.MapFS{
		"a_test.go": {Data: []byte(code)}, "b.ipynb": {Data: solution}, "blank.ipynb": {Data: blank},
	})
	if err != nil || len(found) != 2 || !strings.HasPrefix(found[0], "a_test.go has") || !strings.HasPrefix(found[1], "b.ipynb has") {
		t.Errorf("Find returns %q and %v, want the two copies", found, err)
	}
}

func TestAPrintedSolutionIsFound(t *testing.T) {
	const code = "first := theFirstSecretLineOfTheSolution()\nsecond := theSecondSecretLineOfTheSolution()\n"
	blank := &notebook.Notebook{}
	solved := &notebook.Notebook{Cells: []*notebook.Cell{{Type: notebook.Code, Source: code}}}
	lesson := &notebook.Notebook{Cells: []*notebook.Cell{
		{Type: notebook.Code, Source: "!cat solution.go", Outputs: []*notebook.Output{{Type: notebook.Stream, Text: code}}},
	}}
	if SolutionsOf("own", solved, blank).InNotebook(lesson) == nil || !HasPart(lesson, solved.Cells, blank) {
		t.Error("a lesson that prints a solution would be handed out")
	}
}
