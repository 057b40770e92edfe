package grading

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/coursefile"
	"github.com/faultline-go/faultline/pkg/internal/grading/folder"
	"github.com/faultline-go/faultline/pkg/internal/grading/gradebook"
	"github.com/faultline-go/faultline/pkg/internal/grading/report"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
)

// Notebooks is the grading of files without a class's dates and lists.
type Notebooks struct {
	// Reports has one for each submission.
	Reports []report.Report
	Notices rules.Notices
}

// ReadNotebooks returns the reports on some submissions, given a verdict on each. The course file,
// which may be zero, only decides whether the key of the graded quiz is shown.
func ReadNotebooks(submissions []collect.Submission, verdicts []verdict.Verdict, plan coursefile.Course, now time.Time) (n Notebooks) {
	for i, s := range submissions {
		r := report.OfNotebook(s, verdicts[i])
		if r.HasKey() && r.Quiz.Student != nil && !gradebook.NamesAuthor(s.Origin, *r.Quiz.Student) {
			n.Notices.Decide("%s", gradebook.MisnamedQuiz(&r.Verdict, *r.Quiz.Student))
		}
		if share := plan.Listed(r.Exercise).Written; share > 0 {
			n.Notices.Note("the points of %s leave out the %d for its written answer, which only class gives", folder.Number(r.Exercise), share)
		}
		n.Reports = append(n.Reports, r)
	}
	if slices.ContainsFunc(n.Reports, report.Report.HasKey) && gradebook.WithholdsKey(n.quizRules(plan, now), &n.Notices) {
		report.WithholdKey(n.Reports)
	}
	return n
}

// quizRules returns the dates of the graded quiz, with everybody's extensions and resits.
func (n Notebooks) quizRules(plan coursefile.Course, now time.Time) rules.Rules {
	policy := rules.Rules{Exercises: []rules.Exercise{plan.Listed(quiz.Graded.Name).Rule(0)}, Resits: map[string]time.Time{}, Now: now}
	for _, x := range plan.Extensions {
		policy.Extensions = append(policy.Extensions, rules.Extension{Exercises: x.Exercises, Until: x.Until, Days: x.Days})
	}
	for i, x := range plan.Resits {
		policy.Resits[fmt.Sprint(i)] = x.Until
	}
	if slices.ContainsFunc(n.Reports, func(r report.Report) bool { return r.HasKey() && r.From.Origin.Platform == collect.Moodle }) {
		policy.Extensions = append(policy.Extensions, rules.Extension{Unknown: "only class reads the extensions that were granted in Moodle"})
	}
	return policy
}

// Best returns the report on the best submission of each student in each exercise, followed by
// those whose exercise is unknown.
func (n Notebooks) Best() (best []report.Report) {
	attempts := convert.All(n.Reports, func(r report.Report) rules.Attempt {
		a := rules.Attempt{Student: r.Student, Exercise: r.Exercise, Score: float64(r.Score)}
		if !r.Verdict.Judged() {
			a.Problem = cmp.Or(r.Error, r.Unknown)
		}
		return a
	})
	var policy rules.Rules
	for _, r := range n.Reports {
		policy.Exercises = append(policy.Exercises, rules.Exercise{Name: r.Exercise, Points: float64(r.MaxScore)})
	}
	for _, g := range rules.Grades(policy, attempts) {
		best = append(best, n.Reports[g.Results[g.Best].Attempt])
	}
	return append(best, slices.DeleteFunc(slices.Clone(n.Reports), func(r report.Report) bool { return r.Exercise != "" })...)
}
