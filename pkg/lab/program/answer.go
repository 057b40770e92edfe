package program

import (
	"go/ast"
	"go/types"
	"slices"
	"strings"
)

// This file decides which parts of a notebook are graded. The grader and both kernels use it.

// Answer returns the declarations that are graded for these names, and the notebook's imports.
// The cells are in the notebook's order, and exercise is the path of the exercise's package.
// A declaration that a later cell replaces is marked as dropped.
func Answer(cells []*Cell, exercise string, names ...string) (units []*Unit, imports []Import) {
	units, imports = submitted(cells, exercise)
	return answer(units, names...), imports
}

// submitted returns all declarations and imports of a submission's cells.
func submitted(cells []*Cell, exercise string) (units []*Unit, imports []Import) {
	for place, c := range cells {
		c.place = place
		units, imports = append(units, c.Units...), append(imports, c.Imports...)
	}
	Latest(units)
	units = slices.DeleteFunc(units, func(u *Unit) bool { return u.Dropped })
	bind(units, imports, gradedLibrary(exercise))
	return units, imports
}

// answer is [Needed] for graded code. It leaves out the init functions of cells that the
// answer does not use, unless they may set up one of its variables.
func answer(units []*Unit, names ...string) []*Unit {
	return needed(units, names, func(kept []*Unit) (initialisations []*Unit) {
		cells, isKept, experiments := cellsOf(kept), setOf(kept), experimentsWith(units, names)
		variables := scopeOf(slices.DeleteFunc(slices.Clone(kept), func(u *Unit) bool { return u.kind != "var" }))
		// To call the answer itself is to try it out, even if it uses variables.
		helpers := slices.DeleteFunc(slices.Clone(units), func(u *Unit) bool { return isKept[u] && experiments[u] })
		touching := dependents(helpers, func(u *Unit) bool {
			return slices.ContainsFunc(u.mentions, func(m mention) bool { return u.uses[m.name] && variables[m.name] != nil })
		})
		for _, u := range units {
			if u.always && (cells[u.Cell] || touching[u]) {
				initialisations = append(initialisations, u)
			}
		}
		return initialisations
	})
}

// incidental returns the declarations that are graded although the answer cells do not use their
// cells: methods that might be called through an interface, initialisers that might
// prepare a variable, and what these need.
func incidental(cells []GradedCell, exercise string) (found []*Unit, imports []Import) {
	var read []*Cell
	var roots []*Unit
	var names []string
	answered := map[string]bool{} // the methods that answer cells declare, even if a later cell replaces them
	for _, c := range cells {
		cell := Read(c.Number, c.Source)
		read = append(read, cell)
		for _, u := range cell.Units {
			if c.Solution {
				roots, names = append(roots, u), append(names, u.Names...)
				answered[u.key] = u.key != ""
			}
		}
	}
	units, imports := submitted(read, exercise)
	g := graphOf(units)
	roots = append(slices.DeleteFunc(roots, func(u *Unit) bool { return u.Dropped }), g.declaring(names)...)
	used := usedBy(roots, g, answered)
	for _, u := range roots {
		names = append(names, u.owner)
	}
	usedCells := cellsOf(slices.DeleteFunc(used, func(u *Unit) bool { // the answer may mean Go's own max
		return slices.ContainsFunc(u.Names, func(name string) bool { return types.Universe.Lookup(name) != nil })
	}))
	return slices.DeleteFunc(answer(units, names...), func(u *Unit) bool { return usedCells[u.Cell] }), imports
}

func hasField(t ast.Expr, name string) bool {
	s, ok := t.(*ast.StructType)
	return ok && slices.ContainsFunc(s.Fields.List, func(f *ast.Field) bool {
		return slices.ContainsFunc(f.Names, func(id *ast.Ident) bool { return id.Name == name })
	})
}

// hiding returns a declaration, in a cell below the one with this index that is not an answer cell,
// which takes a name in that line away from Go itself or from an earlier cell.
func hiding(cells []GradedCell, index, line int) (hider *Unit, name string) {
	var all []*Unit
	answers, below := map[*Cell]bool{}, map[*Cell]bool{}
	for i, c := range cells {
		cell := Read(c.Number, c.Source)
		all, answers[cell], below[cell] = append(all, cell.Units...), c.Solution, i > index
	}
	latest := resolve(all)
	for _, u := range all {
		for _, m := range u.mentions {
			h := latest[m.name]
			if u.Cell.Number != cells[index].Number || h == nil || h.kind == "type" || !below[h.Cell] || answers[h.Cell] {
				continue
			}
			earlier := slices.ContainsFunc(all, func(other *Unit) bool { return other.Cell != h.Cell && slices.Contains(other.Names, m.name) })
			if at, _ := u.at(u.text[:m.at]); at == line && (earlier || types.Universe.Lookup(m.name) != nil) {
				return h, m.name
			}
		}
	}
	return nil, ""
}

// usedBy is graph.reach with only the methods that the code names, and those that the simulator calls.
func usedBy(roots []*Unit, g *graph, answered map[string]bool) []*Unit {
	named := map[string]bool{"Start": true, "Receive": true, "Timer": true}
	withoutMethods := &graph{named: g.named}
	for used := withoutMethods.reach(roots); ; {
		var methods []*Unit
		for _, u := range used {
			for name := range u.members {
				named[name] = true
			}
			for _, name := range u.Names {
				methods = append(methods, g.methods[name]...)
			}
		}
		methods = slices.DeleteFunc(methods, func(m *Unit) bool {
			name := strings.TrimPrefix(m.key, m.Receiver+".")
			return !answered[m.key] && (!named[name] || hasField(g.named[m.owner][0].definition, name))
		})
		more := withoutMethods.reach(append(used, methods...))
		if len(more) == len(used) {
			return used
		}
		used = more
	}
}
