package program

import (
	"fmt"
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"
	"strings"
	"time"

	"golang.org/x/tools/go/ast/inspector"

	"github.com/faultline-go/faultline/pkg/internal/text/wording"
)

// durations warns about a number without a unit where a duration is expected.
func (l *linter) durations() {
	l.syntax.Root().Inspect(nil, func(c inspector.Cursor) bool {
		e, ok := c.Node().(ast.Expr)
		if !ok || l.info.Types[e].Value == nil || qualifiedName(l.info.TypeOf(e)) != durationType {
			return true
		}
		number := e
		if call, ok := e.(*ast.CallExpr); ok && l.isArgument(c) && len(call.Args) == 1 && l.info.Types[call.Fun].IsType() {
			number = call.Args[0] // f(time.Duration(200))
		}
		if !l.isUntyped(number) {
			return true
		}
		// From a millisecond upwards, the author has counted nanoseconds on purpose.
		n, _ := constant.Int64Val(constant.ToInt(l.info.Types[e].Value))
		if n > 0 && n < int64(time.Millisecond) && l.needsUnit(c, n) {
			l.warn(e.Pos(), "`%s` is a duration of %v here: give it a unit, as in `%s*time.Millisecond`.", l.source(e), wording.Count(int(n), "nanosecond"), l.factor(number))
		}
		return false
	})
}

// drifts warns about a number without a unit where a clock's drift is expected.
func (l *linter) drifts() {
	const rateType, ppm = "github.com/faultline-go/faultline/pkg/sim.Rate", 1000
	l.syntax.Root().Inspect(nil, func(c inspector.Cursor) bool {
		e, ok := c.Node().(ast.Expr)
		if !ok || l.info.Types[e].Value == nil || qualifiedName(l.info.TypeOf(e)) != rateType || !l.isUntyped(e) {
			return true
		}
		n, _ := constant.Int64Val(constant.ToInt(l.info.Types[e].Value))
		if size := max(n, -n); size > 0 && size <= ppm && l.needsUnit(c, size) {
			l.warn(e.Pos(), "`%s` is a drift of only %g ppm here: give it a unit, as in `%s*sim.PPM`.", l.source(e), float64(n)/ppm, l.factor(e))
		}
		return false
	})
}

// isUntyped reports whether a constant consists only of numbers without a type.
func (l *linter) isUntyped(e ast.Expr) bool {
	switch e := ast.Unparen(e).(type) {
	case *ast.BasicLit:
		return true
	case *ast.UnaryExpr:
		return l.isUntyped(e.X)
	case *ast.BinaryExpr:
		return l.isUntyped(e.X) && l.isUntyped(e.Y)
	case *ast.Ident:
		c, ok := l.info.Uses[e].(*types.Const)
		return ok && isBasic(c.Type(), types.IsUntyped)
	}
	return false
}

// isArgument reports whether an expression is passed to a function, as opposed to
// a conversion or a built-in such as max.
func (l *linter) isArgument(c inspector.Cursor) bool {
	call, ok := outside(c).Node().(*ast.CallExpr)
	return ok && l.info.Types[call.Fun].IsValue()
}

// needsUnit reports whether a number stands for a length of time in its context.
// A factor does not, and 1 usually means "the next instant" unless it is an argument.
func (l *linter) needsUnit(c inspector.Cursor, n int64) bool {
	switch parent := outside(c).Node().(type) {
	case *ast.BinaryExpr:
		return n > 1 && parent.Op.Precedence() < token.MUL.Precedence()
	case *ast.AssignStmt:
		return n > 1 && (parent.Tok == token.ASSIGN || parent.Tok == token.ADD_ASSIGN || parent.Tok == token.SUB_ASSIGN)
	case *ast.CallExpr:
		return l.isArgument(c) || n > 1 && !l.info.Types[parent.Fun].IsType()
	case *ast.CompositeLit:
		// []time.Duration{1, 2, 5} is a common way to list factors of a unit.
		_, isStruct := l.underlying(parent).(*types.Struct)
		return isStruct
	}
	return true
}

// factor returns an expression in a form that can be multiplied.
func (l *linter) factor(e ast.Expr) string {
	if b, ok := e.(*ast.BinaryExpr); ok && b.Op != token.MUL {
		return "(" + l.source(e) + ")"
	}
	return l.source(e)
}

