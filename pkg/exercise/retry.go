package exercise

import (
	"sync/atomic"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
)

// RetryWith makes [Exercise.Try] run each failed check again while standIn is true. A check that
// then passes still fails, but with this hint. The notebook's kernel adds this call to a check
// cell whose code from an earlier exercise can be switched to a stand-in.
func RetryWith(standIn *bool, hint string) { retry.standIn, retry.hint = standIn, hint }

var retry struct {
	standIn *bool
	hint    string
}

// retryFailed does what RetryWith has asked for, given the checks and their results.
func retryFailed(checks []Check, results []check.Result, s Submission, o Options, patience time.Duration) {
	if retry.standIn == nil {
		return
	}
	*retry.standIn, o.Done = true, nil
	var spent atomic.Int64
	for i, c := range checks {
		if _, lost := lostResult(c, true); results[i].Passed || lost {
			continue
		}
		again, ended := newAttempt(&spent).judge(c, s, o, patience)
		if !ended {
			silence()
			return // the code that hangs still reads the switch
		}
		if again.Passed {
			results[i].Hint = retry.hint
		}
	}
	*retry.standIn = false
	announce("", 0)
	variables.use(nil)
}
