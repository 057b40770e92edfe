package verdict

import (
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// The solution panics unless another cell's initialiser has filled its table. An experiment
// with that table, which graded code may not contain, must cost no points.
func TestAnInitialiserPreparesWhatTheAnswerUses(t *testing.T) {
	sample.Slow(t)
	const table = "\nvar table = build()\nfunc build() map[int]bool { return map[int]bool{} }\n" +
		"func init() {\n\tif !table[1] {\n\t\tpanic(\"the table is empty\")\n\t}\n}\n"
	const filling = "var ready = fill(table)\nfunc fill(t map[int]bool) bool { t[1] = true; return true }"
	const experiment = "var picture = draw(table)\nfunc draw(t map[int]bool) any { return chart.Spec{Title: fmt.Sprint(t)} }"
	r := graded(t, submit(t, solutionCell(changed(t, "")+table), code(filling), code(experiment)))
	if !r.Full() || !strings.Contains(r.Note, "`draw`, from code cell 3 from the top") {
		t.Errorf("%d of %d points: %s %s", r.Score, r.MaxScore, r.Error, r.Note)
	}
}
