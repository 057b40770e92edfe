package program

import "slices"

// A cell that declares a name twice is wrong, and neither version may stand in for the other.
// The type checker and [Latest] each deal with only one of the two.

// identities returns the names that a unit declares, or its key if it has none, as a method has not.
func (u *Unit) identities() []string {
	if len(u.Names) == 0 && u.key != "" {
		return []string{u.key}
	}
	return u.Names
}

// isSecondVersion reports whether a unit is a function that its cell has already declared.
func (u *Unit) isSecondVersion() bool {
	above := u.Cell.Units[:slices.Index(u.Cell.Units, u)]
	isSame := func(other *Unit) bool { return other.kind == "func" && other.key == u.key }
	return u.kind == "func" && u.key != "" && slices.ContainsFunc(above, isSame)
}

// dropRepeated follows [Latest]. It drops the remaining versions of what a later cell declares again.
func dropRepeated(units []*Unit) {
	last := map[string]*Cell{}
	for _, u := range slices.Backward(units) {
		if u.Dropped {
			continue
		}
		for _, name := range slices.Clone(u.identities()) {
			if last[name] == nil {
				last[name] = u.Cell
			} else if last[name] != u.Cell {
				u.lose(name)
			}
		}
	}
}

// faultOf returns the first problem that the last check has found in a unit, or in another
// version of it in the same cell. It returns nil if there is none.
func (s *state) faultOf(u *Unit) error {
	if problems := s.found[u]; len(problems) > 0 {
		return problems[0]
	}
	for _, other := range u.Cell.Units {
		isShared := func(name string) bool { return slices.Contains(other.identities(), name) }
		if problems := s.found[other]; len(problems) > 0 && slices.ContainsFunc(u.identities(), isShared) {
			return problems[0]
		}
	}
	return nil
}
