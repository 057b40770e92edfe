package program

import (
	"fmt"
	"go/ast"
	"go/parser"
	"strings"
)

// mismatch is about an operator between two types.
func (c *complaint) mismatch() string {
	if m := submatch(`^invalid operation: (\S+) ([<>]=?) (\S+) \(operator .* not defined on interface`, c.message); m != nil {
		return fmt.Sprintf("state its type first, as in «%s.(int) %s %s» ‖ state its type first", m[1], m[2], m[3])
	}
	m := submatch(`^invalid operation: (.+) \(mismatched types (.+) and (.+)\)$`, c.message)
	if m == nil {
		return ""
	}
	x, op, y := operands(m[1])
	if op == "" {
		return ""
	}
	if made := c.madeOf(x); made != "" && isFloat(m[3]) && strings.HasSuffix(op, "=") && strings.Contains("+-*/", op[:1]) {
		return fmt.Sprintf("write `%s.0` instead of `%[1]s` where you declare `%s`, so that it can hold a fraction", made, x)
	}
	return c.combine(x, m[2], op, y, m[3])
}

// operands takes an expression, or an assignment such as s += n, apart.
func operands(text string) (x, op, y string) {
	if m := submatch(`^(\S+) ([-+*/%]=) (.+)$`, text); m != nil {
		return m[1], m[2], m[3]
	}
	e, err := parser.ParseExpr(text)
	if b, ok := e.(*ast.BinaryExpr); ok && err == nil {
		return text[:b.X.End()-1], b.Op.String(), text[b.Y.Pos()-1:]
	}
	return "", "", ""
}

// combine says how to write x op y, whose types differ.
func (c *complaint) combine(x, a, op, y, b string) string {
	constant := submatch(`^untyped (int|float|string)$`, b)
	write := func(why, x, y string) string { return fmt.Sprintf("%s: «%s %s %s»", why, x, op, y) }
	switch {
	case a == "any" && constant != nil:
		return write("state its type first", x+".("+strings.Replace(constant[1], "float", "float64", 1)+")", y)
	case a == "any" && numberType.MatchString(b):
		return write("state its type first", x+".("+b+")", y)
	case strings.HasPrefix(a, "func()"):
		return write("call it with parentheses", x+"()", y)
	case a == "string" && b == "untyped rune":
		return write("put a string in double quotes", x, `"`+strings.Trim(y, "'")+`"`)
	case (a == "byte" || a == "rune") && b == "untyped string" && len(y) == 3:
		return write("put a single character in single quotes", x, "'"+strings.Trim(y, `"`)+"'")
	case b == "untyped nil" && a == "string":
		return write("compare with the empty string", x, `""`)
	case b == "untyped nil" && numberType.MatchString(a):
		return "a number is never `nil`: compare it with a value that stands for \"none\""
	case strings.HasPrefix(a, "[]") && op == "+":
		return "add to a list with `append`"
	case strings.HasPrefix(a, "[]") && op == "+=":
		return fmt.Sprintf("add to a list with «%s = append(%[1]s, %s)»", x, y)
	case strings.HasSuffix(a, "string") && strings.HasSuffix(b, "int") && op == "*":
		return fmt.Sprintf("write «strings.Repeat(%s, %s)»", x, y)
	case strings.HasSuffix(a, "string") && op == "%":
		return fmt.Sprintf("write «fmt.Sprintf(%s, %s)»", x, y)
	case strings.HasSuffix(a, "string") && !isWhole(`\+=?|[=!]=`, op):
		return ""
	case strings.HasSuffix(a, "string") && (isQuantity(b) || isWhole(`untyped (int|float)|bool`, b)):
		return write("turn it into a string", x, "fmt.Sprint("+y+")")
	case strings.HasSuffix(b, "string") && (numberType.MatchString(a) || a == "untyped int") && op == "+":
		return write("turn it into a string", "fmt.Sprint("+x+")", y)
	case isQuantity(a) && isQuantity(b):
		return c.combineNumbers(x, a, op, y, b) + " ‖ convert the values, so that all in this calculation have the same type"
	}
	return ""
}

func isQuantity(t string) bool { return numberType.MatchString(t) || t == durationType }

// combineNumbers is combine for numbers and durations.
func (c *complaint) combineNumbers(x, a, op, y, b string) string {
	times := isWhole(`[*/]=?`, op)
	isInteger := !isFloat(a) && a != durationType
	write := func(why, x, y string) string { return fmt.Sprintf("%s: «%s %s %s»", why, x, op, y) }
	switch {
	case c.isRatio(x, a):
		why, code := c.convert(x, a, b)
		return write(why, code, y)
	case c.isRatio(y, b):
		why, code := c.convert(y, b, a)
		return write(why, x, code)
	case a == durationType && isFloat(b) && times:
		if strings.HasSuffix(op, "=") {
			return fmt.Sprintf("convert to `float64` and back: «%s = time.Duration(float64(%[1]s) %s %s)»", x, op[:1], asOperand(y))
		}
		return fmt.Sprintf("convert to `float64` and back: «time.Duration(float64(%s) %s %s)»", x, op, y)
	case isFloat(a) && b == durationType && op == "*":
		return fmt.Sprintf("convert to `float64` and back: «time.Duration(%s * float64(%s))»", x, y)
	case a == durationType && numberType.MatchString(b) && times:
		return write("convert the number", x, "time.Duration("+y+")")
	case numberType.MatchString(a) && b == durationType && op == "*":
		return write("convert the number", "time.Duration("+x+")", y)
	case isFloat(b) && isInteger && isWhole(`[-*/]=`, op):
		return fmt.Sprintf("convert to `float64` and back: «%s = %s(float64(%[1]s) %[3]s %[4]s)»", x, a, op[:1], asOperand(y))
	case op[0] == '%' && (isFloat(a) || isFloat(b)):
		return "`%` is for whole numbers; `math.Mod` takes two `float64` numbers"
	case op == "%" && a == durationType, op == "/" && b == durationType:
		return "convert one side, so that both are durations or both are numbers"
	}
	// The left side of an assignment stays as it is. Else a whole number becomes
	// a float64, a number a duration, and any other whole number an int or an int64.
	if !strings.HasSuffix(op, "=") || len(op) == 2 && strings.Contains("<=>=!==", op) {
		if b == durationType || isInteger && (isFloat(b) || b == "int" || b == "int64" && a != "int") {
			why, code := c.convert(x, a, b)
			return write(why, code, y)
		}
	}
	why, code := c.convert(y, b, a)
	return write(why, x, code)
}
