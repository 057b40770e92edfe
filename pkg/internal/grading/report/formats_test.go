package report

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"encoding/json"
	"encoding/xml"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
)

// threeReports has a full, a failed and an unreadable submission.
var threeReports = []Report{
	{Student: "alice", Verdict: verdict.Verdict{Submission: "class/alice/03a-exactly-once.ipynb", Exercise: "03a-exactly-once", Score: 25, MaxScore: 25, Took: 1500 * time.Millisecond, Checks: []verdict.Check{{Name: "perfect", Points: 10, Passed: true, Message: "Held."}, {Name: "loss", Points: 15, Passed: true, Message: "Held."}}}},
	{Student: "=bob", Verdict: verdict.Verdict{Submission: "class/o'neil/03a-exactly-once.ipynb", Exercise: "03a-exactly-once", Score: 10, MaxScore: 25, Checks: []verdict.Check{{Name: "perfect", Points: 10, Passed: true, Message: "Held."},
		{Name: "loss", Points: 15, Message: "A deposit <&> \"twice\".", Hint: "Look.", Seed: 17, Lines: []string{"0.1 bank x"}}}}},
	{Student: "carol", Verdict: verdict.Verdict{Submission: "class/carol.ipynb", Error: "class/carol.ipynb: malformed."}},
}

func TestJSON(t *testing.T) {
	var b bytes.Buffer
	if err := WriteJSON(&b, threeReports); err != nil {
		t.Fatal(err)
	}
	want := `{
    "submission": "class/o'neil/03a-exactly-once.ipynb",
    "exercise": "03a-exactly-once",
    "score": 10,
    "max_score": 25,
    "checks": [
      {
        "name": "perfect",
        "points": 10,
        "passed": true,
        "message": "Held.",
        "hint": "",
        "seed": 0
      },
      {
        "name": "loss",
        "points": 15,
        "passed": false,
        "message": "A deposit <&> \"twice\".",
        "hint": "Look.",
        "seed": 17
      }
    ],
    "error": "",
    "student": "=bob",
    "late_submission_penalty": 0
  }`
	if !strings.Contains(b.String(), want) {
		t.Errorf("%s", b.String())
	}
	if !strings.Contains(b.String(), `"checks": [],`) {
		t.Error("a submission that was not judged has no list of checks")
	}
}

func TestJUnit(t *testing.T) {
	var b bytes.Buffer
	if err := WriteJUnit(&b, threeReports); err != nil {
		t.Fatal(err)
	}
	var read junitSuites
	if err := xml.Unmarshal(b.Bytes(), &read); err != nil {
		t.Fatal(err)
	}
	if read.Tests != 5 || read.Failures != 1 || read.Errors != 1 || len(read.Suites) != 3 {
		t.Errorf("%+v", read)
	}
	// GitLab shows of a test its class, its name and the text of what went wrong.
	for want, c := range map[string]junitCase{
		"=bob.03a-exactly-once loss: A deposit <&> \"twice\".\nHint: Look.": read.Suites[1].Cases[1],
		"carol submission: class/carol.ipynb: malformed.":                   read.Suites[2].Cases[0],
	} {
		if got := fmt.Sprintf("%s %s: %s", c.Class, c.Name, cmp.Or(c.Failure, c.Error, new(junitProblem)).Text); got != want {
			t.Errorf("%q, not %q", got, want)
		}
	}
}

// TestClassroom reads the output as GitHub Classroom's reporter does, which adds
// up the scores.
func TestClassroom(t *testing.T) {
	var b bytes.Buffer
	if err := WriteClassroom(&b, threeReports); err != nil {
		t.Fatal(err)
	}
	encoded, ok := strings.CutPrefix(b.String(), "result=")
	data, err := base64.StdEncoding.DecodeString(strings.TrimSuffix(encoded, "\n"))
	var read classroom
	if err := errors.Join(err, json.Unmarshal(data, &read)); err != nil || !ok {
		t.Fatalf("%s: %v", b.String(), err)
	}
	points, statuses := 0, ""
	for _, test := range read.Tests {
		points += test.Score
		statuses += test.Status + " "
	}
	if points != 35 || read.MaxScore != 50 || read.Status != "error" || statuses != "pass pass pass fail error " {
		t.Errorf("%d points: %s", points, data)
	}
}

func TestGradescope(t *testing.T) {
	for _, r := range threeReports {
		var b bytes.Buffer
		if err := WriteGradescope(&b, r); err != nil {
			t.Fatal(err)
		}
		var read gradescope
		if err := json.Unmarshal(b.Bytes(), &read); err != nil {
			t.Fatal(err)
		}
		sum := 0.0
		for _, test := range read.Tests {
			sum += test.Score
			if (test.Status == "passed") != (test.Score == test.MaxScore) {
				t.Errorf("%+v", test)
			}
		}
		if sum != read.Score || read.Tests == nil || read.Output == "" || read.OutputFormat != "text" || read.Visibility != "visible" {
			t.Errorf("%s", b.String())
		}
	}
}

func TestCard(t *testing.T) {
	var b strings.Builder
	for _, r := range threeReports {
		if err := r.WriteCard(&b, 0); err != nil {
			t.Fatal(err)
		}
	}
	want := `class/alice/03a-exactly-once.ipynb  (03a-exactly-once)
  pass  perfect         10/10
  pass  loss            15/15
  25 of 25 points: public checks passed.
class/o'neil/03a-exactly-once.ipynb  (03a-exactly-once)
  pass  perfect         10/10
  fail  loss             0/15
        A deposit <&> "twice".
        hint: Look.
        replay: go run . grade 'class/o'\''neil/03a-exactly-once.ipynb' --seed 17
  10 of 25 points.
class/carol.ipynb
  class/carol.ipynb: malformed.
`
	if b.String() != want {
		t.Errorf("%s", b.String())
	}
	b.Reset()
	if err := threeReports[1].WriteCard(&b, 1); err != nil || !strings.Contains(b.String(), "        | 0.1 bank x\n") {
		t.Errorf("%s", b.String())
	}
}

func TestSummary(t *testing.T) {
	var b bytes.Buffer
	twice := Report{Student: "alice", Verdict: verdict.Verdict{Submission: "class/03a-exactly-once-alice.ipynb", Exercise: "03a-exactly-once"}}
	link := Report{Student: "dave", Verdict: verdict.Verdict{Submission: "class/dave.ipynb", Error: "class/dave.ipynb is a link."}}
	if err := WriteSummary(&b, append([]Report{twice, link}, threeReports...)); err != nil {
		t.Fatal(err)
	}
	want := `5 submissions: 3 judged, 1 of them with all points
not judged: class/dave.ipynb: is a link.
not judged: class/carol.ipynb: malformed.
2 submissions of 03a-exactly-once by alice, of which the best counts: class/03a-exactly-once-alice.ipynb, class/alice/03a-exactly-once.ipynb
`
	if b.String() != want {
		t.Errorf("%s", b.String())
	}
}

func TestFormatsHaveTheVersion(t *testing.T) {
	reports := []Report{{Verdict: verdict.Verdict{Version: "v1 (commit 1234)"}}}
	var asJSON, junit, gradescope bytes.Buffer
	if err := errors.Join(WriteJSON(&asJSON, reports), WriteJUnit(&junit, reports), WriteGradescope(&gradescope, reports[0])); err != nil {
		t.Fatal(err)
	}
	for _, text := range []string{asJSON.String(), junit.String(), gradescope.String()} {
		want(t, text, `"faultline_version"`, reports[0].Version)
	}
}
