package verdict

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/text/wording"
)

// WriteSummary says of a class what a table of points does not show at a glance:
// which submissions were not judged and why, who handed in more than one, who none,
// who lost points for lateness, and which grades the instructor has to look at.
func WriteSummary(w io.Writer, reports []Report) error {
	full, judged, missing := 0, 0, 0
	var notes, absent strings.Builder
	for _, r := range reports {
		if r.Submission == "" {
			if missing++; r.Unknown != "" || r.Excused || rules.IsOwnCode(r.Exercise) {
				continue
			}
			if absent.Len() == 0 {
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
		if r.Error != "" {
			problem := "not judged"
			if r.Judged() {
				problem = "no points"
			}
			fmt.Fprintf(&notes, "%s: %s: %s\n", problem, r.Submission, r.problem())
		}
	}
	writeRepeated(&notes, reports)
	best := Best(reports)
	writeLateness(&notes, best)
	if absent.Len() > 0 {
		absent.WriteString("\n")
	}
	writeUnsettled(&absent, best)
	_, err := fmt.Fprintf(w, "%s: %d judged, %d of them with all points\n%s%s", wording.Count(len(reports)-missing, "submission"), judged, full, notes.String(), absent.String())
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

// writeLateness says who lost points for lateness.
func writeLateness(w io.Writer, best []Report) {
	names := func(is func(Report) bool) (int, string) {
		var ids, list []string
		for _, r := range best {
			if r.Submission != "" && is(r) && !slices.Contains(ids, r.Student) {
				ids, list = append(ids, r.Student), append(list, cmp.Or(r.From.Who.String(), r.Student))
			}
		}
		return len(list), strings.Join(list, ", ")
	}
	due := func(r Report) bool { return !r.Due.IsZero() }
	switch n, list := names(Report.lostPoints); {
	case n > 0:
		fmt.Fprintf(w, "%s lost points for lateness: %s\n", wording.Count(n, "student"), list)
	case slices.ContainsFunc(best, due):
		fmt.Fprintln(w, "0 students lost points for lateness")
	default:
		fmt.Fprintln(w, "0 students lost points for lateness, because no deadline is set")
	}
	if n, list := names(func(r Report) bool { return r.markedLate() && r.lostPoints() && r.Penalty < float64(r.MaxScore) }); n > 0 {
		fmt.Fprintf(w, "Canvas marks the work of %s as late without saying by how much, so one day is deducted; deduct further days by hand: %s\n", wording.Count(n, "student"), list)
	}
	if n, list := names(func(r Report) bool { return r.markedLate() && r.Judged() && r.Penalty == 0 && !r.ByHand }); n > 0 {
		fmt.Fprintf(w, "Canvas marks the work of %s as late, but nothing is deducted: %s\n", wording.Count(n, "student"), list)
	}
}

// writeUnsettled lists the grades that are unknown, and those of notebooks that seem untouched.
func writeUnsettled(w io.Writer, best []Report) {
	var unknown, untouched []string
	for _, r := range best {
		whose := fmt.Sprintf("%s (%s)", cmp.Or(r.From.Who.String(), r.Student), r.Exercise)
		switch {
		case r.Unknown != "" && r.Exercise != "":
			unknown = append(unknown, whose+": "+r.Unknown)
		case r.Untouched && !r.ByHand:
			untouched = append(untouched, whose+": "+r.Submission)
		}
	}
	if unknown != nil {
		fmt.Fprintf(w, "unknown, and so is any sum with it (%s); follow the advice, or give points by hand without a sign:\n  %s\n",
			wording.Count(len(unknown), "grade"), strings.Join(unknown, "\n  "))
	}
	if untouched != nil {
		fmt.Fprintf(w, "0 points, because the notebook seems untouched (%s); ask whether the work is in another file, in other cells or on another branch:\n  %s\n",
			wording.Count(len(untouched), "grade"), strings.Join(untouched, "\n  "))
	}
}
