// Package definition reads a notebook that defines an exercise with package task, and generates
// what an ordinary exercise consists of: a Go package, a blank notebook and a solved one.
//
// Only a cell's text decides what the cell is. The solution is removed first, and both the
// package and the blank notebook are made from what remains. Start with [Read].
package definition

import (
	"fmt"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/task"
	"github.com/faultline-go/faultline/pkg/internal/course/added"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/program"
)

const (
	packages    = "github.com/faultline-go/faultline/pkg/"
	taskPackage = packages + "exercise/task"
)

// Definition is an exercise that has been read from a notebook.
type Definition struct {
	// Exercise describes it. Its checks cannot run, because their code is in Files.
	Exercise *exercise.Exercise
	// Files are those of the exercise's package, by name.
	Files map[string][]byte
	// Blank is the notebook that students get. Solved is the same with the solution, and with the
	// author's numbers of cells and lines.
	Blank, Solved *notebook.Notebook
	// History has the corrections that the class has been handed so far. The caller sets it.
	History []Revision

	path   string
	cells  []*cell
	checks []*checkCell
	asked  []answer
	// checkUnits are the declarations that the checks need.
	checkUnits []*program.Unit
	given      given
	// handedOut are the students' code cells, with the shared types declared in full.
	handedOut []*notebook.Cell
}

// cell is a cell of the author's notebook.
type cell struct {
	*notebook.Cell
	number int // counts all cells from 1
	// solved and blank have a string for each of the author's lines. A line that is left out is [removed].
	solved, blank []string
	solutions     []string // the texts between the markers
	outside       string   // the author's other lines, in their places
	isAnswer      bool
	code, whole   *program.Cell // without and with the solution; nil for text
	isForChecks   bool          // it uses package task
	check         *checkCell
}

var nameForm = regexp.MustCompile(`^\d\d[a-z](-[a-z0-9]+)+$`)

// Named returns an exercise that has only what the name of its notebook tells.
func Named(path string) (exercise.Exercise, error) {
	name := strings.TrimSuffix(filepath.Base(path), ".ipynb")
	if !nameForm.MatchString(name) {
		return exercise.Exercise{}, fmt.Errorf("%s is not named like an exercise: give it a lesson's number, a letter and lower-case words, as in 02x-ring-election.ipynb, or move it out of that folder if it is a copy", path)
	}
	return exercise.Exercise{Name: name, Title: name, Lesson: name[:2], Package: added.Package(name)}, nil
}

// Read takes apart the notebook that lies at path. An error names the path and, if it can, a cell and a line.
func Read(path string, n *notebook.Notebook) (*Definition, error) {
	e, err := Named(path)
	if err != nil {
		return nil, err
	}
	d := &Definition{Exercise: &e, path: path}
	for i, original := range n.Cells {
		c := &cell{Cell: original, number: i + 1, solved: linesOf(original.Source)}
		d.cells = append(d.cells, c)
		if err := d.readCell(c); err != nil {
			return nil, err
		}
	}
	if len(d.checks) == 0 {
		return nil, fmt.Errorf("%s has no check: add a cell that ends with %s", path, checkForm)
	}
	if title := d.notebook(false).Title(); title != new(notebook.Notebook).Title() {
		e.Title = strings.TrimLeft(strings.TrimPrefix(title, e.Name[:3]), " ·:")
	}
	if err := d.generate(); err != nil {
		return nil, err
	}
	var checks []task.Check
	for _, c := range d.checks {
		checks = append(checks, c.Check)
	}
	d.Exercise = task.Define(e, checks...)
	d.Blank, d.Solved = d.notebook(false), d.notebook(true)
	return d, nil
}

func (d *Definition) readCell(c *cell) error {
	if c.Type != notebook.Code {
		return d.removeSolution(c, func(int) string { return textStub })
	}
	c.whole = program.Read(c.number, c.Source)
	if problems := c.whole.Syntax(); len(problems) > 0 {
		return d.errorAt(c.number, problems[0].Line, "%s", problems[0].Message)
	}
	if err := d.removeSolution(c, func(line int) string { return stubAt(c.whole, line) }); err != nil {
		return err
	}
	c.code = program.Read(c.number, c.outside)
	if problems := c.code.Syntax(); len(problems) > 0 {
		return d.errorAt(c.number, problems[0].Line, "the cell does not parse without the solution: put whole statements or declarations between the markers")
	}
	return d.readCheck(c)
}

func linesOf(source string) []string {
	return strings.Split(strings.ReplaceAll(source, "\r\n", "\n"), "\n")
}

// errorAt also quotes the line, because JupyterLab does not show a cell's position.
func (d *Definition) errorAt(cell, line int, format string, args ...any) error {
	message := fmt.Sprintf(format, args...)
	if cell < 1 || cell > len(d.cells) {
		return fmt.Errorf("%s: %s", d.path, message)
	}
	lines := linesOf(d.cells[cell-1].Source)
	line = min(max(line, 1), len(lines))
	return fmt.Errorf("%s, cell %d, line %d (`%.60s`): %s", d.path, cell, line, strings.TrimSpace(lines[line-1]), message)
}

// CheckError returns an error at the line on which the check with this index begins.
func (d *Definition) CheckError(index int, format string, args ...any) error {
	return d.errorAt(d.checks[index].cell, d.checks[index].line, format, args...)
}

// CellPrefix begins the name under which a cell is compiled in the package. It differs from the
// kernel's, so that an author's line is never taken for one in a student's notebook.
const CellPrefix = "definition-"

var complaint = regexp.MustCompile(CellPrefix + `(\d+):(\d+)(?::\d+)?: (.*)`)

// CompileError returns the compiler's first complaint about the package, in terms of the notebook.
func (d *Definition) CompileError(output string) error {
	m := complaint.FindStringSubmatch(output)
	if m == nil {
		return fmt.Errorf("%s cannot be compiled: %s", d.path, strings.Join(strings.Fields(output), " "))
	}
	cell, _ := strconv.Atoi(m[1]) // the pattern admits only digits
	line, _ := strconv.Atoi(m[2])
	return d.errorAt(cell, line, "the checks, which are compiled without the solution, have an error: %s", m[3])
}
