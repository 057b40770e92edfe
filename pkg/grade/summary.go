package grade

import (
	"fmt"
	"io"
	"strings"
)

// WriteSummary says of a class what a table of points does not show at a glance:
// which submissions were not judged and why, who handed in more than one, and who
// none.
func WriteSummary(w io.Writer, reports []Report) error {
	full, judged, missing, timeless := 0, 0, 0, 0
	var notes, absent strings.Builder
	for i, r := range reports {
		if r.Submission == "" {
			if missing++; i == 0 || reports[i-1].Submission != "" {
				absent.WriteString("nothing was handed in by: ")
			} else {
				absent.WriteString(", ")
			}
			fmt.Fprintf(&absent, "%s (%s)", r.From.Who, r.Exercise)
			continue
		}
		if r.Full() {
			full++
		}
		if r.Judged() {
			judged++
		}
		if r.Judged() && r.HandedIn.IsZero() && !r.Due.IsZero() {
			timeless++
		}
		if r.Error != "" {
			problem := "not judged"
			if r.Judged() {
				problem = "no points"
			}
			fmt.Fprintf(&notes, "%s: %s: %s\n", problem, r.Submission, r.problem())
		}
	}
	writeRepeated(&notes, reports)
	if timeless > 0 {
		fmt.Fprintf(&notes, "no late days are counted for %d submissions whose time is unknown: for Moodle, give its grading worksheet in English or German with --roster, and one --exercise\n", timeless)
	}
	if missing > 0 {
		absent.WriteString("\n")
	}
	_, err := fmt.Fprintf(w, "%d submissions: %d judged, %d of them with all points\n%s%s", len(reports)-missing, judged, full, notes.String(), absent.String())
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
