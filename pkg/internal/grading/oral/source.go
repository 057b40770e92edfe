package oral

import (
	"bytes"
	"errors"
	"go/ast"
	"go/constant"
	"go/format"
	"go/parser"
	"go/token"
	"go/types"
	"regexp"
	"slices"
	"strings"
	"time"

	"golang.org/x/tools/go/ast/edge"
	"golang.org/x/tools/go/ast/inspector"

	"github.com/faultline-go/faultline/pkg/internal/grading/mutation"
	"github.com/faultline-go/faultline/pkg/internal/grading/oral/witness"
)

// source is a submission, formatted and without comments. Lines are numbered from 1
// through the whole file.
type source struct {
	*mutation.Program
	root         inspector.Cursor
	lines        []string // lines[0] is empty
	given        []bool   // says of each line whether every student got it
	declarations []*declaration
	statements   map[int]*statement // by their first line
	sites        []string           // the text of each call whose result is reported
	variables    []string           // of the package
}

// declaration is a function or a type, which a page quotes whole or not at all.
type declaration struct {
	name        string
	first, last int
	function    bool
	uses        []*declaration
	names       map[string]bool   // of the fields and package variables that it mentions
	constants   map[string]string // the values of those that it mentions
}

// statement describes the statements that begin on one line, without those nested in them.
type statement struct {
	last      int // line
	in        *declaration
	names     map[string]bool // as in declaration
	implied   map[string]bool // the fields that it may read without naming them
	calls     []*declaration
	sends     bool // it calls Send, Broadcast or Output
	unclear   bool // a page cannot say what it does
	orders    bool // it may compare strings by their order
	inLiteral bool // it is in a function literal, whose callers are not known
}

// tidy returns code as gofmt writes it, but without comments, which may hold notes for the
// session or directives that renumber lines.
func tidy(code []byte) ([]byte, error) {
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, "", code, parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	var b bytes.Buffer
	err = format.Node(&b, files, file)
	return b.Bytes(), err
}

var functionName = regexp.MustCompile(`^func (?:\(.*?\) )?(\w+)`)

// qualified returns each line of formatted code without white space, after the name of its function.
func qualified(lines []string) (list []string) {
	function := ""
	for _, line := range lines {
		if match := functionName.FindStringSubmatch(line); match != nil {
			function = match[1]
		}
		list = append(list, function+" "+strings.Join(strings.Fields(line), ""))
	}
	return list
}

// readSource type-checks a submission, and so must run under limits.
func readSource(code, handout []byte, imports types.Importer) (*source, error) {
	code, err := tidy(code)
	if err != nil {
		return nil, err
	}
	s := &source{statements: map[int]*statement{}, lines: strings.Split("\n"+string(code), "\n")}
	if s.Program, err = mutation.Read(code); err != nil {
		return nil, err
	}
	s.Strict = true
	if err := s.Check(imports); err != nil {
		if e := (types.Error{}); errors.As(err, &e) {
			err = errors.New(e.Msg) // its line is not the notebook's
		}
		return nil, err
	}
	handout, _ = tidy(handout) // without a handout, every line is the student's
	handedOut := map[string]bool{}
	for _, line := range qualified(strings.Split(string(handout), "\n")) {
		handedOut[line] = true
	}
	for _, line := range qualified(s.lines) {
		s.given = append(s.given, handedOut[line])
	}
	s.root = inspector.New([]*ast.File{s.File}).Root()
	s.index()
	return s, nil
}

func (s *source) line(at token.Pos) int { return s.Files.PositionFor(at, false).Line }

// written reports whether the student wrote a line.
func (s *source) written(line int) bool { return !s.given[line] }

// index fills in the declarations and the statements.
func (s *source) index() {
	declared, nodes := map[types.Object]*declaration{}, map[ast.Node]*declaration{}
	for _, node := range s.File.Decls {
		d := &declaration{first: s.line(node.Pos()), last: s.line(node.End()), names: map[string]bool{}, constants: map[string]string{}}
		switch node := node.(type) {
		case *ast.FuncDecl:
			d.name, d.function, declared[s.Info.Defs[node.Name]] = node.Name.Name, true, d
		case *ast.GenDecl:
			for _, spec := range node.Specs {
				if t, ok := spec.(*ast.TypeSpec); ok {
					declared[s.Info.Defs[t.Name]] = d
				}
			}
		}
		s.declarations, nodes[node] = append(s.declarations, d), d
	}
	for _, name := range s.Package.Scope().Names() {
		if _, ok := s.Package.Scope().Lookup(name).(*types.Var); ok {
			s.variables = append(s.variables, name)
		}
	}
	for c := range s.root.Preorder((*ast.FuncDecl)(nil), (*ast.GenDecl)(nil)) {
		d := nodes[c.Node()]
		if d == nil {
			continue
		}
		for inner := range c.Preorder() {
			if isProbed(inner) {
				first := s.line(inner.Node().Pos())
				s.statements[first] = &statement{last: s.lastLine(inner.Node()), in: d, names: map[string]bool{}, implied: map[string]bool{}}
				for range inner.Enclosing((*ast.FuncLit)(nil)) {
					s.statements[first].inLiteral = true
				}
			}
		}
		for id := range c.Preorder((*ast.Ident)(nil)) {
			s.mention(id, d, declared)
		}
		for inner := range c.Preorder() {
			s.addImplied(inner.Node(), s.statementOf(inner).implied)
		}
	}
}

