package program

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"

	"golang.org/x/tools/go/ast/inspector"
)

// method is a method of the notebook whose receiver has a name.
type method struct {
	*ast.FuncDecl
	receiver types.Object
	uses     []inspector.Cursor // of the receiver
}

// change is a place where code changes the memory of a variable itself, as
// opposed to a map, a slice or a pointer's target that the variable refers to.
type change struct {
	target  inspector.Cursor // the expression that is changed, such as c.count
	updates bool             // the new value depends on the old one, as in c.count++
}

// methods returns the methods of the notebook whose receivers have names.
func (l *linter) methods() map[types.Object]*method {
	methods := map[types.Object]*method{}
	for c := range l.syntax.Root().Preorder((*ast.FuncDecl)(nil)) {
		d := c.Node().(*ast.FuncDecl)
		if d.Recv.NumFields() == 0 || len(d.Recv.List[0].Names) == 0 || l.info.Defs[d.Name] == nil {
			continue
		}
		if receiver := l.info.Defs[d.Recv.List[0].Names[0]]; receiver != nil {
			methods[l.info.Defs[d.Name]] = &method{d, receiver, l.usesOf(receiver, c)}
		}
	}
	return methods
}

// receivers warns about methods whose changes are lost because the receiver is a copy.
func (l *linter) receivers() {
	l.lostChanges(func(at token.Pos) int { return l.files.Position(at).Line }, l.warn)
}

// lostChanges reports each such method. It needs only the syntax and the types of the notebook's own declarations.
func (l *linter) lostChanges(lineOf func(token.Pos) int, warn func(token.Pos, string, ...any)) {
	methods := l.methods()
	for _, m := range methods {
		if isPointer(m.receiver.Type()) || l.returnsReceiver(m) {
			continue
		}
		for _, c := range l.changes(m.uses, methods, map[*method]bool{}) {
			if l.isLost(m, c) {
				warn(m.Pos(), "`%s` gets a copy of the `%s`, so its change to `%s` in line %d is lost: write `func (%s *%s) %[1]s`.",
					m.Name.Name, receiverOf(m.FuncDecl), textOf(c.target.Node()), lineOf(c.target.Node().Pos()),
					m.receiver.Name(), textOf(m.Recv.List[0].Type))
				break
			}
		}
	}
}

func textOf(expression ast.Node) string { return types.ExprString(expression.(ast.Expr)) }

func isPointer(t types.Type) bool { return pointee(t) != t }

// changes returns those uses of a variable that change it, directly or by
// calling a method. Changing records whether the methods examined so far change their receivers.
func (l *linter) changes(uses []inspector.Cursor, methods map[types.Object]*method, changing map[*method]bool) []change {
	var list []change
	for _, use := range uses {
		target := l.widen(use)
		if target != use && isPointer(l.info.TypeOf(target.Node().(ast.Expr))) && !isAssigned(target) {
			continue
		}
		switch parent := outside(target).Node().(type) {
		case *ast.IncDecStmt:
			list = append(list, change{target, true})
		case *ast.AssignStmt:
			if isAssigned(target) {
				list = append(list, change{target, parent.Tok != token.ASSIGN || l.appendsTo(parent, target.Node())})
			}
		case *ast.UnaryExpr:
			if call, ok := outside(outside(target)).Node().(*ast.CallExpr); ok && parent.Op == token.AND && fillsArgument(call) {
				list = append(list, change{target, false})
			}
		case *ast.SelectorExpr:
			f, ok := l.info.Uses[parent.Sel].(*types.Func)
			if !ok || l.throughPointer(parent) {
				continue
			}
			called := methods[f.Origin()]
			if called == nil || !isPointer(called.receiver.Type()) {
				continue
			}
			if _, known := changing[called]; !known {
				changing[called] = false // a recursive call adds nothing
				changing[called] = len(l.changes(called.uses, methods, changing)) > 0
			}
			if changing[called] {
				list = append(list, change{target, true})
			}
		}
	}
	return list
}

