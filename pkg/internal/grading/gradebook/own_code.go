package gradebook

import (
	"cmp"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
)

// addOwnCode adds a column for the questions on the code of each exercise that is graded.
// It appears in the reports once somebody has a mark in it.
func (b *Book) addOwnCode() {
	for _, name := range b.assigned {
		points := rules.OwnCodePoints
		for _, listed := range b.Course.Exercises {
			if listed.Name == name {
				points = cmp.Or(listed.OwnCode, points)
			}
		}
		column := &exercise.Exercise{Name: rules.OwnCodeOf(name), Title: "Questions on your own code", Checks: []exercise.Check{{Name: "questions", Points: points}}}
		b.Exercises = append(slices.Clip(b.Exercises), column)
		b.ownCode = append(b.ownCode, rules.Exercise{Name: column.Name, Points: float64(points), Assigned: true, Individual: true})
	}
}

// TakesOwnCode reports whether a name is that of a column for questions on own code in this run.
func (b *Book) TakesOwnCode(name string) bool {
	return slices.ContainsFunc(b.ownCode, func(e rules.Exercise) bool { return e.Name == name })
}

// ownCodeGrades returns a grade for each student's mark in those columns.
func (b *Book) ownCodeGrades(marks []rules.Mark) []rules.Grade {
	if !slices.ContainsFunc(marks, func(m rules.Mark) bool { return b.TakesOwnCode(m.Exercise) }) {
		return nil
	}
	grades := rules.Grades(rules.Rules{Students: b.course.Rules.Students, Exercises: b.ownCode, Marks: marks, Now: b.Now}, nil)
	return slices.DeleteFunc(grades, func(g rules.Grade) bool { return g.Results[0].ByHand == "" })
}
