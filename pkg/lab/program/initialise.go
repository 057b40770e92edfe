package program

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"
)

// A program contains only the declarations that its cell refers to. Variables are
// the exception, because an initialiser can have side effects even if nothing
// mentions its variable. A cell runs all of those above it (view.go). Graded code leaves out
// the student's experiments, so there [preparing] chooses among them.

// hasEffects reports whether evaluating an expression calls a function or receives
// from a channel. Built-in constructors, conversions and errors.New do not count.
func hasEffects[N ast.Node](e N) (found bool) {
	ast.Inspect(e, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncLit:
			return false
		case *ast.UnaryExpr:
			found = found || n.Op == token.ARROW
		case *ast.CallExpr:
			found = found || !isInert(n.Fun)
		}
		return !found
	})
	return found
}

func isInert(function ast.Expr) bool {
	switch f := ast.Unparen(function).(type) {
	case *ast.ArrayType, *ast.MapType:
		return true
	case *ast.Ident:
		_, isType := types.Universe.Lookup(f.Name).(*types.TypeName)
		return isType || slices.Contains([]string{"make", "new", "len", "cap"}, f.Name)
	case *ast.SelectorExpr:
		return f.Sel.Name == "New" && rootOf(f.X) == "errors"
	}
	return false
}

// isScalar reports whether the text of a declaration shows that its variables hold numbers, strings or
// booleans, which no call can change. Graded code is chosen without a type check.
func isScalar(s *ast.ValueSpec) bool {
	if s.Type != nil {
		predeclared := types.Universe.Lookup(types.ExprString(s.Type))
		return predeclared != nil && !types.IsInterface(predeclared.Type())
	}
	return !slices.ContainsFunc(s.Values, func(value ast.Expr) bool {
		switch v := ast.Unparen(value).(type) {
		case *ast.BasicLit, *ast.BinaryExpr:
			return false
		case *ast.Ident:
			return v.Name != "true" && v.Name != "false"
		}
		return true
	})
}

// initialise records what the initialisers of a var declaration do. The unit's text
// begins at the offset start of the cell's.
func (u *Unit) initialise(c *Cell, s *ast.ValueSpec, start int) {
	u.effects = slices.ContainsFunc(s.Values, hasEffects)
	u.mutable = !isScalar(s)
	if len(s.Values) < 2 || len(s.Values) != len(s.Names) {
		return
	}
	// In var a, b = f(), g(), the call of f has to go when a does.
	zero := "0"
	if s.Type != nil {
		zero = "*new(" + types.ExprString(s.Type) + ")"
	}
	for i, value := range s.Values {
		if from, to := c.offset(value.Pos()), c.offset(value.End()); hasEffects(value) {
			lines := strings.Repeat("\n", strings.Count(c.text[from:to], "\n"))
			u.renames = append(u.renames, rename{from - start, to - from, s.Names[i].Name, "(" + lines + zero + ")"})
		}
	}
}

// noteChanges records the top-level variables that a node assigns to, or passes to other code.
func (u *Unit) noteChanges(n ast.Node, free map[*ast.Ident]bool) {
	note := func(names *[]string, list ...ast.Expr) {
		for _, e := range list {
			if id := root(e); free[id] {
				*names = append(*names, id.Name)
			}
		}
	}
	switch n := n.(type) {
	case *ast.AssignStmt:
		note(&u.assigns, n.Lhs...)
	case *ast.IncDecStmt:
		note(&u.assigns, n.X)
	case *ast.UnaryExpr:
		if n.Op == token.AND {
			note(&u.assigns, n.X)
		}
	case *ast.CallExpr:
		note(&u.passes, n.Fun)
		note(&u.passes, n.Args...)
	}
}

// rootOf returns the name at the start of an expression such as a.b[i], or "".
func rootOf(e ast.Expr) string {
	if id := root(e); id != nil {
		return id.Name
	}
	return ""
}

// withEffects returns the names of all variables whose initialisers have side effects.
func withEffects(units []*Unit) (names []string) {
	for _, u := range units {
		if u.effects {
			names = append(names, u.Names...)
		}
	}
	return names
}

// preparing returns the variables that are not among the kept units,
// but whose initialisers may change a variable that is, as in var ready = fillTable().
// An initialiser that uses one of the given names is an experiment with them, and is left out.
func preparing(units, kept []*Unit, names []string) (found []*Unit) {
	variables, isKept := map[string]*Unit{}, map[*Unit]bool{}
	for _, u := range kept {
		isKept[u] = true
		for _, name := range u.Names {
			if u.kind == "var" {
				variables[name] = u
			}
		}
	}
	if len(variables) == 0 {
		return nil
	}
	changing := dependents(units, func(u *Unit) bool {
		return slices.ContainsFunc(u.assigns, func(name string) bool { return variables[name] != nil }) ||
			slices.ContainsFunc(u.passes, func(name string) bool { return variables[name] != nil && variables[name].mutable })
	})
	experiments := experimentsWith(units, names)
	for _, u := range units {
		if u.effects && changing[u] && !experiments[u] && !isKept[u] {
			found = append(found, u)
		}
	}
	return found
}

// experimentsWith returns the types and functions with these names, and all that refer to them.
func experimentsWith(units []*Unit, names []string) map[*Unit]bool {
	return dependents(units, func(u *Unit) bool {
		return u.kind != "var" && slices.ContainsFunc(u.Names, func(name string) bool { return slices.Contains(names, name) })
	})
}

// dependents returns the units that satisfy a condition, and all that refer to them,
// directly or not. A reference to a type counts as one to each of its methods.
func dependents(units []*Unit, condition func(*Unit) bool) map[*Unit]bool {
	users, found := map[string][]*Unit{}, map[*Unit]bool{}
	var waiting []*Unit
	for _, u := range units {
		if u.Dropped {
			continue
		}
		for name := range u.uses {
			users[name] = append(users[name], u)
		}
		if condition(u) {
			waiting = append(waiting, u)
		}
	}
	for ; len(waiting) > 0; waiting = waiting[1:] {
		if u := waiting[0]; !found[u] {
			found[u] = true
			for _, name := range append(slices.Clip(u.Names), u.owner) {
				waiting = append(waiting, users[name]...)
				delete(users, name)
			}
		}
	}
	return found
}
