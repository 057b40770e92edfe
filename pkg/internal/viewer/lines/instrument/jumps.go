package instrument

import (
	"go/ast"
	"go/token"
	"slices"
)

// repeatsHeader reports whether a loop runs code of its header after each iteration.
func repeatsHeader(loop *ast.ForStmt) bool { return loop.Cond != nil || loop.Post != nil }

// targetsIn returns the label of each goto in a declaration, and the loop of each continue
// that leads to code in the loop's header.
func targetsIn(d ast.Decl) map[*ast.BranchStmt]ast.Stmt {
	targets := map[*ast.BranchStmt]ast.Stmt{}
	ast.PreorderStack(d, nil, func(n ast.Node, around []ast.Node) bool {
		jump, ok := n.(*ast.BranchStmt)
		switch {
		case !ok:
		case jump.Tok == token.GOTO:
			if label := labelOf(jump, around); label != nil {
				targets[jump] = label
			}
		case jump.Tok == token.CONTINUE:
			if loop, ok := continued(jump, around).(*ast.ForStmt); ok && repeatsHeader(loop) {
				targets[jump] = loop
			}
		}
		return true
	})
	return targets
}

// labelOf finds a jump's label in the innermost function around it.
func labelOf(jump *ast.BranchStmt, around []ast.Node) (label *ast.LabeledStmt) {
	function := around[0]
	for _, n := range around {
		if _, ok := n.(*ast.FuncLit); ok {
			function = n
		}
	}
	ast.Inspect(function, func(n ast.Node) bool {
		if l, ok := n.(*ast.LabeledStmt); ok && jump.Label != nil && l.Label.Name == jump.Label.Name {
			label = l
		}
		_, literal := n.(*ast.FuncLit)
		return !literal || n == function
	})
	return label
}

// continued returns the loop that a continue statement belongs to, or nil.
func continued(jump *ast.BranchStmt, around []ast.Node) ast.Node {
	for _, n := range slices.Backward(around) {
		switch n := n.(type) {
		case *ast.ForStmt, *ast.RangeStmt:
			if jump.Label == nil {
				return n
			}
		case *ast.LabeledStmt:
			if jump.Label != nil && n.Label.Name == jump.Label.Name {
				return n.Stmt
			}
		}
	}
	return nil
}
