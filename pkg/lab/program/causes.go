package program

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/tools/go/ast/astutil"
)

// mistake is a group of problems that probably have one cause.
type mistake struct {
	shown Problem // the one that is closest to the cause
	lines []int   // of all of them
}

// mistakes groups problems that still have the type checker's wording.
func (s *state) mistakes(problems []Problem) []*mistake {
	var list []*mistake
	byCause, indirect := map[any]*mistake{}, map[*mistake]bool{}
	for _, p := range problems {
		if s.isUnusedByMistake(p) {
			continue
		}
		causes, follows := s.causesOf(p)
		var m *mistake
		if i := slices.IndexFunc(causes, func(cause any) bool { return byCause[cause] != nil }); i >= 0 {
			m = byCause[causes[i]]
		} else {
			m = &mistake{}
			list = append(list, m)
		}
		if m.lines == nil || indirect[m] && !follows {
			m.shown, indirect[m] = p, follows
		}
		m.lines = append(m.lines, p.Line)
		for _, cause := range causes {
			byCause[cause] = m
		}
	}
	return list
}

var (
	unusedVariable = regexp.MustCompile(`^declared and not used: (\w+)|^(\w+) declared and not used`)
	unknownName    = regexp.MustCompile(`^undefined: ([\w.]+)`)
	unknownMember  = regexp.MustCompile(`^(.*)\.(\w+) undefined \(type \*?(.+?) (has no field or method|is pointer to interface)`)
	unknownField   = regexp.MustCompile(`^unknown field (\w+) in struct literal of type ([^,]+)`)
	unimplemented  = regexp.MustCompile(`\S+ does not implement .*`)
	wrongArity     = regexp.MustCompile(`^(?:not enough|too many) arguments in call to \S+`)
	wrongResults   = regexp.MustCompile(`^(?:not enough|too many) return values`)
	wrongType      = regexp.MustCompile(`^cannot use |^invalid (?:operation|argument): | truncated to `)
)

// isUnusedByMistake reports whether a problem is an unused variable in a declaration that has
// another error. That error is often the intended use, and Go objects again if it was not.
func (s *state) isUnusedByMistake(p Problem) bool {
	return unusedVariable.MatchString(p.Message) && slices.ContainsFunc(s.found[s.typed.unitAt(s.positions[p])], func(other Problem) bool {
		return !unusedVariable.MatchString(other.Message)
	})
}

// causesOf returns comparable values for what may have caused a problem, such as a missing
// name or a declaration. Follows says that the cause has a clearer problem of its own.
func (s *state) causesOf(p Problem) (causes []any, follows bool) {
	if u := s.lacks(p.Message); u != nil {
		return []any{s.cause(u).err.Error()}, false
	}
	path := s.pathTo(s.positions[p])
	if len(path) == 0 { // an import has failed
		return []any{p.Message}, false
	}
	if m := unknownName.FindStringSubmatch(p.Message); m != nil {
		if list := untypedParameters(path); list != nil {
			return []any{list, m[0]}, false
		}
		return []any{m[0]}, false
	}
	if m := unknownMember.FindStringSubmatch(p.Message); m != nil {
		if hidden := s.current().hiddenReceiver(p); hidden != "" {
			return []any{hidden}, false
		}
		if receiver := s.unknownReceiver(m[2]); receiver != "" {
			return []any{"undefined: " + receiver}, true
		}
		if m[3] == "any" || m[4] == "is pointer to interface" { // no member would have worked
			return []any{m[1] + " " + m[3]}, false
		}
		return []any{m[3] + "." + m[2]}, false
	}
	if m := unknownField.FindStringSubmatch(p.Message); m != nil {
		return []any{m[2] + "." + m[1]}, false
	}
	for _, pattern := range []*regexp.Regexp{unimplemented, wrongArity} {
		if text := pattern.FindString(p.Message); text != "" {
			return []any{text}, false
		}
	}
	switch {
	case wrongResults.MatchString(p.Message):
		return s.functionAround(path), false
	case strings.Contains(p.Message, "(no value) used as value"):
		return s.functionCalled(path), true
	case wrongType.MatchString(p.Message):
		return s.mistyped(path, p.Message), false
	}
	return nil, false
}

