package program

import (
	"cmp"
	"fmt"
	"go/token"
	"go/types"
	"regexp"
	"slices"
	"strings"
)

// state is all cells of a notebook, taken apart.
type state struct {
	cells   []*Cell // as the book's pages; the last one is being run
	units   []*Unit // that are neither dropped nor set aside, in the order of the notebook
	broken  []*Unit // set aside
	imports []Import

	versions map[string][]version // of each name and method, in the order of the cells
	unneeded []*Unit              // in a view, the declarations above that take no part
	unparsed []*Cell              // in a view, the other cells that do not parse, the nearest first

	// The last check has found these.
	found         map[*Unit][]Problem
	positions     map[Problem]token.Pos // of those that are about a place in the code
	failedImports map[string]string     // the errors, by import path
	typed         typed

	complete bool   // see Book
	exercise string // the package of the exercise that the current cell checks, if any
}

func (b *Book) read() *state {
	s := &state{complete: b.complete}
	for _, p := range b.pages {
		c := b.cell(p)
		s.cells = append(s.cells, c)
		s.units = append(s.units, c.Units...)
		s.imports = append(s.imports, c.Imports...)
	}
	byPlace := func(a, b *Unit) int { return cmp.Compare(a.Cell.place, b.Cell.place) }
	if b.complete && !b.isView { // the grader takes the lowest declaration, whichever cell is being run
		slices.SortStableFunc(s.units, byPlace)
	}
	s.noteRedeclarations()
	Latest(s.units)
	if b.isView {
		dropRepeated(s.units)
	}
	s.units = slices.DeleteFunc(s.units, func(u *Unit) bool { return u.Dropped })
	slices.SortStableFunc(s.units, byPlace)
	slices.SortStableFunc(s.imports, func(a, b Import) int { return cmp.Compare(a.Cell.place, b.Cell.place) })
	s.put(func(u *Unit) bool { return u.err != nil })
	return s
}

// put sets aside the units of which the function says so.
func (s *state) put(aside func(*Unit) bool) (some bool) {
	kept := s.units[:0:0]
	for _, u := range s.units {
		if aside(u) {
			s.broken, some = append(s.broken, u), true
		} else {
			kept = append(kept, u)
		}
	}
	s.units = kept
	return some
}

func (s *state) current() *Cell { return s.cells[len(s.cells)-1] }

// checked returns the units that the type checker gets.
func (s *state) checked() []*Unit {
	if main := s.current().Main; main != nil {
		return append(slices.Clip(s.units), main)
	}
	return s.units
}

// own returns those of the checked units that are in the current cell.
func (s *state) own() []*Unit {
	return slices.DeleteFunc(slices.Clone(s.checked()), func(u *Unit) bool { return u.Cell != s.current() })
}

func (s *state) bind(packages Packages) {
	bind(slices.Concat(s.checked(), s.broken), s.imports, libraryOf(packages, s.exercise))
}

// fit sets aside what the last check has found not to fit, in other cells than the current one.
func (s *state) fit(packages Packages) {
	for s.put(func(u *Unit) bool {
		if u.Cell == s.current() || len(s.found) == 0 {
			return false
		}
		u.err = s.faultOf(u)
		return u.err != nil
	}) {
		s.check(packages, s.checked())
	}
}

// problems are those of the current cell. What it runs must also not reach
// what is set aside: methods, that is, since a missing one may go unnoticed.
func (s *state) problems(current *Cell) []Problem {
	var list []Problem
	for _, u := range append(slices.Clone(current.Units), current.Main) {
		list = append(list, s.found[u]...)
	}
	for _, i := range blankImports(current.Imports) {
		if message := s.failedImports[i.Path]; message != "" {
			list = append(list, current.problem(i.Line, 0, message))
		}
	}
	var names []string
	for _, u := range slices.Concat(s.unneeded, s.units) {
		if u.Cell != current {
			names = append(names, u.Names...)
		}
	}
	mistakes := s.mistakes(s.syntaxFirst(list))
	list = nil
	for _, m := range mistakes {
		p := m.shown
		if u := s.lacks(p.Message); u != nil {
			p.Message = s.why(u)
		} else {
			similar := names
			if s.unparsedCure(missingName(p.Message)) != "" { // the name is probably spelt correctly
				similar = nil
			}
			var t trial
			if len(list) < mostReported { // each trial type-checks the notebook again
				t = typedPlace{s.typed, s.positions[m.shown]}
			}
			p = current.explain(p, t, similar...)
			p.Cure = cmp.Or(s.outOfScope(m.shown), p.Cure)
		}
		if s.complete { // running another cell would change nothing
			p.Cure = strings.Replace(p.Cure, orRunItsCell, "", 1)
		}
		p.related = m.related()
		list = append(list, p)
	}
	if len(list) > 0 || current.Main == nil {
		return list
	}
	reached := graphOf(s.units).reach([]*Unit{current.Main})
	declared := scopeOf(reached)
	for _, u := range s.broken {
		if declared[u.owner] != nil && !s.isLost(u) || s.complete && hidesPredeclared(u, reached) {
			return []Problem{{Cell: current.Number, Message: s.why(u)}}
		}
	}
	return nil
}

// hidesPredeclared reports whether u declares a name of Go's own, such as max, that the users
// mention. Without u they still compile, but mean something else.
func hidesPredeclared(u *Unit, users []*Unit) bool {
	return slices.ContainsFunc(u.Names, func(name string) bool {
		return types.Universe.Lookup(name) != nil && slices.ContainsFunc(users, func(user *Unit) bool {
			return slices.ContainsFunc(user.mentions, func(m mention) bool { return m.name == name })
		})
	})
}

var (
	undefined = regexp.MustCompile(`^undefined: (\w+)$`)
	noMethod  = regexp.MustCompile(`\(type \*?(\w+)(?:\[.*\])? has no field or method (\w+)\)$|(?:^|\s)\*?(\w+)(?: does not (?:implement|satisfy) .*)? \(missing method (\w+)\)$`)
)

// lacks is the unit set aside that a complaint misses; nil if it is another
// complaint.
func (s *state) lacks(message string) *Unit {
	for _, name := range s.providers(missingName(message)) {
		for _, u := range s.broken {
			if slices.Contains(u.Names, name) || u.Receiver != "" && u.key == name {
				return u
			}
		}
	}
	return nil
}

func short(err error) string {
	if p, ok := err.(Problem); ok {
		return fmt.Sprintf("line %d: %s", p.Line, plain(p.Message))
	}
	return err.Error()
}
