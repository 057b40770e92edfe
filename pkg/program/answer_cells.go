package program

import (
	"fmt"
	"go/types"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/carry"
)

// This file finds a submission's cells, and its answer cells among them. It reads only their
// text, because tools remove metadata, and merging or pasting cells misplaces it.

// GradedCell is a cell that is part of a submission.
type GradedCell struct {
	NotebookCell
	Note string // how it differs from what the exercise has there, if it does
}

// Graded is [Notebook.GradedFor] for a caller that does not know the exercise. The cells' field
// Solution then says which are answer cells.
func (n *Notebook) Graded() []GradedCell { return n.GradedFor() }

// GradedFor returns the cells that make up the submission to an exercise that asks for these
// types and functions; a later declaration replaces an earlier one. Two slips are forgiven:
// an answer cell that has become text counts unless a code cell declares the same,
// and an unsolved copy of a solved cell is emptied. The project's earlier parts come from
// the copies in the notebook.
func (n *Notebook) GradedFor(names ...string) []GradedCell {
	var code, texts []GradedCell
	for _, c := range n.withParts(nil).Cells {
		if !c.Text {
			code = append(code, GradedCell{c, c.partNotes()})
		} else if units := Read(0, c.Source).Units; len(units) > 0 {
			note := fmt.Sprintf("The cell with `%s` is no longer a code cell; it is graded as one anyway.", units[0].title())
			texts = append(texts, GradedCell{c, note})
		}
	}
	emptyUnsolvedCopies(code)
	cells := slices.Concat(code, texts)
	if len(names) > 0 {
		markAnswers(cells, names)
	}
	texts = slices.DeleteFunc(cells[len(code):], func(c GradedCell) bool { return !c.Solution })
	return slices.Concat(texts, cells[:len(code)])
}

// emptyUnsolvedCopies removes the declarations of each cell that has a stub, if the cells
// above it have already written all of its functions.
func emptyUnsolvedCopies(cells []GradedCell) {
	written := map[string]bool{}
	isUnsolved := func(u *Unit) bool { return strings.Contains(u.text, carry.Stub) && hasStub(u.text) }
	isNew := func(u *Unit) bool { return u.kind == "func" && !written[u.key] }
	for i, c := range cells {
		units := Read(c.Number, c.Source).Units
		stub := slices.IndexFunc(units, isUnsolved)
		if stub < 0 || !written[units[stub].key] || slices.ContainsFunc(units, isNew) {
			for _, u := range units {
				written[u.key] = u.key != "" && !isUnsolved(u)
			}
			continue
		}
		cells[i].write(0, declarationLines(linesOf(c.Source)), "")
		cells[i].Note = fmt.Sprintf("The cell with `%s` appears twice; the unsolved copy is ignored.", units[stub].title())
	}
}

// markAnswers sets Solution in the cells that declare the names, or something that these use.
// A cell that only repeats a helper's name, or one of Go's own, is probably an experiment.
// So is a second version of anything that does not parse.
func markAnswers(cells []GradedCell, names []string) {
	var all []*Unit
	var imports []Import
	declared, parses := make([][]*Unit, len(cells)), make([]bool, len(cells))
	for i, c := range cells {
		cell := Read(c.Number, c.Source)
		if parses[i] = cell.Err == nil; !parses[i] {
			declared[i] = stubs(cell)
			new(Stubs).parse(&c) // what remains of the cell still uses other cells
			cell = Read(c.Number, c.Source)
		}
		cell.place = i
		declared[i] = append(declared[i], cell.Units...)
		all, imports = append(all, declared[i]...), append(imports, cell.Imports...)
	}
	bind(all, imports, gradedLibrary(""))
	called := map[string]bool{} // by the checks of 20a, through an interface
	for _, method := range ledgerPart.methods {
		called[ledgerPart.name+"."+method] = true
	}
	g := graphOf(all)
	used, seen := setOf(usedBy(g.declaring(names), g, called)), map[string]bool{}
	for i, c := range cells {
		cells[i].Solution = false
		for _, u := range declared[i] {
			name := u.title()
			isFirst := !seen[name] && types.Universe.Lookup(name) == nil
			isNewVersion := parses[i] && !c.Text && (u.Receiver != "" || slices.Contains(names, name))
			if used[u] && c.from == nil && (isFirst || isNewVersion) {
				cells[i].Solution = true
			}
			seen[name] = true
		}
	}
}
