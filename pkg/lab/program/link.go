package program

import (
	"maps"
	"slices"
	"strings"
)

// drawsPNG is the package that pictures need to write PNG. It takes long to link,
// so only cells that speak of PNG import it.
const drawsPNG = "github.com/faultline-go/faultline/pkg/chart/png"

// roots returns the names that are in a cell's program even if nothing refers to them.
func (s *state) roots(test bool) (names []string) {
	if test {
		names = testsOf(s.units)
	}
	if s.exercise != "" && strings.Contains(s.current().Main.text, "nb.Card(") { // A check runs only what the grader would.
		return names
	}
	return append(names, withEffects(s.units)...)
}

// needs returns the declarations that a cell runs, followed by its main function if it
// has one. A check contains only what the grader would take.
func (s *state) needs(main *Unit, names []string) []*Unit {
	choose := Needed
	if s.exercise != "" {
		choose = answer
	}
	if main == nil {
		return choose(s.units, names...)
	}
	return append(choose(s.units, slices.AppendSeq(slices.Clone(names), maps.Keys(main.uses))...), main)
}

// blankImports returns the imports that a program with these units has for their effects.
func (s *state) blankImports(units []*Unit) []Import {
	cells := cellsOf(units)
	return slices.DeleteFunc(blankImports(s.imports), func(i Import) bool {
		return s.failedImports[i.Path] != "" || s.exercise != "" && !cells[i.Cell]
	})
}

// program is the file to compile for what a cell runs.
func (s *state) program(units []*Unit) []byte {
	main := s.current().Main
	renamed, imports := bundle(units)
	imports = append(imports, s.blankImports(units)...)
	if parsesFlags(main, units, imports) {
		last := renamed[len(renamed)-1]
		last.text = strings.Replace(last.text, "\n", " "+flagAlias+".Parse()\n", 1) // no line moves
		imports = append(imports, Import{Name: flagAlias, Path: "flag"})
	}
	body := Text(renamed)
	if main == nil {
		body += "func main() {}\n"
	}
	if strings.Contains(body, ".PNG()") || strings.Contains(body, `.png"`) {
		imports = append(imports, Import{Name: "_", Path: drawsPNG})
	}
	head := header(imports)
	return []byte(head + plotWriters(head) + body)
}
