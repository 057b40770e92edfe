package verdict

import (
	"fmt"
	"math"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
)

// raw returns the points before the late penalty, including a fraction given by hand.
func (r Report) raw() float64 { return float64(r.Score) + r.Fraction }

// checked returns the points that the checks gave.
func (r Report) checked() (sum int) {
	for _, c := range r.Checks {
		sum += c.earned()
	}
	return sum
}

// adjusted reports whether the points that count may differ from those of the checks.
func (r Report) adjusted() bool { return r.ByHand || r.Penalty > 0 || r.Unknown != "" && r.Error == "" }

// adjustmentName names the extra test with which formats that only have tests show an adjustment.
const adjustmentName = "points that count"

// adjustment explains the points of an adjusted report.
func (r Report) adjustment() string {
	if r.Unknown != "" {
		return fmt.Sprintf("The points that count are unknown: %s.", r.Unknown)
	}
	if r.Excused {
		return r.Note
	}
	text := fmt.Sprintf("%s of %d points count.", roster.Number(r.Points()), r.MaxScore)
	if r.ByHand {
		text += " " + r.Note
	}
	return strings.TrimSpace(text + " " + r.Lateness)
}

// junitAdjustment returns the test that shows an adjustment. It fails if points are missing.
func (r Report) junitAdjustment(class string) junitCase {
	test := junitCase{Name: adjustmentName, Class: class, File: r.Submission, Output: r.adjustment()}
	if !r.Full() {
		test.Failure = &junitProblem{Message: r.adjustment(), Text: r.adjustment()}
	}
	return test
}

// classroomAdjustment returns the test whose score brings the sum of the tests to the
// points that count. The format has only whole points.
func (r Report) classroomAdjustment(name string) classroomTest {
	whole := math.Round(r.Points())
	test := classroomTest{Name: name + ": " + adjustmentName, Status: "pass", Score: int(whole) - r.checked(), Message: r.adjustment(), File: r.Submission}
	if roster.Number(whole) != roster.Number(r.Points()) {
		test.Message += fmt.Sprintf(" They are rounded to %s here, because this format has only whole points.", roster.Number(whole))
	}
	if !r.Full() {
		test.Status = "fail"
	}
	return test
}

// result states the points, and what lateness has made of them.
func (r Report) result() string {
	return fmt.Sprintf("%s of %d points.%s", roster.Number(r.raw()), r.MaxScore, r.lateness())
}
