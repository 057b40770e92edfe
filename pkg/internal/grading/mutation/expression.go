package mutation

import (
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"
	"slices"
	"strings"

	"golang.org/x/tools/go/ast/edge"
	"golang.org/x/tools/go/ast/inspector"
)

// expression turns conditions, and moves numbers, fields and values.
func (r *Program) expression(f *ast.FuncDecl, c inspector.Cursor) {
	e, ok := c.Node().(ast.Expr)
	if !ok || !r.isValue(c) {
		return
	}
	value := r.Info.Types[e].Value
	if isBool(r.Info.TypeOf(e)) {
		r.condition(c, e, value)
	}
	switch n := e.(type) {
	case *ast.BasicLit:
		if r.Slips && n.Kind == token.STRING {
			r.add(n, `"misspelt"`)
		}
	case *ast.BinaryExpr:
		r.binary(n)
	case *ast.CallExpr:
		if name, ok := n.Fun.(*ast.Ident); ok && (name.Name == "min" || name.Name == "max") && len(n.Args) == 2 && !isNamed(r.Info.TypeOf(n), "time", "Duration") {
			r.without(n.Args[1], n, r.Text(n.Args[0]))
			r.without(n.Args[0], n, r.Text(n.Args[1]))
		}
	case *ast.SelectorExpr:
		if value == nil {
			r.add(n, slices.DeleteFunc(r.others(f, n), func(text string) bool { return text == r.opposite(c) })...)
		}
	}
	if value != nil && r.counts(r.Info.TypeOf(e)) && !scales(c) {
		switch n := e.(type) {
		case *ast.BasicLit:
			if i, exact := constant.Int64Val(value); exact {
				r.move(c, constant.MakeInt64(i+1).String(), constant.MakeInt64(i-1).String())
			}
		case *ast.Ident, *ast.SelectorExpr:
			r.move(c, "("+r.Text(n)+"+1)", "("+r.Text(n)+"-1)")
		}
	}
	if c.ParentEdgeKind() == edge.KeyValueExpr_Value && c.Parent().ParentEdgeKind() == edge.CompositeLit_Elts {
		r.field(c, e, value)
	}
}

// move notes that texts may stand for a constant number. The change spans all the
// constant arithmetic around it: in 2*N+1-id only 2*N+1 has the type of id, and a
// switch around the untyped 1 would make it an int.
func (r *Program) move(c inspector.Cursor, with ...string) {
	whole := c.Node()
	for outer := range c.Enclosing() {
		e, _ := outer.Node().(ast.Expr)
		if t := r.Info.Types[e]; t.Value == nil || isBool(t.Type) {
			break
		}
		whole = e
	}
	part, all := r.Span(c.Node()), r.Span(whole)
	for _, text := range with {
		r.add(whole, r.Source[all.Start:part.Start]+text+r.Source[part.End:all.End])
	}
}

// isValue says whether an expression is computed, not written to, called, or a
// part of a name.
func (r *Program) isValue(c inspector.Cursor) bool {
	switch c.ParentEdgeKind() {
	case edge.AssignStmt_Lhs, edge.IncDecStmt_X, edge.SelectorExpr_Sel, edge.KeyValueExpr_Key, edge.CallExpr_Fun, edge.RangeStmt_Key, edge.RangeStmt_Value,
		edge.BranchStmt_Label, edge.LabeledStmt_Label, edge.ExprStmt_X, edge.TypeAssertExpr_Type, edge.ValueSpec_Names, edge.Field_Names:
		return false
	case edge.UnaryExpr_X:
		if c.Parent().Node().(*ast.UnaryExpr).Op == token.AND {
			return false
		}
	}
	return r.Info.Types[c.Node().(ast.Expr)].IsValue()
}

// scales says whether an expression is a factor, a divisor or the like, which is
// hardly ever wrong by one.
func scales(c inspector.Cursor) bool {
	b, ok := c.Parent().Node().(*ast.BinaryExpr)
	return ok && (b.Op.Precedence() == token.MUL.Precedence())
}

func isBool(t types.Type) bool {
	b, ok := t.Underlying().(*types.Basic)
	return ok && b.Info()&types.IsBoolean != 0
}

// counts says whether numbers of this type are counted, unlike processes and times.
func (r *Program) counts(t types.Type) bool {
	b, ok := t.Underlying().(*types.Basic)
	return ok && b.Info()&types.IsInteger != 0 && !isNamed(t, "time", "Duration") && !isNamed(t, simPackage, "ID")
}

const simPackage = "github.com/faultline-go/faultline/pkg/sim"

func isNamed(t types.Type, path, name string) bool {
	n, ok := types.Unalias(t).(*types.Named)
	return ok && n.Obj().Pkg() != nil && n.Obj().Pkg().Path() == path && n.Obj().Name() == name
}

// condition takes what is decided for true, and for false.
func (r *Program) condition(c inspector.Cursor, e ast.Expr, value constant.Value) {
	switch c.ParentEdgeKind() {
	case edge.BinaryExpr_X, edge.BinaryExpr_Y, edge.ParenExpr_X, edge.UnaryExpr_X: // a part of a condition
	case edge.ForStmt_Cond:
		r.without(c.Parent().Node(), e, "false")
	case edge.IfStmt_Cond:
		s := c.Parent().Node().(*ast.IfStmt)
		if !asserts(s.Init) {
			r.add(e, "true")
		}
		if s.Else == nil {
			r.without(s, e, "false")
		} else {
			r.add(e, "false")
		}
	default:
		switch {
		case value == nil:
			r.add(e, "true", "false")
		case constant.BoolVal(value):
			r.add(e, "false")
		default:
			r.add(e, "true")
		}
	}
}

