// Package kernel is the Go kernel of the web page. What a cell means is decided
// by pkg/lab/program, as in the lab. This package adds the commands that need no
// shell, and leaves compiling and running to a [Machine]. It is ordinary Go; the
// folder wasm connects it to a browser.
package kernel

import (
	"context"
	"encoding/json"
	"unicode/utf8"

	"github.com/faultline-go/faultline/pkg/lab/program"
	"github.com/faultline-go/faultline/pkg/lab/repeat"
)

// Machine builds and runs a program, and returns its exit code. When ctx ends, so
// does the program.
type Machine func(ctx context.Context, p Process) (exit int, err error)

// Kernel is the kernel of one notebook. It handles one request at a time, and any
// number of repeats and requests to format beside it.
type Kernel struct {
	book    program.Book
	machine Machine
	env     map[string]string // set by %env
	count   int               // of executions
	repeats repeat.Programs
}

// New returns the kernel of an empty notebook.
func New(packages program.Packages, machine Machine) *Kernel {
	return &Kernel{book: program.Book{Packages: packages}, machine: machine, env: map[string]string{}}
}

// Request is the content and the metadata of one of Jupyter's messages.
type Request struct {
	Type    string   `json:"msg_type"`
	Code    string   `json:"code"`
	Cursor  int      `json:"cursor_pos"` // in code points
	Counted bool     `json:"store_history"`
	Cell    string   `json:"cellId"`
	Deleted []string `json:"deletedCells"`
	// Given are cells whose declarations count, although they are not run. For our
	// own type "expect", they are the cells that will probably run next.
	Given []program.Run `json:"given"`
	// Notebook has the cells as they stand; see program.NotebookOf.
	Notebook any `json:"faultlineNotebook"`
	// Verdict says that the request comes from the button Verdict. What the program
	// prints is then discarded, so that the streams hold only notes for the student.
	Verdict bool `json:"faultlineVerdict"`
	// Repeat is the content of a request to run a cell's program again.
	Repeat json.RawMessage `json:"repeat"`
}

// Content is that of a message to Jupyter.
type Content = map[string]any

// Publish sends a message of a type, such as "stream", to the notebook.
type Publish func(kind string, content Content)

// Handle returns the reply to a request to execute, complete, inspect or format. To end
// ctx is to interrupt.
func (k *Kernel) Handle(ctx context.Context, r Request, publish Publish) Content {
	switch r.Type {
	case "execute_request":
		return k.execute(ctx, r, publish)
	case repeat.RequestType:
		return k.repeat(ctx, r.Repeat)
	case "faultline_format_request":
		code, err := program.Format(r.Code)
		if err != nil {
			return Content{"status": "error", "evalue": err.Error()}
		}
		return Content{"status": "ok", "code": code}
	case "expect":
		k.expect(ctx, r.Given, program.NotebookOf(r.Notebook))
		return Content{"status": "ok"}
	}
	runes := []rune(r.Code)
	at := min(len(string(runes[:min(max(r.Cursor, 0), len(runes))])), len(r.Code))
	view := k.book.View(program.Run{ID: r.Cell, Notebook: program.NotebookOf(r.Notebook)})
	if r.Type == "complete_request" {
		names, from := view.Complete(r.Cell, r.Code, at)
		return Content{"status": "ok", "matches": append([]string{}, names...), "metadata": Content{},
			"cursor_start": utf8.RuneCountInString(r.Code[:from]), "cursor_end": r.Cursor}
	}
	data := Content{}
	if text := view.Explain(r.Cell, r.Code, at); text != "" {
		data["text/markdown"] = text
	}
	return Content{"status": "ok", "found": len(data) > 0, "data": data, "metadata": Content{}}
}

// expect tells the machine of the first program that the cells would run. The
// notebook stays as it is, so a wrong guess costs only time.
func (k *Kernel) expect(ctx context.Context, cells []program.Run, n *program.Notebook) {
	book := k.book.Clone()
	for i, cell := range cells {
		cell.Number, cell.Notebook = k.count+1+i, n
		if source := book.Run(cell).Announcing(); source != nil {
			_, _ = k.machine(ctx, Process{Source: source, Ahead: true}) // a failure is told when the cell is run
			return
		}
	}
}
