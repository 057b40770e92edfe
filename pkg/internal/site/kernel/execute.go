package kernel

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/lab/limit"
	"github.com/faultline-go/faultline/pkg/lab/program"
	"github.com/faultline-go/faultline/pkg/lab/repeat"
)

// Process is a program to be run.
type Process struct {
	Source         []byte // the one file of package main
	Args           []string
	Env            map[string]string
	Stdout, Stderr io.Writer
	Show           func(display []byte) // a JSON object, by media type
	// Ahead says that the program is not to be run yet, but probably next. The
	// machine may begin to build it, and returns at once.
	Ahead bool
}

// checkTime is how long a cell that checks an exercise may run.
const checkTime = 2 * time.Minute

// execution is one run of a cell.
type execution struct {
	*Kernel
	publish Publish
	out     *limit.Output
	stop    context.CancelCauseFunc
	args    []string
	judged  bool // a card has been shown
	cell    string
	live    bool // the cell has shown a control or a cluster
	verdict bool // see Request
	startup *program.Startup
}

func (k *Kernel) execute(ctx context.Context, r Request, publish Publish) Content {
	if r.Counted {
		k.count++
		publish("execute_input", Content{"code": r.Code, "execution_count": k.count})
	}
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	e := &execution{Kernel: k, publish: publish, stop: stop, cell: r.Cell, verdict: r.Verdict}
	e.out = limit.NewOutput(
		func(name, text string) { publish("stream", Content{"name": name, "text": text}) },
		func(why string) { stop(program.Ended(why)) })
	err := e.run(ctx, r)
	e.out.Close()
	if errors.Is(err, context.Canceled) {
		err = program.ErrInterrupted
	}
	if err = e.startup.Explain(err); err == nil {
		return Content{"status": "ok", "execution_count": k.count, "user_expressions": Content{}, "payload": []any{}}
	}
	f := program.AsFailure(err)
	trace := strings.Split(f.Text, "\n")
	publish("error", Content{"ename": f.Name, "evalue": f.Value, "traceback": trace})
	return Content{"status": "error", "execution_count": k.count, "ename": f.Name, "evalue": f.Value, "traceback": trace}
}

func (e *execution) run(ctx context.Context, r Request) error {
	e.book.Delete(r.Deleted...)
	e.repeats.Forget(r.Deleted...)
	e.repeats.Forget(r.Cell)
	for _, cell := range r.Given {
		e.book.Run(cell) // what is wrong with it is said if the code needs it
	}
	run := program.Run{ID: r.Cell, Number: e.count, Source: r.Code, Notebook: program.NotebookOf(r.Notebook)}
	parts := program.Split(r.Code)
	if err := e.commands(parts, e.book.View(run)); err != nil {
		return err
	}
	e.args = parts.Args
	if !parts.HasGo {
		e.book.Delete(r.Cell)
		return nil
	}
	todo := e.book.Run(run)
	for _, note := range todo.Notes {
		fmt.Fprintln(e.out.Stream("stderr"), note)
	}
	if len(todo.Problems) > 0 {
		return program.Refused(e.count, todo.Problems)
	}
	if todo.File == nil {
		return nil
	}
	if embeds(todo.File) {
		return errors.New("//go:embed needs files, which this web page does not have: use nb.Text to read a file, or " + inTheLab)
	}
	return e.startWatched(ctx, todo)
}

// start runs the cell's program within its limits.
func (e *execution) start(ctx context.Context, todo program.Outcome, env map[string]string, w *watch) error {
	stdout, stderr, most := e.out.Stream("stdout"), e.out.Stream("stderr"), limit.Time()
	if todo.Checks() {
		stderr, most = program.CheckStderr{Stdout: stdout, Stderr: stderr}, checkTime
	}
	if e.verdict {
		stdout, stderr = io.Discard, io.Discard
	}
	show := func(display []byte) {
		if !w.announced(display) {
			e.show(display)
		}
	}
	duration := e.env["FAULTLINE_CELL_TIME"]
	if asked, err := time.ParseDuration(duration); err == nil && asked > 0 {
		most = asked
	} else if duration != "" {
		fmt.Fprintf(stderr, "FAULTLINE_CELL_TIME=%q is not valid, so the limit returns to its default of %v. "+
			"Give a positive time in s, m or h, as in `%%env FAULTLINE_CELL_TIME 8h`.\n", duration, most)
	}
	ctx, cancel := context.WithTimeoutCause(ctx, most, program.Ended(fmt.Sprintf("it ran for more than %v", most)))
	defer cancel()
	crashes := program.NewCrashWriter(stderr, cancel)
	source := todo.Announcing()
	if !bytes.Equal(source, todo.File) {
		env[program.AnnounceVariable] = "1"
	}
	e.startup = todo.Watch(crashes, stderr)
	exit, err := e.machine(ctx, Process{Source: source, Args: e.args, Env: env, Stdout: stdout, Stderr: e.startup, Show: show})
	e.startup.Close()
	err = cmp.Or(context.Cause(ctx), err)
	if e.live {
		e.keep(todo, source, most)
	}
	switch crash := crashes.Close(); {
	case crash != nil:
		return crash.In(todo.File).Failure(e.count)
	case err != nil:
		return err
	case exit != 0:
		return program.Exited(fmt.Sprint("exit status ", exit))
	case todo.Checks() && !e.judged:
		return program.ErrNoVerdict
	}
	return nil
}

func (e *execution) show(display []byte) {
	if !e.out.Show(len(display)) {
		return
	}
	e.live = e.live || repeat.IsLive(display)
	var data Content
	if err := json.Unmarshal(display, &data); err != nil {
		e.stop(fmt.Errorf("an output of the cell cannot be read: %w", err))
		return
	}
	if _, ok := data[program.VerdictMark]; ok {
		e.judged = true
		delete(data, program.VerdictMark)
	}
	e.publish("display_data", Content{"data": data, "metadata": Content{}})
}
