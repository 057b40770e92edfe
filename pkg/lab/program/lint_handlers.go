package program

import (
	"go/ast"
	"go/types"
	"maps"
	"slices"
	"strings"

	"golang.org/x/tools/go/ast/inspector"

	"github.com/faultline-go/faultline/pkg/internal/text/spelling"
)

// misnamedHandlers warns about a method that was probably meant to be Start, Receive or
// Timer. The compiler cannot object, because an embedded Idle supplies the real handler.
func (l *linter) misnamedHandlers() {
	for c := range l.syntax.Root().Preorder((*ast.FuncDecl)(nil)) {
		d := c.Node().(*ast.FuncDecl)
		f, ok := l.info.Defs[d.Name].(*types.Func)
		if !ok || d.Recv == nil {
			continue
		}
		for _, name := range slices.Sorted(maps.Keys(nodeMethods)) {
			if handler := idleHandler(f.Signature().Recv().Type(), name); handler != nil && resembles(f, handler) && !l.isMentioned(f) {
				l.warn(d.Pos(), "Nothing calls `%s`, and `%s` gets its `%s` from `Idle`, which does nothing: name the method `%[3]s%s`.",
					f.Name(), receiverOf(d), name, nodeMethods[name])
			}
		}
	}
}

// idleHandler returns the method with this name that a type gets from an embedded Idle, or nil.
func idleHandler(t types.Type, name string) *types.Func {
	found, path, _ := types.LookupFieldOrMethod(t, true, nil, name)
	if f, ok := found.(*types.Func); ok && len(path) > 1 && strings.HasSuffix(qualifiedName(pointee(f.Signature().Recv().Type())), ".Idle") {
		return f
	}
	return nil
}

// otherNames are what other frameworks call the handlers, without a prefix such as "On".
var otherNames = map[string][]string{"Receive": {"recv", "message"}, "Timer": {"timeout"}}

// resembles reports whether a method looks like an attempt to write a handler. Unless only
// the case of its name differs, it must have the handler's signature.
func resembles(f, handler *types.Func) bool {
	name, want := strings.ToLower(f.Name()), strings.ToLower(handler.Name())
	if name == want {
		return f.Signature().Params().Len() > 0 && isEnv(f.Signature().Params().At(0).Type())
	}
	name = strings.Trim(strings.TrimPrefix(strings.TrimPrefix(name, "on"), "handle"), "_")
	near := spelling.Distance(name, want) <= len(want)/3 || slices.Contains(otherNames[handler.Name()], name)
	return near && types.Identical(f.Signature(), handler.Signature())
}

// isMentioned reports whether the notebook refers to a method, perhaps through an interface.
func (l *linter) isMentioned(f *types.Func) bool {
	for e := range l.info.Selections {
		if e.Sel.Name == f.Name() {
			return true
		}
	}
	return false
}

// pointerCases warns about a type switch or a type assertion that looks for a pointer
// in a message. The simulator refuses to send one.
func (l *linter) pointerCases() {
	const never = "A message is never a pointer, so `%s` never matches: write `%s`."
	for c := range l.syntax.Root().Preorder((*ast.TypeAssertExpr)(nil)) {
		e := c.Node().(*ast.TypeAssertExpr)
		candidates := []ast.Expr{e.Type}
		if e.Type == nil {
			candidates = casesOf(c)
		}
		for _, t := range candidates {
			star, ok := ast.Unparen(t).(*ast.StarExpr)
			if !ok || slices.ContainsFunc(candidates, func(other ast.Expr) bool { return types.Identical(l.info.TypeOf(other), l.info.TypeOf(star.X)) }) {
				continue
			}
			if !l.isMessage(e.X, map[types.Object]bool{}) {
				break
			}
			if value := l.source(star.X); e.Type == nil {
				l.warn(t.Pos(), never, "case *"+value, "case "+value)
			} else {
				l.warn(t.Pos(), never, l.source(e), l.source(e.X)+".("+value+")")
			}
		}
	}
}

// casesOf returns the types in the cases of the type switch around a cursor.
func casesOf(c inspector.Cursor) (cases []ast.Expr) {
	for around := range c.Enclosing((*ast.TypeSwitchStmt)(nil)) {
		for _, clause := range around.Node().(*ast.TypeSwitchStmt).Body.List {
			cases = append(cases, clause.(*ast.CaseClause).List...)
		}
		break
	}
	return cases
}

// isMessage reports whether an expression is certain to hold what the simulator has delivered:
// it is the last parameter of a Receive method, or a parameter to which only messages are passed.
// Visited holds the parameters that are being examined.
func (l *linter) isMessage(e ast.Expr, visited map[types.Object]bool) bool {
	id, _ := ast.Unparen(e).(*ast.Ident)
	v, ok := l.info.Uses[id].(*types.Var)
	if !ok || v.Kind() != types.ParamVar {
		return false
	}
	if visited[v] {
		return true
	}
	visited[v] = true
	f, index := l.functionOf(v)
	if f == nil || slices.ContainsFunc(l.usesOf(v, l.syntax.Root()), mayReplace) {
		return false
	}
	parameters, calls := f.Signature().Params(), l.usesOf(f, l.syntax.Root())
	receives := f.Name() == "Receive" && f.Signature().Recv() != nil && parameters.Len() == 3 && index == 2 && isEnv(parameters.At(0).Type())
	return (receives || len(calls) > 0) && !slices.ContainsFunc(calls, func(use inspector.Cursor) bool {
		if _, ok := use.Parent().Node().(*ast.SelectorExpr); ok {
			use = use.Parent()
		}
		call, ok := use.Parent().Node().(*ast.CallExpr)
		if !ok || call.Fun != use.Node() || len(call.Args) != parameters.Len() {
			return true
		}
		t := l.info.TypeOf(call.Args[index])
		return isPointer(t) || types.IsInterface(t) && !l.isMessage(call.Args[index], visited)
	})
}

// functionOf returns the declared function that has a parameter, and the parameter's index.
// It returns nil for a parameter of a function literal.
func (l *linter) functionOf(parameter *types.Var) (*types.Func, int) {
	for d := range inspector.All[*ast.FuncDecl](l.syntax) {
		if f, ok := l.info.Defs[d.Name].(*types.Func); ok {
			if i := slices.Index(slices.Collect(f.Signature().Params().Variables()), parameter); i >= 0 {
				return f, i
			}
		}
	}
	return nil, 0
}

// mayReplace reports whether a use of a variable assigns to it or takes its address.
func mayReplace(use inspector.Cursor) bool {
	_, addressed := outside(use).Node().(*ast.UnaryExpr)
	return addressed || isAssigned(use)
}
