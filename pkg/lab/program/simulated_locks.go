package program

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"maps"
	"slices"
	"strings"
)

// lockWalk follows the handlers of processes through the functions that they
// call, and knows which locks are held for certain. So it finds those that stop
// a process for ever: locked twice, or still locked when the handler returns.
type lockWalk struct {
	*simulation
	held  map[string]held
	freed []string // every lock that was unlocked so far
	// names say what the receivers and parameters of running functions stand for.
	names    map[types.Object]string
	running  map[*ast.FuncDecl]bool
	exits    []map[string]held // the locks at each return of the running function
	deferred []*ast.CallExpr   // by that function
	calls    int
}

type held struct {
	at      token.Pos
	shown   string // the lock as the code writes it
	reading bool
}

// mostCalls bounds the walk where functions call many others.
const mostCalls = 10_000

func (s *simulation) warnOfLocks(handlers []*ast.FuncDecl) {
	for _, h := range handlers {
		if h.Body == nil {
			continue
		}
		w := &lockWalk{simulation: s, held: map[string]held{}, names: map[types.Object]string{}, running: map[*ast.FuncDecl]bool{h: true}}
		for _, name := range h.Recv.List[0].Names {
			w.names[s.info.Defs[name]] = "process"
		}
		for _, exit := range w.run(h.Body) {
			for name, lock := range exit {
				if !strings.HasPrefix(name, local) {
					s.warn(lock.at, "`%s` can still be locked when `%s` returns, and would then block the process for ever: leave it out, since a simulated process handles one event at a time.", lock.shown, h.Name.Name)
				}
			}
		}
	}
}

// run goes through a function's body and returns the locks held at each return.
func (w *lockWalk) run(body *ast.BlockStmt) []map[string]held {
	exits, deferred := w.exits, w.deferred
	w.exits, w.deferred = nil, nil
	if !w.list(body.List) {
		w.exits = append(w.exits, w.held)
	}
	mine := w.exits
	for i := range mine {
		w.held = maps.Clone(mine[i])
		for _, call := range slices.Backward(w.deferred) {
			w.call(call)
		}
		mine[i] = w.held
	}
	w.held = map[string]held{}
	for i, exit := range mine {
		if i == 0 {
			w.held = maps.Clone(exit)
		}
		w.keepCommon(exit)
	}
	w.exits, w.deferred = exits, deferred
	return mine
}

func (w *lockWalk) keepCommon(other map[string]held) {
	maps.DeleteFunc(w.held, func(name string, _ held) bool { _, ok := other[name]; return !ok })
}

// list says whether the statements end by leaving the function or the loop.
func (w *lockWalk) list(list []ast.Stmt) (ends bool) {
	return slices.ContainsFunc(list, w.statement)
}

func (w *lockWalk) statement(n ast.Stmt) (ends bool) {
	switch n := n.(type) {
	case nil:
	case *ast.BlockStmt:
		return w.list(n.List)
	case *ast.LabeledStmt:
		return w.statement(n.Stmt)
	case *ast.IfStmt:
		return w.either(n)
	case *ast.ReturnStmt:
		w.expression(n)
		w.exits = append(w.exits, maps.Clone(w.held))
		return true
	case *ast.BranchStmt:
		return n.Tok != token.FALLTHROUGH
	case *ast.DeferStmt:
		w.deferred = append(w.deferred, n.Call)
	case *ast.GoStmt: // another goroutine's locks are not this one's
	case *ast.ForStmt:
		w.statement(n.Init)
		w.perhaps(n.Cond, n.Body.List, n.Post)
	case *ast.RangeStmt:
		w.expression(n.X)
		w.perhaps(nil, n.Body.List, nil)
	case *ast.SwitchStmt:
		w.statement(n.Init)
		w.clauses(n.Body)
	case *ast.TypeSwitchStmt:
		w.statement(n.Init)
		w.clauses(n.Body)
	case *ast.SelectStmt:
		w.clauses(n.Body)
	default:
		w.expression(n)
		w.forget(n)
		return isPanic(n)
	}
	return false
}

func isPanic(n ast.Stmt) bool {
	e, ok := n.(*ast.ExprStmt)
	if !ok {
		return false
	}
	call, ok := e.X.(*ast.CallExpr)
	return ok && types.ExprString(call.Fun) == "panic"
}

func (w *lockWalk) either(n *ast.IfStmt) (ends bool) {
	w.statement(n.Init)
	w.expression(n.Cond)
	before := maps.Clone(w.held)
	thenEnds := w.list(n.Body.List)
	then := w.held
	w.held = before
	switch elseEnds := w.statement(n.Else); {
	case thenEnds:
		return elseEnds
	case elseEnds:
		w.held = then
	default:
		w.keepCommon(then)
	}
	return false
}

