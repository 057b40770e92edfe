package program

import (
	"fmt"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/viewer/lines"
)

// mostReplaced limits both the pairs of cells that Replaced names, and the declarations of each pair.
const mostReplaced = 5

// declaration is one name that a unit declares. A method's name includes its type.
type declaration struct {
	name string
	unit *Unit
	cell int // the index among the graded cells
}

// Replaced returns notes that name both cells wherever one cell of a submission replaces what
// another declares. It covers the answer cells, and all that is graded for these names.
// The exercise is the path of the exercise's package. The grader and both kernels use it.
func Replaced(cells []GradedCell, exercise string, names ...string) (notes []string) {
	var read []*Cell
	for _, c := range cells {
		read = append(read, Read(c.Number, c.Source))
	}
	all := declarationsOf(read)
	last := map[string]declaration{}
	for _, d := range all {
		last[d.name] = d
	}
	all = slices.DeleteFunc(all, func(d declaration) bool { return last[d.name].cell == d.cell })
	if len(all) == 0 {
		return nil
	}
	units, _ := Answer(read, exercise, names...)
	graded := setOf(units)

	type pair struct{ earlier, later int }
	var pairs []pair
	lost := map[pair][]string{}
	for _, d := range all {
		winner := last[d.name]
		if !cells[d.cell].Solution && !graded[winner.unit] {
			continue
		}
		p := pair{d.cell, winner.cell}
		if lost[p] == nil {
			pairs = append(pairs, p)
		}
		lost[p] = append(lost[p], "`"+d.name+"`")
	}
	for i, p := range pairs {
		if i == mostReplaced {
			return append(notes, "More cells are replaced in the same way.")
		}
		notes = append(notes, replacement(cells[p.earlier], cells[p.later], lost[p]))
	}
	return notes
}

// declarationsOf returns the names that the cells declare, from the top.
func declarationsOf(cells []*Cell) (all []declaration) {
	var units []*Unit
	for _, c := range cells {
		units = append(units, c.Units...)
	}
	types := scopeOf(units)
	for i, c := range cells {
		for _, u := range c.Units {
			names := u.Names
			if len(names) == 0 && u.key != "" {
				names = []string{types.unalias(u.Receiver) + strings.TrimPrefix(u.key, u.Receiver)}
			}
			for _, name := range names {
				all = append(all, declaration{name, u, i})
			}
		}
	}
	return all
}

func replacement(earlier, later GradedCell, names []string) string {
	verb, pronoun := "is", "it"
	if len(names) > 1 {
		verb, pronoun = "are", "them"
	}
	if len(names) > mostReplaced {
		names = append(names[:mostReplaced], fmt.Sprintf("%d more", len(names)-mostReplaced))
	}
	return fmt.Sprintf("%s in %s %s not checked, because %s declares %s again. Delete the version that you do not want.",
		and(names), earlier.name(), verb, later.name(), pronoun)
}

// name says how the student finds the cell on the page.
func (c GradedCell) name() string {
	if c.Text {
		return "a text cell"
	}
	return lines.CellName(c.Number)
}
