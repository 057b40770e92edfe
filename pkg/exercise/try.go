package exercise

import (
	"fmt"
	"os"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/internal/library/quota"
	"github.com/faultline-go/faultline/pkg/internal/library/steps"
)

// patience is how long one run of native nodes may take; a usual one takes
// less than a thousandth of it.
const patience = 10 * time.Second

// Try judges a submission of this process where a student waits for the
// answer. It follows the grader as far as one process can: see [Native] and
// [Isolate]. Code that does not return fails the check that called it.
//
// In a notebook, so does code that may need too much time or memory for the grader.
// There, what the submission prints goes into the results, and the first
// failed check is recorded for the debugger; see [Check.Replay].
func (e *Exercise) Try(s Submission, o Options) check.Report { return e.try(s, o, patience) }

func (e *Exercise) try(s Submission, o Options, patience time.Duration) check.Report {
	if inNotebook() {
		// With more threads, the collector falls behind on a busy machine, and the meter would count the garbage.
		threads := runtime.GOMAXPROCS(1)
		defer runtime.GOMAXPROCS(threads)
	}
	o.Steps = steps.Of(e.Name)
	report := check.Report{Exercise: e.Name, Skipped: max(len(e.Checks)-len(e.selected(o)), 0)}
	var attempts []*attempt
	var spent atomic.Int64
	hung := false
	for _, c := range e.selected(o) {
		a := newAttempt(&spent)
		result, lost := lostResult(c, len(s.Nodes) > 0)
		switch {
		case lost:
		case hung && variables != nil: // the code that hangs may still be changing them
			result = endless(c, 0, false, "Not run, since an earlier check did not end.")
		default:
			var ended bool
			if result, ended = a.judge(c, s, o, patience); !ended && !hung {
				hung, patience = true, patience/4
			}
		}
		report.Results, attempts = append(report.Results, result), append(attempts, a)
	}
	if inNotebook() {
		debug(report.Results, attempts, hung, patience)
	}
	announce("", 0)
	if !hung {
		variables.use(nil)
	}
	e.Explain(report.Results)
	if !hung {
		retryFailed(e.selected(o), report.Results, s, o, patience)
	}
	for i, a := range attempts {
		if r, role := &report.Results[i], a.deaf.Load(); !r.Passed && role != nil {
			r.Hint = strings.TrimSpace(*role + " ignores every message, because it has no method Receive. If a cell declares that method, run that cell. " + r.Hint)
		}
	}
	return report
}

// debug records the first check that has failed.
func debug(results []check.Result, attempts []*attempt, hung bool, patience time.Duration) {
	i := slices.IndexFunc(results, func(r check.Result) bool { return !r.Passed })
	if hung {
		silence()
	} else if i >= 0 && attempts[i].replay != nil {
		stdout, stderr, replayed := os.Stdout, os.Stderr, make(chan check.Result, 1)
		go func(r check.Result) {
			attempts[i].replay(&r)
			replayed <- r
		}(results[i])
		if r, ended := await(replayed, &attempts[i].runs, patience); ended {
			results[i] = r
		}
		os.Stdout, os.Stderr = stdout, stderr // a replay that hangs has not restored them
	}
}

// attempt is the judging of one check in this process.
type attempt struct {
	place
	runs atomic.Int64           // how many have ended
	seed atomic.Uint64          // of the current run
	deaf atomic.Pointer[string] // a role that left a message to Idle

	used    quota.Run // by the current run
	printed transcript
	replay  func(*check.Result) // nil if there is no run to repeat
}

// newAttempt returns an attempt that adds its processor time to spent.
func newAttempt(spent *atomic.Int64) *attempt {
	a := &attempt{}
	a.meter.start(spent)
	return a
}

// judge reports whether the check ended; it has failed if it did not.
func (a *attempt) judge(c Check, s Submission, o Options, patience time.Duration) (result check.Result, ended bool) {
	run, variables := c.Run, variables // a check that hangs may wake up after the next Isolate
	s.Nodes = a.watch(variables.nodes(Native(a.limited(s.Nodes))))
	c.Run = func(s Submission, seed uint64, record bool) Outcome {
		defer a.runs.Add(1)
		a.seed.Store(seed)
		a.used = quota.Run{}
		a.meter.beginRun(record)
		announce(c.Name, seed)
		s.Codes = a.watchCodes(variables.codes(s.Codes))
		return run(s, seed, record)
	}
	if aloud := c; inNotebook() {
		a.replay = func(r *check.Result) { aloud.Replay(s, r) }
		c.Run = func(s Submission, seed uint64, record bool) Outcome {
			a.printed.begin()
			defer a.printed.end()
			return aloud.Run(s, seed, record)
		}
	}
	verdict := make(chan check.Result, 1)
	go func() { verdict <- c.Judge(s, o) }()
	if result, ended = await(verdict, &a.runs, patience); !ended {
		result = endless(c, a.seed.Load(), s.Codes[a.name()] == nil, fmt.Sprintf("%s did not return within %v.", a.name(), patience))
	}
	if excess := a.meter.excess.Load(); excess != nil {
		result, a.replay = exceeded(c, *excess), nil
	}
	result.Printed = a.printed.end()
	return result, ended
}

// await gives up when no run has ended for as long as patience.
func await(verdict <-chan check.Result, runs *atomic.Int64, patience time.Duration) (check.Result, bool) {
	tick := time.NewTicker(patience)
	defer tick.Stop()
	for seen := runs.Load(); ; seen = runs.Load() {
		select {
		case result := <-verdict:
			return result, true
		case <-tick.C:
			if runs.Load() == seen {
				return check.Result{}, false
			}
		}
	}
}

// endless returns the result of a check whose run with that seed did not end. A check
// is not simulated if it only calls functions.
func endless(c Check, seed uint64, simulated bool, happened string) check.Result {
	result := check.Result{Name: c.Name, Points: c.Points, Seed: seed,
		Hint: "Look for a loop or a recursion that never ends. A node never waits: it returns, and continues when the next message arrives or a timer expires."}
	if simulated {
		result.Fail(happened, c.Expect)
	} else {
		failWithoutRun(&result, happened, c.Expect)
	}
	return result
}

// exceeded returns the result of a check that has needed too much time or memory. It names no
// run, because another machine may reach the limit in another one.
func exceeded(c Check, excess Failure) check.Result {
	result := check.Result{Name: c.Name, Points: c.Points, Hint: excess.Hint}
	result.Fail(excess.Message, c.Expect)
	return result
}

// lostResult returns the result of a check that hung or crashed when this program
// ran before. A program in a web page has no second thread that could notice
// that, so the page's kernel starts it again and names the check in the environment.
func lostResult(c Check, simulated bool) (result check.Result, lost bool) {
	seed, happened, lost := strings.Cut(os.Getenv("FAULTLINE_LOST_"+c.Name), " ")
	if !lost {
		return result, false
	}
	number, _ := strconv.ParseUint(seed, 10, 64) // without a seed, the result names none
	return endless(c, number, simulated, happened), true
}
