package grade

import (
	"fmt"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/classroom/added"
	"github.com/faultline-go/faultline/pkg/notebook"
)

// judgeFitted judges a notebook of an instructor's exercise, which may have changed since the notebook
// was handed out. The better of the notebook and its adapted copy counts. If the change may
// still be why a check fails, the report's Unknown says so, and its Score is a lower bound.
func judgeFitted(n *notebook.Notebook, own added.Reader, judge func(*notebook.Notebook) Report) Report {
	best := judge(n)
	if best.Broken || best.Full() {
		return best
	}
	fit := own.Fit(n)
	adapted := best
	if fit.Notebook != nil {
		adapted = judge(fit.Notebook)
	}
	if adapted.Broken || adapted.Score >= best.Score {
		best = adapted
	}
	differing := fit.Unfit
	if adapted.Error != "" || adapted.stubbed {
		differing = slices.Concat(differing, fit.Adapted)
	}
	if len(differing) > 0 && !best.Broken && !best.Full() {
		best.Unknown = fmt.Sprintf("the exercise and the notebook differ in %s, so the checks may fail correct work; "+
			"if you have changed that since the hand-out, undo the change; otherwise give points by hand", strings.Join(differing, ", "))
	}
	return best
}
