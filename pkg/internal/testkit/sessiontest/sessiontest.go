// Package sessiontest runs recorded sessions against a kernel, so that the lab's
// and the web page's are held to the same answers. A session is a file of steps,
// each with what is shown; with -update it takes over what is shown today.
//
//	run [id=A] [deleted=B]   runs a cell; its id is JupyterLab's
//	all                      runs cells, parted by ---, as Run All does
//	notebook run=(3,1)       runs some of such cells, and sends the text of all with each
//	complete, help           what Tab and Shift-Tab say at the mark ‸
//
// Where the page differs, a run says how: page=refuses, with a sentence that names
// the lab, or page=placeless, the same error without the lines that led to it. A run
// marked anywhere may have other such lines, or none, in both kernels.
package sessiontest

import (
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
)

// Request is what a front end asks.
type Request struct {
	Do      string   `json:"do"` // execute, execute_all, complete or inspect
	Code    string   `json:"code"`
	Cell    string   `json:"cell,omitempty"`
	Deleted []string `json:"deleted,omitempty"`
	// Notebook is the text that our front ends send with a cell.
	Notebook any `json:"notebook,omitempty"`
}

// Answer is what came of a request.
type Answer struct {
	Status  string
	Text    string
	Outputs []string // each with its kind: "stdout: 42\n"
	Matches []string
}

// Kernel is one that is running.
type Kernel func(Request) Answer

// Kind says which of our kernels is tested.
type Kind int

// The kernels.
const (
	Lab Kind = iota
	Page
)

// Run runs the sessions that fit the pattern, each in a kernel of its own.
func Run(t *testing.T, pattern string, kind Kind, start func(*testing.T) Kernel) {
	files, err := filepath.Glob(pattern)
	if err != nil || len(files) == 0 {
		t.Fatal("there are no sessions", err)
	}
	for _, file := range files {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".txt"), func(t *testing.T) {
			kernel := start(t)
			datadriven.RunTest(t, file, func(t *testing.T, d *datadriven.TestData) string {
				got := kernel.step(t, d)
				if differsAsSaid(t, d, kind, got) {
					return d.Expected
				}
				return got
			})
		})
	}
}

func differsAsSaid(t *testing.T, d *datadriven.TestData, kind Kind, got string) bool {
	var how string
	if kind == Page && d.HasArg("page") {
		d.ScanArgs(t, "page", &how)
	}
	message, said := withoutCalls(d.Expected), withoutCalls(got)
	return how == "placeless" && got == message || d.HasArg("anywhere") && said == message ||
		how == "refuses" && strings.HasPrefix(got, "error: ") && strings.Contains(got, "faultline lab")
}

// withoutCalls returns a crash's message and the advice that follows its calls.
func withoutCalls(answer string) string {
	message, calls, _ := strings.Cut(answer, "    in ")
	if advice := strings.Index(calls, "  → "); advice >= 0 {
		return message + calls[advice:]
	}
	return message
}

func (ask Kernel) step(t *testing.T, d *datadriven.TestData) string {
	switch d.Cmd {
	case "run":
		r := Request{Do: "execute", Code: d.Input}
		for _, arg := range d.CmdArgs {
			switch arg.Key {
			case "id":
				r.Cell = arg.Vals[0]
			case "deleted":
				r.Deleted = arg.Vals
			case "page", "anywhere":
			default:
				d.Fatalf(t, "run knows no %s", arg.Key)
			}
		}
		a := ask(r)
		if (a.Status == "error") != strings.Contains(strings.Join(a.Outputs, ""), "error: ") {
			t.Errorf("%s: the kernel answers %q and shows %q", d.Pos, a.Status, a.Outputs)
		}
		return shown(a.Outputs)
	case "notebook":
		return ask.notebook(t, d)
	case "all":
		return shown(ask(Request{Do: "execute_all", Code: d.Input}).Outputs)
	case "complete":
		return strings.TrimPrefix(strings.Join(ask(Request{Do: "complete", Code: d.Input}).Matches, " ")+"\n", "\n")
	case "help":
		text := ask(Request{Do: "inspect", Code: d.Input}).Text
		if _, rest, ok := strings.Cut(text, "```go\\n"); ok {
			text, _, _ = strings.Cut(rest, "\\n")
		}
		return strings.TrimPrefix(text+"\n", "\n")
	}
	d.Fatalf(t, "there is no command %q", d.Cmd)
	return ""
}

func (ask Kernel) notebook(t *testing.T, d *datadriven.TestData) (text string) {
	if len(d.CmdArgs) != 1 || !d.HasArg("run") {
		d.Fatalf(t, "notebook takes only run=")
	}
	sources := strings.Split(d.Input, "\n---\n")
	var cells []any
	for i, source := range sources {
		cells = append(cells, map[string]any{"id": strconv.Itoa(i + 1), "cell_type": "code", "source": source})
	}
	for _, id := range d.CmdArgs[0].Vals {
		at, err := strconv.Atoi(id)
		if err != nil || at < 1 || at > len(sources) {
			d.Fatalf(t, "there is no cell %s", id)
		}
		r := Request{Do: "execute", Code: sources[at-1], Cell: id, Notebook: map[string]any{"cells": cells}}
		text += "cell " + r.Cell + "\n" + shown(ask(r).Outputs)
	}
	return text
}

var manyNumbers = regexp.MustCompile(`(?m)^\d+\n(\d+\n){20,}`)

// shown joins neighbouring pieces of one stream, and shortens long columns of
// numbers, whose end is a matter of time.
func shown(outputs []string) string {
	var b strings.Builder
	last := ""
	for _, output := range outputs {
		kind, text, _ := strings.Cut(output, ": ")
		if kind == last && strings.HasPrefix(kind, "std") {
			b.WriteString(text)
			continue
		}
		if b.Len() > 0 && !strings.HasSuffix(b.String(), "\n") {
			b.WriteString("\n")
		}
		b.WriteString(output)
		last = kind
	}
	text := manyNumbers.ReplaceAllStringFunc(b.String(), func(column string) string {
		return "(numbers, a line each)\n"
	})
	text = regexp.MustCompile(`… \d+ lines left out`).ReplaceAllString(text, "… N lines left out")
	if text != "" && !strings.HasSuffix(text, "\n") {
		text += "\n"
	}
	return text
}