// asserts says whether a statement asks for a value's type. Most processes get
// messages of one type only, and need not ask.
func asserts(s ast.Stmt) bool {
	a, ok := s.(*ast.AssignStmt)
	if !ok {
		return false
	}
	_, ok = a.Rhs[0].(*ast.TypeAssertExpr)
	return ok
}

// binary drops one side of a condition, and lets a comparison hold for more or for
// fewer: what is older or newer, and what is equal.
func (r *Program) binary(n *ast.BinaryExpr) {
	if isNamed(r.Info.TypeOf(n.X), "time", "Duration") {
		return // no task means a single nanosecond
	}
	ordered := r.counts(r.Info.TypeOf(n.X))
	if ordered && n.Op != token.EQL && n.Op != token.NEQ && (r.Info.Types[n.X].Value != nil || r.Info.Types[n.Y].Value != nil) {
		return // the number moves by one instead
	}
	other := func(operators ...token.Token) {
		for _, op := range operators {
			r.add(n, r.Text(n.X)+" "+op.String()+" "+r.Text(n.Y))
		}
	}
	switch n.Op {
	case token.LAND, token.LOR:
		r.without(n.Y, n, r.Text(n.X))
		if x, ok := n.X.(*ast.BinaryExpr); !ok || x.Op != n.Op {
			r.without(n.X, n, r.Text(n.Y))
		}
	case token.LSS:
		other(token.LEQ)
	case token.LEQ:
		other(token.LSS)
	case token.GTR:
		other(token.GEQ)
	case token.GEQ:
		other(token.GTR)
	case token.EQL:
		if ordered && !r.isZero(n.Y) {
			other(token.LEQ, token.GEQ)
		}
	case token.NEQ:
		if ordered && !r.isZero(n.Y) {
			other(token.LSS, token.GTR)
		}
	}
}

// isZero says whether an expression is 0, below which few things are.
func (r *Program) isZero(e ast.Expr) bool {
	value := r.Info.Types[e].Value
	return value != nil && constant.Sign(value) == 0
}

// others are the fields of the same name and type that others have whom the
// function knows: the own term instead of a message's.
func (r *Program) others(f *ast.FuncDecl, n *ast.SelectorExpr) (texts []string) {
	if _, ok := r.Info.TypeOf(n).Underlying().(*types.Basic); !ok || r.Info.Selections[n] == nil {
		return nil
	}
	lists := []*ast.FieldList{f.Type.Params}
	if f.Recv != nil {
		lists = append(lists, f.Recv)
	}
	for _, list := range lists {
		for _, field := range list.List {
			for _, name := range field.Names {
				if name.Name == "_" || name.Name == r.Text(n.X) {
					continue
				}
				found, _, _ := types.LookupFieldOrMethod(r.Info.TypeOf(field.Type), true, r.Package, r.like(field.Type, n.Sel.Name))
				if v, ok := found.(*types.Var); ok && types.Identical(v.Type(), r.Info.TypeOf(n)) {
					texts = append(texts, name.Name+"."+v.Name())
				}
			}
		}
	}
	return texts
}

// opposite is the other side of the comparison that an expression is in.
func (r *Program) opposite(c inspector.Cursor) string {
	switch b, _ := c.Parent().Node().(*ast.BinaryExpr); c.ParentEdgeKind() {
	case edge.BinaryExpr_X:
		return r.Text(b.Y)
	case edge.BinaryExpr_Y:
		return r.Text(b.X)
	}
	return ""
}

// like is how a type calls its field of that name: a message's N may be the own n.
func (r *Program) like(typ ast.Expr, name string) string {
	for _, spelling := range []string{name, strings.ToLower(name[:1]) + name[1:], strings.ToUpper(name[:1]) + name[1:]} {
		if found, _, _ := types.LookupFieldOrMethod(r.Info.TypeOf(typ), true, r.Package, spelling); found != nil {
			return spelling
		}
	}
	return name
}

// field leaves a field of a literal empty, or as it was.
func (r *Program) field(c inspector.Cursor, e ast.Expr, value constant.Value) {
	literal := c.Parent().Parent()
	if _, ok := r.Info.TypeOf(literal.Node().(ast.Expr)).Underlying().(*types.Struct); !ok {
		return
	}
	zero := ""
	switch t := r.Info.TypeOf(e).Underlying().(type) {
	case *types.Basic:
		switch {
		case t.Info()&types.IsNumeric != 0 && (value == nil || constant.Sign(value) != 0):
			zero = "0"
		case t.Info()&types.IsString != 0 && (value == nil || constant.StringVal(value) != ""):
			zero = `""`
		}
	case *types.Slice, *types.Map, *types.Pointer:
		zero = "nil"
	}
	if zero != "" {
		r.add(e, zero)
	}
	if literal.ParentEdgeKind() == edge.AssignStmt_Rhs {
		if s := literal.Parent().Node().(*ast.AssignStmt); s.Tok == token.ASSIGN && len(s.Lhs) == 1 {
			key := c.Parent().Node().(*ast.KeyValueExpr).Key
			r.addFor(e, key, r.Text(s.Lhs[0])+"."+r.Text(key))
		}
	}
}
