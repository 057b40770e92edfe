package gradebook

import (
	"cmp"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
)

// addOwnCode adds a column for the questions on the code of each exercise that is graded.
// It appears in the reports once somebody has a mark in it. A worksheet that is filled in
// gets none, because its only Grade would add the marks to the exercise's points.
func (b *Book) addOwnCode() {
	if b.Table && b.assignment != nil {
		return
	}
	for _, name := range b.kept {
		points := rules.OwnCodePoints
		for _, listed := range b.Course.Exercises {
			if listed.Name == name {
				points = cmp.Or(listed.OwnCode, points)
			}
		}
		column := &exercise.Exercise{Name: rules.OwnCodeOf(name), Title: "Questions on your own code", Checks: []exercise.Check{{Name: "questions", Points: points}}}
		b.Class.Exercises = append(slices.Clip(b.Class.Exercises), column)
		b.ownCode = append(b.ownCode, rules.Exercise{Name: column.Name, Points: float64(points), Assigned: true, Individual: true})
	}
}

// TakesOwnCode reports whether a name is that of a column for questions on own code in this run.
func (b *Book) TakesOwnCode(name string) bool {
	return slices.ContainsFunc(b.ownCode, func(e rules.Exercise) bool { return e.Name == name })
}

// ownCodeReports returns a report for each student's mark in those columns.
func (b *Book) ownCodeReports(marks []rules.Mark) (reports []verdict.Report) {
	if !slices.ContainsFunc(marks, func(m rules.Mark) bool { return b.TakesOwnCode(m.Exercise) }) {
		return nil
	}
	for _, g := range rules.Grades(rules.Rules{Students: b.rules.Students, Exercises: b.ownCode, Marks: marks, Now: b.Now}, nil) {
		if result := g.Results[0]; result.ByHand != "" {
			reports = append(reports, b.show(work{report: verdict.Report{Exercise: g.Exercise, MaxScore: b.most(g.Exercise)}}, g, result))
		}
	}
	return reports
}

// Counted returns, for each student, the report on the attempt that counts in an exercise.
// Among attempts that the rules cannot tell apart, it prefers the one with the most work.
func (b *Book) Counted(exercise string) []verdict.Report {
	reports := slices.DeleteFunc(b.Reports(nil), func(r verdict.Report) bool { return r.Exercise != exercise })
	effort := func(r verdict.Report) int {
		switch {
		case r.Untouched || r.From.Path == "" || r.From.Problem != "":
			return 0
		case r.Error != "":
			return 1
		}
		return 2 + r.Score
	}
	slices.SortStableFunc(reports, func(x, y verdict.Report) int { return cmp.Compare(effort(y), effort(x)) })
	return verdict.Best(reports)
}
