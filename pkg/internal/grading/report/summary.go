package report

import (
	"fmt"
	"io"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/text/wording"
)

// WriteSummary says what the reports on many notebooks do not show at a glance: which were not
// judged and why, who has handed in more than one, and which seem untouched.
func WriteSummary(w io.Writer, reports []Report) error {
	full, judged := 0, 0
	var notes strings.Builder
	for _, r := range reports {
		if r.Full() {
			full++
		}
		if r.Judged() {
			judged++
		}
		switch {
		case !r.Judged():
			fmt.Fprintf(&notes, "not judged: %s: %s\n", r.Submission, r.problem())
		case r.Error != "":
			fmt.Fprintf(&notes, "no points: %s: %s\n", r.Submission, r.problem())
		case r.Untouched:
			fmt.Fprintf(&notes, "seems untouched: %s\n", r.Submission)
		}
	}
	writeRepeated(&notes, reports)
	_, err := fmt.Fprintf(w, "%s: %d judged, %d of them with all points\n%s", wording.Count(len(reports), "submission"), judged, full, &notes)
	return err
}

// writeRepeated names those who have several submissions of one exercise.
func writeRepeated(w io.Writer, reports []Report) {
	paths := map[[2]string][]string{}
	for _, r := range reports {
		who := [2]string{r.Student, r.Exercise}
		paths[who] = append(paths[who], r.Submission)
	}
	for _, r := range reports {
		who := [2]string{r.Student, r.Exercise}
		if list := paths[who]; r.Exercise != "" && len(list) > 1 {
			fmt.Fprintf(w, "%d submissions of %s by %s, of which the best counts: %s\n", len(list), who[1], who[0], strings.Join(list, ", "))
			delete(paths, who)
		}
	}
}
