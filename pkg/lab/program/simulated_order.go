package program

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"
)

// mapOf is the map over which a loop over e goes; nil if it is none.
func (s *simulation) mapOf(e ast.Expr) ast.Expr {
	if _, ok := s.underlying(e).(*types.Map); ok {
		return e
	}
	if call, ok := e.(*ast.CallExpr); ok && len(call.Args) == 1 {
		if path, name := s.library(call.Fun); path == "maps" && slices.Contains([]string{"All", "Keys", "Values"}, name) {
			return call.Args[0]
		}
	}
	return nil
}

// sortedKeys returns the code that sorts a map's keys, or only a function's name if the keys have no order.
func (s *simulation) sortedKeys(m ast.Expr) string {
	if t, ok := s.underlying(m).(*types.Map); ok && t.Key().Underlying() != types.Typ[types.Invalid] && !isBasic(t.Key(), types.IsOrdered) {
		return "slices.SortedFunc"
	}
	return "slices.Sorted(maps.Keys(" + types.ExprString(m) + "))"
}

// mapLoop is a loop over a map, of which is asked whether its order shows.
type mapLoop struct {
	*simulation
	loop     *ast.RangeStmt
	function ast.Node
	// entry are the loop's variables and those that depend on them.
	entry map[types.Object]bool

	ordered bool // the order shows, whatever else the loop does
	acts    bool // it uses the Env
	keeps   bool // it changes what outlives the function, depending on the entry
	picks   bool // it changes a variable of the function, depending on the entry
	breaks  bool // it may end before it has seen all entries
	returns bool
}

// showsOrder says whether a process acts in the order of the loop, or in a way
// that depends on which entries came first.
func (s *simulation) showsOrder(loop *ast.RangeStmt, function ast.Node) bool {
	if f, ok := function.(*ast.FuncDecl); ok {
		function = f.Body
	}
	l := &mapLoop{simulation: s, loop: loop, function: function, entry: map[types.Object]bool{}}
	l.depends(loop.Key, loop.Value)
	l.statement(loop.Body, within{})
	return l.ordered || (l.breaks || l.returns) && (l.acts || l.keeps) || l.breaks && l.picks
}

// within is where in the loop a statement stands.
type within struct {
	once  bool // only one entry comes here, since its key is compared with a value
	inner bool // a break does not end the loop over the map
}

func (l *mapLoop) statement(n ast.Stmt, in within) {
	switch n := n.(type) {
	case nil:
	case *ast.BlockStmt:
		l.list(n.List, in)
	case *ast.LabeledStmt:
		l.statement(n.Stmt, in)
	case *ast.IfStmt:
		l.statement(n.Init, in)
		l.act(n.Cond, in)
		l.statement(n.Body, within{in.once || l.isOne(n.Cond, token.EQL, token.LAND), in.inner})
		l.statement(n.Else, in)
	case *ast.ForStmt:
		l.statement(n.Init, in)
		l.statement(n.Post, in)
		l.act(n.Cond, in)
		l.statement(n.Body, within{in.once, true})
	case *ast.RangeStmt:
		l.act(n.X, in)
		if l.mentions(n.X) {
			l.depends(n.Key, n.Value)
		}
		l.statement(n.Body, within{in.once, true})
	case *ast.SwitchStmt:
		l.statement(n.Init, in)
		l.act(n.Tag, in)
		l.statement(n.Body, within{in.once, true})
	case *ast.TypeSwitchStmt:
		l.statement(n.Init, in)
		l.statement(n.Assign, in)
		l.statement(n.Body, within{in.once, true})
	case *ast.SelectStmt:
		l.statement(n.Body, within{in.once, true})
	case *ast.CaseClause:
		l.list(n.Body, in)
	case *ast.CommClause:
		l.list(n.Body, in)
	case *ast.BranchStmt:
		if n.Tok == token.BREAK && !in.once && (!in.inner || n.Label != nil && !contains(l.loop, l.info.Uses[n.Label])) {
			l.breaks = true
		}
	default:
		l.simple(n, in)
	}
}

func (l *mapLoop) list(list []ast.Stmt, in within) {
	for _, n := range list {
		l.statement(n, in)
		if test, ok := n.(*ast.IfStmt); ok && len(test.Body.List) == 1 && l.isOne(test.Cond, token.NEQ, token.LOR) {
			if next, ok := test.Body.List[0].(*ast.BranchStmt); ok && next.Tok == token.CONTINUE {
				in.once = true
			}
		}
	}
}

// isOne says whether the condition compares the key with a value that is the
// same for all entries.
func (l *mapLoop) isOne(condition ast.Expr, compare, combine token.Token) bool {
	b, ok := condition.(*ast.BinaryExpr)
	switch {
	case !ok:
		return false
	case b.Op == combine:
		return l.isOne(b.X, compare, combine) || l.isOne(b.Y, compare, combine)
	}
	return b.Op == compare && (l.isKey(b.X) && !l.mentions(b.Y) || l.isKey(b.Y) && !l.mentions(b.X))
}

