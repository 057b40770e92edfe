package notebooktest

import (
	"fmt"
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// Readers are invited to change the numbers that a cell gives names to, such as
// loss := 0.1, and they write what comes to mind first. Whether the simulator
// has a use for a million nodes is not asked here, only that the cell compiles.
func TestNamedNumbersCanBeChanged(t *testing.T) {
	sample.Slow(t)
	compiled := packages(t)
	tried, found := 0, 0
	for _, path := range append(paths(t), notebooksIn(t, "solutions")...) {
		t.Run(filepath.Base(path), func(t *testing.T) {
			tried++
			for cell, out := range runAll(t, compiled, path) {
				for _, problem := range out.Problems {
					t.Errorf("%s, cell %s: %v", filepath.Base(path), cell.ID, problem)
				}
				if len(out.File) == 0 {
					continue
				}
				c, err := check(string(out.File), compiled)
				if err != nil {
					t.Errorf("%s, cell %s: %v", filepath.Base(path), cell.ID, err)
					continue
				}
				for _, n := range c.numbers() {
					found++
					if err := c.change(n, compiled); err != nil {
						t.Errorf("%s, cell %s: %v", filepath.Base(path), cell.ID, err)
					}
				}
			}
		})
	}
	if tried > 1 && found == 0 { // -run may select a single notebook without a number
		t.Error("no cell gives a number a name")
	}
}

// number is one that a program gives a name: in seed := uint64(50) both
// uint64(50) and 50.
type number struct {
	name string
	expr ast.Expr
}

// wrongValue matches the compiler's objections to a constant's value, such as 0 validators.
// They name their cause, unlike an error about a type that the reader has never written.
var wrongValue = regexp.MustCompile(`division by zero|duplicate (case|key|index)`)

// change puts other numbers in its place. All that refers to the name must keep
// its type, too: %g prints a loss of 0 only if that is no int.
func (c *checked) change(n number, from types.Importer) error {
	at := func(p token.Pos) int { return c.files.PositionFor(p, false).Offset }
	before, old, after := c.text[:at(n.expr.Pos())], c.text[at(n.expr.Pos()):at(n.expr.End())], c.text[at(n.expr.End()):]
	for _, other := range []string{"0", "1", "1000000"} {
		now, err := check(before+other+after, from)
		if err != nil && wrongValue.MatchString(err.Error()) {
			continue
		}
		if err == nil && !slices.Equal(c.typesOf(n.name), now.typesOf(n.name)) {
			err = fmt.Errorf("where it is used, its type was %s and is %s", c.typesOf(n.name), now.typesOf(n.name))
		}
		if err != nil {
			return fmt.Errorf("%s with %s in place of %s: %v", n.name, other, old, err)
		}
	}
	return nil
}

// typesOf are the types that a name has in each place that refers to it.
func (c *checked) typesOf(name string) (list []string) {
	ast.Inspect(c.file, func(n ast.Node) bool {
		if id, ok := n.(*ast.Ident); ok && id.Name == name && c.info.Uses[id] != nil {
			list = append(list, types.TypeString(c.info.TypeOf(id), nil))
		}
		return true
	})
	return list
}

// numbers are those outside functions, and those in main. Another name for a constant, as in ms = time.Millisecond,
// is none.
func (c *checked) numbers() (list []number) {
	add := func(name string, value ast.Expr) {
		if !c.isNumber(value) {
			return
		}
		literals := len(list)
		ast.Inspect(value, func(n ast.Node) bool {
			if literal, ok := n.(*ast.BasicLit); ok {
				list = append(list, number{name, literal})
			}
			return true
		})
		if len(list) > literals && list[literals].expr != value {
			list = append(list, number{name, value})
		}
	}
	ast.Inspect(c.file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncDecl:
			return n.Name.Name == "main" && n.Recv == nil
		case *ast.ValueSpec:
			for i, value := range n.Values {
				add(n.Names[i].Name, value)
			}
		case *ast.AssignStmt:
			for i, value := range n.Rhs {
				add(types.ExprString(n.Lhs[i]), value)
			}
		}
		return true
	})
	return list
}

// isNumber says whether an expression is a number that the compiler knows, such
// as 20*time.Millisecond.
func (c *checked) isNumber(e ast.Expr) bool {
	value := c.info.Types[e].Value
	return value != nil && (value.Kind() == constant.Int || value.Kind() == constant.Float)
}
