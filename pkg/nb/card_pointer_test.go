package nb

import (
	"encoding/json"
	"testing"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
)

func TestOnlyAPointerToAnEarlierPartTravelsBesideTheCard(t *testing.T) {
	const pointer = live.PassesWithStandIn + ". Open 20a."
	report := check.Report{Results: []check.Result{{Name: "secret", Hint: pointer}, {Name: "race", Hint: "Count the work."}}}
	var got live.Verdict
	if err := json.Unmarshal([]byte(Verdict{Report: report}.card()[live.VerdictMIME]), &got); err != nil {
		t.Fatal(err)
	}
	if len(got.Checks) != 2 || got.Checks[0].Pointer != pointer || got.Checks[1].Pointer != "" {
		t.Errorf("the card carries %+v", got)
	}
}

func TestHintPointsToCodeThatDoesNotCompile(t *testing.T) {
	report := check.Report{Results: []check.Result{{Name: "answer", Passed: true}, {Name: "stop", Message: live.CompileFirst}}}
	var got live.Verdict
	if err := json.Unmarshal([]byte(Verdict{Report: report}.card()[live.VerdictMIME]), &got); err != nil {
		t.Fatal(err)
	}
	if len(got.Checks) != 2 || got.Checks[0].Pointer != "" || got.Checks[1].Pointer != live.CompileFirst {
		t.Errorf("the card carries %+v", got)
	}
}
