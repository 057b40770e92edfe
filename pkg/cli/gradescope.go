//go:build !windows

package cli

import (
	"fmt"
	"io"
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
)

func writeGradescope(path string, r verdict.Report) error {
	return writeFile(path, func(w io.Writer) error { return verdict.WriteGradescope(w, r) })
}

// bestCopy returns the one report that Gradescope gets. Files that could not be graded
// count only if there is no other.
func bestCopy(reports []verdict.Report) ([]verdict.Report, error) {
	if i := slices.IndexFunc(reports, func(r verdict.Report) bool { return r.Broken }); i >= 0 {
		return reports[i : i+1], nil
	}
	best := verdict.Best(slices.DeleteFunc(slices.Clone(reports), func(r verdict.Report) bool { return r.Student != reports[0].Student }))
	for _, useless := range []func(verdict.Report) bool{
		func(r verdict.Report) bool { return !r.Judged() },
		func(r verdict.Report) bool { return r.Untouched },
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
