package program

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"math"
	"strconv"
	"strings"

	"golang.org/x/tools/go/ast/inspector"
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
		if sign, ok := base.(*ast.UnaryExpr); ok && sign.Op == token.SUB {
			base = sign.X
		}
		x, y := l.source(base), l.source(exponent)
		meansBits := isLiteral(base) && !isDecimal(x) || isLiteral(exponent) && !isDecimal(y)
		meansPower := x == "2" || y == "2" || x == "10" || isDecimal(x) && isDecimal(y)
		if meansBits || !meansPower {
			continue
		}
		fix := "multiply, or use `math.Pow` with `float64` numbers"
		if code := l.power(c, base, exponent); code != "" && (base != e.X || exponent != e.Y) {
			fix = "write `" + asOperand(code) + "`"
		} else if code != "" {
			fix = "write `" + code + "`"
		}
		l.warn(e.OpPos, "`%s ^ %s` is an exclusive or, not a power: %s. If you mean the bits, write the number in binary or hexadecimal.", x, y, fix)
	}
}

// power returns code for a power that has the type of the exclusive or at a cursor, or "".
func (l *linter) power(c inspector.Cursor, base, exponent ast.Expr) string {
	x, y := l.source(base), l.source(exponent)
	result := l.info.Types[c.Node().(ast.Expr)]
	switch {
	case !isWhole(anOperand, x) || !isWhole(anOperand, y) || strings.HasPrefix(y, "(-"):
		return ""
	case x == "2" && result.Value == nil && l.isConvertedToFloat(c): // there, the 1 would be a float, which cannot be shifted
		return l.typeName(result.Type) + "(1<<" + y + ")"
	case x == "2":
		return "1<<" + y
	case y == "2" && !hasEffects(base):
		return x + "*" + x
	case isDecimal(x) && isDecimal(y):
		a, _ := strconv.ParseFloat(x, 64) // the parser has accepted both
		b, _ := strconv.ParseFloat(y, 64)
		if value := math.Pow(a, b); value < 1<<53 {
			return fmt.Sprint(int64(value))
		}
	case x == "10" && result.Value == nil:
		return fmt.Sprintf("%s(math.Pow(10, float64(%s)))", l.typeName(result.Type), l.source(ast.Unparen(exponent)))
	}
	return ""
}

// isConvertedToFloat reports whether the innermost call around a cursor returns a floating-point number.
func (l *linter) isConvertedToFloat(c inspector.Cursor) bool {
	for call := range c.Enclosing((*ast.CallExpr)(nil)) {
		return isBasic(l.info.TypeOf(call.Node().(ast.Expr)), types.IsFloat)
	}
	return false
}

// arithmetic returns an expression if it is a sum, difference, product, quotient or remainder, and otherwise nil.
func arithmetic(e ast.Expr) *ast.BinaryExpr {
	b, ok := e.(*ast.BinaryExpr)
	if ok && (b.Op == token.ADD || b.Op == token.SUB || b.Op == token.MUL || b.Op == token.QUO || b.Op == token.REM) {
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
