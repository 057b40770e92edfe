//go:build !windows

package cli

import (
	"fmt"
	"io"
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/grading"
	"github.com/faultline-go/faultline/pkg/internal/grading/report"
)

func writeGradescope(path string, r report.Report) error {
	return writeFile(path, func(w io.Writer) error { return report.WriteGradescope(w, r) })
}

// bestCopy returns the one report that Gradescope gets. Files that could not be graded
// count only if there is no other.
func bestCopy(graded grading.Notebooks) ([]report.Report, error) {
	reports := graded.Reports
	if i := slices.IndexFunc(reports, func(r report.Report) bool { return r.Broken }); i >= 0 {
		return reports[i : i+1], nil
	}
	for i := range reports { // Gradescope grades one student at a time
		reports[i].Student = reports[0].Student
	}
	best := graded.Best()
	for _, useless := range []func(report.Report) bool{
		func(r report.Report) bool { return !r.Judged() },
		func(r report.Report) bool { return r.Untouched },
	} {
		if rest := slices.DeleteFunc(slices.Clone(best), useless); len(rest) > 0 {
			best = rest
		}
	}
	if len(best) > 1 && best[0].Judged() {
		return nil, fmt.Errorf("--gradescope takes one exercise, but there are %d: choose one with --exercise", len(best))
	}
	return best[:1], nil
}
