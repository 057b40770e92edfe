package report

import (
	"cmp"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
)

// classroom is what the graders of GitHub Classroom hand to its reporter, which
// adds up the scores.
type classroom struct {
	Version  int             `json:"version"`
	Status   string          `json:"status"` // pass, fail or error
	MaxScore int             `json:"max_score"`
	Tests    []classroomTest `json:"tests"`
}

type classroomTest struct {
	Name     string `json:"name"`
	Status   string `json:"status"`
	Score    int    `json:"score"`
	Message  string `json:"message"`
	Code     string `json:"test_code"`
	File     string `json:"filename"`
	Line     int    `json:"line_no"`
	Duration int64  `json:"duration"` // ms
}

// WriteClassroom writes the points as the output "result" of a step in a GitHub
// workflow, for the autograding reporter of GitHub Classroom.
func WriteClassroom(w io.Writer, reports []Report) error {
	all := classroom{Version: 1, Status: "pass", Tests: []classroomTest{}}
	for _, r := range reports {
		all.MaxScore += r.MaxScore
		name := cmp.Or(r.Exercise, r.Submission)
		if r.Error != "" {
			all.Status = "error"
			all.Tests = append(all.Tests, classroomTest{Name: name, Status: "error", Message: r.Error, File: r.Submission})
			r.Checks = nil
		} else if r.Unknown != "" {
			all.Tests = append(all.Tests, classroomTest{Name: name, Status: "fail", Message: r.headline(), File: r.Submission})
		}
		for _, c := range r.Checks {
			test := classroomTest{Name: name + ": " + c.Name, Status: "pass", Score: c.Earned(), Message: explained(c), Code: r.Command(),
				File: r.Submission, Duration: r.Took.Milliseconds() / int64(len(r.Checks))}
			if !c.Passed {
				test.Status = "fail"
			}
			all.Tests = append(all.Tests, test)
		}
		if failed := slices.ContainsFunc(r.Checks, func(c verdict.Check) bool { return !c.Passed }); all.Status == "pass" && failed {
			all.Status = "fail"
		}
	}
	data, err := json.Marshal(all)
	if err == nil {
		_, err = fmt.Fprintf(w, "result=%s\n", base64.StdEncoding.EncodeToString(data))
	}
	return err
}
