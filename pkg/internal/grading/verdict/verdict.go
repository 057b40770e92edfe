package verdict

import (
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/added"
	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/nb"
)

// Verdict is what the checks say about one notebook. It has nothing of a student or a date.
type Verdict struct {
	Submission string  `json:"submission"` // the notebook's path as it is shown
	Exercise   string  `json:"exercise"`   // "" if that is not known
	Score      int     `json:"score"`
	MaxScore   int     `json:"max_score"`
	Checks     []Check `json:"checks"`
	// Error says why the checks were not run, and is empty if they were. See Judged.
	Error string `json:"error"`
	// Note is what a reader of the points should know.
	Note string `json:"note,omitempty"`
	// Unknown says why the Score may not be what the work earns, and what the instructor can do about it.
	Unknown string `json:"unknown,omitempty"`
	// Version is the version and commit of Faultline that gave the verdict.
	Version string `json:"faultline_version,omitempty"`

	// Untouched reports that nothing in the notebook is solved.
	Untouched bool `json:"-"`
	// Stopped reports that a limit of time or memory has ended a check.
	Stopped bool `json:"-"`
	// Broken reports that the error is the grader's own.
	Broken bool `json:"-"`
	// Secret reports that a secret added runs to the public ones.
	Secret bool `json:"-"`
	// Reused reports that the results of the checks were stored, and were not run again.
	Reused bool `json:"-"`
	// Quiz has the questions and answers of a quiz that was graded, and is nil otherwise.
	Quiz *quiz.Result `json:"-"`
	// Own describes an instructor's exercise. It is zero for the program's own exercises.
	Own  added.Parts   `json:"-"`
	Took time.Duration `json:"-"`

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

func verdictOf(e *exercise.Exercise, verdicts []sandbox.Verdict) Verdict {
	r := Verdict{Exercise: e.Name, MaxScore: e.Max()}
	for i, v := range verdicts {
		v.Points = e.Checks[i].Points // a class may count otherwise than the judge
		if v.Passed {
			r.Score += v.Points
		}
		if v.Stopped && !r.Stopped {
			r.Stopped = true
			r.AddNote("A limit of time or memory ended a check. If the machine was busy, grade this again.")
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
func (r Verdict) Judged() bool {
	return r.Unknown == "" && (r.Error == "" || len(r.Checks) > 0 && !r.Broken)
}

// Full reports whether every point was earned.
func (r Verdict) Full() bool {
	return r.Unknown == "" && r.Error == "" && r.MaxScore > 0 && r.Score >= r.MaxScore
}

// AddNote appends a sentence to the Note.
func (r *Verdict) AddNote(text string) { r.Note = strings.TrimSpace(r.Note + " " + text) }

// Earned returns the points that the check gives.
func (c Check) Earned() int {
	if c.Passed {
		return c.Points
	}
	return 0
}
