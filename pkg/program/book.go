package program

import (
	"fmt"
	"go/types"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/viewer/lines/instrument"
)

// Packages is what a notebook's program may import.
type Packages interface {
	types.Importer
	// Named lists the import paths of the packages that have this name, the
	// likeliest first.
	Named(name string) []string
	// Names lists what packages are called.
	Names() []string
	// Source is where something imported is declared. The line is 0 for what Go
	// itself declares.
	Source(types.Object) (file string, line int)
}

// Book is a notebook whose cells are run in any order. Its declarations are
// those of the cells as they were run last: running a cell again replaces what
// that cell declared before. What then no longer fits, in other cells, is set
// aside until it fits again.
//
// The zero value with its Packages set is an empty notebook.
type Book struct {
	Packages Packages

	pages        []page            // in the order in which they were run last
	fitted       map[string]bool   // the units that compiled in the last successful run
	past         map[string]int    // the last cell that declared a name
	packageNames map[string]string // by import path, where the path does not tell
	failedImport string            // advice about an import of the current cell that failed
	warned       map[string]bool   // what was said of simulated processes

	// Both are set only while runIn runs a cell.
	complete bool // the pages are the notebook's present text, so no cell is waiting to be run
	ignored  bool // the grader ignores the current cell
}

// page is a cell as it was run last.
type page struct {
	id      string
	number  int
	place   int // orders the cells as the notebook does
	source  string
	without map[string]bool // declarations that were given up, by their keys
}

// Run is one run of a cell.
type Run struct {
	// ID is the cell's own, whatever it holds. Without one, the run is a cell
	// of its own, and replaces what others declare by the same names.
	ID     string
	Number int // by which errors name the cell
	Source string
	// Test says that the cell runs tests: those of all cells are needed, and no main.
	Test bool
	// Notebook is the notebook that the cell is in, if the front end has sent it.
	// The cell then sees other cells as they stand, not as they were run last.
	Notebook *Notebook
	// Order lists the IDs of the notebook's cells from the top, one on each line, if the front end has
	// sent them. Otherwise a cell's place is where it was first run.
	Order string
}

// Outcome is what is to be done for a run.
type Outcome struct {
	// Problems say why the cell does not run; there are none if it does.
	Problems []Problem
	// Notes are sentences for the reader about other cells.
	Notes []string
	// File is the program to build and run; nil if there is nothing to run.
	File []byte
}

// Delete forgets cells that are no longer in the notebook.
func (b *Book) Delete(ids ...string) {
	b.pages = slices.DeleteFunc(b.pages, func(p page) bool { return p.id != "" && slices.Contains(ids, p.id) })
}

// Clone returns a notebook that can be changed without changing this one.
func (b *Book) Clone() *Book {
	c := *b // fitted and warned are replaced, never changed
	c.pages, c.past = slices.Clone(b.pages), maps.Clone(b.past)
	for i, p := range c.pages {
		c.pages[i].without = maps.Clone(p.without)
	}
	return &c
}

// Reset forgets all cells.
func (b *Book) Reset() { b.pages, b.fitted = nil, nil }

// Run takes a cell into the notebook as it is now, and makes the program that
// runs it.
func (b *Book) Run(r Run) Outcome {
	if r.Notebook != nil {
		return b.runIn(r)
	}
	b.learnPackageNames(r.Source)
	b.add(page{id: r.ID, number: r.Number, source: r.Source})
	b.arrange(strings.FieldsFunc(r.Order, func(c rune) bool { return c == '\n' }))
	s := b.read()
	current := s.cells[len(s.cells)-1]
	if problems := current.Syntax(); len(problems) > 0 {
		return Outcome{Problems: problems}
	}
	main := current.Main
	exercise, checked := checkedBy(current, s.imports, b.Packages)
	s.exercise = exercise
	s.fit(b.Packages, current)
	if problems := s.problems(current); len(problems) > 0 {
		b.remember(r, problems)
		return Outcome{Problems: problems}
	}
	if r.Test {
		if problems := s.untestable(current); len(problems) > 0 {
			return Outcome{Problems: problems}
		}
	}
	b.note(s.units)
	out := Outcome{Notes: slices.Concat(b.setAside(s), b.warn(s, current), s.lint(current))}
	var names []string
	if r.Test {
		names = testsOf(s.units)
	}
	if main == nil && !r.Test && !slices.ContainsFunc(current.Units, func(u *Unit) bool { return u.always || u.effects }) {
		return out
	}
	if main == nil || !strings.Contains(main.text, "nb.Card(") { // A check runs only what the grader would.
		names = append(names, withEffects(s.units)...)
	}
	out.File = s.program(main, names)
	if exercise != "" {
		out = b.judged(s, current, checked, out)
	}
	if out.File != nil && (exercise != "" || showsRun.Match(out.File) && hasHandler.Match(out.File)) {
		out.File = instrument.Program(out.File)
	}
	return out
}

// Besides checks, only programs that can show their own nodes in the viewer get probes.
var (
	showsRun   = regexp.MustCompile(`\.(Cluster|Counterexample)\(`)
	hasHandler = regexp.MustCompile(`\bsim\.Env\b`)
)

