package verdict

import (
	"fmt"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/added"
	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/nb"
)

// Report is a student's row for an exercise: what was handed in, and the verdict.
type Report struct {
	Submission string  `json:"submission"` // its path as given; "" if nothing was handed in
	Exercise   string  `json:"exercise"`   // "" if that is not known
	Score      int     `json:"score"`
	MaxScore   int     `json:"max_score"`
	Checks     []Check `json:"checks"`
	// Error says why the checks were not run, and is empty if they were. See Judged.
	Error string `json:"error"`

	// Student is who handed it in, by one name in all reports.
	Student string `json:"student"`
	// HandedIn is when, and Clock who says so: a platform, git, or the file.
	HandedIn time.Time `json:"handed_in,omitzero"`
	Clock    string    `json:"handed_in_by,omitempty"`
	// Penalty is what is taken off the score, since Due was before that.
	Penalty float64   `json:"late_submission_penalty"`
	Due     time.Time `json:"-"`
	// Note is what a reader of the points should know.
	Note string `json:"note,omitempty"`
	// ByHand says that an instructor gave the score, whatever the checks say.
	ByHand bool `json:"by_hand,omitempty"`
	// Excused reports that the exercise does not count for the student, who then has no points in it.
	Excused bool `json:"excused,omitempty"`
	// Fraction is what points given by hand have beyond the whole points in Score.
	Fraction float64 `json:"score_fraction,omitempty"`
	// Lateness explains the penalty to the student.
	Lateness string `json:"lateness,omitempty"`
	// Team names the team or group whose submission this is, if any.
	Team string `json:"team,omitempty"`
	// Untouched reports that nothing in the notebook is solved.
	Untouched bool `json:"-"`
	// Unknown says why the points that count are not known, and what the instructor can do
	// about it. Score and Penalty are then not a grade.
	Unknown string `json:"unknown,omitempty"`
	// Lack is set if many grades are unknown for the same reason. It is for Faultline's own use.
	Lack rules.Lack `json:"-"`
	// Stopped reports that a limit of time or memory has ended a check.
	Stopped bool `json:"-"`

	// Quiz has the questions and answers of a quiz that was graded, and is nil otherwise.
	Quiz *quiz.Result `json:"-"`

	From Submission    `json:"-"`
	Took time.Duration `json:"-"`
	// Broken says that the error is the grader's own.
	Broken bool `json:"-"`
	// Secret says that a secret drew the runs: these were no public checks.
	Secret bool `json:"-"`
	// Own describes an instructor's exercise. It is zero for the program's own exercises.
	Own added.Parts `json:"-"`

	// Version is the version and commit of Faultline that gave the verdict.
	Version string `json:"faultline_version,omitempty"`

	stubbed bool // a part of an answer cell does not compile, and was replaced
	repairs int  // how many declarations were replaced or left out
}

// Check is the verdict of one check.
type Check struct {
	Name    string `json:"name"`
	Points  int    `json:"points"`
	Passed  bool   `json:"passed"`
	Message string `json:"message"`
	Hint    string `json:"hint"`
	Seed    uint64 `json:"seed"`
	// Happened and Expected are those of check.Result: the parts of a failed
	// check's Message.
	Happened string `json:"-"`
	Expected string `json:"-"`

	// Lines are a diagram of the failing run's end.
	Lines []string `json:"-"`
	// Drawing is the same for a notebook, if the Grader was to draw.
	Drawing nb.Output     `json:"-"`
	At      time.Duration `json:"-"` // the failure's, from the start of its run
	printed string        // in the failing run, if the Grader was to debug
}

func reportOf(e *exercise.Exercise, verdicts []sandbox.Verdict) Report {
	r := Report{Exercise: e.Name, MaxScore: e.Max()}
	for i, v := range verdicts {
		v.Points = e.Checks[i].Points // a class may count otherwise than the judge
		if v.Passed {
			r.Score += v.Points
		}
		if v.Stopped && !r.Stopped {
			r.Stopped = true
			r.note("A limit of time or memory ended a check. If the machine was busy, grade this again.")
		}
		r.Checks = append(r.Checks, Check{
			Name: v.Name, Points: v.Points, Passed: v.Passed, Message: v.Message, Hint: v.Hint, Seed: v.Seed,
			Happened: v.Happened, Expected: v.Expected, Lines: v.Lines, Drawing: v.Drawing, At: v.At, printed: v.Printed,
		})
	}
	return r
}

// Judged says whether the score counts, if only as zero: code that does not
// compile has earned nothing, and of a file that cannot be read nobody knows.
func (r Report) Judged() bool {
	return r.Unknown == "" && !r.Excused && (r.ByHand || r.Error == "" || len(r.Checks) > 0 && !r.Broken)
}

// Points are the score without the penalty.
func (r Report) Points() float64 { return max(0, r.raw()-r.Penalty) }

// lateness is a sentence about the penalty, after a space; "" if there is none.
func (r Report) lateness() string {
	if r.Penalty == 0 {
		return ""
	}
	return strings.TrimRight(fmt.Sprintf(" It was late, so %s points count. %s", roster.Number(r.Points()), r.Lateness), " ")
}

// Full says whether every point was earned.
func (r Report) Full() bool {
	return r.Unknown == "" && (r.Error == "" || r.ByHand) && r.MaxScore > 0 && r.Points() >= float64(r.MaxScore)
}

// earned are the points of one check.
func (c Check) earned() int {
	if c.Passed {
		return c.Points
	}
	return 0
}
