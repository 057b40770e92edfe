package handout

import (
	"path/filepath"
	"testing"

	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

func TestEverySolutionIsRecognisedByItsCode(t *testing.T) {
	const root = "../../../.."
	solutions, err := readSolutions(root)
	if err != nil || len(solutions) == 0 {
		t.Fatalf("there are no solutions (%v)", err)
	}
	for _, s := range solutions {
		n, err := notebook.Read(filepath.Join(root, s.name))
		if err != nil {
			t.Fatal(err)
		}
		if isQuiz := filepath.Base(s.name)[:3] == "00a"; !isQuiz && (Solutions{s}).InNotebook(n) == nil {
			t.Errorf("a copy of %s would go unnoticed: it needs two lines of at least %d characters, not counting spaces, "+
				"that the unsolved notebook lacks, but has %d", s.name, shortest, len(s.lines))
		}
	}
}
