package sandbox

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/added"
	"github.com/faultline-go/faultline/pkg/internal/course/secret"
	"github.com/faultline-go/faultline/pkg/internal/library/quota"
	"github.com/faultline-go/faultline/pkg/internal/system/scratch"
	"github.com/faultline-go/faultline/pkg/lab/linked/guest"
	"github.com/faultline-go/faultline/pkg/nb"
)

// Limits of one pass over a submission's checks, in time of a processor. A usual event takes
// microseconds and a usual submission a second or two, on any machine; these are
// only met by code that does not end.
const (
	eventTime = quota.EventTime
	totalTime = quota.TotalTime
)

// Job is a submission to judge.
type Job struct {
	Exercise *exercise.Exercise
	WASM     []byte
	// Compiled is the folder that keeps the submission's machine code, and CompiledSolution
	// the solution's. Judge keeps the former within its limit. Empty: none.
	Compiled, CompiledSolution string
	// Solution is the exercise's solution, compiled like WASM. It answers the new questions of the
	// secret's runs, or of those from First. Nil: the recorded answers are right.
	Solution []byte
	// Secret is a word that draws further runs for each check that passes its public ones.
	// It is ignored unless First is zero.
	Secret string
	// First and Runs are those of exercise.Options.
	First uint64
	Runs  int
	// Draw asks for the Drawing of each check that fails.
	Draw bool
	// Debug adds the debugger's recording to the Drawing of the first check that fails in each pass.
	// It shows fields if the WASM was built with Source.Debug.
	Debug bool
	// EventTime and TotalTime replace the limits of one event and of a whole
	// pass. Zero means those of package quota.
	EventTime, TotalTime time.Duration
}

// Verdict is the result of one check. Lines are a diagram of the failing run's
// end, as export.Ladder draws it. Stopped says that a limit of time or memory
// ended the judging, not the check.
type Verdict struct {
	check.Result
	At      time.Duration `json:"at"`
	Symptom string        `json:"symptom"`
	Lines   []string      `json:"lines"`
	Drawing nb.Output     `json:"drawing,omitempty"` // of the same, for a notebook
	Printed string        `json:"printed,omitempty"` // set by Job.Debug
	Stopped bool          `json:"-"`
}

// Judge judges the submission in a child process, which is this program again
// with [HelperVerb], and kills it on the limits. A check during which it had to
// be killed has failed with a sentence that says what happened; the others are
// then judged by another child. A *Refused error means that the program cannot
// be loaded; any other is our own.
//
// A secret adds a second pass, with its own limits, over the checks that have passed.
// The first pass is the same with and without a secret, so a secret never adds points.
func Judge(ctx context.Context, j Job) ([]Verdict, error) {
	if j.EventTime == 0 {
		j.EventTime = eventTime
	}
	if j.TotalTime == 0 {
		j.TotalTime = totalTime
	}
	dir, err := scratch.Dir("", "faultline-judge")
	if err != nil {
		return nil, fmt.Errorf("judging needs a temporary folder: %w", err)
	}
	defer os.RemoveAll(dir)
	defer keepNewest(j.Compiled, keptCompiled)
	o := order{
		Exercise: j.Exercise.Name, WASM: filepath.Join(dir, "submission.wasm"),
		Compiled: j.Compiled, CompiledSolution: j.CompiledSolution,
		First: j.First, Runs: j.Runs, Draw: j.Draw, Debug: j.Debug, Lean: true,
	}
	if own, ok := added.Of(j.Exercise); ok {
		o.judge = own.Program
	}
	err = os.WriteFile(o.WASM, j.WASM, 0o600)
	solution := ""
	if j.Solution != nil {
		solution = filepath.Join(dir, "solution.wasm")
		err = firstError(err, os.WriteFile(solution, j.Solution, 0o600))
	}
	if err != nil {
		return nil, fmt.Errorf("judging needs a temporary folder: %w", err)
	}
	if j.First != 0 {
		o.Solution = solution
	}
	verdicts := map[string]Verdict{}
	if err := j.pass(ctx, dir, &o, verdicts); err != nil {
		return nil, err
	}
	if j.Secret != "" && j.First == 0 {
		o.Key, o.Solution = secret.Key(j.Secret), solution
		if err := j.secretPass(ctx, dir, &o, verdicts); err != nil {
			return nil, err
		}
	}
	list := make([]Verdict, len(j.Exercise.Checks))
	for i, c := range j.Exercise.Checks {
		list[i] = verdicts[c.Name]
	}
	j.explain(list)
	return list, nil
}

// pass judges the checks that have no verdict yet, within the total time. It clears
// o.Lean if the whole program is needed.
func (j Job) pass(ctx context.Context, dir string, o *order, verdicts map[string]Verdict) error {
	first, left := j.EventTime, j.TotalTime
	for o.Only = j.missing(verdicts); len(o.Only) > 0; o.Only = j.missing(verdicts) {
		used, err := j.session(ctx, dir, *o, left, verdicts)
		left -= used
		if o.Lean && errors.Is(err, errCold) {
			o.Lean = false
			continue
		}
		if err != nil {
			return err
		}
		// A further session follows a kill; who loops once likely loops again.
		j.EventTime = min(j.EventTime, max(first/4, eventTime/4))
	}
	return nil
}

