package definition

import (
	"go/ast"
	"go/parser"
	"go/token"
	"slices"

	"github.com/faultline-go/faultline/pkg/lab/program"
)

// syntax is the tree of one declaration, with the positions that it has in its cell.
type syntax struct {
	file   *ast.File
	files  *token.FileSet
	source string
}

// parse takes a unit of a cell that has no syntax error.
func parse(u *program.Unit) syntax {
	s := syntax{files: token.NewFileSet(), source: "package main\n" + program.Text([]*program.Unit{u})}
	s.file, _ = parser.ParseFile(s.files, "", s.source, 0)
	return s
}

func (s syntax) line(at token.Pos) int { return s.files.Position(at).Line }

func (s syntax) text(from, to token.Pos) string {
	return s.source[from-s.file.FileStart : to-s.file.FileStart]
}

// declaration returns the text without its doc comment.
func (s syntax) declaration() string { return s.text(s.file.Decls[0].Pos(), s.file.Decls[0].End()) }

// function returns nil if the declaration is of another kind, and so does typeSpec.
func (s syntax) function() *ast.FuncDecl {
	f, _ := s.file.Decls[0].(*ast.FuncDecl)
	return f
}

func (s syntax) typeSpec() *ast.TypeSpec {
	if g, ok := s.file.Decls[0].(*ast.GenDecl); ok && g.Tok == token.TYPE {
		return g.Specs[0].(*ast.TypeSpec)
	}
	return nil
}

// structType returns nil unless the declaration defines a struct.
func (s syntax) structType() (t *ast.StructType) {
	if spec := s.typeSpec(); spec != nil && !spec.Assign.IsValid() {
		t, _ = spec.Type.(*ast.StructType)
	}
	return t
}

// declares reports whether the declaration begins with a keyword other than func.
func (s syntax) declares(keyword token.Token) bool {
	g, ok := s.file.Decls[0].(*ast.GenDecl)
	return ok && g.Tok == keyword
}

// selects reports whether a node is the qualified name pkg.member, for one of the members.
func selects(n ast.Node, pkg string, members ...string) bool {
	selector, ok := n.(*ast.SelectorExpr)
	return ok && nameOf(selector.X) == pkg && slices.Contains(members, selector.Sel.Name)
}

// nameOf returns "" unless the expression is an identifier that is declared elsewhere.
func nameOf(e ast.Expr) string {
	if id, ok := e.(*ast.Ident); ok && id.Obj == nil {
		return id.Name
	}
	return ""
}

func unitsWithMain(c *program.Cell) []*program.Unit {
	if c.Main == nil {
		return c.Units
	}
	return append(slices.Clone(c.Units), c.Main)
}
