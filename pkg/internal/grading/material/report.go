package material

import (
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
)

// Notices returns the problems, and what may give a solution away. It also names each exercise that
// is not among those that the course file lists.
func (m Material) Notices(listed []string) (notices rules.Notices) {
	for _, err := range m.Ignored {
		notices.Decide("%v", err)
	}
	for _, own := range m.Own {
		isListed := slices.Contains(listed, own.Name)
		switch {
		case own.Problem != nil && isListed:
			notices.Decide("%s. Until then, the grades of %s are held up.", strings.TrimSuffix(own.Problem.Error(), "."), own.Name[:3])
		case own.isGone:
		case own.Problem != nil:
			notices.Decide("%v", own.Problem)
		case len(listed) > 0 && !isListed:
			notices.Note("%s is ready: to hand it out, add %s to the exercises in the course file", own.Path, own.Name[:3])
		}
		if own.Problem == nil {
			for _, note := range own.definition.Disclosures() {
				notices.Note("%s", note)
			}
		}
	}
	return notices
}

// AsksForText reports whether an exercise without a Problem asks for a written answer.
func (o *Own) AsksForText() bool { return o.definition.AsksForText() }
