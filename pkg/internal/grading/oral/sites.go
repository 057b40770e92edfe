package oral

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"

	"golang.org/x/tools/go/ast/edge"
	"golang.org/x/tools/go/ast/inspector"
	"golang.org/x/tools/go/types/typeutil"

	"github.com/faultline-go/faultline/pkg/internal/grading/mutation"
)

// A page must give everything that a handler gets from code which the page does not quote:
// the time, random numbers, the disk, hashes, signatures. This file finds the places where
// that happens, and wraps them in calls of the witness.

const simPath = "github.com/faultline-go/faultline/pkg/sim"

// evident are the packages whose functions a student can evaluate by hand.
var evident = []string{"slices", "maps", "cmp", "sort", "sync"}

// findSites fills in s.sites, marks the statements that are unclear, and returns the wraps.
func (s *source) findSites() (wraps []mutation.Wrap) {
	wrap := func(n ast.Node, before, after string) {
		wraps = append(wraps, mutation.Wrap{Span: s.Span(n), Before: before, After: after})
	}
	for c := range s.root.Preorder() {
		switch n := c.Node().(type) {
		case *ast.GoStmt, *ast.SelectStmt, *ast.DeferStmt:
			if d, ok := n.(*ast.DeferStmt); !ok || s.foreign(d.Call) != nil && s.foreign(d.Call).Pkg().Path() != "sync" {
				s.statementOf(c).unclear = true
			}
		case *ast.BinaryExpr:
			if n.Op == token.LSS || n.Op == token.LEQ || n.Op == token.GTR || n.Op == token.GEQ {
				s.statementOf(c).orders = s.statementOf(c).orders || isString(s.Info.TypeOf(n.X))
			}
		case *ast.RangeStmt:
			if _, ok := s.Info.TypeOf(n.X).Underlying().(*types.Map); ok {
				wrap(n.X, prefix+"Unordered(", ")")
			}
		case *ast.SelectorExpr:
			// The witness does not see the results of a function that is passed as a value.
			if f, ok := s.Info.Uses[n.Sel].(*types.Func); ok && f.Pkg() != nil && f.Pkg() != s.Package && f.Name() != "Equal" &&
				!slices.Contains(evident, f.Pkg().Path()) && c.ParentEdgeKind() != edge.CallExpr_Fun && c.ParentEdgeKind() != edge.IndexExpr_X {
				s.statementOf(c).unclear = true
			}
			if v, ok := s.Info.Uses[n.Sel].(*types.Var); ok && !v.IsField() && s.matters(c) { // a variable of another package
				if kind := c.ParentEdgeKind(); kind == edge.AssignStmt_Lhs || kind == edge.UnaryExpr_X || kind == edge.IncDecStmt_X {
					s.statementOf(c).unclear = true
				} else {
					wrap(n, fmt.Sprintf("%sSaw(%d, ", prefix, s.site(n)), ")")
				}
			}
		case *ast.CallExpr:
			s.call(c, n, wrap)
		}
	}
	return wraps
}

func (s *source) site(n ast.Node) int {
	s.sites = append(s.sites, strings.Join(strings.Fields(s.Text(n)), " "))
	return len(s.sites) - 1
}

func isString(t types.Type) bool {
	b, ok := t.Underlying().(*types.Basic)
	return ok && b.Info()&types.IsString != 0
}

// foreign returns the function of another package that a call calls, or nil.
func (s *source) foreign(call *ast.CallExpr) *types.Func {
	if f, ok := typeutil.Callee(s.Info, call).(*types.Func); ok && f.Pkg() != nil && f.Pkg() != s.Package {
		return f
	}
	return nil
}

