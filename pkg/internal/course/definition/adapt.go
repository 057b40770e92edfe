package definition

import (
	"fmt"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/course/added"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/program"
)

// mostCorrected limits the corrections whose combinations are tried, since each doubles the grading.
const mostCorrected = 3

// addVersions makes the copies of the notebook. Correct work may need one correction and be broken
// by another, so there is a copy for each combination.
func (f *fitting) addVersions() {
	cells, isAliased := f.sharingCheckedTypes()
	if !isAliased && !f.hasLostAlias() && f.Adapted == nil {
		return
	}
	combinations := [][]*program.Unit{f.corrected}
	if len(f.corrected) > mostCorrected {
		f.Unfit = append(f.Unfit, f.Adapted...)
		combinations = append(combinations, nil)
	} else {
		for i := range f.corrected {
			for _, c := range combinations {
				combinations = append(combinations, slices.DeleteFunc(slices.Clone(c), func(u *program.Unit) bool { return u == f.corrected[i] }))
			}
		}
	}
	for _, chosen := range combinations {
		f.Versions = append(f.Versions, f.version(cells, chosen))
	}
}

// hasLostAlias reports whether the work uses a type that the notebook takes from the package, which no longer has it.
func (f *fitting) hasLostAlias() bool {
	return slices.ContainsFunc(listingOf(f.original.Cells).units, func(u *program.Unit) bool {
		return f.isAlias(parse(u)) && f.given.types[u.Names[0]] == "" && f.isUsed[u.Names[0]]
	})
}

// sharingCheckedTypes returns the notebook's cells with aliases for only the types that the checks
// use. It reports whether it has added an alias.
func (f *fitting) sharingCheckedTypes() (cells []*notebook.Cell, isAliased bool) {
	cells = f.restored(f.original.Cells, func(name string) bool { return !f.given.checked[name] })
	code, lines := listingOf(cells), linesOfCells(cells)
	for _, name := range f.aliased {
		u := code.declared[name]
		if u == nil || f.isAlias(parse(u)) {
			continue
		}
		methods := methodsOf(name, code.units)
		isOwn := func(m *program.Unit) bool { return f.today.declared[namesOf(m)[0]] == nil }
		if slices.ContainsFunc(methods, isOwn) { // an alias cannot have methods
			f.Unfit = append(f.Unfit, name)
			continue
		}
		for _, part := range append(methods, u) {
			f.giveUp(part, lines[part.Cell.Number-1])
		}
		isAliased = true
	}
	return withLines(cells, lines), isAliased
}

// version returns a copy of the notebook with these cells, and with today's version of the chosen
// and the missing declarations. Those get further cells, so that all lines keep their numbers.
func (f *fitting) version(cells []*notebook.Cell, chosen []*program.Unit) added.Version {
	isReplaced := nameSet(chosen)
	lines := linesOfCells(cells)
	for _, u := range listingOf(cells).units {
		if slices.ContainsFunc(namesOf(u), func(name string) bool { return isReplaced[name] }) {
			remove(parse(u), isReplaced, lines[u.Cell.Number-1])
		}
	}
	n := *f.original
	n.Cells = withLines(cells, lines)
	lastRun := 0
	for _, c := range cells {
		lastRun = max(lastRun, c.ExecutionCount)
	}
	var names []string
	for _, u := range f.today.units {
		if slices.Contains(chosen, u) || slices.Contains(f.missing, u) {
			lastRun++
			n.Cells = append(n.Cells, &notebook.Cell{Type: notebook.Code, Source: f.cellFor(u), ExecutionCount: lastRun})
			names = append(names, namesOf(u)...)
		}
	}
	return added.Version{Notebook: &n, Corrected: shown(names)}
}

// remove takes some names out of a declaration, in the lines of its cell.
func remove(s syntax, names map[string]bool, lines []string) {
	lines = lines[s.line(s.file.Decls[0].Pos())-1 : s.line(s.file.Decls[0].End())]
	text := strings.Join(lines, "\n")
	before, after := s.without(names)
	if !strings.Contains(text, before) { // the keyword stands before a group
		keyword, _, _ := strings.Cut(before, " ")
		before = strings.TrimPrefix(before, keyword+" ")
		after = strings.TrimPrefix(after, keyword+" ")
	}
	copy(lines, linesOf(strings.Replace(text, before, after, 1)))
}

// cellFor returns a cell with one of today's declarations. A struct keeps the student's own fields.
func (f *fitting) cellFor(u *program.Unit) string {
	var source strings.Builder
	for _, i := range u.Cell.Imports {
		fmt.Fprintf(&source, "import %s %q\n", i.Name, i.Path)
	}
	text := parse(u).declaration()
	if own := f.own.declared[namesOf(u)[0]]; own != nil {
		for _, field := range parse(own).fieldsBeyond(parse(u)) {
			text = strings.TrimSuffix(text, "}") + "\n" + field.source + "\n}"
		}
	}
	return source.String() + text
}
