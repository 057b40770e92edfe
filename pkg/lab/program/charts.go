package program

import (
	"go/ast"
	"go/types"
	"slices"
	"strings"

	"golang.org/x/tools/go/ast/inspector"
)

const (
	gonumPlot = "gonum.org/v1/plot"
	goEcharts = "github.com/go-echarts/go-echarts/v2"
)

// plotWriters returns the imports that register gonum's file formats if a
// program's header imports gonum/plot. Cells are built with the tag "minimal",
// which leaves these formats out so that other cells link faster.
func plotWriters(header string) string {
	if !strings.Contains(header, `"`+gonumPlot+`"`) && !strings.Contains(header, `"`+gonumPlot+`/`) {
		return ""
	}
	var imports strings.Builder
	for _, format := range []string{"eps", "img", "pdf", "svg", "tex"} {
		imports.WriteString(`import _ "` + gonumPlot + "/vg/vg" + format + "\"\n")
	}
	return imports.String()
}

// showFunction returns the function that shows a chart of the given type, which is
// named with its package's path. It returns "" for any other type.
func showFunction(typeName string) string {
	switch {
	case strings.HasSuffix(typeName, "/faultline/pkg/chart.Picture"):
		return "nb.Show"
	case typeName == gonumPlot+".Plot":
		return "gonum.Show"
	case strings.HasPrefix(typeName, goEcharts+"/charts."), typeName == goEcharts+"/components.Page":
		return "echarts.Show"
	}
	return ""
}

// showFunctionOf is showFunction for an expression, which must be a pointer.
func (l *linter) showFunctionOf(e ast.Expr) string {
	if t := l.info.TypeOf(e); t != nil && isPointer(t) {
		return showFunction(qualifiedName(pointee(t)))
	}
	return ""
}

// charts warns about a chart that is made and then neither shown nor saved.
func (l *linter) charts() {
	for c := range l.syntax.Root().Preorder((*ast.ExprStmt)(nil), (*ast.AssignStmt)(nil)) {
		switch s := c.Node().(type) {
		case *ast.ExprStmt:
			// The setters of go-echarts return their chart, so only our own pictures count here.
			if call, ok := s.X.(*ast.CallExpr); ok && l.showFunctionOf(call) == "nb.Show" {
				l.warn(s.Pos(), "This picture is never shown: write `nb.Show(%s(…))`.", l.source(call.Fun))
			}
		case *ast.AssignStmt:
			id, _ := s.Lhs[0].(*ast.Ident)
			call, isCall := s.Rhs[0].(*ast.CallExpr)
			if !isCall || l.info.Defs[id] == nil || submatch(`\.New\w*$`, l.source(call.Fun)) == nil {
				continue
			}
			if show := l.showFunctionOf(call); show != "" && !slices.ContainsFunc(l.usesOf(l.info.Defs[id], c.Parent()), l.outputs) {
				l.warn(s.Pos(), "The chart `%s` is never shown: add `%s(%[1]s)` after the lines that fill it.", id.Name, show)
			}
		}
	}
}

// outputs reports whether a use of a chart may show or save it. A statement that
// only sets its fields or calls its setters does not.
func (l *linter) outputs(use inspector.Cursor) bool {
	for c := use; ; c = c.Parent() {
		switch parent := c.Parent().Node().(type) {
		case *ast.SelectorExpr:
			if _, isMethod := l.info.Uses[parent.Sel].(*types.Func); isMethod && submatch(`^(Save|WriterTo|Draw|Render|JSON)`, parent.Sel.Name) != nil {
				return true
			}
		case *ast.CallExpr:
			if parent.Fun != c.Node() {
				return true
			}
		case *ast.ExprStmt:
			return false
		default:
			return c == use || !isAssigned(c)
		}
	}
}
