package verdict

import (
	"cmp"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
)

// The values of Report.Clock that are not the name of a platform.
const (
	byFile = "file"
	byGit  = "git"
	byList = "class list"
	canvas = "Canvas"
)

// charge sets a report's deadline and late penalty, as if it were the student's only attempt.
func (c Class) charge(r *Report) {
	if at := r.From.Who.HandedIn; !at.IsZero() && r.From.Revision == "" {
		r.HandedIn, r.Clock = at, byList
	}
	if r.Due = c.due(r.Exercise, r.From.Who); !r.Due.IsZero() && r.Clock == byFile && !c.Late.FileTimes {
		r.HandedIn, r.Clock = time.Time{}, ""
	}
	if !r.Judged() || r.Exercise == "" {
		return
	}
	when := rules.When{Evidence: rules.Exact, At: r.HandedIn, Source: "according to " + cmp.Or(r.Clock, byList)}
	if r.markedLate() {
		when = rules.When{Evidence: rules.MarkedLate, Source: canvas}
	}
	policy := rules.Rules{PercentPerDay: c.Late.Percent, Extensions: []rules.Extension{{Student: r.Student, Until: r.Due}},
		Exercises: []rules.Exercise{{Name: r.Exercise, Points: float64(r.MaxScore), Deadline: c.Late.Deadline(r.Exercise)}}}
	result := rules.Grades(policy, []rules.Attempt{{Student: r.Student, Exercise: r.Exercise, When: when}})[0].Results[0]
	if r.Penalty = result.Penalty; r.Penalty > 0 {
		r.Lateness = result.Lateness
	} else {
		r.note(result.Lateness)
	}
}

// due returns a student's deadline for an exercise, or the zero time if it has none.
func (c Class) due(exercise string, who roster.Student) time.Time {
	usual := c.Late.Deadline(exercise)
	if !usual.IsZero() && who.Due.After(usual) {
		return who.Due
	}
	return usual
}

// markedLate reports whether Canvas's marker is all that is known about the time.
func (r Report) markedLate() bool { return r.From.Origin.Late && r.HandedIn.IsZero() }

// lostPoints reports whether the penalty has lowered the result.
func (r Report) lostPoints() bool { return r.Judged() && r.Penalty > 0 && r.raw() > 0 }
