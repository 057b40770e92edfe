package quiz

import (
	"bytes"
	"flag"
	"testing"

	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

var update = flag.Bool("update", false, "write the solution of the practice quiz")

const solutionPath = "../../../../solutions/00a-quiz.ipynb"

// The pictures are left out of the comparison. Their descriptions have the same content,
// and a change of the charts' style does not make them wrong.
func TestTheSolutionIsCurrent(t *testing.T) {
	want := must(PracticeQuiz().Notebook())
	PracticeQuiz().Solve(want)
	if *update {
		if err := want.Write(solutionPath); err != nil {
			t.Fatal(err)
		}
	}
	got := must(notebook.Read(solutionPath))
	for _, c := range append(got.Cells, want.Cells...) {
		delete(c.Extra, "attachments")
	}
	if !bytes.Equal(must(got.Bytes()), must(want.Bytes())) {
		t.Error("the solution differs from the questions: run go test ./pkg/internal/course/quiz -update, and then go run . release")
	}
}