// pathTo returns the nodes around a position, starting with the innermost.
func (s *state) pathTo(at token.Pos) []ast.Node {
	f := s.typed.cells[s.typed.files.File(at)]
	if f == nil {
		return nil
	}
	path, _ := astutil.PathEnclosingInterval(f.syntax, at, at+1)
	return path
}

// untypedParameters returns the list around a name in func f(a, b), which Go takes for a type.
func untypedParameters(path []ast.Node) *ast.FieldList {
	if len(path) < 5 {
		return nil
	}
	field, _ := path[1].(*ast.Field)
	if d, ok := path[len(path)-2].(*ast.FuncDecl); ok && field != nil && field.Names == nil && slices.Contains(d.Type.Params.List, field) {
		return d.Type.Params
	}
	return nil
}

// unknownReceiver returns the name of an undeclared type for which this method is declared, or "".
func (s *state) unknownReceiver(method string) string {
	for _, u := range s.units {
		if u.Receiver != "" && u.key == u.Receiver+"."+method && s.typed.pkg.Scope().Lookup(u.Receiver) == nil {
			return u.Receiver
		}
	}
	return ""
}

// functionAround returns the innermost function on a path, as a list of causes.
func (s *state) functionAround(path []ast.Node) []any {
	for _, n := range path {
		switch n := n.(type) {
		case *ast.FuncLit:
			return []any{n}
		case *ast.FuncDecl:
			return []any{s.typed.info.Defs[n.Name]}
		}
	}
	return nil
}

// functionCalled returns the function of the innermost call on a path, as a list of causes.
func (s *state) functionCalled(path []ast.Node) []any {
	for _, n := range path {
		if call, ok := n.(*ast.CallExpr); ok {
			if f := s.named(call.Fun); f != nil {
				return []any{f}
			}
			break
		}
	}
	return nil
}

// named returns what an identifier or a selector refers to, or nil.
func (s *state) named(n ast.Node) types.Object {
	if selector, ok := n.(*ast.SelectorExpr); ok {
		n = selector.Sel
	}
	id, _ := n.(*ast.Ident)
	return s.typed.info.Uses[id]
}

// mistyped returns the variables and fields of the notebook whose types a message objects to.
// They are the operand at the start of the path, and what it is combined with or assigned to.
func (s *state) mistyped(path []ast.Node, message string) (variables []any) {
	for len(path) > 2 && extends(path[1], path[0]) {
		path = path[1:]
	}
	operands := []ast.Node{path[0]}
	for _, n := range path[:min(2, len(path))] {
		switch n := n.(type) {
		case *ast.BinaryExpr:
			operands = append(operands, n.X, n.Y)
		case *ast.AssignStmt:
			operands = append(operands, n.Lhs[0], n.Rhs[0])
		}
	}
	for _, operand := range operands {
		v, ok := s.named(operand).(*types.Var)
		if ok && v.Pkg() == s.typed.pkg && strings.Contains(message, " "+s.typed.typeName(v.Type())) {
			variables = append(variables, v)
		}
	}
	return variables
}

// extends reports whether a node continues an operand, as x.f, x() and x[i] continue x.
func extends(parent, operand ast.Node) bool {
	switch parent.(type) {
	case *ast.SelectorExpr, *ast.CallExpr, *ast.IndexExpr:
		return parent.Pos() == operand.Pos()
	}
	return false
}

// outOfScope returns the cure for an unknown name that its function declares in another block, or "".
func (s *state) outOfScope(p Problem) string {
	name := undefined.FindStringSubmatch(p.Message)
	for _, other := range s.found[s.typed.unitAt(s.positions[p])] {
		if m := unusedVariable.FindStringSubmatch(other.Message); name != nil && m != nil && m[1] == name[1] && other.Line < p.Line {
			return fmt.Sprintf("the `%s` of line %d ends with its block: declare it above the block with `var`, and assign to it with `=`", m[1], other.Line)
		}
	}
	return ""
}

// related returns the sentence that names a mistake's other lines, or "" if it has none.
func (m *mistake) related() string {
	var others []string
	for _, line := range slices.Compact(slices.Sorted(slices.Values(m.lines))) {
		if line != m.shown.Line {
			others = append(others, strconv.Itoa(line))
		}
	}
	switch len(others) {
	case 0:
		return ""
	case 1:
		return "Line " + others[0] + " has a related error."
	}
	return "Lines " + and(others) + " have related errors."
}
