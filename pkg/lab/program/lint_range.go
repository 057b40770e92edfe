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

// rangeCopies warns about a change to the value variable of a range loop that nothing
// reads. The variable is a copy, so the element stays as it was.
func (l *linter) rangeCopies() {
	methods := l.methods()
	for c := range l.syntax.Root().Preorder((*ast.RangeStmt)(nil)) {
		loop := c.Node().(*ast.RangeStmt)
		value, _ := loop.Value.(*ast.Ident)
		variable := l.info.Defs[value]
		if variable == nil || isPointer(variable.Type()) {
			continue
		}
		uses := l.usesOf(variable, c)
		changes := slices.DeleteFunc(l.changes(uses, methods, map[*method]bool{}), givesResult)
		for _, change := range changes {
			if l.isReadLater(change, changes, uses, c) {
				continue
			}
			changed := l.source(change.target.Node())
			if fix := l.changeInPlace(loop, strings.Replace(changed, value.Name, "", 1), len(uses) > len(changes)); fix != "" {
				l.warn(change.target.Node().Pos(), "`%s` is a copy of an element of `%s`, so the change to `%s` is lost: %s.", value.Name, l.source(loop.X), changed, fix)
			}
			break
		}
	}
}

// givesResult reports whether a change is made by a call whose result is used. Such a
// call may be meant to work on a copy.
func givesResult(c change) bool {
	for around := range c.target.Enclosing() {
		switch around.Node().(type) {
		case *ast.CallExpr:
			_, discarded := around.Parent().Node().(*ast.ExprStmt)
			return !discarded
		case ast.Stmt:
			return false
		}
	}
	return false
}

// isReadLater reports whether the same iteration of a loop may read what a change has written.
func (l *linter) isReadLater(c change, changes []change, uses []inspector.Cursor, loop inspector.Cursor) bool {
	after := outside(c.target).Node().End()
	for around := range c.target.Enclosing((*ast.ForStmt)(nil), (*ast.RangeStmt)(nil), (*ast.FuncLit)(nil)) {
		if around == loop {
			break
		}
		after = around.Node().Pos()
	}
	written := l.fieldPath(c.target.Node())
	return slices.ContainsFunc(uses, func(use inspector.Cursor) bool {
		read := l.widen(use)
		if slices.ContainsFunc(changes, func(other change) bool { return other.target == read }) {
			return false
		}
		path := l.fieldPath(read.Node())
		n := min(len(path), len(written))
		return slices.Equal(path[:n], written[:n]) && (use.Node().Pos() >= after || escapes(read, loop))
	})
}

// escapes reports whether a use inside a loop lets code see later changes, through a
// pointer or a closure.
func escapes(use, loop inspector.Cursor) bool {
	if address, ok := outside(use).Node().(*ast.UnaryExpr); ok && address.Op == token.AND {
		return true
	}
	for closure := range use.Enclosing((*ast.FuncLit)(nil)) {
		return loop.Contains(closure)
	}
	return false
}

// fieldPath returns the indices of the fields that an expression selects from a variable,
// including embedded ones. It does not tell the elements of an array apart.
func (l *linter) fieldPath(n ast.Node) []int {
	switch e := n.(type) {
	case *ast.ParenExpr:
		return l.fieldPath(e.X)
	case *ast.IndexExpr:
		return l.fieldPath(e.X)
	case *ast.SelectorExpr:
		return append(l.fieldPath(e.X), l.info.Selections[e].Index()...)
	}
	return nil
}

// changeInPlace says how a loop can change a part of each element, such as ".Balance".
// It returns "" unless the loop ranges over a slice, an array or a map. KeepsValue says
// that the loop has other uses for its value variable.
func (l *linter) changeInPlace(loop *ast.RangeStmt, part string, keepsValue bool) string {
	list, key, value := l.source(loop.X), l.source(loop.Key), l.source(loop.Value)
	if key == "_" {
		key = ""
	}
	code := []string{l.unitAt(loop.Pos()).text}
	var fix string
	switch pointee(l.underlying(loop.X)).Underlying().(type) {
	case *types.Map:
		fix = fmt.Sprintf("write `for %s, %s := range %s`, and store the copy with `%[3]s[%[1]s] = %[2]s`", cmp.Or(key, freshName("key", code, 0)), value, list)
	case *types.Slice, *types.Array:
		key = cmp.Or(key, freshName("i", code, 0))
		variables := key
		if keepsValue {
			variables += ", " + value
		}
		fix = fmt.Sprintf("write `for %s := range %s`, and change `%[2]s[%[3]s]%[4]s`", variables, list, key, part)
	}
	if fix != "" && (!isWhole(aPlace, list) || wordsIn(list)[value]) {
		return "keep the collection in a variable of its own, and store the changed element in it"
	}
	return fix
}
