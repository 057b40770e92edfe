package material

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/grade"
	"github.com/faultline-go/faultline/pkg/internal/grading"
)

// Notices returns the problems, and names each exercise that is not among those that the course file lists.
func (m Material) Notices(listed []string) (notices grading.Notices) {
	for _, err := range m.Ignored {
		notices.Decide("%v", err)
	}
	for _, own := range m.Own {
		if own.Problem != nil {
			notices.Decide("%v", own.Problem)
		} else if len(listed) > 0 && !slices.Contains(listed, own.Name) {
			notices.Note("%s is ready: to hand it out, add %s to the exercises in the course file", own.Path, own.Name[:3])
		}
	}
	return notices
}

// WrittenAnswers returns a text with the written answers in the submissions that count, or nil if
// there are none. It also returns the students who have answered, but have no points by hand yet.
func (o *Own) WrittenAnswers(reports []grade.Report) (text []byte, unmarked []string) {
	if o.Problem != nil || !o.definition.AsksForText() {
		return nil, nil
	}
	for _, r := range grade.Best(reports) {
		if r.Exercise != o.Name {
			continue
		}
		n, err := r.From.Read()
		if err != nil {
			continue // its report says so
		}
		name, answers := cmp.Or(r.From.Who.String(), r.Student), strings.Join(o.definition.WrittenAnswers(n), "\n\n")
		indented := strings.ReplaceAll(cmp.Or(answers, "(no answer)"), "\n", "\n    ")
		text = fmt.Appendf(text, "%s (%s)\n\n    %s\n\n", name, r.Submission, indented)
		if answers != "" && !r.ByHand {
			unmarked = append(unmarked, name)
		}
	}
	return text, unmarked
}
