package report

import (
	"cmp"
	"fmt"
	"math"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/gradebook"
	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
)

// Report is a row of the results: a verdict, with what the rules have made of it. Its Score
// includes any points by hand, and its Unknown says why the grade is not known.
type Report struct {
	verdict.Verdict
	// Student is who handed it in, by one name in all reports.
	Student string `json:"student"`
	// HandedIn is the time of submission, and Clock names its source.
	HandedIn time.Time `json:"handed_in,omitzero"`
	Clock    string    `json:"handed_in_by,omitempty"`
	// Penalty is what lateness takes off the score, and Lateness explains it to the student.
	Penalty  float64 `json:"late_submission_penalty"`
	Lateness string  `json:"lateness,omitempty"`
	// ByHand reports that an instructor gave the score, whatever the checks say.
	ByHand bool `json:"by_hand,omitempty"`
	// Excused reports that the exercise does not count for the student, who then has no points in it.
	Excused bool `json:"excused,omitempty"`
	// Fraction is what points given by hand have beyond the whole points in Score.
	Fraction float64 `json:"score_fraction,omitempty"`
	// Team names the team or group whose submission this is, if any.
	Team string `json:"team,omitempty"`

	// Who is the student on the class list, or zero.
	Who  roster.Student     `json:"-"`
	From collect.Submission `json:"-"`
	Due  time.Time          `json:"-"`
	// Lack is set if many grades are unknown for the same reason.
	Lack rules.Lack `json:"-"`
	// Missing reports that no work was handed in.
	Missing bool `json:"-"`
	// IsLeftToCanvas reports that Canvas will still deduct its late penalty.
	IsLeftToCanvas bool `json:"-"`
	// IsLateOnCanvas reports that Canvas will do so even if the points are final.
	IsLateOnCanvas bool `json:"-"`
}

// OfNotebook returns the report on a submission that is judged without a class's rules.
func OfNotebook(s collect.Submission, v verdict.Verdict) Report {
	return Report{Verdict: v, Student: sandbox.Shown(s.Origin.Owner()), From: s}
}

// OfGrades returns a report for each of a book's grades, with these points by hand.
func OfGrades(book *gradebook.Book, marks gradebook.Marks) []Report {
	reports := convert.All(book.Grades(marks.Rules()), func(g rules.Grade) Report { return ofGrade(book, g) })
	if slices.ContainsFunc(reports, Report.HasKey) && book.WithholdsKey() {
		WithholdKey(reports)
	}
	return reports
}

func ofGrade(book *gradebook.Book, g rules.Grade) Report {
	r := Report{Student: g.Student, Who: book.Who(g.Student), Team: g.Team, Due: g.Due, Missing: g.Missing, IsLateOnCanvas: g.IsLateOnCanvas}
	result := g.Results[g.Best]
	if r.Error = "nothing was handed in"; result.Attempt >= 0 {
		w := book.Attempts[result.Attempt]
		r.Verdict, r.From, r.HandedIn, r.Clock = w.Verdict, w.Submission, w.HandedIn, w.Clock
		if w.Empty && w.Verdict.Untouched {
			r.Verdict = verdict.Verdict{Submission: r.Submission, Error: "nothing was handed in: the notebook in the repository is untouched"}
		}
		r.noteOtherAttempts(book, g)
	}
	r.Exercise, r.MaxScore = g.Exercise, book.Most(g.Exercise)
	if g.Team != "" && r.Submission != "" {
		r.AddNote("Handed in by the team " + g.Team + ".")
	}
	if r.Unknown, r.Lack = g.Unknown, g.Lack; r.Unknown != "" {
		return r
	}
	if r.Penalty, r.IsLeftToCanvas = result.Penalty, result.IsLeftToCanvas; r.Penalty > 0 {
		r.Lateness = result.Lateness
	} else {
		r.AddNote(result.Lateness)
	}
	if result.Written.Marked {
		result.ByHand = strings.TrimSpace(result.Written.Reason + " " + result.ByHand)
	} else {
		r.AddNote(result.Written.Reason)
	}
	switch {
	case result.ByHand != "":
		r.giveByHand(result)
	case !g.Collected.IsZero():
		r.AddNote(fmt.Sprintf("All work that was handed in until %s has been collected.", rules.Minute(g.Collected)))
		fallthrough
	case !r.Judged() && !g.Pending && !r.Broken: // it has 0 points, whatever it contains
		r.failChecks(book.Exercises)
	}
	return r
}

