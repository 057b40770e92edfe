package oral

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"go/token"
	"go/types"
	"io"
	"os"
	"runtime/debug"
	"slices"
	"strings"
	"syscall"
	"time"

	"golang.org/x/tools/go/gcexportdata"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/internal/system/cputime"
	"github.com/faultline-go/faultline/pkg/internal/system/watchdog"
	"github.com/faultline-go/faultline/pkg/sim"
)

// HelperVerb is the argument with which this program is started again for each student.
// A program that calls [Examiner.Ask] must hand such a start to [Helper].
const HelperVerb = "quiz-helper"

// The limits of a helper. The sandbox's builds take at most 20 s: the compiler and the linker
// have 5 s each, and run twice if the probes do not compile. What is left is for the runs.
const (
	totalTime   = 29 * time.Second // of a processor, with all children; the system counts whole seconds
	readingTime = 5 * time.Second  // for the type checker
	mostMemory  = 3 << 30

	// After these times, the search goes on to its next stage, so that slow code still gets a page.
	surveyTime = 17 * time.Second
	changeTime = 23 * time.Second
)

// request is what a helper reads from its standard input.
type request struct {
	Root, Exercise string
	Code, Handout  []byte
	Exports        map[string]string // the file with the types of each package
	Seed           uint64
}

// Helper reads a request, and writes Sheets, each of which replaces the one before it. It limits the
// processor time and memory of this process. An error is not the submission's fault.
func Helper(in io.Reader, out io.Writer, exercises []*exercise.Exercise) error {
	debug.SetGCPercent(400) // the process is short-lived
	debug.SetMemoryLimit(mostMemory / 3)
	if err := limitSelf(); err != nil {
		return err
	}
	var r request
	if err := json.NewDecoder(in).Decode(&r); err != nil {
		return fmt.Errorf("%s is for faultline's own use: %w", HelperVerb, err)
	}
	e, err := exercise.Find(exercises, r.Exercise)
	if err != nil {
		return err
	}
	var unwritten error
	save := func(sheet Sheet) { unwritten = cmp.Or(unwritten, json.NewEncoder(out).Encode(sheet)) }
	err = r.answer(context.Background(), e, save)
	if refused := (*sandbox.Refused)(nil); errors.As(err, &refused) {
		save(Sheet{Problem: sandbox.Shown(refused.Message)})
		return unwritten
	}
	return cmp.Or(err, unwritten)
}

// spent returns the processor time of this process and its children so far.
func spent() time.Duration { return cputime.Self() + cputime.Children() }

// limitSelf has the system end this process when it has used what its children have left of totalTime.
// The limits also hold if the examiner, which watches the process, has died.
func limitSelf() error {
	left := max(totalTime-cputime.Children(), time.Second)
	return watchdog.Limits{Memory: mostMemory, Time: left}.LimitSelf()
}

// watchReading kills this process if it uses more than readingTime before stop is called.
// A limit of the system could not be raised again.
func watchReading() (stop func()) {
	done := make(chan struct{})
	go func() {
		for cputime.Self() < readingTime {
			select {
			case <-done:
				return
			case <-time.After(20 * time.Millisecond):
			}
		}
		_ = syscall.Kill(os.Getpid(), syscall.SIGKILL)
	}()
	return func() { close(done) }
}

func (r request) answer(ctx context.Context, e *exercise.Exercise, save func(Sheet)) error {
	random := sim.NewRand(r.Seed)
	stop := watchReading()
	s, err := readSource(r.Code, r.Handout, &importer{r.Exports, token.NewFileSet(), map[string]*types.Package{}})
	if err != nil {
		stop()
		return &sandbox.Refused{Message: fmt.Sprintf("The code does not compile: %v.", err)}
	}
	guest := s.guest(e, random)
	stop()
	workshop, err := sandbox.Open(ctx, r.Root)
	if err != nil {
		return err
	}
	wasm, err := workshop.Build(ctx, guest)
	if refused := (*sandbox.Refused)(nil); errors.As(err, &refused) && refused.Complaint != "" {
		refused.Message = "The code cannot be prepared for questions: " + refused.Complaint + "." // its line is not the notebook's
	}
	if err = cmp.Or(err, limitSelf()); err != nil {
		return err
	}
	program, err := sandbox.Load(ctx, wasm, "")
	if err != nil {
		return err
	}
	found := &search{source: s, recorder: &recorder{exercise: e, program: program}, random: random}
	found.questions(func(drafts []*draft) {
		sheet := s.sheet(drafts)
		sheet.Problem = found.shortfall(drafts)
		save(sheet)
	})
	return nil
}

// shortfall says why there are fewer than three questions, or returns "".
func (s *search) shortfall(drafts []*draft) string {
	if len(s.events) == 0 {
		return "No event runs code that the student wrote and that is short and clear enough to ask about."
	}
	var reasons []string
	missing := func(kind, reason string) {
		if !slices.ContainsFunc(drafts, func(d *draft) bool { return d.Kind == kind }) {
			reasons = append(reasons, reason)
		}
	}
	missing(nextKind, "No further event has an effect that can be worked out by hand.")
	missing(senderKind, "No further event sends a message from a line that is beyond doubt.")
	if s.passed {
		missing(changeKind, "No change was found that makes a check fail, has an effect that a page can show, and is independent of the other questions.")
	} else {
		missing(changeKind, "No run passes a check, so no change can make one fail.")
	}
	return strings.Join(reasons, " ")
}

// importer reads the compiler's export data.
type importer struct {
	exports  map[string]string
	files    *token.FileSet
	packages map[string]*types.Package
}

func (i *importer) Import(path string) (*types.Package, error) {
	if p := i.packages[path]; p != nil && p.Complete() {
		return p, nil
	}
	file, err := os.Open(i.exports[path])
	if err != nil {
		return nil, errors.New("graded code may not import it")
	}
	defer file.Close()
	//lint:ignore SA1019 the go command's export files are still archives
	data, err := gcexportdata.NewReader(file)
	if err != nil {
		return nil, err
	}
	return gcexportdata.Read(data, i.files, i.packages, path)
}
