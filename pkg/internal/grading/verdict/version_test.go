package verdict

import (
	"bytes"
	"encoding/json"
	"errors"
	"strings"
	"testing"
)

func TestVerdictsRecordTheVersion(t *testing.T) {
	reports, err := grader(t).Grade(t.Context(), []Submission{{Path: "missing.ipynb"}})
	if err != nil || !strings.Contains(reports[0].Version, " (commit ") {
		t.Fatalf("the reports are %+v (%v)", reports, err)
	}
	var asJSON, junit, gradescope bytes.Buffer
	if err := errors.Join(WriteJSON(&asJSON, reports), WriteJUnit(&junit, reports), WriteGradescope(&gradescope, reports[0])); err != nil {
		t.Fatal(err)
	}
	for _, written := range []string{asJSON.String(), junit.String(), gradescope.String()} {
		if !strings.Contains(written, `"faultline_version"`) || !strings.Contains(written, reports[0].Version) {
			t.Errorf("the version %s is missing from\n%s", reports[0].Version, written)
		}
	}
}

func TestVerdictsWithoutAVersionStillLoad(t *testing.T) {
	var r Report
	if err := json.Unmarshal([]byte(`{"exercise": "03a-exactly-once", "score": 70, "max_score": 100}`), &r); err != nil || r.Score != 70 || r.Version != "" {
		t.Errorf("read %+v (%v)", r, err)
	}
}
