package program

import (
	"fmt"
	"slices"
	"strings"
)

// A type that is declared again takes over the methods of its earlier version. It keeps
// those that still compile, and loses the others.

// noteRedeclarations records what several cells declare, before [Latest] drops the earlier ones.
func (s *state) noteRedeclarations() {
	s.versions = map[string][]version{}
	methods := map[string][]*Unit{}
	for _, u := range s.units {
		names := u.Names
		if u.Receiver != "" {
			names = []string{u.key}
			methods[u.Receiver] = append(methods[u.Receiver], u)
		}
		for _, name := range names {
			if earlier := s.versions[name]; len(earlier) > 0 && earlier[len(earlier)-1].cell == u.Cell {
				continue
			}
			s.versions[name] = append(s.versions[name], version{u.Cell, u.text})
			for _, method := range methods[name] {
				if s.isRedeclared(name) && method.Cell != u.Cell {
					method.heir = u
				}
			}
		}
	}
}

func (s *state) isRedeclared(name string) bool { return len(s.versions[name]) > 1 }

// isLost reports whether a unit that is set aside is a method that its type has lost.
// A check loses none, because the grader does not.
func (s *state) isLost(u *Unit) bool { return u.heir != nil && s.exercise == "" }

// inheritance returns a note for each type that the current cell declares again, which names
// the old methods that it keeps and loses.
func (s *state) inheritance() (notes []string) {
	if !s.complete || s.exercise != "" {
		return nil
	}
	for _, t := range s.current().Units {
		var parts []string
		if kept := methodsTakenOver(t, s.units); kept != "" {
			parts = append(parts, "It keeps "+kept+".")
		}
		if lost := methodsTakenOver(t, s.broken); lost != "" {
			parts = append(parts, "It loses what no longer fits: "+lost+".")
		}
		if len(parts) > 0 {
			notes = append(notes, fmt.Sprintf("`%s` is declared again. %s", t.title(), strings.Join(parts, " ")))
		}
	}
	return notes
}

// methodsTakenOver names those of the units that were methods of an earlier version of a type.
func methodsTakenOver(t *Unit, units []*Unit) string {
	var cells []*Cell
	names := map[*Cell][]string{}
	for _, u := range units {
		if u.heir != t {
			continue
		}
		if !slices.Contains(cells, u.Cell) {
			cells = append(cells, u.Cell)
		}
		names[u.Cell] = append(names[u.Cell], "`"+strings.TrimPrefix(u.key, u.Receiver+".")+"`")
	}
	var parts []string
	for _, c := range cells {
		noun := "method"
		if len(names[c]) > 1 {
			noun = "methods"
		}
		parts = append(parts, fmt.Sprintf("the %s %s from cell [%d]", noun, and(names[c]), c.Number))
	}
	return strings.Join(parts, ", and ")
}
