package definition

import (
	"fmt"
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"
	"regexp"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise/task"
	"github.com/faultline-go/faultline/pkg/lab/program"
)

const checkForm = "nb.Card(task.Check{…}.Try(new(Node)))"

// checkCell is the check with which a cell ends. Its Run is nil.
type checkCell struct {
	task.Check
	cell, line int
	function   string // in the package; it returns the whole check
}

// answer is a node's type or a function that students write.
type answer struct {
	name       string
	isNode     bool
	cell, line int    // where it is first given to Try
	signature  string // of a function, as the author has written it
	shape      string // of that signature; see [shapeOf]
}

// readCheck notes whether a cell uses package task. If the cell runs a check, its statements
// become the declaration of a function that returns the check.
func (d *Definition) readCheck(c *cell) error {
	first := 0 // the first line that uses the package
	for _, u := range unitsWithMain(c.code) {
		s := parse(u)
		for n := range ast.Preorder(s.file) {
			if first == 0 && selects(n, "task", "Check", "T", "Call", "Wrong") {
				first = s.line(n.Pos())
			}
		}
	}
	c.isForChecks = first > 0
	if c.isForChecks && c.isAnswer {
		return d.errorAt(c.number, first, "this cell has both a solution and a part of the checks: split it")
	}
	if c.code.Main == nil {
		return nil
	}
	s := parse(c.code.Main)
	body := s.function().Body
	literal, try, err := d.findCheck(c, s)
	if literal == nil {
		return err
	}
	c.check = &checkCell{cell: c.number, line: s.line(literal.Pos()), function: fmt.Sprint("faultlineCheck", len(d.checks)+1)}
	if err := d.readFields(c.check, s, literal); err != nil {
		return err
	}
	d.checks = append(d.checks, c.check)
	last := body.List[len(body.List)-1]
	source := fmt.Sprintf("%sfunc %s() task.Check %s%sreturn %s }",
		strings.Repeat("\n", s.line(body.Pos())-1), c.check.function, s.text(body.Pos(), last.Pos()),
		strings.Repeat("\n", c.check.line-s.line(last.Pos())), s.text(literal.Pos(), literal.End()))
	for _, u := range program.Read(c.number, source).Units {
		u.Cell = c.code
		c.code.Units = append(c.code.Units, u)
	}
	return d.readAnswers(c, s, try)
}

// findCheck returns the parts of the statement [checkForm], or nil if the cell runs no check.
func (d *Definition) findCheck(c *cell, s syntax) (literal *ast.CompositeLit, try *ast.CallExpr, err error) {
	body := s.function().Body
	for n := range ast.Preorder(body) {
		card, ok := n.(*ast.CallExpr)
		if !ok || !selects(card.Fun, "nb", "Card") || len(card.Args) != 1 {
			continue
		}
		if try, ok = card.Args[0].(*ast.CallExpr); ok {
			if method, ok := try.Fun.(*ast.SelectorExpr); ok && method.Sel.Name == "Try" {
				literal, _ = method.X.(*ast.CompositeLit)
			}
		}
		if literal == nil || !selects(literal.Type, "task", "Check") || card.Pos() != body.List[len(body.List)-1].Pos() {
			return nil, nil, d.errorAt(c.number, s.line(card.Pos()), "each check needs its own cell, which ends with %s", checkForm)
		}
		return literal, try, nil
	}
	if c.isForChecks {
		err = d.errorAt(c.number, c.code.Main.Line, "a cell that uses package task must only declare things, or end with %s", checkForm)
	}
	return nil, nil, err
}

var checkName = regexp.MustCompile(`^[a-z0-9-]+$`)

func (d *Definition) readFields(c *checkCell, s syntax, literal *ast.CompositeLit) error {
	hasRun := false
	for _, element := range literal.Elts {
		pair, ok := element.(*ast.KeyValueExpr)
		if ok && types.ExprString(pair.Key) == "Run" {
			hasRun = true
		} else if !ok || !c.set(types.ExprString(pair.Key), pair.Value) {
			return d.errorAt(c.cell, s.line(element.Pos()), `write Name, Points, Expect and Hints as literals, as in Points: 40, Hints: []string{"…"}`)
		}
	}
	switch {
	case !checkName.MatchString(c.Name):
		return d.errorAt(c.cell, c.line, "the check needs a Name of lower-case letters, digits and hyphens")
	case slices.ContainsFunc(d.checks, func(other *checkCell) bool { return other.Name == c.Name }):
		return d.errorAt(c.cell, c.line, "an earlier check is also called %q: rename one", c.Name)
	case c.Points <= 0 || c.Expect == "" || !hasRun:
		return d.errorAt(c.cell, c.line, "the check needs Points above 0, a sentence in Expect, and a function Run")
	}
	return nil
}

// set reports whether the field exists, and the value is a literal of its type.
func (c *checkCell) set(field string, value ast.Expr) (ok bool) {
	switch field {
	case "Name":
		c.Name, ok = constantOf[string](value)
	case "Expect":
		c.Expect, ok = constantOf[string](value)
	case "Points":
		var points int64
		points, ok = constantOf[int64](value)
		c.Points = int(points)
	case "Hints":
		var list *ast.CompositeLit
		list, ok = value.(*ast.CompositeLit)
		for i := 0; ok && i < len(list.Elts); i++ {
			var hint string
			hint, ok = constantOf[string](list.Elts[i])
			c.Hints = append(c.Hints, hint)
		}
	}
	return ok
}

func constantOf[T any](e ast.Expr) (T, bool) {
	result, _ := types.Eval(token.NewFileSet(), nil, token.NoPos, types.ExprString(e)) // after an error, it has no value
	value, ok := constant.Val(result.Value).(T)
	return value, ok
}

// readAnswers adds the arguments of Try to what students are asked for.
func (d *Definition) readAnswers(c *cell, s syntax, try *ast.CallExpr) error {
	const advice = "give Try what students write: a node, as in new(Server), or the name of a function"
	if len(try.Args) == 0 {
		return d.errorAt(c.number, s.line(try.Lparen), advice)
	}
	for _, argument := range try.Args {
		a := answer{name: nameOf(argument), cell: c.number, line: s.line(argument.Pos())}
		if call, ok := argument.(*ast.CallExpr); ok && nameOf(call.Fun) == "new" && len(call.Args) == 1 {
			a.name, a.isNode = nameOf(call.Args[0]), true
		}
		if a.name == "" {
			return d.errorAt(a.cell, a.line, advice)
		}
		if !d.asks(a.name) {
			d.asked = append(d.asked, a)
		}
	}
	return nil
}

func (d *Definition) asks(name string) bool {
	return slices.ContainsFunc(d.asked, func(a answer) bool { return a.name == name })
}
