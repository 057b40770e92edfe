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

// Book makes the programs of one kernel's cells. If a [Run] brings the notebook's text, the
// cell is built from that text (view.go). Otherwise it is built from the history of runs,
// as in GoNB (history.go).
//
// The zero value with its Packages set is a kernel that has run nothing.
type Book struct {
	Packages Packages

	pages        []page            // a later one replaces the declarations of an earlier one
	packageNames map[string]string // by import path, where the path does not tell
	numbers      map[string]int    // of the last run of each cell of a notebook, by its id
	failedImport string            // advice about an import of the current cell that failed

	complained map[string]Problem // the first type error of each earlier part of the project, by its code

	// A book that is a history remembers these for its messages.
	fitted map[string]bool // the units that compiled in the last successful run
	past   map[string]int  // the last cell that declared a name
	warned map[string]bool // what was said of simulated processes

	// These are set in a book that is made from a notebook's text, for one run.
	complete bool   // no cell is waiting to be run
	isView   bool   // the pages are the cells down to the current one, and not a submission
	below    []page // the other cells of a view
}

// page is a cell's text.
type page struct {
	id      string
	number  int
	place   int // orders the cells as the notebook does
	source  string
	without map[string]bool // declarations that were given up, by their keys
	adopted bool            // a history has it from a notebook's text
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
}

func (r Run) page() page { return page{id: r.ID, number: r.Number, source: r.Source} }

// Outcome is what is to be done for a run.
type Outcome struct {
	// Problems say why the cell does not run; there are none if it does.
	Problems []Problem
	// Notes are sentences for the reader about other cells.
	Notes []string
	// Warnings are those of the Notes that are about likely mistakes in Go, such as a value receiver.
	Warnings []string
	// File is the program to build and run; nil if there is nothing to run.
	File []byte

	initialisers []initialiser // that a [Startup] follows
	lacksLedger  bool          // the code uses a member that the project's Ledger does not have
}

// Clone returns a notebook that can be changed without changing this one.
func (b *Book) Clone() *Book {
	c := *b // fitted and warned are replaced, never changed
	c.complained, c.numbers = maps.Clone(b.complained), maps.Clone(b.numbers)
	c.pages, c.past = slices.Clone(b.pages), maps.Clone(b.past)
	for i, p := range c.pages {
		c.pages[i].without = maps.Clone(p.without)
	}
	return &c
}

// Run makes the program that runs a cell.
func (b *Book) Run(r Run) Outcome {
	var out Outcome
	if r.Notebook != nil {
		out = b.runIn(r)
	} else {
		b.add(r.page())
		out = b.runLast(r)
	}
	for _, notes := range [][]string{out.Notes, out.Warnings} {
		for i, note := range notes {
			notes[i] = nameCells(note)
		}
	}
	return out
}

// runLast makes the program for the last page, which is the cell of r.
func (b *Book) runLast(r Run) Outcome {
	b.learnPackageNames(r.Source)
	s := b.read()
	if problems := s.current().syntaxIn(b); len(problems) > 0 {
		return Outcome{Problems: problems}
	}
	exercise, checked := checkedBy(s.current(), s.imports, b.Packages)
	s.exercise = exercise
	if b.isView {
		s = b.gather(s, r.Test)
		s.unparsed = b.unparsed(s)
	} else {
		s.bind(b.Packages)
		s.check(b.Packages, s.checked())
	}
	skipped := s.skipDemonstration(b.Packages)
	s.fit(b.Packages)
	current := s.current()
	if problems := s.problems(current); len(problems) > 0 {
		b.remember(s, r, problems)
		return Outcome{Problems: problems, lacksLedger: s.lacksLedger(problems)}
	}
	if r.Test {
		if problems := s.untestable(current); len(problems) > 0 {
			return Outcome{Problems: problems}
		}
	}
	b.note(s.units)
	out := Outcome{Warnings: s.lint(current)}
	out.Notes = slices.Concat(skipped, b.setAside(s), s.passedOver(), s.inheritance(), b.warn(s, current), out.Warnings)
	if current.Main == nil && !r.Test && !slices.ContainsFunc(current.Units, (*Unit).initialises) {
		return out
	}
	if b.isView {
		notes, needed := s.missedInitialisations()
		if needed != nil && current.Main != nil {
			return Outcome{Problems: []Problem{{Cell: current.Number, Message: s.why(needed)}}}
		}
		out.Notes = append(out.Notes, notes...)
	}
	units := s.needs(current.Main, s.roots(r.Test))
	out.File = s.program(units)
	if exercise != "" {
		out = b.judged(s, current, checked, out)
	} else {
		out.Notes, out.initialisers = append(out.Notes, s.recomputed()...), s.initialisers(units)
	}
	if out.File != nil && (exercise != "" || showsRun.Match(out.File) && hasHandler.Match(out.File)) {
		out.File = instrument.Program(out.File)
	}
	return out
}

// Besides checks, only programs that can show their own nodes in the viewer get probes.
var (
	showsRun   = regexp.MustCompile(`\.(Cluster|Counterexample)\(|\bnb\.Search\(`)
	hasHandler = regexp.MustCompile(`\bsim\.Env\b`)
)

// remember says of an unknown name where it may have gone.
func (b *Book) remember(s *state, r Run, problems []Problem) {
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
		} else if missing := missingName(p.Message); s.unparsedCure(missing) != "" {
			problems[i].Cure = fmt.Sprintf("no cell declares `%s`, but %s", missing, s.unparsedCure(missing))
		} else if cure := b.spellingCure(r, p); cure != "" {
			problems[i].Cure = cure
		} else if name != nil && b.complete {
			problems[i].Cure = fmt.Sprintf("no cell declares `%s`: declare it, or check how it is spelt", name[1])
		} else if name != nil {
			problems[i].Cure = fmt.Sprintf("if another cell declares `%s`, run that cell first", name[1])
		}
	}
}

// warn says what means nothing in a simulated process. It leaves out what was said of other
// cells before: in a history by earlier runs, and in a view by the cells above.
func (b *Book) warn(s *state, current *Cell) []string {
	var notes []string
	warnings := simulate(slices.Concat(s.unneeded, s.units), s.imports).sorted()
	said := b.warned
	if b.isView && slices.ContainsFunc(warnings, func(w Warning) bool { return w.Unit.Cell != current }) {
		above := (&Book{pages: b.pages[:len(b.pages)-1], packageNames: b.packageNames}).read()
		bind(above.units, above.imports, libraryOf(b.Packages, ""))
		said = map[string]bool{}
		for _, w := range simulate(above.units, above.imports).sorted() {
			said[w.problem().Error()] = true
		}
	}
	b.warned = map[string]bool{}
	for _, w := range warnings {
		p := w.problem()
		b.warned[p.Error()] = true
		if !said[p.Error()] || w.Unit.Cell == current {
			notes = append(notes, upper(p.Said(current.Number)))
		}
	}
	return notes
}

func (w Warning) problem() Problem {
	return Problem{Cell: w.Unit.Cell.Number, Line: w.Line, Message: w.Text}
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
	case u.kind == "var":
		return "_"
	}
	return "init"
}
