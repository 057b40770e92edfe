package report

import (
	"fmt"
	"path"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
)

// withoutCopies keeps only the best of a student's reports on identical files, which repeated
// downloads produce.
func withoutCopies(reports []verdict.Report) (kept []verdict.Report) {
	attempts := map[[2]string][]int{}
	for i, r := range reports {
		if key := [2]string{r.Student, r.Exercise}; r.Exercise != "" {
			attempts[key] = append(attempts[key], i)
		}
	}
	isCopy := make([]bool, len(reports))
	for _, indexes := range attempts {
		if len(indexes) == 1 {
			continue
		}
		best := map[string]int{} // by content
		for _, i := range indexes {
			content := contentOf(reports[i])
			switch j, seen := best[content]; {
			case !seen:
				best[content] = i
			case verdict.Best([]verdict.Report{reports[j], reports[i]})[0].Submission == reports[j].Submission && reports[i].Points() <= reports[j].Points():
				isCopy[i] = true
			default:
				best[content], isCopy[j] = i, true
			}
		}
	}
	for i, r := range reports {
		if !isCopy[i] {
			kept = append(kept, r)
		}
	}
	return kept
}

// contentOf returns a text that is the same for identical notebooks. Damaged files are
// compared by their names and their damage.
func contentOf(r verdict.Report) string {
	n, err := r.From.Read()
	switch {
	case err != nil && r.Error != "":
		return path.Base(r.Submission) + strings.TrimPrefix(r.Error, r.Submission)
	case err != nil:
		return r.Submission
	}
	var cells strings.Builder
	for _, c := range n.Cells {
		fmt.Fprintf(&cells, "%q %q\n", c.Type, c.Source)
	}
	return cells.String()
}