func (l *mapLoop) isKey(e ast.Expr) bool {
	id, ok := e.(*ast.Ident)
	key, named := l.loop.Key.(*ast.Ident)
	return ok && named && l.info.ObjectOf(id) != nil && l.info.ObjectOf(id) == l.info.ObjectOf(key)
}

// simple looks at a statement that has no others in it.
func (l *mapLoop) simple(n ast.Stmt, in within) {
	l.act(n, in)
	switch n := n.(type) {
	case *ast.ReturnStmt:
		if in.once {
			return
		}
		l.returns = true
		for _, result := range n.Results {
			l.ordered = l.ordered || l.mentions(result) && !l.isTruth(result)
		}
	case *ast.AssignStmt:
		if l.mentions(n) && !(len(n.Rhs) == 1 && l.isTruth(n.Rhs[0])) {
			for _, target := range n.Lhs {
				l.change(target)
			}
		}
	case *ast.ExprStmt:
		l.keeps = l.keeps || l.mentions(n)
	}
}

// isTruth says whether the value is true or false: a loop that ends as soon as it
// has found such an answer finds the same one in any order.
func (l *mapLoop) isTruth(e ast.Expr) bool {
	switch e := e.(type) {
	case *ast.BinaryExpr:
		return slices.Contains([]token.Token{token.EQL, token.NEQ, token.LSS, token.LEQ, token.GTR, token.GEQ, token.LAND, token.LOR}, e.Op)
	case *ast.UnaryExpr:
		return e.Op == token.NOT
	}
	b, ok := l.underlying(e).(*types.Basic)
	return ok && b.Info()&types.IsBoolean != 0
}

// change notes that a variable gets a value that depends on the entry.
func (l *mapLoop) change(target ast.Expr) {
	id := root(target)
	if id == nil || l.info.ObjectOf(id) == nil {
		return
	}
	o := l.info.ObjectOf(id)
	_, whole := target.(*ast.Ident)
	switch {
	case !whole && l.entry[o], !contains(l.function, o):
		l.keeps = true
	case !contains(l.loop, o):
		l.picks = true
	}
	l.entry[o] = l.entry[o] || whole || contains(l.function, o)
}

func (l *mapLoop) depends(variables ...ast.Expr) {
	for _, v := range variables {
		if id, ok := v.(*ast.Ident); ok && l.info.ObjectOf(id) != nil {
			l.entry[l.info.ObjectOf(id)] = true
		}
	}
}

// mentions says whether something depends on the entry.
func (l *mapLoop) mentions(n ast.Node) bool {
	found := false
	ast.Inspect(n, func(n ast.Node) bool {
		if id, ok := n.(*ast.Ident); ok && l.entry[l.info.ObjectOf(id)] {
			found = true
		}
		return !found
	})
	return found
}

func contains(n ast.Node, o types.Object) bool {
	return o != nil && n.Pos() <= o.Pos() && o.Pos() < n.End()
}

func (l *mapLoop) act(n ast.Node, in within) {
	if l.actsIn(n, map[ast.Node]bool{}) {
		l.acts = true
		l.ordered = l.ordered || !in.once
	}
}

// actsIn says whether the code uses an Env for more than to ask what is the same
// within the whole event. A function of another package that gets the Env does.
func (s *simulation) actsIn(n ast.Node, seen map[ast.Node]bool) (acts bool) {
	if n == nil || seen[n] {
		return false
	}
	seen[n] = true
	ast.Inspect(n, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.SelectorExpr:
			if t := s.info.TypeOf(n.X); t != nil && isEnv(t) {
				acts = acts || !slices.Contains([]string{"ID", "Peers", "Now", "Elapsed", "CancelTimer"}, n.Sel.Name)
				return false
			}
		case *ast.CallExpr:
			f := s.callee(n)
			if f == nil {
				break
			}
			acts = acts || s.actsIn(f.Body, seen) || s.actsIn(n.Fun, seen)
			for _, argument := range n.Args {
				if t := s.info.TypeOf(argument); t == nil || !isEnv(t) {
					acts = acts || s.actsIn(argument, seen)
				}
			}
			return false
		case *ast.Ident:
			if v, ok := s.info.Uses[n].(*types.Var); ok && isEnv(v.Type()) {
				acts = true
			}
		}
		return !acts
	})
	return acts
}

// callee is the notebook's function or method that is called; nil if it is none.
func (s *simulation) callee(call *ast.CallExpr) *ast.FuncDecl {
	name, _ := call.Fun.(*ast.Ident)
	if e, ok := call.Fun.(*ast.SelectorExpr); ok {
		name = e.Sel
	}
	if name == nil {
		return nil
	}
	if f, ok := s.info.Uses[name].(*types.Func); ok {
		if decl, ok := s.declared[f.Origin()].(*ast.FuncDecl); ok && decl.Body != nil {
			return decl
		}
	}
	return nil
}
