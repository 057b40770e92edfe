package exercise

import (
	"cmp"
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/internal/library/steps"
	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	card "github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Outcome is what one run showed.
type Outcome struct {
	// Passed says whether what the check expects held in this run.
	Passed bool
	// Message says, for a failure, what happened: one or two sentences
	// without the seed and the time, which the report adds.
	Message string
	// Expected is the demand that was broken, in one sentence. Empty: the check's Expect.
	Expected string
	// ExpectedSince names the first check that makes this demand. Empty: this check.
	ExpectedSince string
	// Hint names the mistake that shows like this, where the run tells. Empty:
	// the exercise's Mistakes decide.
	Hint string
	// Symptom is a word or two by which failures that look alike are known,
	// such as "late": see Mistake.
	Symptom string
	// At is the virtual time of the failure.
	At time.Duration
	// Trace is what shows the failure; nil unless the run was recorded.
	Trace *sim.Trace
	// Cause is the event on which the debugger opens. If it is nil, the process at fault is
	// taken to be the last of the submission's that acted.
	Cause *Cause
}

// Cause names the event in which a process went wrong, or in which it should have acted.
type Cause struct {
	Process sim.ID
	// Step is the Step of a sim.Event or a sim.Out. It stands for the last start, message or
	// timer that the process has handled up to that step, and up to the failure.
	Step uint64
}

// Failure is what a node may panic with to end its run with a sentence of its
// own, as the sandbox's proxies do: Message and Hint are shown as they are.
// Any other panic is reported as a panic of the submission.
type Failure struct{ Message, Hint, Symptom string }

// Error is the message.
func (f Failure) Error() string { return f.Message }

// Judge performs the check's runs until one fails, which it replays to record
// it. It ignores o.Only.
func (c Check) Judge(s Submission, o Options) check.Result {
	first, runs := max(o.First, 1), c.Runs
	if o.Runs > 0 {
		runs = o.Runs
	}
	for i := range uint64(runs) {
		outcome := c.run(s, first+i, false)
		if o.Done != nil {
			o.Done()
		}
		if !outcome.Passed {
			return c.failed(s, o, first+i, outcome)
		}
	}
	return check.Result{Name: c.Name, Points: c.Points, Passed: true,
		Message: fmt.Sprintf("%s It held in %s.", c.Expect, wording.Count(runs, "run"))}
}

// run is Run, with a Failure that was panicked with as its outcome.
func (c Check) run(s Submission, seed uint64, record bool) (o Outcome) {
	defer func() {
		r := recover()
		if failure, ok := r.(Failure); ok {
			o = Outcome{Message: failure.Message, Hint: failure.Hint, Symptom: failure.Symptom}
		} else if r != nil {
			panic(r)
		}
	}()
	return c.Run(s, seed, record)
}

func (c Check) failed(s Submission, o Options, seed uint64, seen Outcome) check.Result {
	again := replay{floodAt: startOfFlood(seen.Symptom, seen.At)}
	outcome := again.run(c, s, seed)
	result := check.Result{Name: c.Name, Points: c.Points, Seed: seed, At: outcome.At, Hint: outcome.Hint, Symptom: outcome.Symptom, Trace: outcome.Trace}
	if outcome.Passed {
		result.At = seen.At
		result.Fail(seen.Message+" When it was run again with the same seed, it did not fail.", c.Expect)
		result.Hint = "The same events did not lead to the same actions. A node must not depend on a map's order, the time of day, its own source of random numbers, or memory that is shared between nodes."
		return result
	}
	expected := cmp.Or(outcome.Expected, c.Expect)
	if len(again.trials) == 0 && outcome.Trace == nil && outcome.At == 0 {
		failWithoutRun(&result, outcome.Message, expected)
	} else {
		placeholders := again.reachedPlaceholders(outcome, s.Nodes, o.Steps, c.Name)
		lost, remark := again.lostWrite(c, s, seed, outcome)
		result.Fail(outcome.Message+lost+placeholders, expected)
		if lost == "" && placeholders == "" { // either is a better lead than the rule's step
			remark = earlierStep(o.Steps, outcome.ExpectedSince, c.Name)
		}
		result.Message += remark
	}
	return result
}

// earlierStep returns a remark, after a space, if the first check that makes a demand belongs
// to an earlier step than the failed check. Otherwise, it returns "".
func earlierStep(all steps.List, first, failed string) string {
	stated := all.NumberOf(first)
	if stated == 0 || stated == all.NumberOf(failed) || all.OfCheck(first) > all.OfCheck(failed) {
		return ""
	}
	return fmt.Sprintf(" %s%d, and still applies.", card.EarlierRule, stated)
}

// failWithoutRun is Fail for a check that only calls functions. Its seed chooses the
// arguments and is kept, but the message names neither it nor a time.
func failWithoutRun(r *check.Result, happened, expected string) {
	seed := r.Seed
	r.Seed = 0
	r.Fail(happened, expected)
	r.Seed = seed
}