func (r *Report) giveByHand(result rules.Result) {
	r.Penalty, r.Excused = min(r.Penalty, float64(r.Score)+result.Written.Points.Least), result.Excused
	hundredths := math.Round(100 * (result.Points.Least + r.Penalty))
	r.Score, r.Fraction, r.ByHand = int(hundredths)/100, math.Mod(hundredths, 100)/100, true
	if r.Fraction != 0 {
		result.ByHand += rules.ExactScore(hundredths / 100)
	}
	r.Note = strings.TrimSpace(result.ByHand + " " + r.Note)
}

func (r *Report) failChecks(exercises []*exercise.Exercise) {
	r.Checks = nil
	if e, err := exercise.Find(exercises, r.Exercise); err == nil {
		for _, c := range e.Checks {
			r.Checks = append(r.Checks, verdict.Check{Name: c.Name, Points: c.Points, Message: "Not judged: " + r.Error})
		}
	}
}

// noteOtherAttempts names the attempts that do not count, apart from copies of the same notebook.
func (r *Report) noteOtherAttempts(book *gradebook.Book, g rules.Grade) {
	var others []string
	seen := map[string]bool{r.From.Content(): true}
	for _, result := range g.Results {
		switch s := book.Attempts[result.Attempt].Submission; {
		case s.Path == "", s.IsEarlier:
		case s.Path == r.From.Path && r.From.IsEarlier:
			last := "cannot be graded"
			if latest := book.Attempts[result.Attempt]; latest.Problem == "" {
				last = fmt.Sprintf("has %s points from the checks, of which %s would count", rules.Number(latest.Score), rules.Number(result.Points.Least))
			}
			r.AddNote(fmt.Sprintf("This is the version of commit %.8s (%s), which is the best attempt. The latest version %s.",
				r.From.Commit.Name, r.HandedIn.Local().Format("2006-01-02 15:04"), last))
		case !seen[s.Content()]:
			seen[s.Content()], others = true, append(others, path.Base(s.Name))
		}
	}
	if others != nil {
		r.AddNote(fmt.Sprintf("Also handed in: %s.", strings.Join(others, ", ")))
	}
}

// HasKey reports whether the report has the answers to the graded quiz.
func (r Report) HasKey() bool { return r.Exercise == quiz.Graded.Name && r.Quiz != nil }

// WithholdKey removes the answers and explanations from the reports on the graded quiz.
func WithholdKey(reports []Report) {
	for i := range reports {
		if r := &reports[i]; r.HasKey() {
			r.Quiz, r.Checks = nil, slices.Clone(r.Checks)
			for j := range r.Checks {
				r.Checks[j].Hint = ""
			}
		}
	}
}

// Name returns the student's name, or else the ID.
func (r Report) Name() string { return cmp.Or(r.Who.String(), r.Student) }

// Judged reports whether the points count, if only as 0.
func (r Report) Judged() bool {
	return r.Unknown == "" && !r.Excused && (r.ByHand || r.Verdict.Judged())
}

// raw returns the points before the late penalty.
func (r Report) raw() float64 { return float64(r.Score) + r.Fraction }

// Points returns the points that count.
func (r Report) Points() float64 { return max(0, r.raw()-r.Penalty) }

// Entry returns the report as a table shows it.
func (r Report) Entry() rules.Entry {
	switch {
	case r.Unknown != "":
		return rules.Entry{State: rules.Unknown}
	case r.Excused:
		return rules.Entry{State: rules.Excused}
	case !r.Judged():
		return rules.Entry{State: rules.Pending}
	case r.Missing && !r.ByHand:
		return rules.Entry{State: rules.Missing}
	}
	return rules.Entry{State: rules.Earned, Points: r.Points()}
}
