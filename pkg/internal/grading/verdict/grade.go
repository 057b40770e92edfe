// Package verdict goes from a notebook to a verdict. [Grader.Grade] extracts the student's
// declarations ([Extract]), builds them for the sandbox, lets the exercise's own checks judge
// them in a child process, and gives a [Verdict]. Nothing that a notebook says about its own checks, points
// or outputs counts.
package verdict

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/added"
	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/internal/source/bundle"
	"github.com/faultline-go/faultline/pkg/internal/system/parallel"
	"github.com/faultline-go/faultline/pkg/internal/viewer/lines"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// Grader judges submissions.
type Grader struct {
	Workshop  *sandbox.Workshop
	Exercises []*exercise.Exercise
	// Seed replays one run of each check with this seed. Zero: all runs.
	Seed uint64
	// Secret is a word that adds runs to the public ones, with new questions to which only the
	// solutions know the answers. Empty: only the public runs, which students have.
	Secret string
	// EventTime and TotalTime are the limits of sandbox.Job. Zero: its own.
	EventTime, TotalTime time.Duration
	// Remember says that verdicts are kept in the workshop, and that what was
	// judged before is not judged again. A replay of one seed never is.
	Remember bool
	// Store is the folder that keeps them instead of the workshop, if it is set.
	Store string
	// Draw asks for diagrams that a notebook can show; see Verdict.Show.
	Draw bool
	// Debug records the first failed check of each submission for the debugger, which
	// Verdict.Show opens. It takes longer, and is meant for a single submission.
	Debug bool
	// Done is called after each submission, with how many of all are judged,
	// from one goroutine at a time. Nil: nobody is told.
	Done func(done, total int)

	root      string
	solutions solutions
	version   string
}

// Open makes a grader of a clone, given the folder of its go.mod, and makes
// sure that what submissions import is built. A grader of quizzes alone needs no compiler.
func Open(ctx context.Context, root string, exercises []*exercise.Exercise) (*Grader, error) {
	return OpenWithNotice(ctx, root, exercises, nil)
}

// OpenWithNotice is Open, and calls compiling before it builds anything.
func OpenWithNotice(ctx context.Context, root string, exercises []*exercise.Exercise, compiling func()) (*Grader, error) {
	if onlyQuizzes(exercises) {
		return &Grader{Exercises: exercises, version: bundle.Running(root).String()}, nil
	}
	w, err := sandbox.Open(ctx, root)
	if err != nil {
		return nil, err
	}
	w.Compiling = compiling
	if err := w.Warm(ctx, packages(exercises)...); err != nil {
		return nil, err
	}
	return &Grader{Workshop: w, Exercises: exercises, root: root,
		solutions: solutions{dir: filepath.Join(root, "solutions")}, version: bundle.Running(root).String()}, nil
}

// packages returns the exercises' packages that are among the sources.
func packages(exercises []*exercise.Exercise) (list []string) {
	for _, e := range exercises {
		if _, isAdded := added.Of(e); !isAdded && !quiz.Is(e) {
			list = append(list, e.Package)
		}
	}
	return list
}

// Grade judges the submissions, on all cores, and gives a report for each, in
// their order. An error means that the grading was interrupted; what goes
// wrong with one submission is in its report.
func (g *Grader) Grade(ctx context.Context, submissions []collect.Submission) ([]Verdict, error) {
	reports := make([]Verdict, len(submissions))
	var known memory
	if g.Remember && g.Seed == 0 && !g.Debug && g.Workshop != nil {
		known = g.remembered()
	}
	_, _ = parallel.Each(ctx, 0, len(submissions), g.Done, func(i int) error {
		reports[i] = g.one(ctx, submissions[i], known)
		reports[i].Version = g.version
		return nil
	})
	return reports, ctx.Err()
}

func (g *Grader) one(ctx context.Context, s collect.Submission, known memory) Verdict {
	start := time.Now()
	e, err := s.Identify(g.Exercises)
	var r Verdict
	if e != nil {
		r = Verdict{Exercise: e.Name, MaxScore: e.Max()}
	}
	if err != nil {
		r.Error = sandbox.Shown(err.Error())
	} else if n, err := s.Read(); err != nil {
		r.Error = sandbox.Shown(err.Error())
	} else if s.Kind == collect.Elsewhere {
		r.Error, r.Untouched = "it was handed in for another assignment", quiz.Is(e) && quiz.Untouched(n) || g.untouched(n, e.Name)
	} else {
		r = g.judge(ctx, n, e, known)
		g.annotate(&r, n, e)
	}
	if e != nil {
		r.Own, _ = added.Of(e)
	}
	r.Submission, r.Took, r.Secret = s.Name, time.Since(start), g.Secret != ""
	return r
}

// annotate adds what the checks do not say about a notebook.
func (g *Grader) annotate(r *Verdict, n *notebook.Notebook, e *exercise.Exercise) {
	graded := gradedCells(n, e)
	if len(r.Checks) > 0 {
		r.noteCells(parsed(graded))
	}
	if r.Error == "" && !r.Full() {
		if lost := g.lostHandlers(graded, e); len(lost) > 0 {
			r.AddNote(fmt.Sprintf("No code cell declares `%s`, so those events are ignored. %s", strings.Join(lost, "` or `"), restoreCell))
		}
	}
	if r.Score == 0 && g.untouched(n, e.Name) {
		r.Untouched = true
		r.Unknown = "" // no version of the exercise gives it points
		r.AddNote("Nothing is solved: the notebook is as it was handed out.")
	}
}

