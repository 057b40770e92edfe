package program

import (
	"fmt"
	"go/types"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/lab/carry"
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
// types and functions; a later declaration replaces an earlier one. Merges, splits and two other slips are forgiven:
// an answer cell that has become text counts unless a code cell declares the same,
// and an unsolved copy of a solved cell is emptied. The project's earlier parts come from
// the copies in the notebook.
func (n *Notebook) GradedFor(names ...string) []GradedCell {
	var code, texts []GradedCell
	number := 0 // a text cell needs one of its own, by which the compiler can name it
	for _, c := range n.Cells {
		if c.from == nil {
			number = max(number, c.Number%unnumbered)
		}
	}
	for _, c := range n.withParts(nil).Cells {
		if !c.Text {
			code = append(code, GradedCell{c, strings.TrimSpace(c.repair + " " + c.partNotes())})
		} else if units := declaredIn(c.Source); len(units) > 0 {
			number++
			c.Number = number
			const note = "The cell with `%s` is no longer a code cell, but it is graded as one anyway. " +
				"To turn it back into code, click it, press Esc, and then press Y. " +
				"It shows no number, so error messages call it cell [%d]."
			texts = append(texts, GradedCell{c, fmt.Sprintf(note, units[0].title(), number)})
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

// declaredIn returns a cell's declarations, even if it does not parse.
func declaredIn(source string) []*Unit {
	c := Read(0, source)
	if c.Err != nil && declares.MatchString(source) {
		return stubs(c)
	}
	return c.Units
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
	reached := setOf(g.reach(g.declaring(names))) // with all methods, which a text cell would otherwise lose
	for i, c := range cells {
		cells[i].Solution = false
		for _, u := range declared[i] {
			name := u.title()
			isFirst := !seen[name] && types.Universe.Lookup(name) == nil
			isNewVersion := parses[i] && !c.Text && (u.Receiver != "" || slices.Contains(names, name))
			if (used[u] || c.Text && reached[u]) && c.from == nil && (isFirst || isNewVersion) {
				cells[i].Solution = true
			}
			seen[name] = true
		}
	}
}
