package program

import (
	"slices"
	"strings"
)

// A cell is built from the notebook's present text. A name means its nearest declaration
// at or above the cell, and failing that, the nearest one below (below.go). This file makes
// a cell's view of the notebook, and chooses the declarations that take part in its program.

// View returns the book in which the cell of r looks up names, for listing and completing them.
// It holds the other cells of r.Notebook. If there is no notebook, it is b itself.
func (b *Book) View(r Run) *Book {
	if r.Notebook == nil {
		return b
	}
	asked := map[string]bool{}
	for _, p := range b.pages {
		asked[p.source] = !p.unasked
	}
	v := &Book{Packages: b.Packages, packageNames: b.packageNames, complete: true, isView: true}
	cells := b.numbered(r).withParts(nil).Cells
	at := slices.IndexFunc(cells, func(c NotebookCell) bool { return c.ID == r.ID })
	for i, c := range cells {
		switch {
		case c.Text || i == at:
		case at < 0 || i < at:
			v.take(page{id: c.ID, number: c.Number, source: c.Source, unasked: !asked[c.Source]})
		default:
			v.below = append(v.below, page{id: c.ID, number: c.Number, place: i, source: c.Source, unasked: true})
		}
	}
	return v
}

// take adds the next cell from the top to a view. Its %rm and %reset are not carried out,
// but read: they hide declarations of the cells above it.
func (b *Book) take(p page) {
	if strings.Contains(p.source, "%r") {
		for _, c := range Split(p.source).Commands {
			switch name, keys := c.Name(), c.Args(); {
			case name == "%rm" || name == "%remove":
				b.Forget(func(key string) bool { return slices.Contains(keys, key) })
			case name == "%reset" && len(keys) == 0:
				b.pages = nil
			}
		}
	}
	p.place = len(b.pages)
	b.pages = append(b.pages, p)
}

// gather returns the declarations that take part in the last cell of a view, type-checked. It begins
// with s, the cells down to that one. The cells below are read only if something is missing, so
// they never change a cell that compiles without them.
func (b *Book) gather(s *state, test bool) *state {
	wanted := map[string]bool{}
	for {
		s.bind(b.Packages)
		s.narrow(wanted, test)
		s.check(b.Packages, s.checked())
		if len(s.found) == 0 || !b.lookFurther(s, wanted) {
			return s
		}
		exercise := s.exercise
		s = b.read()
		s.exercise = exercise
		b.addBelow(s, wanted)
	}
}

// narrow leaves the declarations that the current cell needs, those with the wanted names, and the
// initialisations that take part. Nothing else is type-checked, so its imports are not loaded either.
func (s *state) narrow(wanted map[string]bool, test bool) {
	current, all := s.current(), slices.Concat(s.checked(), s.broken)
	allTests := test && (len(current.parts.Args) > 0 || len(testsOf(current.Units)) == 0)
	g := graphOf(all)
	needed := g.reach(slices.DeleteFunc(slices.Clone(all), func(u *Unit) bool {
		isRun := test && u.isTest() && !s.isBelow(u) && (allTests || u.key == "TestMain")
		return u.Cell != current && !isRun && !slices.ContainsFunc(u.Names, func(name string) bool { return wanted[name] })
	}))
	// A variable whose initialiser only passes a table to a function is probably an experiment with that table.
	s.preparing = slices.Concat(
		s.changing(all, needed, func(*Unit) bool { return false }),
		slices.DeleteFunc(s.changing(all, needed, func(v *Unit) bool { return v.mutable }), func(u *Unit) bool { return !u.always }))
	kept := needed
	for {
		cells := cellsOf(kept)
		changing := setOf(s.changing(all, kept, func(v *Unit) bool { return v.mutable || v.effects }))
		more := g.reach(slices.Concat(kept, slices.DeleteFunc(slices.Clone(all), func(u *Unit) bool {
			return !u.initialises() || u.Cell.unasked && !cells[u.Cell] && !changing[u]
		})))
		if len(more) == len(kept) {
			break
		}
		kept = more
	}
	isKept, cells := setOf(kept), cellsOf(kept)
	s.unneeded = slices.DeleteFunc(slices.Clone(s.units), func(u *Unit) bool { return isKept[u] || s.isBelow(u) })
	s.units = slices.DeleteFunc(s.units, func(u *Unit) bool { return !isKept[u] })
	s.broken = slices.DeleteFunc(s.broken, func(u *Unit) bool { return !isKept[u] })
	// An import for its effects is an initialisation. Those of Go and Faultline only register formats.
	s.imports = slices.DeleteFunc(s.imports, func(i Import) bool {
		return i.Name == "_" && i.Cell.unasked && !cells[i.Cell] && (i.isForeign() || i.Cell.place > current.place)
	})
}

func (s *state) isBelow(u *Unit) bool { return u.Cell.place > s.current().place }

// initialises reports whether a declaration runs code when a program starts.
func (u *Unit) initialises() bool { return u.always || u.effects }

// changing returns the initialisations that may change one of the kept variables: they assign
// to it, or use it although it is shared, as a map is. An initialisation below the current
// cell counts only for the variables below.
func (s *state) changing(all, kept []*Unit, shared func(variable *Unit) bool) (found []*Unit) {
	for _, below := range []bool{false, true} {
		variables := scopeOf(slices.DeleteFunc(slices.Clone(kept), func(u *Unit) bool {
			return u.kind != "var" || below && !s.isBelow(u)
		}))
		if len(variables) == 0 {
			continue
		}
		changes := dependents(all, func(u *Unit) bool {
			return slices.ContainsFunc(u.assigns, func(name string) bool { return variables[name] != nil }) ||
				slices.ContainsFunc(u.mentions, func(m mention) bool {
					return u.uses[m.name] && variables[m.name] != nil && shared(variables[m.name])
				})
		})
		for _, u := range all {
			if u.initialises() && changes[u] && s.isBelow(u) == below {
				found = append(found, u)
			}
		}
	}
	return found
}