func (g *Grader) judge(ctx context.Context, n *notebook.Notebook, e *exercise.Exercise, known memory) Verdict {
	if quiz.Is(e) {
		return g.judgeQuiz(n, e)
	}
	own, isAdded := added.Of(e)
	if own.Problem != nil { // students read this report, and the problem may quote the solution
		return notJudged(e, errors.New("the instructor's notebook for this exercise has an error"))
	}
	judgeAsItIs := func(n *notebook.Notebook) Verdict {
		return withStubs(n, e, func(cells []cell) (Verdict, error) { return g.judgeCells(ctx, cells, e, known) })
	}
	if isAdded {
		return judgeFitted(n, own.Reader, judgeAsItIs)
	}
	return judgeAsItIs(n)
}

// judgeCells returns an error if the cells cannot be built.
func (g *Grader) judgeCells(ctx context.Context, cells []cell, e *exercise.Exercise, known memory) (Verdict, error) {
	source, err := extract(cells, e)
	if err != nil {
		return Verdict{}, err
	}
	if verdicts := known.recall(e, source); verdicts != nil && !(g.Draw && undrawn(verdicts)) {
		r := verdictOf(e, quoted(verdicts, source)).hinted(cells, e)
		r.Reused = true
		return r, nil
	}
	source.Debug = g.Debug
	wasm, err := g.Workshop.Build(ctx, source)
	if err != nil {
		return Verdict{}, err
	}
	job := sandbox.Job{Exercise: e, WASM: wasm, Compiled: g.Workshop.Compiled(), EventTime: g.EventTime, TotalTime: g.TotalTime, Draw: g.Draw, Debug: g.Debug, Secret: g.Secret}
	replaysPublicRun := g.Seed != 0 && g.Seed < exercise.Hidden
	if g.Secret != "" && e.Asks() && !replaysPublicRun {
		job.CompiledSolution = g.Workshop.CompiledSolutions()
		if job.Solution, err = g.solutions.compiled(ctx, g.Workshop, e); err != nil {
			return notJudged(e, err), nil
		}
	}
	if g.Seed != 0 {
		job.First, job.Runs = g.Seed, 1
	}
	verdicts, err := sandbox.Judge(ctx, job)
	if err != nil {
		return notJudged(e, err), nil
	}
	if source.Debug && slices.ContainsFunc(verdicts, func(v sandbox.Verdict) bool { return v.Stopped }) {
		// The debugger's probes take time, so only the code without them can exceed a limit.
		source.Debug = false
		if job.WASM, err = g.Workshop.Build(ctx, source); err != nil {
			return Verdict{}, err
		}
		plain, err := sandbox.Judge(ctx, job)
		if err != nil {
			return notJudged(e, err), nil
		}
		if !slices.EqualFunc(plain, verdicts, func(a, b sandbox.Verdict) bool { return a.Passed == b.Passed && a.Stopped == b.Stopped }) {
			verdicts = plain
		}
	}
	known.keep(e, source, verdicts)
	return verdictOf(e, quoted(verdicts, source)).hinted(cells, e), nil
}

// quoted returns the verdicts with the text of each line that their messages name.
func quoted(verdicts []sandbox.Verdict, source sandbox.Source) []sandbox.Verdict {
	listing := lines.Parse(string(source.Code))
	verdicts = slices.Clone(verdicts)
	for i, v := range verdicts {
		verdicts[i].Message, verdicts[i].Happened = sandbox.Shown(listing.Quote(v.Message)), sandbox.Shown(listing.Quote(v.Happened))
	}
	return verdicts
}

// explained is a compiler's complaint in plain words, with the cure.
func explained(err error, cells []cell) error {
	refused := (*sandbox.Refused)(nil)
	if !errors.As(err, &refused) {
		return err
	}
	for _, c := range cells {
		if refused.Cell > 0 && c.Number == refused.Cell {
			p := c.GradedProblem(refused.Line, refused.Complaint)
			return &sandbox.Refused{Message: "The code does not compile. " + p.Sentence()}
		}
	}
	return err
}

// notJudged is the report on a submission that never came before its checks.
func notJudged(e *exercise.Exercise, err error) Verdict {
	r := Verdict{Exercise: e.Name, MaxScore: e.Max(), Error: sandbox.Shown(err.Error())}
	if refused := (*sandbox.Refused)(nil); !errors.As(err, &refused) {
		r.Broken = true
		if errors.Is(err, syscall.ENOSPC) {
			err = fmt.Errorf("%w: free some there, or set TMPDIR to a folder on another disk", err)
		}
		r.Error = sandbox.Shown(fmt.Sprintf("Grading itself failed: %v.", err))
	}
	for _, c := range e.Checks {
		r.Checks = append(r.Checks, Check{Name: c.Name, Points: c.Points, Message: "Not judged: " + r.Error})
	}
	return r
}
