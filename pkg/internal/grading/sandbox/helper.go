package sandbox

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/secret"
	"github.com/faultline-go/faultline/pkg/internal/library/steps"
	"github.com/faultline-go/faultline/pkg/nb"
)

// HelperVerb is the first argument with which this program is started again
// for the parts of grading that need a process of their own. Whoever calls
// Judge or Build from a program must hand such a start to [Helper].
const HelperVerb = "sandbox-helper"

const helperMark = "FAULTLINE_SANDBOX_HELPER"

// order is what a judging child is told, on its standard input.
type order struct {
	Exercise, WASM, Compiled string
	Solution                 string // its file; "": the recorded answers are right
	CompiledSolution         string
	Only                     []string
	Key                      []byte // the stretched secret, or nil
	First                    uint64
	Runs                     int
	Draw, Debug              bool
	Lean                     bool // without the cold functions

	judge string // the program that gets the order, if it is not this one
}

// first is the seed of the first run of the check of that name. A secret draws one
// for each check. This is not done in package exercise, since submissions are
// compiled with that, and would be with the checksum.
func (o order) first(check string) uint64 {
	if o.Key == nil {
		return o.First
	}
	return exercise.Hidden + binary.BigEndian.Uint64(secret.Derive(o.Key, "seed "+check))%exercise.Hidden
}

// lean returns the submission's module without the functions that the order leaves out. The debugger's
// recording describes fields of any type, so it needs more than an exercise's checks do.
func (o order) lean(wasm []byte) []byte {
	switch {
	case !o.Lean:
		return wasm
	case o.Debug:
		return withoutCold(wasm, "")
	}
	return withoutCold(wasm, o.Exercise)
}

// Helper does what the arguments after HelperVerb say and returns the exit
// code. The exercises are those that can be judged.
func Helper(args []string, exercises []*exercise.Exercise) int {
	var err error
	switch strings.Join(args, " ") {
	case "judge":
		err = helpJudge(exercises)
	case "cache":
		err = helpCache(os.Stdin, os.Stdout)
	default:
		err = fmt.Errorf("%s is for faultline's own use", HelperVerb)
	}
	refused := (*Refused)(nil)
	switch {
	case err == nil:
		return 0
	case errors.Is(err, errCold):
		return coldExit
	case errors.As(err, &refused):
		fmt.Fprint(os.Stderr, refused.Message)
		return refusedExit
	}
	fmt.Fprintf(os.Stderr, "faultline: %v\n", err)
	return 2
}

// refusedExit is a judging child's exit for a program that cannot be loaded;
// why is on its standard error.
const refusedExit = 3

// coldExit is its exit for errCold.
const coldExit = 4

// helpJudge answers on descriptor 3 and shares a blackBox on descriptor 4.
func helpJudge(exercises []*exercise.Exercise) error {
	limitSelf()
	ctx := context.Background()
	var o order
	if err := json.NewDecoder(os.Stdin).Decode(&o); err != nil {
		return fmt.Errorf("the order to judge: %w", err)
	}
	e, err := exercise.Find(exercises, o.Exercise)
	if err != nil {
		return err
	}
	answers := os.NewFile(3, "answers")
	box, err := openBlackBox(os.NewFile(4, "box"))
	if err != nil {
		return err
	}
	wasm, err := os.ReadFile(o.WASM)
	if err != nil {
		return err
	}
	p, err := Load(ctx, o.lean(wasm), o.Compiled)
	if err != nil {
		return err
	}
	p.box = box
	s := exercise.Submission{Nodes: p.Nodes(e.Roles), Codes: p.Codes(e.Functions)}
	if o.Solution != "" {
		solution, err := loadFile(ctx, o.Solution, o.CompiledSolution)
		if err != nil {
			return fmt.Errorf("the solution: %v", err) // which is no fault of the submission's
		}
		s.Solution = solution.Codes(e.Functions)
	}
	if err := p.judge(ctx, e, s, o, answers); err != nil || !o.Debug || p.failed == nil {
		return err
	}
	return p.debug(ctx, e, s.Solution, o, answers)
}

func loadFile(ctx context.Context, path, compiled string) (*Program, error) {
	wasm, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	return Load(ctx, wasm, compiled)
}

func (p *Program) judge(ctx context.Context, e *exercise.Exercise, s exercise.Submission, o order, answers io.Writer) error {
	out := json.NewEncoder(answers)
	for i, c := range e.Checks {
		if !slices.Contains(o.Only, c.Name) {
			continue
		}
		run := c.Run
		c.Run = func(s exercise.Submission, seed uint64, record bool) exercise.Outcome {
			p.box.judging(i, seed)
			defer p.EndRun(ctx)
			return run(s, seed, record)
		}
		options := exercise.Options{First: o.first(c.Name), Runs: o.Runs}
		options.Steps = steps.Of(e.Name)
		result := c.Judge(s, options)
		if o.Lean && p.departed {
			return errCold
		}
		v := verdictOf(result)
		if o.Draw && !result.Passed {
			v.Drawing, _ = nb.Failure(result) // a verdict without its picture is one still
		}
		if !result.Passed && p.failed == nil {
			p.failed = &failedCheck{e.Checks[i], v}
		}
		if err := out.Encode(v); err != nil {
			return err
		}
	}
	return nil
}

// verdictOf replaces the trace by a diagram of its end.
func verdictOf(r check.Result) Verdict {
	v := Verdict{Result: r, At: r.At, Symptom: r.Symptom}
	v.Message, v.Hint = text([]byte(r.Message)), text([]byte(r.Hint))
	v.Happened, v.Expected = text([]byte(r.Happened)), text([]byte(r.Expected))
	if r.Trace != nil {
		v.Lines = diagramOf(r.Trace, r.At)
	}
	return v
}
