package program

import (
	"bytes"
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/viewer/lines"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/lab/carry"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// Notebook is a notebook as the reader sees it, whether or not its cells have been run.
// Our front ends send it with each cell that is run.
type Notebook struct {
	Cells []NotebookCell
	// Ungraded says that the notebook is no exercise, so its checks see what any cell sees.
	Ungraded bool

	hasParts bool // the cells include those of the project's earlier parts (carry.go)
}

// NotebookCell is a cell with its nbgrader metadata, which may be missing or belong to another cell.
type NotebookCell struct {
	ID       string
	Source   string
	Text     bool // it is not a code cell
	Number   int  // shown beside it; 0 if none is
	GradeID  string
	Solution bool // it is an answer cell; [Notebook.GradedFor] decides that from the text
	Grade    bool // running it earns points
	// Carried is the code of an earlier part of the project, if the cell's metadata holds a copy.
	Carried *carry.Copy

	queued bool    // the front end does not know its number yet, but the kernel may
	from   *part   // the earlier part that the cell is taken from
	links  [2]link // to the earlier parts, in their order
	repair string  // says how the cell was merged or split, if Source has been repaired (merged.go)
}

// NotebookOf reads the decoded entry "faultlineNotebook" of a request: a notebook in the form
// of its file, or only the list of an exercise's cells. The execution count "*" stands for the
// one that the kernel has given to the cell. NotebookOf returns nil if there is no notebook.
//
// A front end that does not keep the copies of the project's earlier parts up to date gives
// the notebook's "folder", from which NotebookOf reads them.
func NotebookOf(entry any) *Notebook {
	n := &Notebook{}
	cells, ok := entry.([]any)
	if !ok {
		if cells = member[[]any](entry, "cells"); cells == nil {
			return nil
		}
		n.Ungraded = member[string](member[any](member[any](entry, "metadata"), "faultline"), "exercise") == ""
	}
	var sources []string
	for i, cell := range cells {
		grading := member[any](member[any](cell, "metadata"), "nbgrader")
		source := member[string](cell, "source")
		for _, line := range member[[]any](cell, "source") {
			source += fmt.Sprint(line)
		}
		sources = append(sources, source)
		n.Cells = append(n.Cells, NotebookCell{
			ID: cmp.Or(member[string](cell, "id"), fmt.Sprint("#", i)), Source: source,
			Text: member[string](cell, "cell_type") != "code", Number: int(member[float64](cell, "execution_count")),
			GradeID: member[string](grading, "grade_id"), Solution: member[bool](grading, "solution"), Grade: member[bool](grading, "grade"),
			Carried: carry.In(member[map[string]any](cell, "metadata")), queued: member[string](cell, "execution_count") == "*",
		})
	}
	n.Ungraded = n.Ungraded && notebook.ExerciseOf(sources) == ""
	if folder := member[string](entry, "folder"); folder != "" {
		n.readParts(folder)
	}
	return n
}

// member returns a member of a decoded JSON object, or zero if it has none of that type.
func member[T any](object any, name string) T {
	members, _ := object.(map[string]any)
	value, _ := members[name].(T)
	return value
}

// runIn runs a cell of r.Notebook. An exercise's check sees the cells that the grader
// would take, and any other cell sees its view.
func (b *Book) runIn(r Run) Outcome {
	r.Notebook = b.numbered(r).withParts(b.complaint)
	for _, c := range r.Notebook.Cells {
		if c.ID == r.ID && (c.isLinked() || c.repair != "" && notebook.HasCheck(c.Source)) {
			r.Source = c.Source // repaired, and without a stand-in that has been replaced
		}
	}
	b.adopt(r)
	out, isCheck := b.runCheck(r.Notebook, r)
	if !isCheck {
		v := b.View(r)
		v.take(r.page())
		out = v.runLast(r)
		b.packageNames = v.packageNames
	}
	out = r.Notebook.explainParts(r, out, isCheck)
	out.Notes = append(r.Notebook.repairNotes(r.ID, isCheck), out.Notes...)
	return out
}

// runCheck runs a cell in a book that holds exactly the submission, with
// stubs for the answers that do not compile. It does nothing if the cell is not a check.
func (b *Book) runCheck(n *Notebook, r Run) (out Outcome, isCheck bool) {
	if r.Notebook.Ungraded || !mayCheck.MatchString(r.Source) {
		return out, false
	}
	current := Read(r.Number, r.Source)
	var imports []Import
	for _, c := range n.Cells {
		if !c.Text && c.ID != r.ID && strings.Contains(c.Source, "import") {
			imports = append(imports, Read(c.Number, c.Source).Imports...)
		}
	}
	exercise, names := checkedBy(current, append(imports, current.Imports...), b.Packages)
	if exercise == "" {
		return out, false
	}
	cells := n.withCell(r).GradedFor(names...)
	out = b.runGraded(cells, r)
	out.Notes = append(Replaced(cells, exercise, names...), out.Notes...)
	if len(out.Problems) == 0 {
		return out, true
	}
	stubs := NewStubs(cells)
	compiles := stubs.compile(b.Packages, exercise, names)
	if compiles && len(stubs.Notes) > 0 {
		if rest := b.runGraded(stubs.Cells, r); len(rest.Problems) == 0 {
			rest.Notes = slices.Concat(Replaced(stubs.Cells, exercise, names...), stubs.Notes, rest.Notes)
			if stubs.InAnswer {
				rest.File = markStubbed(rest.File)
			}
			return rest, true
		}
	}
	if stubs.Lost != "" {
		out.Problems = []Problem{{Cell: r.Number, Message: stubs.Lost}}
	} else if !compiles && stubs.refusal != "" { // the grader says this before it compiles, so a missing package does not matter
		out.Problems = []Problem{{Cell: r.Number, Message: noPoints + stubs.refusal}}
	}
	return out, true
}

// withCell returns the notebook with the text and number that a request gives to its cell.
func (n *Notebook) withCell(r Run) *Notebook {
	changed := *n
	changed.Cells = slices.Clone(n.Cells)
	for i, c := range n.Cells {
		if c.ID == r.ID {
			changed.Cells[i].Source, changed.Cells[i].Number = r.Source, r.Number
		}
	}
	return &changed
}

// markStubbed makes a program set live.Stubbed.
func markStubbed(file []byte) []byte {
	before, after, found := bytes.Cut(file, []byte("package main"))
	if !found {
		return file
	}
	const marked = "%spackage main; import faultlineOS \"os\"%s\nfunc init() { faultlineOS.Setenv(%q, \"1\") }\n"
	return fmt.Appendf(nil, marked, before, after, live.Stubbed)
}

// runGraded runs a check cell with these cells as the submission.
func (b *Book) runGraded(cells []GradedCell, r Run) Outcome {
	graded := &Book{Packages: b.Packages, packageNames: b.packageNames, complete: true}
	var notes []string
	var unparsed []Problem
	for _, c := range cells {
		cell := Read(c.Number, c.Source)
		switch {
		case c.ID == r.ID: // the check may have been merged with an answer, which may now have stubs
			r.Source = c.Source
			graded.add(r.page())
		case cell.Err != nil && c.Solution:
			unparsed = append(unparsed, cell.Syntax()[0])
		case cell.Err != nil:
			notes = append(notes, "The checks and the grader leave out a cell that does not parse. "+cell.Syntax()[0].Sentence())
		default:
			graded.pages = append(graded.pages, page{id: c.ID, number: c.Number, place: len(graded.pages), source: c.Source})
		}
	}
	if len(unparsed) > 0 {
		return Outcome{Problems: unparsed}
	}
	graded.add(r.page()) // it becomes the current page, and keeps its place
	out := graded.runLast(r)
	out.Notes = append(notes, out.Notes...)
	if _, hint := WithStandIn(cells); hint != "" && out.File != nil {
		out.File = retrying(out.File, hint)
	}
	return out
}

// unnumbered is added to the position of a cell that its number does not identify:
// it has none, or another cell got the same one before the kernel restarted.
const unnumbered = lines.Unnumbered

// numbered returns r.Notebook with a distinct number for each code cell.
func (b *Book) numbered(r Run) *Notebook {
	if r.Notebook.hasParts { // it has been numbered before they were added
		return r.Notebook
	}
	cells, uses := slices.Clone(r.Notebook.Cells), map[int]int{r.Number: 1}
	for i, c := range cells {
		if number, ok := b.numbers[c.ID]; ok && c.queued {
			cells[i].Number = number
		}
		if c.ID != r.ID {
			uses[cells[i].Number]++
		}
	}
	position := 0
	for i, c := range cells {
		if c.Text {
			continue
		}
		if position++; c.Number == 0 || uses[c.Number] > 1 {
			cells[i].Number = unnumbered + position
		}
	}
	return &Notebook{Cells: cells, Ungraded: r.Notebook.Ungraded}
}

var cellNumber = regexp.MustCompile(`([Cc])ell \[(\d{7})\]`)

// nameCells rewrites a message so that it names unnumbered cells, and those of earlier parts, by their position.
func nameCells(message string) string {
	return cellNumber.ReplaceAllStringFunc(message, func(name string) string {
		m := cellNumber.FindStringSubmatch(name)
		number, _ := strconv.Atoi(m[2]) // the pattern admits only digits
		return m[1] + lines.CellName(number)[1:]
	})
}
