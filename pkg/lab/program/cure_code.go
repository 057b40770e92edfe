package program

import (
	"fmt"
	"go/ast"
	"go/parser"
	"regexp"
	"slices"
	"strings"
)

// These patterns match whole pieces of code, so that a cure never copies half of one. None has a group.
const (
	aString = `"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'`
	flat    = aString + `|[^()\[\]{}"']`
	// balanced is any text whose brackets are closed, and nested at most two deep.
	balanced  = `(?:` + flat + `|[(\[{](?:` + flat + `|[(\[{](?:` + flat + `)*[)\]}])*[)\]}])*`
	bracketed = `[(\[{]` + balanced + `[)\]}]`
	// anOperand has no operator outside brackets.
	anOperand = `(?:` + aString + `|[\w.]|` + bracketed + `)+`
	// anExpression has no comma, colon or semicolon outside brackets.
	anExpression = `(?:` + aString + `|[^()\[\]{}"',:;]|` + bracketed + `)+`
	// aPlace is a variable, a field or an element. It calls nothing, so a cure may repeat it.
	aPlace = `[A-Za-z_](?:[\w.]|\[(?:` + aString + `|[\w. +*/%-]|\[[\w.]+\])+\])*`

	// What stands between beforeWhole and afterWhole is not a part of a larger calculation.
	beforeWhole = `(?:^|[(\[{,;:]|[^=!<>]=|&&|\|\||\b(?:if|for|return|range) )\s*`
	afterWhole  = `\s*(?:$|[)\]{},;:]|&&|\|\||and\b|or\b)`
	// beforeOperand keeps an operand from starting in the middle of another one.
	beforeOperand = `(?:^|[^\w.)\]}"'])`
)

var (
	suggested = regexp.MustCompile(`«(.*?)»`)
	newName   = regexp.MustCompile(`‹\w+›`)
	unmarked  = strings.NewReplacer("«", "`", "»", "`")
)

// render turns the template of a cure into its text, or returns "" if nothing of it applies.
//
// In a template, ‹name› is a new variable, which gets a name that the cell does not use. «Code» is made
// from the student's own code, and is shown only if it is valid. Otherwise the alternative after the
// next ‖ is tried, and finally the words before the colon that introduces the code.
func (c *complaint) render(template string) string {
	template = newName.ReplaceAllStringFunc(strings.ReplaceAll(template, "¦", ""), func(name string) string {
		return freshName(strings.Trim(name, "‹›"), c.lines, 0)
	})
	for text := range strings.SplitSeq(template, " ‖ ") {
		if !slices.ContainsFunc(suggested.FindAllStringSubmatch(text, -1), func(m []string) bool { return !c.isValid(m[1]) }) {
			return unmarked.Replace(text)
		}
	}
	if words := submatch(`^([^«]+): «`, template); words != nil {
		return words[1]
	}
	return ""
}

// freshName returns the first of name, name2, name3, … that the lines do not use, after skipping some.
func freshName(name string, lines []string, skip int) string {
	used := wordsIn(strings.Join(lines, "\n"))
	for n, fresh := 2, name; ; n, fresh = n+1, fmt.Sprint(name, n) {
		if used[fresh] {
			continue
		}
		if skip == 0 {
			return fresh
		}
		skip--
	}
}

// isValid reports whether code compiles in the place of the complaint. It is an expression,
// a statement or the start of a block.
func (c *complaint) isValid(code string) bool {
	if strings.HasPrefix(code, "}") {
		code = "if true {" + code
	}
	if strings.HasSuffix(code, "{") {
		code += "}"
	}
	switch s := onlyStatement(code).(type) {
	case nil:
		return false
	case *ast.ExprStmt:
		return c.compiles(code) && c.trial.fits(code)
	default:
		return c.compiles("func() (" + strings.Repeat("_ any, ", resultsOf(s)) + ") {" + code + "; return }")
	}
}

// compiles reports whether an expression is known to compile in the place of the complaint.
func (c *complaint) compiles(expression string) bool {
	if c.trial == nil {
		c.needsTypes = true
		return false
	}
	return c.trial.compiles(expression)
}

// resultsOf returns the number of values in the first return statement within s.
func resultsOf(s ast.Stmt) int {
	for n := range ast.Preorder(s) {
		if r, ok := n.(*ast.ReturnStmt); ok {
			return len(r.Results)
		}
	}
	return 0
}

const bodyOpening = "func() {"

// statements parses code as the body of a function. It returns nil if that fails.
func statements(code string) []ast.Stmt {
	e, err := parser.ParseExpr(bodyOpening + code + "\n}")
	if f, ok := e.(*ast.FuncLit); ok && err == nil {
		return f.Body.List
	}
	return nil
}

// onlyStatement returns nil unless code is exactly one statement.
func onlyStatement(code string) ast.Stmt {
	if list := statements(code); len(list) == 1 {
		return list[0]
	}
	return nil
}

var abbreviated = regexp.MustCompile(`\w+\{…\}`)

// unabbreviated restores the literals that the type checker shortens to T{…}, if the line has only one of that type.
func unabbreviated(message, line string) string {
	return abbreviated.ReplaceAllStringFunc(message, func(short string) string {
		literal := regexp.MustCompile(`\b` + strings.TrimSuffix(short, "{…}") + `\{` + balanced + `\}`)
		if found := literal.FindAllString(line, -1); len(found) == 1 {
			return found[0]
		}
		return short
	})
}

// isWhole reports whether a pattern matches all of a text.
func isWhole(pattern, text string) bool { return submatch(`^(?:`+pattern+`)$`, text) != nil }

// asOperand puts parentheses around an expression that has an operator.
func asOperand(x string) string {
	if isWhole(anOperand, x) {
		return x
	}
	return "(" + x + ")"
}
