// Package repeat is the kernels' side of live outputs. It keeps the compiled
// programs of cells that show a control or a cluster, and runs one again when the
// front end asks. Repeats run beside ordinary executions, and make the kernel busy
// only if they take long. Package live is the program's side.
package repeat

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/lab/program"
)

// RequestType is the type of the front end's message on the shell channel.
const RequestType = "faultline_repeat_request"

const (
	// maxPrograms bounds the disk space of a kernel: a program has about 8 MB.
	maxPrograms = 32
	// maxQuestion bounds the moves in a cluster, all of which each repeat makes again.
	maxQuestion = 120 << 10
	// maxInput has room for a dozen full text fields in which JSON escapes every character.
	maxInput = 8 << 20
)

// Request is the content of the front end's message.
type Request struct {
	Cell string `json:"cell"`
	// Count is the execution count that the front end shows beside the cell, if it has one. After
	// a reload, the page may show an older execution than the one whose program is kept.
	Count int `json:"count"`
	// View tells apart the copies of a viewer in several views of the cell.
	View string `json:"view"`
	// Probe asks only whether the program is kept.
	Probe bool `json:"probe"`
	live.Input
}

// Program is the compiled program of a cell.
type Program struct {
	Cell   string
	Number int           // by which errors name the cell
	Time   time.Duration // the limit of one run
	// Notes are the kernel's warnings about the cell. They precede the outputs of every run.
	Notes []string
	// File is the program's source, from which a panic quotes its lines.
	File []byte
	// Run runs the program with live.Variable set to input, until ctx ends.
	Run func(ctx context.Context, input string, stdout, stderr io.Writer) error
	// Release, if not nil, is called when the program is no longer kept.
	Release func()
}

// IsLive reports whether a display, as JSON, is one that causes repeats.
func IsLive(display []byte) bool {
	return slices.ContainsFunc(live.MIMEs(), func(mime string) bool { return bytes.Contains(display, []byte(`"`+mime+`":`)) })
}

// Programs holds the programs of one notebook. The zero value is ready for use, also
// by several goroutines.
type Programs struct {
	mu   sync.Mutex
	kept []*kept // the most recently used comes last
}

type kept struct {
	Program
	running map[string]context.CancelCauseFunc // the latest repeat for each viewer's view and key
}

var (
	errReplaced    = errors.New("a newer request has replaced this one")
	errInterrupted = errors.New("it was interrupted")
)

// Keep makes p the program of its cell. If there are too many, the least recently
// used one is released, and its cell has to be run again.
func (ps *Programs) Keep(p Program) {
	ps.Forget(p.Cell)
	ps.mu.Lock()
	defer ps.mu.Unlock()
	ps.kept = append(ps.kept, &kept{p, map[string]context.CancelCauseFunc{}})
	if len(ps.kept) > maxPrograms {
		ps.release(0)
	}
}

// Forget stops the repeats of these cells and releases their programs.
func (ps *Programs) Forget(cells ...string) {
	ps.mu.Lock()
	defer ps.mu.Unlock()
	for _, cell := range cells {
		if i := ps.index(cell); i >= 0 {
			ps.release(i)
		}
	}
}

// Interrupt stops all repeats that are running.
func (ps *Programs) Interrupt() {
	ps.mu.Lock()
	defer ps.mu.Unlock()
	for _, k := range ps.kept {
		k.stop(errInterrupted)
	}
}

func (ps *Programs) index(cell string) int {
	return slices.IndexFunc(ps.kept, func(k *kept) bool { return k.Cell == cell })
}

func (ps *Programs) release(i int) {
	k := ps.kept[i]
	ps.kept = slices.Delete(ps.kept, i, i+1)
	k.stop(errReplaced)
	if k.Release != nil {
		k.Release()
	}
}

func (k *kept) stop(cause error) {
	for _, cancel := range k.running {
		cancel(cause)
	}
}

// Begin stops the repeat that r replaces, and returns a function that carries out r
// and returns the reply. Call Begin in the order in which requests arrive.
//
// The reply's status is "ok", with the "outputs" in the notebook format or the
// viewer's "answer" as JSON text; "error", with a message for the reader as "evalue";
// "aborted" if a newer request has replaced this one; or "missing" if the cell has
// to be run first.
func (ps *Programs) Begin(ctx context.Context, r Request) (run func() map[string]any) {
	ps.mu.Lock()
	defer ps.mu.Unlock()
	i := ps.index(r.Cell)
	if i < 0 || r.Count != 0 && r.Count != ps.kept[i].Number {
		return func() map[string]any { return map[string]any{"status": "missing"} }
	}
	if r.Probe {
		return func() map[string]any { return map[string]any{"status": "ok"} }
	}
	k := ps.kept[i]
	ps.kept = append(slices.Delete(ps.kept, i, i+1), k)
	if cancel := k.running[r.View+" "+r.Key]; cancel != nil {
		cancel(errReplaced)
	}
	ctx, cancel := context.WithCancelCause(ctx)
	k.running[r.View+" "+r.Key] = cancel
	return func() map[string]any {
		defer cancel(nil)
		out := newCollector(rand.Text(), func(why string) { cancel(program.Ended(why)) })
		err := k.run(ctx, r.Input, out)
		switch {
		case errors.Is(err, errReplaced):
			return map[string]any{"status": "aborted"}
		case err != nil:
			return map[string]any{"status": "error", "evalue": k.explain(err, out)}
		case r.Key != "":
			return map[string]any{"status": "ok", "answer": out.answer}
		}
		return map[string]any{"status": "ok", "outputs": out.outputs}
	}
}

// run runs the program within the limits of a cell.
func (p Program) run(ctx context.Context, in live.Input, out *collector) error {
	in.Marker = out.marker
	input, err := json.Marshal(in)
	if err != nil {
		return err
	}
	switch {
	case len(in.Question) > maxQuestion:
		return fmt.Errorf("the moves take more than %d KB: run the cell again to start afresh", maxQuestion>>10)
	case len(input) > maxInput:
		return fmt.Errorf("the texts of this cell take more than %d MB together: shorten them", maxInput>>20)
	}
	for _, note := range p.Notes {
		fmt.Fprintln(out.limit.Stream("stderr"), note)
	}
	ctx, cancel := context.WithTimeoutCause(ctx, p.Time, program.Ended(fmt.Sprintf("it ran for more than %v", p.Time)))
	defer cancel()
	crashes := program.NewCrashWriter(out.limit.Stream("stderr"), cancel)
	err = p.Run(ctx, string(input), out, crashes)
	crash := crashes.Close()
	err = cmp.Or(out.close(), context.Cause(ctx), err)
	switch {
	case crash != nil:
		return crash.In(p.File).Failure(p.Number)
	case err == nil && in.Key != "" && out.answer == "":
		return fmt.Errorf("with these values, the cell does not show %s", in.Key)
	}
	return err
}

// explain returns the message for a failed repeat. It may contain colour codes.
func (p Program) explain(err error, out *collector) string {
	if errors.Is(err, context.Canceled) || errors.Is(err, errInterrupted) {
		return "The run was interrupted."
	}
	failure := program.AsFailure(err)
	if failure.Name != "exit" {
		return failure.Text
	}
	if stderr := strings.TrimSpace(strings.TrimPrefix(out.printed("stderr"), strings.Join(p.Notes, "\n"))); stderr != "" {
		return stderr
	}
	if stdout := out.printed("stdout"); stdout != "" { // its last line may say why
		return stdout[strings.LastIndexByte(stdout, '\n')+1:] + "\n" + failure.Text
	}
	return failure.Text
}
