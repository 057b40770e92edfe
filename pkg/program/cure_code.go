package program

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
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

// isValid reports whether code is a statement or the start of a block. If types are known,
// an expression or an assignment must also compile in the place of the complaint.
func (c *complaint) isValid(code string) bool {
	var value string
	switch s := onlyStatement(code).(type) {
	case nil:
		return onlyStatement(code+"}") != nil || strings.HasPrefix(code, "}") && onlyStatement("if x {"+code+"}") != nil
	case *ast.ExprStmt:
		value = code
	case *ast.AssignStmt:
		value = "func() {" + code + "}"
		if s.Tok == token.DEFINE {
			value = partOf(code, s.Rhs[0])
		}
	}
	return value == "" || c.compiles == nil || c.compiles(value)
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

// partOf returns the text of a node that [statements] has found in code.
func partOf(code string, n ast.Node) string { return (bodyOpening + code)[n.Pos()-1 : n.End()-1] }

// compilesAt reports whether an expression would compile at a position. Like a cell, it needs no imports.
func (t typed) compilesAt(at token.Pos, expression string) bool {
	f := t.cells[t.files.File(at)]
	if f == nil {
		return false
	}
	for _, m := range qualified.FindAllStringSubmatch(expression, -1) {
		if _, known := t.pkg.Scope().Innermost(at).LookupParent(m[1], at); known != nil {
			continue
		}
		if imported := t.packageNamed(m[1]); imported != nil {
			t.info.Scopes[f.syntax].Insert(types.NewPkgName(token.NoPos, t.pkg, m[1], imported))
		}
	}
	_, err := types.Eval(t.files, t.pkg, at, expression)
	return err == nil
}

// packageNamed returns the package that a cell would most likely mean by a name, or nil.
func (t typed) packageNamed(name string) *types.Package {
	for _, p := range t.pkg.Imports() {
		if p.Name() == name {
			return p
		}
	}
	for _, path := range t.packages.Named(name) {
		if p, err := t.packages.Import(path); err == nil {
			return p
		}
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