// call wraps a call of another package's function, if a page has to give its result.
func (s *source) call(c inspector.Cursor, call *ast.CallExpr, wrap func(n ast.Node, before, after string)) {
	f, at := s.foreign(call), s.statementOf(c)
	if f == nil {
		return
	}
	path, name, results := f.Pkg().Path(), f.Name(), f.Signature().Results().Len()
	switch {
	case path == "maps" && (name == "Keys" || name == "Values" || name == "All"):
		if outer, ok := c.Parent().Node().(*ast.CallExpr); !ok || s.Text(outer.Fun) != "slices.Sorted" {
			wrap(call.Args[0], prefix+"Unordered(", ")")
		}
	case slices.Contains(evident, path):
		at.orders = at.orders || path == "sort" || path == "cmp" || strings.HasPrefix(name, "Sort") || strings.HasPrefix(name, "Min") || strings.HasPrefix(name, "Max")
	case path == simPath && (name == "Send" || name == "Broadcast" || name == "Output"):
		at.sends = true
	case path == simPath && slices.Contains([]string{"ID", "Peers", "Disk", "Rand"}, name), isUnasked(f):
	case path == simPath && (name == "Get" || name == "At") && results == 1:
		if into, ok := call.Args[len(call.Args)-1].(*ast.UnaryExpr); ok && !strings.ContainsAny(s.Text(into), "({\n") {
			wrap(call, fmt.Sprintf("%sSawRead(%d, ", prefix, s.site(call)), ", "+s.Text(into)+")")
		} else {
			at.unclear = true
		}
	case results == 0 || results > 2 || c.ParentEdgeKind() == edge.ExprStmt_X || slices.ContainsFunc(call.Args, s.isPointer) || changesReceiver(f):
		at.unclear = true // it is called for an effect that the page does not describe
	case s.Info.Types[call].Value != nil || !s.matters(c) || c.ParentEdgeKind() == edge.DeferStmt_Call || c.ParentEdgeKind() == edge.GoStmt_Call:
	case results == 1:
		wrap(call, fmt.Sprintf("%sSaw(%d, ", prefix, s.site(call)), ")")
	default:
		wrap(call, prefix+"SawTwo(", fmt.Sprintf(")(%d)", s.site(call)))
	}
}

func (s *source) isPointer(e ast.Expr) bool {
	_, ok := s.Info.TypeOf(e).(*types.Pointer)
	return ok && s.Info.TypeOf(e).String() != "*"+simPath+".Rand"
}

// changesReceiver reports whether a method may change a value that a question could ask for.
func changesReceiver(f *types.Func) bool {
	if f.Signature().Recv() == nil || f.Pkg().Path() == simPath {
		return false
	}
	_, pointer := f.Signature().Recv().Type().(*types.Pointer)
	return pointer
}

// isUnasked reports whether a function only has effects that no question asks about.
func isUnasked(f *types.Func) bool {
	switch f.Pkg().Path() {
	case simPath:
		return slices.Contains([]string{"SetTimer", "CancelTimer", "Status", "Note", "Busy", "Adjust", "Put", "Append", "Keep", "Sync"}, f.Name())
	case "fmt", "log":
		return strings.HasPrefix(f.Name(), "Print")
	}
	return false
}

// matters reports whether the value of an expression can change an answer other than through
// a call whose result is given. A needless value would reveal which branch was taken.
func (s *source) matters(c inspector.Cursor) bool {
	for outer := range c.Parent().Enclosing() {
		switch n := outer.Node().(type) {
		case *ast.CallExpr:
			if f := s.foreign(n); f != nil && isUnasked(f) {
				return false
			} else if f != nil && f.Signature().Results().Len() > 0 && !slices.Contains(evident, f.Pkg().Path()) {
				return false
			} else if f == nil && !s.Info.Types[n.Fun].IsType() {
				return true
			}
		case *ast.AssignStmt:
			id, ok := n.Lhs[0].(*ast.Ident)
			return !ok || len(n.Lhs) > 1 || s.Info.Defs[id] == nil || s.variableMatters(outer.Parent(), s.Info.Defs[id])
		case ast.Stmt:
			return true
		}
	}
	return true
}

func (s *source) variableMatters(scope inspector.Cursor, variable types.Object) bool {
	for c := range scope.Preorder((*ast.Ident)(nil)) {
		if s.Info.Uses[c.Node().(*ast.Ident)] == variable && s.matters(c) {
			return true
		}
	}
	return false
}
