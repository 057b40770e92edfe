package verdict

import (
	"fmt"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/course/added"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// judgeFitted judges a notebook of an instructor's exercise, which may have changed since the notebook
// was handed out. The best of the notebook and its adapted copies counts. If the change may
// still be why a check fails, the report's Unknown says so, and its Score is a lower bound.
func judgeFitted(n *notebook.Notebook, own added.Reader, judge func(*notebook.Notebook) Verdict) Verdict {
	best := judge(n)
	if best.Broken || best.Full() {
		return best
	}
	fit := own.Fit(n)
	present, fewestRepairs := best, best.repairs
	for i, v := range fit.Versions {
		r := judge(v.Notebook)
		if v.Corrected != nil {
			r.AddNote(fmt.Sprintf("The checks used the exercise's present version of %s.", strings.Join(v.Corrected, ", ")))
		}
		if r.Broken || r.Full() {
			return r
		}
		if i == 0 {
			present = r
		}
		fewestRepairs = min(fewestRepairs, r.repairs)
		if r.Score > best.Score || r.Score == best.Score && r.compiled() && !best.compiled() {
			best = r
		}
	}
	differing := fit.Unfit
	if present.Error != "" || present.repairs > fewestRepairs { // the student's own errors are in every version
		differing = slices.Concat(differing, fit.Adapted)
	}
	if len(differing) > 0 {
		slices.Sort(differing)
		names := strings.Join(slices.Compact(differing), ", ")
		best.AddNote(fmt.Sprintf("The exercise now differs from this notebook in %s, so a failed check may not be your fault.", names))
		best.Unknown = fmt.Sprintf("the exercise and the notebook differ in %s, so the checks may fail correct work; "+
			"give points by hand, including any for a written answer, or undo your change if it was not needed", names)
	}
	return best
}

// compiled reports whether all of the answer was judged.
func (r Verdict) compiled() bool { return r.Error == "" && !r.stubbed }