func (w *lockWalk) clauses(body *ast.BlockStmt) {
	for _, n := range body.List {
		switch n := n.(type) {
		case *ast.CaseClause:
			w.perhaps(nil, n.Body, nil)
		case *ast.CommClause:
			w.perhaps(nil, n.Body, nil)
		}
	}
}

// perhaps goes through what may run or not. What it locks is not held for
// certain afterwards, nor is what it unlocks.
func (w *lockWalk) perhaps(condition ast.Expr, list []ast.Stmt, post ast.Stmt) {
	w.expression(condition)
	before, freed := maps.Clone(w.held), len(w.freed)
	if !w.list(list) {
		w.statement(post)
	}
	w.held = before
	for _, name := range w.freed[freed:] {
		delete(w.held, name)
	}
}

// forget drops the locks of a variable that now stands for something else.
func (w *lockWalk) forget(n ast.Stmt) {
	assign, ok := n.(*ast.AssignStmt)
	if !ok {
		return
	}
	for _, target := range assign.Lhs {
		if name := w.name(target); name != "" {
			maps.DeleteFunc(w.held, func(lock string, _ held) bool { return strings.HasPrefix(lock+".", name+".") })
		}
	}
}

func (w *lockWalk) expression(n ast.Node) {
	if n == nil {
		return
	}
	ast.Inspect(n, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncLit:
			return false
		case *ast.CallExpr:
			w.call(n)
			return false
		}
		return true
	})
}

func (w *lockWalk) call(n *ast.CallExpr) {
	for _, argument := range n.Args {
		w.expression(argument)
	}
	selector, _ := n.Fun.(*ast.SelectorExpr)
	if selector != nil {
		w.expression(selector.X)
	}
	if w.calls++; w.calls > mostCalls {
		return
	}
	if literal, ok := n.Fun.(*ast.FuncLit); ok {
		w.run(literal.Body)
	} else if of, method := w.synchronises(n); of != "" {
		w.synchronise(n, selector.X, method)
	} else if f := w.callee(n); f != nil && !w.running[f] {
		w.running[f] = true
		w.bind(f, selector, n.Args)
		w.run(f.Body)
		delete(w.running, f)
	}
}

// bind gives the receiver and the parameters the names of what is handed over.
func (w *lockWalk) bind(f *ast.FuncDecl, selector *ast.SelectorExpr, arguments []ast.Expr) {
	if f.Recv != nil && selector != nil {
		for _, name := range f.Recv.List[0].Names {
			w.names[w.info.Defs[name]] = w.name(selector.X)
		}
	}
	i := 0
	for _, field := range f.Type.Params.List {
		for _, name := range field.Names {
			if w.names[w.info.Defs[name]] = ""; i < len(arguments) {
				w.names[w.info.Defs[name]] = w.name(arguments[i])
			}
			i++
		}
	}
}

func (w *lockWalk) synchronise(n *ast.CallExpr, lock ast.Expr, method string) {
	name, shown := w.name(lock), types.ExprString(lock)
	if name == "" {
		return
	}
	old, isHeld := w.held[name]
	switch method {
	case "Lock", "RLock", "Do":
		reading := method == "RLock"
		if isHeld && !(reading && old.reading) {
			if method == "Do" {
				w.warn(n.Pos(), "`%s` waits for ever, because it is called within itself: call the function directly.", types.ExprString(n.Fun))
			} else {
				w.warn(n.Pos(), "`%s` waits for ever, because `%s` is locked already: leave the lock out, since a simulated process handles one event at a time.", types.ExprString(n.Fun), shown)
			}
			delete(w.held, name) // one warning is enough
			return
		}
		w.held[name] = held{n.Pos(), shown, reading}
		if method == "Do" && len(n.Args) == 1 {
			w.call(&ast.CallExpr{Fun: n.Args[0]})
			delete(w.held, name)
		}
	case "Unlock", "RUnlock":
		delete(w.held, name)
		w.freed = append(w.freed, name)
	}
}

// local begins the names of what does not outlive a function.
const local = "local "

// name is the same for expressions that certainly mean the same variable; it is
// empty where that is not known.
func (w *lockWalk) name(e ast.Expr) string {
	switch e := e.(type) {
	case *ast.Ident:
		o := w.info.ObjectOf(e)
		if name, ok := w.names[o]; ok || o == nil {
			return name
		}
		if w.declared[o] != nil {
			return "package " + o.Name()
		}
		return fmt.Sprint(local, o.Pos())
	case *ast.SelectorExpr:
		if name := w.name(e.X); name != "" {
			return name + "." + e.Sel.Name
		}
	case *ast.ParenExpr:
		return w.name(e.X)
	case *ast.StarExpr:
		return w.name(e.X)
	case *ast.UnaryExpr:
		if e.Op == token.AND {
			return w.name(e.X)
		}
	}
	return ""
}
