// Package jupyter drives a clone's kernel. [Execute] runs a notebook in a fresh kernel, for programs
// and tests. The kernel itself is in the folder gonb, and calls the other functions here.
package jupyter

import (
	"bufio"
	"bytes"
	"context"
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// ChartMIME marks an output with an SVG that our renderer is to show. Its
// content is not read.
const ChartMIME = "application/vnd.faultline.chart+json"

//go:embed execute.py
var executeScript string

// CellTimeout is how long a cell may take unless [ExecOptions] say otherwise.
const CellTimeout = 120 * time.Second

// ExecOptions tune [Execute].
type ExecOptions struct {
	// Timeout is the limit for each cell, in whole seconds; 0 is CellTimeout.
	Timeout time.Duration
	// Progress, if set, is called as each code cell starts: the cell is the
	// n-th of all code cells.
	Progress func(n, all int)
	// TryControls repeats each cell with each slider at both ends and with each option
	// of a choice. A repeat that fails is a failure of the cell.
	TryControls bool
}

// CellError says which cell of a notebook failed, and how.
type CellError struct {
	Notebook string // the path as it was given
	Cell     int    // from 1, counting code cells: the n of In [n]
	Line     string // the cell's first line
	Reason   string // one line
	Output   string // the end of what it wrote to stderr, for a person to read
	Printed  string // the text of the earlier cells' outputs and the rest of its own, under each cell's number
}

func (e *CellError) Error() string {
	return fmt.Sprintf("%s: cell [%d] (%s): %s", e.Notebook, e.Cell, e.Line, e.Reason)
}

// event is one line of what execute.py reports.
type event struct {
	Begin    *int
	Failed   *int
	Reason   string
	Outputs  json.RawMessage
	Problem  string
	Notebook json.RawMessage
}

// Execute runs a notebook in a fresh kernel and returns it with its outputs,
// normalised so that the same outputs are the same bytes (see [Normalise]).
// The file is not touched. A cell that fails is a [*CellError]: an error
// output (a panic, an exit with a code other than 0 and a failing shell line are
// such), or a time-out. A cell tagged raises-exception may fail.
//
// The clone must be set up (see [Setup]).
func Execute(ctx context.Context, h setup.Home, path string, opt ExecOptions) (*notebook.Notebook, error) {
	n, err := notebook.Read(path)
	if err != nil {
		return nil, err
	}
	seconds := int(opt.Timeout.Seconds())
	if opt.Timeout == 0 {
		seconds = int(CellTimeout.Seconds())
	}
	run := &execution{home: h, path: path, source: n, progress: opt.Progress, controls: opt.TryControls}
	result, err := run.start(ctx, max(1, seconds))
	if err != nil && !run.began && ctx.Err() == nil {
		// Jupyter picks a kernel's ports before the kernel opens them: another
		// program may have been quicker.
		result, err = run.start(ctx, max(1, seconds))
	}
	return result, err
}

type execution struct {
	home     setup.Home
	path     string
	source   *notebook.Notebook
	progress func(n, all int)
	controls bool
	began    bool // a cell has started
}

func (r *execution) start(ctx context.Context, seconds int) (*notebook.Notebook, error) {
	cmd, err := r.home.Script(ctx, executeScript, r.path, setup.KernelName, strconv.Itoa(seconds), strconv.FormatBool(r.controls))
	if err != nil {
		return nil, err
	}
	events, child, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	defer events.Close()
	cmd.ExtraFiles = []*os.File{child}
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	hold, err := cmd.StdinPipe()
	if err != nil {
		return nil, err
	}
	defer hold.Close()
	err = cmd.Start()
	child.Close()
	if err != nil {
		return nil, fmt.Errorf("the notebook runner does not start (%v): run `go run . doctor`", err)
	}
	result, problem := r.follow(events)
	err = cmd.Wait()
	switch {
	case ctx.Err() != nil:
		return nil, fmt.Errorf("%s: %w", r.path, ctx.Err())
	case problem != nil:
		return nil, problem
	case result == nil:
		return nil, fmt.Errorf("%s: the notebook runner ended early (%v: %s)", r.path, err, lastLine(stderr.String()))
	}
	return result, nil
}

// follow reads events to the end of the stream.
func (r *execution) follow(events io.Reader) (result *notebook.Notebook, problem error) {
	lines := bufio.NewReader(events)
	for {
		line, err := lines.ReadBytes('\n')
		if err != nil {
			return result, problem
		}
		var e event
		if err := json.Unmarshal(line, &e); err != nil {
			return nil, fmt.Errorf("%s: the notebook runner said %q", r.path, line)
		}
		switch {
		case e.Begin != nil:
			r.began = true
			if r.progress != nil {
				r.progress(r.codeCell(*e.Begin), len(r.source.CodeCells()))
			}
		case e.Failed != nil:
			problem = r.cellError(*e.Failed, e)
		case e.Problem != "":
			problem = fmt.Errorf("%s could not be executed (%s): run `go run . doctor`", r.path, e.Problem)
		case e.Notebook != nil:
			if result, problem = notebook.Parse(e.Notebook); problem == nil {
				Normalise(r.home, result)
			}
		}
	}
}

// codeCell turns an index among all cells into a number among code cells.
func (r *execution) codeCell(index int) int {
	n := 0
	for _, cell := range r.source.Cells[:index+1] {
		if cell.Type == notebook.Code {
			n++
		}
	}
	return n
}

func (r *execution) cellError(index int, e event) *CellError {
	return &CellError{
		Notebook: r.path,
		Cell:     r.codeCell(index),
		Line:     telling(r.source.Cells[index].Source),
		Reason:   firstLine(tidy(r.home, e.Reason)),
		Output:   tidy(r.home, complaint(e.Outputs)),
		Printed:  tidy(r.home, printed(e.Notebook, r.codeCell(index))),
	}
}

// printed returns the text of the outputs of a notebook's code cells, up to the one that has
// failed. It leaves that cell's stderr to complaint.
func printed(data json.RawMessage, failed int) string {
	n, err := notebook.Parse(data)
	if err != nil {
		return ""
	}
	var all strings.Builder
	for i, cell := range n.CodeCells()[:failed] {
		var text strings.Builder
		for _, o := range cell.Outputs {
			if plain, ok := o.Data["text/plain"].(string); ok {
				text.WriteString(strings.TrimRight(plain, "\n") + "\n")
			} else if o.Name != "stderr" || i+1 < failed {
				text.WriteString(o.Text)
			}
		}
		if lines := strings.TrimRight(text.String(), "\n"); lines != "" {
			fmt.Fprintf(&all, "cell [%d] (%s):\n", i+1, telling(cell.Source))
			fmt.Fprintf(&all, "      %s\n", strings.ReplaceAll(lines, "\n", "\n      "))
		}
	}
	return all.String()
}

// telling is the first line that tells a reader which cell it is.
func telling(source string) string {
	for line := range strings.Lines(source) {
		line = strings.TrimSpace(line)
		if line != "" && line != "%%" && line != "%main" {
			return line
		}
	}
	return firstLine(source)
}

var colours = regexp.MustCompile(`\x1b\[[0-9;]*m`)

// complaint is what a person needs of a failed cell's outputs: the end of
// stderr, and the error.
func complaint(outputs json.RawMessage) string {
	var list []struct {
		Type  string   `json:"output_type"`
		Name  string   `json:"name"`
		Text  string   `json:"text"`
		Trace []string `json:"traceback"`
	}
	if err := json.Unmarshal(outputs, &list); err != nil {
		return ""
	}
	var text strings.Builder
	for _, o := range list {
		if o.Type == notebook.Stream && o.Name == "stderr" {
			text.WriteString(o.Text)
		}
		text.WriteString(colours.ReplaceAllString(strings.Join(o.Trace, "\n"), ""))
	}
	lines := strings.Split(strings.TrimRight(text.String(), "\n"), "\n")
	const most = 20
	if len(lines) > most {
		lines = append([]string{"…"}, lines[len(lines)-most:]...)
	}
	return strings.Join(lines, "\n")
}

func firstLine(text string) string {
	line, _, _ := strings.Cut(strings.TrimSpace(text), "\n")
	return line
}

// IsCellError reports whether err is a failing cell, not a failing set-up.
func IsCellError(err error) (*CellError, bool) {
	var cell *CellError
	return cell, errors.As(err, &cell)
}

// lastLine returns the last line that is not empty.
func lastLine(text string) string {
	text = strings.TrimSpace(text)
	return strings.TrimSpace(text[strings.LastIndexByte(text, '\n')+1:])
}
