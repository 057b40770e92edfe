// Package notebook reads and writes Jupyter notebooks (.ipynb, format 4)
// without losing what it does not know.
//
// Start with [Read] or [Parse] and [Notebook.Write] or [Notebook.Bytes]. What
// is written is, byte for byte, what Jupyter's own nbformat writes, so that
// reading and writing a notebook saved by Jupyter changes nothing.
//
// [ExerciseOf] tells from a notebook's text which exercise it is, because tools remove metadata.
// The front end does the same in recognise.js, and both are tested with testdata/notebooks.json.
//
// This package is part of Faultline's tooling and is not meant to be imported.
package notebook

import (
	"encoding/json"
	"strings"
)

// Notebook is one notebook, format 4. All fields may be changed.
type Notebook struct {
	Cells       []*Cell
	Metadata    map[string]any
	FormatMinor int // 5 for notebooks whose cells carry ids

	// Extra keeps top-level entries that the format does not define.
	Extra map[string]any
}

// The kinds of cells.
const (
	Code     = "code"
	Markdown = "markdown"
	Raw      = "raw"
)

// Cell is one cell. Metadata holds JSON values as encoding/json decodes them,
// except that numbers are json.Number, so that none loses a digit.
type Cell struct {
	Type     string // Code, Markdown or Raw
	ID       string // "" in notebooks older than format 4.5
	Source   string
	Metadata map[string]any

	// Of code cells only.
	Outputs        []*Output
	ExecutionCount int // 0: not executed

	// Extra keeps the other entries: attachments and unknown ones.
	Extra map[string]any
}

// The kinds of outputs.
const (
	Stream        = "stream"
	DisplayData   = "display_data"
	ExecuteResult = "execute_result"
	Error         = "error"
)

// Output is one output of a code cell; which fields matter depends on Type.
type Output struct {
	Type string

	Name string // Stream: "stdout" or "stderr"
	Text string // Stream

	Data           map[string]any // DisplayData, ExecuteResult: MIME type to string or JSON value
	Metadata       map[string]any // DisplayData, ExecuteResult
	ExecutionCount int            // ExecuteResult; 0: none

	ErrorName  string   // Error
	ErrorValue string   // Error
	Traceback  []string // Error

	Extra map[string]any // unknown entries
}

// Title returns the text of the notebook's first heading.
func (n *Notebook) Title() string {
	for _, c := range n.Cells {
		for line := range strings.Lines(c.Source) {
			if text, ok := strings.CutPrefix(line, "# "); ok && c.Type == Markdown {
				return strings.TrimSpace(text)
			}
		}
	}
	return "(no heading)"
}

// CodeCells returns the code cells, in order.
func (n *Notebook) CodeCells() []*Cell {
	var cells []*Cell
	for _, cell := range n.Cells {
		if cell.Type == Code {
			cells = append(cells, cell)
		}
	}
	return cells
}

// ClearOutputs removes every output and execution count, as Jupyter's "Clear
// outputs of all cells" does.
func (n *Notebook) ClearOutputs() {
	for _, cell := range n.CodeCells() {
		cell.Outputs = nil
		cell.ExecutionCount = 0
	}
}

// Predict marks a question that the reader answers before running a cell.
const Predict = "**Predict"

// Answers returns the cells whose outputs answer a prediction: the next cell with
// outputs below each question marked with [Predict]. A folded cell that has not been
// run also counts, because a hand-out has such cells in place of the answers.
func (n *Notebook) Answers() []*Cell {
	var answers []*Cell
	asked := false
	for _, cell := range n.Cells {
		switch {
		case cell.Type == Markdown && strings.Contains(cell.Source, Predict):
			asked = true
		case asked && (len(cell.Outputs) > 0 || cell.OutputsFolded() && cell.ExecutionCount == 0):
			answers = append(answers, cell)
			asked = false
		}
	}
	return answers
}

// FoldOutputs makes JupyterLab open the cell with its outputs folded. Running it
// shows them.
func (c *Cell) FoldOutputs() {
	if c.Metadata == nil {
		c.Metadata = map[string]any{}
	}
	jupyter, ok := c.Metadata["jupyter"].(map[string]any)
	if !ok {
		jupyter = map[string]any{}
		c.Metadata["jupyter"] = jupyter
	}
	jupyter["outputs_hidden"] = true
	c.Metadata["collapsed"] = true // the same, as older programs say it; JupyterLab keeps both
}

// OutputsFolded reports whether JupyterLab opens the cell with its outputs
// folded.
func (c *Cell) OutputsFolded() bool {
	jupyter, _ := c.Metadata["jupyter"].(map[string]any)
	return jupyter["outputs_hidden"] == true
}

// Tagged reports whether the cell has the tag, as set in Jupyter's property
// inspector.
func (c *Cell) Tagged(tag string) bool {
	tags, _ := c.Metadata["tags"].([]any)
	for _, t := range tags {
		if t == tag {
			return true
		}
	}
	return false
}

// String returns the output's value of the given MIME type as text; "" if it
// has none. A JSON object is returned as its text, because VS Code saves JSON that
// has arrived as text as an object.
func (o *Output) String(mime string) string {
	if object, ok := o.Data[mime].(map[string]any); ok {
		text, _ := json.Marshal(object) // it was read from JSON
		return string(text)
	}
	text, _ := o.Data[mime].(string)
	return text
}
