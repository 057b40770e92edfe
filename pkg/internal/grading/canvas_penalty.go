package grading

import (
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/grading/folder"
	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/table"
)

// beforePenalty returns the grade that we wrote, if a download shows it less Canvas's late penalty.
// Otherwise it returns "".
func (u *upload) beforePenalty(p folder.Place, ours roster.Grade, latest shown) string {
	left, isNumber := table.Number(latest.grade)
	i := slices.IndexFunc(u.Exercises, func(e string) bool {
		_, isLate := u.reduced[[2]string{p.Student, e}]
		return isLate
	})
	if !isNumber || i < 0 {
		return ""
	}
	var most float64
	for _, e := range u.Exercises {
		most += float64(u.Book.Most(e)) * ours.Scale
	}
	return u.record.BeforePenalty(p, latest.grade, latest.download, func(written string) bool {
		before, _ := table.Number(written)
		return left < before && u.Book.Term(p.Student, u.Exercises[i]).IsPenalty((before-left)/most, left == 0)
	})
}

// questionPenalty asks the instructor to keep Canvas from deducting points from a grade that is final.
func (u *upload) questionPenalty(p folder.Place, ours roster.Grade) {
	isFinal := slices.ContainsFunc(u.Exercises, func(e string) bool {
		isMeant, isLate := u.reduced[[2]string{p.Student, e}]
		return isLate && !isMeant
	})
	if points, _ := table.Number(ours.Text); isFinal && ours.State == rules.Earned && points > 0 {
		u.Notices.Decide("%s, %s: Canvas deducts its late penalty, but the grade %s is final, because of other work, an extension or points by hand: set the submission's status to None in Canvas's gradebook, import any upload, and export it again",
			p.Name, strings.Join(p.Exercises, " and "), ours.Text)
	}
}
