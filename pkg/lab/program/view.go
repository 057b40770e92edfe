package program

import (
	"fmt"
	"go/types"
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
	v := &Book{Packages: b.Packages, packageNames: b.packageNames, complete: true, isView: true}
	cells := b.numbered(r).withParts(nil).Cells
	at := slices.IndexFunc(cells, func(c NotebookCell) bool { return c.ID == r.ID })
	for i, c := range cells {
		switch {
		case c.Text || i == at:
		case at < 0 || i < at:
			v.take(page{id: c.ID, number: c.Number, source: c.Source})
		default:
			v.below = append(v.below, page{id: c.ID, number: c.Number, place: i, source: c.Source})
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

// narrow leaves the declarations that the current cell needs, those with the wanted names, and all
// initialisations above. Nothing else is type-checked, so its imports are not loaded either.
func (s *state) narrow(wanted map[string]bool, test bool) {
	current, all := s.current(), slices.Concat(s.checked(), s.broken)
	allTests := test && (len(current.parts.Args) > 0 || len(testsOf(current.Units)) == 0)
	g := graphOf(all)
	kept := g.reach(slices.DeleteFunc(slices.Clone(all), func(u *Unit) bool {
		isRun := !s.isBelow(u) && (u.initialises() || test && u.isTest() && (allTests || u.key == "TestMain"))
		return u.Cell != current && !isRun && !slices.ContainsFunc(u.Names, func(name string) bool { return wanted[name] })
	}))
	for {
		more := g.reach(slices.Concat(kept, s.initialisationsBelow(all, kept)))
		if len(more) == len(kept) {
			break
		}
		kept = more
	}
	isKept, cells := setOf(kept), cellsOf(kept)
	s.unneeded = slices.DeleteFunc(slices.Clone(s.units), func(u *Unit) bool { return isKept[u] || s.isBelow(u) })
	s.units = slices.DeleteFunc(s.units, func(u *Unit) bool { return !isKept[u] })
	s.broken = slices.DeleteFunc(s.broken, func(u *Unit) bool { return !isKept[u] })
	// An import for its effects is an initialisation.
	s.imports = slices.DeleteFunc(s.imports, func(i Import) bool {
		return i.Name == "_" && i.Cell.place > current.place && !cells[i.Cell]
	})
}

func (s *state) isBelow(u *Unit) bool { return u.Cell.place > s.current().place }

// initialises reports whether a declaration runs code when a program starts.
func (u *Unit) initialises() bool { return u.always || u.effects }

// initialisationsBelow returns those that come with the declarations that are taken from
// below: they stand in the same cell as one, or refer to one that is a variable.
func (s *state) initialisationsBelow(all, kept []*Unit) []*Unit {
	taken := slices.DeleteFunc(slices.Clone(kept), func(u *Unit) bool { return !s.isBelow(u) })
	if len(taken) == 0 {
		return nil
	}
	cells, variables := cellsOf(taken), variablesIn(taken)
	users := dependents(all, func(u *Unit) bool { return slices.ContainsFunc(variables, u.refersTo) })
	return slices.DeleteFunc(slices.Clone(all), func(u *Unit) bool { return !u.initialises() || !cells[u.Cell] && !users[u] })
}

// missedInitialisations looks for initialisations that do not compile. The current cell needs one that
// assigns to a variable which it uses. Of the others it gets a note, since they may also act on a package or a file.
// One that was written for something that has since been declared again is not needed. If that one
// computes a variable, or if the cell is a check, the note requires a shared variable.
func (s *state) missedInitialisations() (notes []string, needed *Unit) {
	if s.exercise == "" {
		notes = s.unreadInitialisers()
	}
	if !slices.ContainsFunc(s.broken, (*Unit).initialises) {
		return notes, nil
	}
	g := graphOf(slices.Concat(s.units, s.broken))
	variables := variablesIn(g.reach(s.own()))
	slices.Sort(variables)
	named := map[*Cell]bool{}
	for _, u := range s.broken {
		if !u.initialises() {
			continue
		}
		code := g.reach([]*Unit{u})
		isOutdated := slices.ContainsFunc(code, func(c *Unit) bool {
			return c.Cell.place > u.Cell.place && (s.isRedeclared(c.key) || slices.ContainsFunc(c.Names, s.isRedeclared))
		})
		var shared []string
		for _, name := range variables {
			assigns := slices.ContainsFunc(code, func(c *Unit) bool { return slices.Contains(c.assigns, name) })
			if assigns && !isOutdated {
				return nil, u
			}
			if assigns || !s.isBasic(name) && slices.ContainsFunc(code, func(c *Unit) bool { return c.refersTo(name) }) {
				shared = append(shared, "`"+name+"`")
			}
		}
		isAssertion := u.kind == "var" && !u.effects // such as var _ sim.Node = &Server{}
		if len(shared) > 0 {
			notes = append(notes, fmt.Sprintf("This cell runs without an initialiser that could change %s. %s.", and(shared), s.why(u)))
			named[u.Cell] = true
		} else if s.exercise == "" && !named[u.Cell] && !isAssertion && (u.always || !isOutdated) {
			notes = append(notes, fmt.Sprintf("This cell runs without an initialiser of cell [%d]. %s.", u.Cell.Number, s.why(u)))
			named[u.Cell] = true
		}
	}
	return notes, nil
}

// isBasic reports whether a variable has a type such as int, so that code must assign to it or take its address to change it.
func (s *state) isBasic(variable string) bool {
	object := s.typed.pkg.Scope().Lookup(variable)
	if object == nil {
		return false
	}
	_, ok := object.Type().(*types.Basic)
	return ok
}

func (u *Unit) refersTo(name string) bool { return u.uses[name] }

// variablesIn returns the names of the variables that the units declare.
func variablesIn(units []*Unit) (names []string) {
	for _, u := range units {
		if u.kind == "var" {
			names = append(names, u.Names...)
		}
	}
	return names
}
