package nb

import (
	"encoding/json"
	"strings"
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

func TestTheCardAndItsHintNameTheStepOfAnEarlierRule(t *testing.T) {
	const remark = live.EarlierRule + "1, and still applies."
	failed := check.Result{Name: "majority", Seed: 1}
	failed.Fail("S2 voted twice.", "A server votes once.")
	failed.Message += " " + remark
	v := Verdict{Report: check.Report{Results: []check.Result{failed}}}
	if shown, folded, _ := strings.Cut(v.HTML(), "<details>"); !strings.Contains(shown, remark) || strings.Contains(folded, remark) {
		t.Errorf("the card is %s", v.HTML())
	}
	var got live.Verdict
	if err := json.Unmarshal([]byte(v.card()[live.VerdictMIME]), &got); err != nil {
		t.Fatal(err)
	}
	if !strings.HasPrefix(got.Checks[0].Pointer, remark+" A server votes once.") {
		t.Errorf("the card carries %+v", got)
	}
}