// divisions warns about an integer division whose fraction was expected to be kept.
func (l *linter) divisions() {
	for c := range l.syntax.Root().Preorder((*ast.BinaryExpr)(nil)) {
		e := c.Node().(*ast.BinaryExpr)
		if e.Op != token.QUO {
			continue
		}
		x, y := l.info.Types[e.X], l.info.Types[e.Y]
		if !isBasic(x.Type, types.IsInteger) || !isBasic(y.Type, types.IsInteger) {
			continue
		}
		if y.Value == nil {
			// With a constant divisor, as in float64(i/3), the rounding is usually intended.
			if l.becomesFloat(c) && qualifiedName(y.Type) != durationType {
				fix := fmt.Sprintf("write `float64(%s) / float64(%s)`", l.source(ast.Unparen(e.X)), l.source(ast.Unparen(e.Y)))
				if !l.mayBeFloat(c) || strings.Contains(l.source(e.X)+l.source(e.Y), "/") {
					fix = useFloats
				}
				l.warn(e.Pos(), "`%s` divides integers and drops the fraction before the result is converted: %s.", l.source(e), fix)
			}
		} else if x.Value != nil && l.isUntyped(e) && constant.Sign(constant.BinaryOp(constant.ToInt(x.Value), token.REM, constant.ToInt(y.Value))) != 0 {
			l.constantDivision(c, constant.BinaryOp(constant.ToInt(x.Value), token.QUO_ASSIGN, constant.ToInt(y.Value)))
		}
	}
}

// constantDivision examines a division of two constants that leaves a remainder.
func (l *linter) constantDivision(c inspector.Cursor, quotient constant.Value) {
	e := c.Node().(*ast.BinaryExpr)
	_, literalX := e.X.(*ast.BasicLit)
	_, literalY := e.Y.(*ast.BasicLit)
	literals, zero, float := literalX && literalY, constant.Sign(quotient) == 0, l.becomesFloat(c)
	if !(literals && (zero || float) || zero && float) {
		return
	}
	fix := "float64(" + l.source(ast.Unparen(e.X)) + ")/" + l.source(e.Y)
	if product, ok := outside(c).Node().(*ast.BinaryExpr); ok && product.Op == token.MUL && literals && !float && !l.mayBeFloat(c) {
		other := product.X
		if ast.Unparen(other) == e {
			other = product.Y
		}
		fix = l.factor(other) + "*" + l.source(e)
	} else if !l.mayBeFloat(c) {
		l.warn(e.Pos(), "`%s` divides integers, so it is %v: %s.", l.source(e), quotient, useFloats)
		return
	} else if literalX && isDecimal(l.source(e.X)) {
		fix = l.source(e.X) + ".0/" + l.source(e.Y)
	}
	l.warn(e.Pos(), "`%s` divides integers, so it is %v: write `%s`.", l.source(e), quotient, fix)
}

const useFloats = "to keep the fraction, do the whole calculation with `float64` numbers"

// mayBeFloat reports whether the code around an expression would accept a float64 in its place.
func (l *linter) mayBeFloat(c inspector.Cursor) bool {
	e := c.Node().(ast.Expr)
	if isBasic(l.info.TypeOf(e), types.IsFloat) {
		return true
	}
	switch parent := c.Parent().Node().(type) {
	case *ast.ParenExpr, *ast.UnaryExpr:
		return l.mayBeFloat(c.Parent())
	case *ast.BinaryExpr:
		other := parent.X
		if other == e {
			other = parent.Y
		}
		return isBasic(l.info.TypeOf(other), types.IsFloat) || parent.Op != token.REM && l.isUntyped(other) && l.mayBeFloat(c.Parent())
	case *ast.AssignStmt:
		return parent.Tok == token.DEFINE
	case *ast.ValueSpec:
		return parent.Type == nil
	case *ast.CallExpr:
		return l.info.Types[parent.Fun].IsType() && isBasic(l.info.TypeOf(parent), types.IsFloat) || strings.HasPrefix(l.source(parent.Fun), "fmt.")
	}
	return false
}

// becomesFloat reports whether an expression, or the arithmetic that it is part
// of, is used as a floating-point number.
func (l *linter) becomesFloat(c inspector.Cursor) bool {
	for ; !isBasic(l.info.TypeOf(c.Node().(ast.Expr)), types.IsFloat); c = c.Parent() {
		switch parent := c.Parent().Node().(type) {
		case *ast.ParenExpr, *ast.UnaryExpr:
		case *ast.BinaryExpr:
			if parent.Op != token.MUL && l.info.Types[parent].Value == nil {
				return false
			}
		case *ast.CallExpr:
			return l.info.Types[parent.Fun].IsType() && isBasic(l.info.TypeOf(parent), types.IsFloat)
		default:
			return false
		}
	}
	return true
}
