package verdict

import (
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/carry"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

func TestAnyAnswerCountsAsWorkWithoutMetadata(t *testing.T) {
	g := &Grader{Exercises: course.Exercises, root: "../../../.."}
	for _, e := range sample.Of(t, course.Exercises) {
		if quiz.Is(e) {
			continue
		}
		n, err := notebook.Read("../../../course/blank/" + e.Name + ".ipynb")
		if err != nil {
			t.Fatal(err)
		}
		for _, c := range n.Cells {
			c.Metadata = nil
		}
		if !g.untouched(n, e.Name) {
			t.Errorf("the blank %s counts as work", e.Name)
		}
		for _, c := range n.CodeCells() {
			blank := c.Source
			c.Source = strings.ReplaceAll(blank, carry.Stub, "return")
			if c.Source != blank && g.untouched(n, e.Name) {
				t.Errorf("%s is untouched with an answer in cell %s", e.Name, c.ID)
			}
			c.Source = blank
		}
	}
}
