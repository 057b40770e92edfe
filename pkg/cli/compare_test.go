//go:build !windows

package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
)

func TestOurSolutionIsOfferedAfterFullMarks(t *testing.T) {
	const name = "03a-exactly-once"
	own, solution := filepath.Join("exercises", name+".ipynb"), filepath.Join("solutions", name+".ipynb")
	t.Chdir(changedClone(t, ""))
	h, _, _, err := chosen([]string{name})
	if err != nil {
		t.Fatal(err)
	}
	offered := func(submission string, score int) bool {
		var out strings.Builder
		offerSolution(&out, h, verdict.Verdict{Exercise: name, Submission: submission, Score: score, MaxScore: 100})
		return strings.Contains(out.String(), "our solution in "+solution)
	}
	if !offered(own, 100) {
		t.Error("it is not offered after full marks")
	}
	if offered(own, 90) || offered(solution, 100) || offered("somebody-else.ipynb", 100) {
		t.Error("it is offered without full marks for the student's own notebook")
	}
	if err := os.Remove(solution); err != nil {
		t.Fatal(err)
	}
	if offered(own, 100) {
		t.Error("it is offered in a folder without solutions")
	}
	if err := os.Link(own, solution); err != nil {
		t.Fatal(err)
	}
	if offered(own, 100) {
		t.Error("the student's own copy is offered as our solution")
	}
}