// widen extends a use of a variable to the field or array element that is
// selected from it, as long as that is stored inside the variable.
func (l *linter) widen(use inspector.Cursor) inspector.Cursor {
	for c := use; ; c = c.Parent() {
		e := c.Node().(ast.Expr)
		if c != use && isPointer(l.info.TypeOf(e)) {
			return c
		}
		switch parent := c.Parent().Node().(type) {
		case *ast.ParenExpr, *ast.StarExpr:
		case *ast.SelectorExpr:
			if s := l.info.Selections[parent]; s == nil || s.Kind() != types.FieldVal || l.throughPointer(parent) {
				return c
			}
		case *ast.IndexExpr:
			if _, isArray := l.underlying(e).(*types.Array); !isArray || parent.X != e {
				return c
			}
		default:
			return c
		}
	}
}

// throughPointer reports whether a selector reaches its field or method through
// an embedded pointer.
func (l *linter) throughPointer(e *ast.SelectorExpr) bool {
	s := l.info.Selections[e]
	if s == nil {
		return false
	}
	t := pointee(s.Recv())
	for _, i := range s.Index()[:len(s.Index())-1] {
		fields, ok := t.Underlying().(*types.Struct)
		if !ok {
			return true
		}
		if t = fields.Field(i).Type(); isPointer(t) {
			return true
		}
	}
	return false
}

// isAssigned reports whether an expression is on the left of an assignment.
func isAssigned(c inspector.Cursor) bool {
	assignment, ok := c.Parent().Node().(*ast.AssignStmt)
	return ok && slices.Contains(assignment.Lhs, c.Node().(ast.Expr))
}

// appendsTo reports whether an assignment has the form x = append(x, …).
func (l *linter) appendsTo(assignment *ast.AssignStmt, x ast.Node) bool {
	call, ok := assignment.Rhs[0].(*ast.CallExpr)
	return ok && textOf(call.Fun) == "append" && len(call.Args) > 0 && textOf(call.Args[0]) == textOf(x)
}

// fillsArgument reports whether a call stores its result through a pointer, as
// Get and At of a simulated disk do.
func fillsArgument(call *ast.CallExpr) bool {
	e, ok := call.Fun.(*ast.SelectorExpr)
	return ok && slices.Contains([]string{"Get", "At", "Unmarshal", "Decode", "Scan", "Sscan"}, e.Sel.Name)
}

// returnsReceiver reports whether a method hands its changed copy to the caller.
func (l *linter) returnsReceiver(m *method) bool {
	for v := range l.info.Defs[m.Name].(*types.Func).Signature().Results().Variables() {
		if qualifiedName(pointee(v.Type())) == qualifiedName(m.receiver.Type()) {
			return true
		}
	}
	return slices.ContainsFunc(m.uses, func(use inspector.Cursor) bool {
		if _, ok := use.Parent().Node().(*ast.SelectorExpr); ok {
			return false
		}
		for range use.Enclosing((*ast.ReturnStmt)(nil)) {
			return true
		}
		return false
	})
}

// isLost tells a change that was meant to last from one that uses the copy as a
// local variable, for example to fill in a default value.
func (l *linter) isLost(m *method, c change) bool {
	for v := range l.info.Defs[m.Name].(*types.Func).Signature().Params().Variables() {
		if isEnv(v.Type()) { // a process keeps its state in its receiver
			return true
		}
	}
	if _, isStruct := m.receiver.Type().Underlying().(*types.Struct); isStruct && c.updates {
		return true
	}
	after := outside(c.target).Node().End() // where code that can see the change begins
	for loop := range c.target.Enclosing((*ast.ForStmt)(nil), (*ast.RangeStmt)(nil)) {
		after = loop.Node().Pos()
	}
	changed := textOf(c.target.Node()) + "."
	return !slices.ContainsFunc(m.uses, func(use inspector.Cursor) bool {
		read := l.widen(use)
		text := textOf(read.Node()) + "."
		n := min(len(text), len(changed))
		return use.Node().Pos() >= after && read != c.target && !isAssigned(read) && text[:n] == changed[:n]
	})
}