// lastLine returns the line on which a statement ends, or on which its body begins.
func (s *source) lastLine(statement ast.Node) int {
	for n := range ast.Preorder(statement) {
		if body, ok := n.(*ast.BlockStmt); ok {
			return s.line(body.Pos())
		}
	}
	return s.line(statement.End())
}

// isProbed reports whether a node is a statement whose line is recorded when it begins.
func isProbed(c inspector.Cursor) bool {
	switch c.Node().(type) {
	case *ast.CaseClause, *ast.CommClause:
		return false // the probe of a case runs only if the case is chosen
	case *ast.IfStmt:
		return true
	}
	kind := c.ParentEdgeKind()
	return kind == edge.BlockStmt_List || kind == edge.CaseClause_Body || kind == edge.CommClause_Body
}

// statementOf returns the statement that a node is part of. Outside functions, it returns
// one that never runs.
func (s *source) statementOf(c inspector.Cursor) *statement {
	for outer := range c.Enclosing() {
		if isProbed(outer) {
			return s.statements[s.line(outer.Node().Pos())]
		}
	}
	return &statement{names: map[string]bool{}, implied: map[string]bool{}}
}

// mention notes what an identifier in a declaration refers to.
func (s *source) mention(c inspector.Cursor, d *declaration, declared map[types.Object]*declaration) {
	id, at := c.Node().(*ast.Ident), s.statementOf(c)
	object := s.Info.Uses[id]
	switch o := object.(type) {
	case *types.Func:
		object = o.Origin()
	case *types.Var:
		if o.IsField() && c.ParentEdgeKind() == edge.SelectorExpr_Sel || o.Parent() == s.Package.Scope() {
			d.names[id.Name], at.names[id.Name] = true, true
		}
	case *types.Const:
		if o.Pkg() == s.Package && o.Parent() == s.Package.Scope() {
			d.constants[id.Name] = constantText(o)
		} else if o.Pkg() != nil && o.Pkg() != s.Package && o.Pkg().Path() != "time" {
			d.constants[o.Pkg().Name()+"."+id.Name] = constantText(o)
		}
	}
	if other := declared[object]; other != nil {
		if !slices.Contains(d.uses, other) {
			d.uses = append(d.uses, other)
		}
		if other.function {
			at.calls = append(at.calls, other)
		}
	}
}

// constantText returns a constant's value as the witness would show it.
func constantText(c *types.Const) string {
	number, exact := constant.Int64Val(constant.ToInt(c.Val()))
	switch {
	case c.Val().Kind() == constant.String:
		return witness.Show(constant.StringVal(c.Val()))
	case exact && types.Unalias(c.Type()).String() == "time.Duration":
		return witness.Show(time.Duration(number))
	}
	return c.Val().String()
}

// declarationAt returns the declaration that has a line, or nil.
func (s *source) declarationAt(line int) *declaration {
	for _, d := range s.declarations {
		if d.first <= line && line <= d.last {
			return d
		}
	}
	return nil
}

// size returns how many lines a page needs to quote the declarations. A long line counts as several.
func (s *source) size(list []*declaration) (lines int) {
	const column = 52 // characters
	for _, d := range list {
		for _, text := range s.lines[d.first : d.last+1] {
			lines += (len(text) + strings.Count(text, "\t") + column - 1) / column
		}
	}
	return lines
}

// needed returns the functions that have the lines, and the types that these mention.
func (s *source) needed(lines []int) (list []*declaration) {
	add := func(d *declaration) {
		if d != nil && !slices.Contains(list, d) {
			list = append(list, d)
		}
	}
	for _, line := range lines {
		add(s.declarationAt(line))
	}
	for i := 0; i < len(list); i++ {
		for _, d := range list[i].uses {
			if !d.function {
				add(d)
			}
		}
	}
	return list
}
