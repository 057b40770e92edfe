package nb

import (
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
)

func TestACardStatesAFailureOnceAndFoldsTheRest(t *testing.T) {
	results := []check.Result{{Name: "loss", Seed: 7}, {Name: "copies", Seed: 8}}
	for i := range results {
		results[i].Fail("the <bank> paid twice. Expected balance: 30. Yours: 60.", "Each deposit counts once.")
	}
	page := Verdict{Report: check.Report{Results: results}}.HTML()
	wellFormed(t, page)
	shown, folded, _ := strings.Cut(page, "<details>")
	if !strings.HasSuffix(shown, "<b>The &lt;bank&gt; paid twice.</b> Expected balance: 30. Yours: 60.") ||
		strings.Contains(folded, "paid twice") || !strings.Contains(folded, "Seed 7") {
		t.Error(page)
	}
}

func TestACardDoesNotDescribeTheFailureOfAStub(t *testing.T) {
	t.Setenv(live.Stubbed, "1")
	var out string
	said := stderrOf(t, func() { out, _ = capture(t, func() { Card(report()) }) })
	if said == "" || strings.Contains(out, "Hint") || strings.Contains(out, "diagram") || strings.Count(out, live.CompileFirst) != 2 {
		t.Errorf("it prints %q, and for nbgrader %q", out, said)
	}
	passed := report()
	passed.Results = passed.Results[:1]
	if out, _ := capture(t, func() { Card(passed) }); !strings.Contains(out, "all 2 points") {
		t.Errorf("a step that does not need the stub prints %q", out)
	}
}