// secretPass judges the checks that have passed once more, and keeps the failures of the others.
func (j Job) secretPass(ctx context.Context, dir string, o *order, verdicts map[string]Verdict) error {
	public := maps.Clone(verdicts)
	maps.DeleteFunc(verdicts, func(_ string, v Verdict) bool { return v.Passed })
	if err := j.pass(ctx, dir, o, verdicts); err != nil {
		return err
	}
	for name, v := range verdicts {
		if v.Passed {
			v.Message = public[name].Message + " It also held in the secret runs."
			verdicts[name] = v
		}
	}
	return nil
}

// explain gives failures the hints of the mistakes that they resemble.
func (j Job) explain(list []Verdict) {
	results := make([]check.Result, len(list))
	for i, v := range list {
		v.Result.Symptom = v.Symptom
		results[i] = v.Result
	}
	j.Exercise.Explain(results)
	for i := range list {
		list[i].Hint = results[i].Hint
	}
}

func (j Job) missing(verdicts map[string]Verdict) []string {
	var names []string
	for _, c := range j.Exercise.Checks {
		if _, ok := verdicts[c.Name]; !ok {
			names = append(names, c.Name)
		}
	}
	return names
}

var (
	errTotalTime = errors.New("total time is over")
	errEventTime = errors.New("an event does not end")
)

// session judges the checks that are left in one child, until it has to be killed;
// every session adds a verdict or returns an error. It says how much of the time
// for the whole pass it has used.
func (j Job) session(ctx context.Context, dir string, o order, total time.Duration, verdicts map[string]Verdict) (used time.Duration, err error) {
	child, err := startChild(ctx, dir, o, j.EventTime, total)
	if err != nil {
		return 0, err
	}
	defer child.close()
	for in := json.NewDecoder(child.answers); ; {
		var v Verdict
		if err := in.Decode(&v); err != nil {
			break
		}
		if !slices.Contains(o.Only, v.Name) {
			return 0, fmt.Errorf("the judging process answered for a check %q that it was not asked about", v.Name)
		}
		verdicts[v.Name] = v
	}
	err = child.wait()
	used = child.cmd.ProcessState.UserTime() + child.cmd.ProcessState.SystemTime()
	left := j.missing(verdicts)
	switch {
	case len(left) == 0:
		return used, nil
	case errors.Is(err, errTotalTime):
		j.failAll(left, fmt.Sprintf("Judging the submission took longer than %v and was stopped.", j.TotalTime),
			"All checks share this time, so the cause may lie in an earlier one. "+
				"Is your code slow, or does the number of messages or timers grow without end?", verdicts)
		return used, nil
	case ctx.Err() != nil:
		return used, ctx.Err()
	case child.cmd.ProcessState.ExitCode() == coldExit:
		return used, errCold
	case err == nil:
		return used, errors.New("the judging process ended early without saying why")
	}
	return used, j.fail(child, err, left, verdicts)
}

// fail gives the check that was being judged its verdict.
func (j Job) fail(child *child, err error, left []string, verdicts map[string]Verdict) error {
	if child.cmd.ProcessState.ExitCode() == refusedExit {
		return &Refused{Message: text(child.said.kept)}
	}
	s := child.box.look()
	if !s.inside() || s.check >= len(j.Exercise.Checks) {
		return fmt.Errorf("the judging process broke down: %w %s", err, tidy(string(child.said.kept)))
	}
	if errors.Is(err, errEventTime) && s.happening == (happening{}) {
		j.failAll(left, fmt.Sprintf("The program did not start within %v: is there an endless loop?", j.EventTime),
			"Look at the code that runs first: each func init, and each function that initialises a variable declared outside functions.", verdicts)
		return nil
	}
	c := j.Exercise.Checks[s.check]
	if !slices.Contains(left, c.Name) {
		return fmt.Errorf("the judging process broke down: %w", err)
	}
	message, hint := sentence(numbered, s.node, s.role, s.happening, "broke the sandbox")+".", quota.MemoryHint
	if errors.Is(err, errEventTime) {
		message = sentence(numbered, s.node, s.role, s.happening, fmt.Sprintf("did not return within %v", j.EventTime)) + ": is there an endless loop?"
		hint = "A node never waits: it returns, and continues when the next message arrives or a timer expires."
		if s.happening.kind == guest.EventCall {
			hint = quota.TimeHint
		}
	}
	j.put(c, s, message, hint, verdicts)
	return nil
}

func (j Job) put(c exercise.Check, s seen, happened, hint string, verdicts map[string]Verdict) {
	r := check.Result{Name: c.Name, Points: c.Points, Hint: hint, At: s.elapsed}
	if s.happening.kind != guest.EventCall { // the message about a function names no seed
		r.Seed = s.seed
	}
	r.Fail(happened, c.Expect)
	r.Seed = s.seed
	verdicts[c.Name] = Verdict{Result: r, At: s.elapsed, Stopped: true}
}

// failAll is what happens when no further check can be judged.
func (j Job) failAll(left []string, message, hint string, verdicts map[string]Verdict) {
	for _, c := range j.Exercise.Checks {
		if slices.Contains(left, c.Name) {
			j.put(c, seen{}, message, hint, verdicts)
		}
	}
}
