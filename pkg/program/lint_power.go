package program

import (
	"fmt"
	"go/ast"
	"go/token"
)

// powers warns about ^ where it looks like a power: after 2 or 10, before 2, or between two
// decimal numbers. A number in another base shows that the author means its bits.
func (l *linter) powers() {
	for c := range l.syntax.Root().Preorder((*ast.BinaryExpr)(nil)) {
		e := c.Node().(*ast.BinaryExpr)
		if e.Op != token.XOR {
			continue
		}
		// Go reads 3*2^n as (3*2)^n, but its author means the operands next to the ^.
		base, exponent := e.X, e.Y
		for b := arithmetic(base); b != nil; b = arithmetic(base) {
			base = b.Y
		}
		for b := arithmetic(exponent); b != nil; b = arithmetic(exponent) {
			exponent = b.X
		}
		x, y := l.source(base), l.source(exponent)
		var fix string
		switch {
		case isLiteral(base) && !isDecimal(x), isLiteral(exponent) && !isDecimal(y):
			continue
		case x == "2":
			fix = "1<<" + y
		case y == "2":
			fix = x + "*" + x
		case x == "10", isDecimal(x) && isDecimal(y):
			fix = fmt.Sprintf("math.Pow(%s, %s)", x, y)
			if !isDecimal(y) {
				fix = fmt.Sprintf("math.Pow(%s, float64(%s))", x, l.source(ast.Unparen(exponent)))
			}
		default:
			continue
		}
		if base != e.X || exponent != e.Y {
			fix = "(" + fix + ")"
		}
		l.warn(e.OpPos, "`%s ^ %s` is an exclusive or, not a power: write `%s`. If you mean the bits, write the number in binary or hexadecimal.", x, y, fix)
	}
}

// arithmetic returns an expression if it is a sum, difference, product or quotient, and otherwise nil.
func arithmetic(e ast.Expr) *ast.BinaryExpr {
	b, ok := e.(*ast.BinaryExpr)
	if ok && (b.Op == token.ADD || b.Op == token.SUB || b.Op == token.MUL || b.Op == token.QUO) {
		return b
	}
	return nil
}

func isLiteral(e ast.Expr) bool {
	_, ok := e.(*ast.BasicLit)
	return ok
}

// isDecimal reports whether the text of an operand is a positive decimal number.
func isDecimal(operand string) bool { return '1' <= operand[0] && operand[0] <= '9' }
