package report

import (
	"bytes"
	"encoding/json"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
)

func TestGradescopeHidesSecretRunsUntilTheDueDate(t *testing.T) {
	failed := Report{Verdict: verdict.Verdict{Exercise: "14a", Score: 37, MaxScore: 100, Secret: true, Checks: []verdict.Check{{Name: "drift", Points: 63, Message: "Expected -17.51 ppm."}}}}
	public, refused := failed, failed
	public.Secret = false
	refused.Error, refused.Checks = "The code does not compile.", nil
	for _, c := range []struct {
		report             Report
		visibility, output string
	}{{failed, "after_due_date", "after the due date"}, {public, "visible", "37 of 100"}, {refused, "visible", "does not compile"}} {
		var data bytes.Buffer
		var got gradescope
		if err := WriteGradescope(&data, c.report); err != nil || json.Unmarshal(data.Bytes(), &got) != nil {
			t.Fatal(err, &data)
		}
		if got.Visibility != c.visibility || !strings.Contains(got.Output, c.output) || c.report.Secret && strings.Contains(got.Output, "37") {
			t.Errorf("the results are %s", &data)
		}
		for _, test := range got.Tests {
			if test.Visibility != c.visibility {
				t.Errorf("a test is %s, not %s", test.Visibility, c.visibility)
			}
		}
	}
}
