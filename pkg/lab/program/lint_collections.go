package program

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"

	"golang.org/x/tools/go/ast/inspector"
)

// ranges warns about a loop with a single variable that is treated like an
// element of the slice, although it is the index.
func (l *linter) ranges() {
	for c := range l.syntax.Root().Preorder((*ast.RangeStmt)(nil)) {
		loop := c.Node().(*ast.RangeStmt)
		key, ok := loop.Key.(*ast.Ident)
		element := l.elementOf(loop.X)
		if !ok || loop.Value != nil || element == nil || l.info.Defs[key] == nil {
			continue
		}
		uses := l.usesOf(l.info.Defs[key], c)
		if len(uses) == 0 || slices.ContainsFunc(uses, l.isIndex) || !l.meansElement(key.Name, loop.X, element, uses) {
			continue
		}
		list := l.source(loop.X)
		l.warn(loop.Pos(), "`%s` takes the indices 0, 1, 2, …, not the elements: write `for _, %[1]s := range %s` for the elements, or `range len(%[2]s)` if you mean the indices.", key.Name, list)
	}
}

// elementOf returns the element type of a slice, array or string, or nil.
func (l *linter) elementOf(e ast.Expr) types.Type {
	switch t := l.underlying(e).(type) {
	case *types.Slice:
		return t.Elem()
	case *types.Array:
		return t.Elem()
	case *types.Basic:
		if t.Info()&types.IsString != 0 {
			return types.Typ[types.String]
		}
	}
	return nil
}

// isIndex reports whether a variable helps to index or slice a list, or is
// compared with the length of one.
func (l *linter) isIndex(use inspector.Cursor) bool {
	for c := use; ; c = c.Parent() {
		switch parent := c.Parent().Node().(type) {
		case *ast.IndexExpr:
			if _, isMap := l.underlying(parent.X).(*types.Map); !isMap && parent.Index == c.Node() {
				return true
			}
		case *ast.SliceExpr:
			return true
		case *ast.BinaryExpr:
			if parent.Op != token.QUO && strings.Contains(l.source(parent), "len(") {
				return true
			}
		case ast.Expr:
		default:
			return false
		}
	}
}

// meansElement looks for a sign that a loop variable was meant to be an element.
func (l *linter) meansElement(name string, list ast.Expr, element types.Type, uses []inspector.Cursor) bool {
	if _, isLiteral := list.(*ast.CompositeLit); isLiteral {
		return true
	}
	if isBasic(element, types.IsInteger) { // the index has the right type, so the compiler cannot tell
		return true
	}
	if slices.Contains([]string{"i", "j", "k", "n", "id", "idx", "index", "pos", "position"}, name) {
		return false
	}
	// With other elements, the mistake compiles only if the variable is printed or converted.
	return !slices.ContainsFunc(uses, func(use inspector.Cursor) bool {
		call, ok := use.Parent().Node().(*ast.CallExpr)
		if !ok {
			return true
		}
		converted := l.info.Types[call.Fun].IsType() && types.Identical(l.info.TypeOf(call), element)
		return !converted && !strings.HasPrefix(l.source(call.Fun), "fmt.")
	})
}

// nilMaps warns about a write to a map that nothing ever creates. A field or a
// global variable may still be created by a cell that follows, so it is examined
// only when a cell runs the code.
func (l *linter) nilMaps() {
	said := map[types.Object]bool{}
	for c := range l.syntax.Root().Preorder((*ast.IndexExpr)(nil)) {
		e := c.Node().(*ast.IndexExpr)
		_, isMap := l.underlying(e.X).(*types.Map)
		_, isCounted := c.Parent().Node().(*ast.IncDecStmt)
		if !isMap || !isCounted && !isAssigned(c) {
			continue
		}
		v, u := l.variableOf(e.X), l.unitAt(e.Pos())
		if v == nil || v.Pkg() != l.pkg || said[v] {
			continue
		}
		local := v.Kind() == types.LocalVar || v.Kind() == types.ResultVar
		if local && !l.covers(u) || !local && !slices.Contains(l.running, u) {
			continue
		}
		if said[v] = true; l.staysNil(v) {
			l.warnIn(u, e.Pos(), fmt.Sprintf("The map `%s` is nil, so writing to it panics: create it first, with `%[1]s = %s{}`.", l.source(e.X), l.typeName(v.Type())))
		}
	}
}

// variableOf returns the variable or field that an expression names, or nil.
func (l *linter) variableOf(e ast.Expr) *types.Var {
	if selector, ok := e.(*ast.SelectorExpr); ok {
		e = selector.Sel
	}
	id, _ := e.(*ast.Ident)
	v, _ := l.info.Uses[id].(*types.Var)
	return v
}

// staysNil reports whether a variable or field starts as nil and is never given a value.
func (l *linter) staysNil(v *types.Var) bool {
	if v.Origin() != v || v.Kind() == types.ParamVar || v.Kind() == types.RecvVar {
		return false
	}
	for c := range l.syntax.Root().Preorder((*ast.Ident)(nil)) {
		id := c.Node().(*ast.Ident)
		if l.info.ObjectOf(id) != v && l.info.Uses[id] != v {
			continue
		}
		if _, ok := c.Parent().Node().(*ast.SelectorExpr); ok && v.IsField() {
			c = c.Parent()
		}
		switch parent := outside(c).Node().(type) {
		case *ast.ValueSpec:
			if len(parent.Values) > 0 && slices.Contains(parent.Names, id) {
				return false
			}
		case *ast.RangeStmt:
			if parent.X != c.Node() {
				return false
			}
		case *ast.KeyValueExpr, *ast.UnaryExpr, *ast.SelectorExpr:
			return false
		case *ast.AssignStmt:
			if isAssigned(c) {
				return false
			}
		}
	}
	if v.IsField() {
		return !l.filledUnnamed(v)
	}
	return !l.isImplicit(v)
}

// isImplicit reports whether a variable is that of a case in a type switch.
func (l *linter) isImplicit(v *types.Var) bool {
	for _, object := range l.info.Implicits {
		if object == v {
			return true
		}
	}
	return false
}

// filledUnnamed reports whether a field may get a value without being named: in
// a literal without keys, by a conversion, or by a decoder.
func (l *linter) filledUnnamed(field *types.Var) bool {
	for n := range l.syntax.PreorderSeq((*ast.CompositeLit)(nil), (*ast.CallExpr)(nil)) {
		filled := false
		switch n := n.(type) {
		case *ast.CompositeLit:
			if len(n.Elts) > 0 {
				_, keyed := n.Elts[0].(*ast.KeyValueExpr)
				filled = !keyed
			}
		case *ast.CallExpr:
			if e, ok := n.Fun.(*ast.SelectorExpr); ok && field.Exported() && (e.Sel.Name == "Unmarshal" || e.Sel.Name == "Decode") {
				return true
			}
			filled = l.info.Types[n.Fun].IsType()
		}
		if !filled {
			continue
		}
		if fields, ok := pointee(l.info.TypeOf(n.(ast.Expr))).Underlying().(*types.Struct); ok && slices.Contains(slices.Collect(fields.Fields()), field) {
			return true
		}
	}
	return false
}
