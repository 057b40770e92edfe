package report

import (
	"github.com/faultline-go/faultline/pkg/internal/grading/similar"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
)

// worksOf reads the code of each submission. A team's submission is read only for its
// first member, and the submissions of one team are not compared with each other.
func worksOf(all []entry) []similar.Work {
	works, seen := make([]similar.Work, len(all)), map[string]bool{}
	for i, one := range all {
		if works[i].Student = one.ID; one.Work.Team != "" {
			if works[i].Student = "team " + one.Work.Team; seen[one.Work.From.Path] {
				continue
			}
			seen[one.Work.From.Path] = true
		}
		if n, err := one.Work.From.Read(); err == nil {
			works[i].Cells = verdict.Code(n)
		}
	}
	return works
}

// copiesOf returns the submissions that share much code with a published program, whose
// description is its Student.
func copiesOf(all []entry, works, published []similar.Work, handedOut []similar.Cell) (copies group) {
	for _, p := range similar.Closest(works, published, handedOut) {
		copies = append(copies, likenessOf(p, all[p.A], entry{student: student{Name: published[p.B].Student}}))
	}
	return copies
}

// likenessOf describes a pair of works. A team's work is shown under the team's name.
func likenessOf(p similar.Pair, a, b entry) likeness {
	for _, one := range []*entry{&a, &b} {
		if one.Work.Team != "" {
			one.Name = "team " + one.Work.Team
		}
	}
	shown := min(len(p.Places), mostPlaces)
	return likeness{a, b, int(100 * p.Share), p.Places[:shown], len(p.Places) - shown}
}