// add makes a page the last one that was run. It takes the place of its cell's
// earlier page, or else comes below all others.
func (b *Book) add(p page) {
	for _, other := range b.pages {
		if p.id != "" && other.id == p.id {
			p.place = other.place
			break
		}
		p.place = max(p.place, other.place+1)
	}
	b.Delete(p.id)
	b.pages = append(b.pages, p)
}

// arrange puts the cells with these IDs into this order, below any others.
func (b *Book) arrange(ids []string) {
	if len(ids) == 0 {
		return
	}
	first := 0
	for _, p := range b.pages {
		if !slices.Contains(ids, p.id) {
			first = max(first, p.place+1)
		}
	}
	for i, p := range b.pages {
		if at := slices.Index(ids, p.id); at >= 0 {
			b.pages[i].place = first + at
		}
	}
}

// note keeps in mind which cells have declared what.
func (b *Book) note(units []*Unit) {
	if b.past == nil {
		b.past = map[string]int{}
	}
	for _, u := range units {
		for _, name := range u.Names {
			b.past[name] = u.Cell.Number
		}
	}
}

// remember says of an unknown name where it may have gone.
func (b *Book) remember(r Run, problems []Problem) {
	for i, p := range problems {
		if p.Cure != "" {
			continue
		}
		name := undefined.FindStringSubmatch(p.Message)
		if name != nil && b.past[name[1]] > 0 {
			problems[i].Cure = fmt.Sprintf("cell [%d] used to declare `%s`, but has changed: run the cell that declares it now", b.past[name[1]], name[1])
		} else if name != nil && b.failedImport != "" {
			problems[i].Cure = b.failedImport
		} else if name != nil && b.endedWithCell(name[1]) != "" {
			problems[i].Cure = b.endedWithCell(name[1])
		} else if meant := b.misspelt(r, p); meant != "" {
			problems[i].Cure = "did you mean `" + meant + "`?"
		} else if name != nil {
			problems[i].Cure = fmt.Sprintf("if another cell declares `%s`, run that cell first", name[1])
		}
	}
}

// setAside names the declarations that compiled before this run and no longer do.
// Those that never compiled have had their errors shown already.
func (b *Book) setAside(s *state) []string {
	if b.complete { // running a cell again would change nothing
		return nil
	}
	var cells []*Cell
	fresh := map[*Cell][]string{}
	key := func(u *Unit) string { return fmt.Sprintf("%s %d %s", u.Cell.id, u.Cell.Number, u.title()) }
	for _, u := range s.broken {
		if !b.fitted[key(u)] || u.Cell.Err != nil {
			continue
		}
		if fresh[u.Cell] == nil {
			cells = append(cells, u.Cell)
		}
		fresh[u.Cell] = append(fresh[u.Cell], "`"+u.title()+"`")
	}
	b.fitted = map[string]bool{}
	for _, u := range s.units {
		b.fitted[key(u)] = true
	}
	var notes []string
	for _, c := range cells {
		verb := "fits"
		if len(fresh[c]) > 1 {
			verb = "fit"
		}
		notes = append(notes, fmt.Sprintf("%s, from cell [%d], no longer %s the other cells: run that cell again.", and(fresh[c]), c.Number, verb))
	}
	return notes
}

// warn says what means nothing in a simulated process, where that is new.
func (b *Book) warn(s *state, current *Cell) []string {
	var notes []string
	warned := map[string]bool{}
	for _, w := range Unsimulated(s.units, s.imports) {
		p := Problem{Cell: w.Unit.Cell.Number, Line: w.Line, Message: w.Text}
		key := p.Error()
		warned[key] = true
		if !b.warned[key] || w.Unit.Cell == current {
			notes = append(notes, upper(p.Said(current.Number)))
		}
	}
	b.warned = warned
	return notes
}

func and(list []string) string {
	if n := len(list) - 1; n > 0 {
		return strings.Join(list[:n], ", ") + " and " + list[n]
	}
	return list[0]
}

// title is what a reader calls the declaration.
func (u *Unit) title() string {
	switch {
	case u.Receiver != "":
		return u.key
	case len(u.Names) > 0:
		return strings.Join(u.Names, ", ")
	}
	return "init"
}

var declares = regexp.MustCompile(`(?m)^(?:func\s+(?:\(\s*(?:\w+\s+)?\*?(\w+)[^)\n]*\)\s*)?|type\s+|var\s+|const\s+)(\w+)`)

// stubs are the declarations of a cell that does not parse, as far as their
// first lines tell.
func stubs(c *Cell) []*Unit {
	var units []*Unit
	for _, m := range declares.FindAllStringSubmatch(c.parts.declarations(), -1) {
		u := &Unit{Cell: c, Names: []string{m[2]}, key: m[2], err: c.Err}
		if m[1] != "" {
			u.Names, u.Receiver, u.key = nil, m[1], m[1]+"."+m[2]
		}
		if problems := c.Syntax(); len(problems) > 0 {
			u.err = problems[0]
		}
		units = append(units, u)
	}
	return units
}
