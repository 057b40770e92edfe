package program

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"

	"golang.org/x/tools/go/ast/inspector"
)

// fullInfo asks the type checker for everything that the linter reads.
func fullInfo() *types.Info {
	return &types.Info{
		Types: map[ast.Expr]types.TypeAndValue{}, Instances: map[*ast.Ident]types.Instance{},
		Defs: map[*ast.Ident]types.Object{}, Uses: map[*ast.Ident]types.Object{},
		Implicits: map[ast.Node]types.Object{}, Selections: map[*ast.SelectorExpr]*types.Selection{},
		Scopes: map[ast.Node]*types.Scope{},
	}
}

// linter finds Go that compiles but is probably not what its author meant.
type linter struct {
	typed
	syntax   *inspector.Inspector
	current  *Cell
	running  []*Unit // the declarations that the current cell's main function needs
	checks   bool    // the cell is an exercise's check, which repeats the warnings of the code that it runs
	warnings []Problem
}

// lint returns the warnings for a cell that compiles, one sentence each, with the
// line and the fix. It uses the types that the last check has recorded.
func (s *state) lint(current *Cell) (notes []string) {
	defer func() { // a bug in a check must not end the kernel
		if failure := recover(); failure != nil {
			notes = []string{fmt.Sprintf("Faultline could not check this cell for likely mistakes (%v). The cell runs normally.", failure)}
		}
	}()
	if s.typed.usesC { // the checks need types, which C's names do not have
		return nil
	}
	l := &linter{typed: s.typed, syntax: inspector.New(s.typed.syntax), current: current}
	if current.Main != nil {
		l.running = s.needs(current.Main, nil)
		// Only our own front end gets them: nbgrader takes any warning for a failed check.
		l.checks = s.complete && strings.Contains(current.Main.text, "nb.Card(")
	}
	for _, check := range []func(){l.vet, l.receivers, l.durations, l.drifts, l.divisions, l.powers, l.seeds, l.debugDirectives,
		l.ranges, l.rangeCopies, l.nilMaps, l.pointerCases, l.misnamedHandlers, l.charts, l.sharedControls} {
		check()
	}
	slices.SortFunc(l.warnings, func(a, b Problem) int {
		return cmp.Or(cmp.Compare(a.Cell, b.Cell), cmp.Compare(a.Line, b.Line), cmp.Compare(a.Message, b.Message))
	})
	for _, w := range slices.Compact(l.warnings) {
		notes = append(notes, upper(w.Said(current.Number)))
	}
	return notes
}

// warn adds a warning if the position is in the current cell, or in code that the
// current cell checks. The other cells got their warnings when they were run.
func (l *linter) warn(at token.Pos, format string, arguments ...any) {
	if u := l.unitAt(at); u != nil && l.covers(u) {
		l.warnIn(u, at, fmt.Sprintf(format, arguments...))
	}
}

func (l *linter) covers(u *Unit) bool {
	return u.Cell == l.current || l.checks && slices.Contains(l.running, u)
}

func (l *linter) warnIn(u *Unit, at token.Pos, text string) {
	l.warnings = append(l.warnings, Problem{Cell: u.Cell.Number, Line: l.files.Position(at).Line, Message: text})
}

// source returns a node as its author wrote it, on one line.
func (l *linter) source(n ast.Node) string {
	file := l.files.File(n.Pos())
	return strings.Join(strings.Split(l.cells[file].text[file.Offset(n.Pos()):file.Offset(n.End())], "\n"), " ")
}

// underlying returns the underlying type of an expression, or nil if it has no type.
func (l *linter) underlying(e ast.Expr) types.Type {
	if t := l.info.TypeOf(e); t != nil {
		return t.Underlying()
	}
	return nil
}

// usesOf returns the places below a cursor that refer to an object.
func (l *linter) usesOf(object types.Object, within inspector.Cursor) []inspector.Cursor {
	var uses []inspector.Cursor
	for c := range within.Preorder((*ast.Ident)(nil)) {
		if l.info.Uses[c.Node().(*ast.Ident)] == object {
			uses = append(uses, c)
		}
	}
	return uses
}

// outside returns the nearest ancestor that is not a pair of parentheses.
func outside(c inspector.Cursor) inspector.Cursor {
	for c = c.Parent(); ; c = c.Parent() {
		if _, ok := c.Node().(*ast.ParenExpr); !ok {
			return c
		}
	}
}

// isBasic reports whether a type is a basic type with one of the properties.
func isBasic(t types.Type, properties types.BasicInfo) bool {
	if t == nil {
		return false
	}
	basic, ok := t.Underlying().(*types.Basic)
	return ok && basic.Info()&properties != 0
}

// qualifiedName returns the package path and name of a named type, as in
// "time.Duration". It returns "" for any other type.
func qualifiedName(t types.Type) string {
	named, ok := types.Unalias(t).(*types.Named)
	if !ok || named.Obj().Pkg() == nil {
		return ""
	}
	return named.Obj().Pkg().Path() + "." + named.Obj().Name()
}

// pointee returns the type that a pointer points to, and any other type unchanged.
func pointee(t types.Type) types.Type {
	if pointer, ok := types.Unalias(t).(*types.Pointer); ok {
		return pointer.Elem()
	}
	return t
}

// typeName returns a type as a cell writes it.
func (t typed) typeName(of types.Type) string {
	return types.TypeString(of, func(p *types.Package) string {
		if p == t.pkg {
			return ""
		}
		return p.Name()
	})
}
