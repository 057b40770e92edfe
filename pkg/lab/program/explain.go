package program

import (
	"cmp"
	"go/ast"
	"go/format"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// Explain says what the word at the cursor means, or else the function whose
// arguments the cursor is in: its declaration as Go and what is written about
// it, in Markdown. Of an unknown word it says nothing.
func (b *Book) Explain(id, source string, cursor int) string {
	at := asked(source, cursor)
	if at < 0 {
		return ""
	}
	sketch := b.sketch(id, source, at)
	d := b.draft(sketch.text)
	object := d.at(sketch.at)
	if object == nil {
		return ""
	}
	s := d.source(object)
	if s.declaration == "" {
		s.declaration = types.ObjectString(object, (*types.Package).Name)
		if c, ok := object.(*types.Const); ok {
			s.declaration += " = " + c.Val().String()
		}
	}
	return strings.TrimSpace("```go\n" + s.declaration + "\n```\n\n" + s.comment)
}

// at is what the name at a byte of the text means.
func (d *draft) at(offset int) (object types.Object) {
	ast.Inspect(d.file, func(n ast.Node) bool {
		if id, ok := n.(*ast.Ident); ok {
			if from := d.files.Position(id.Pos()).Offset; from <= offset && offset < from+len(id.Name) {
				object = d.info.ObjectOf(id)
			}
		}
		return object == nil
	})
	return object
}

// source finds where something is declared, and reads what is written there.
func (d *draft) source(object types.Object) source {
	if name, ok := object.(*types.PkgName); ok {
		return source{comment: d.packageComment(name.Imported())}
	}
	s := source{files: d.files, name: object.Name()}
	file := d.file
	if object.Pkg() == d.pkg {
		s.line = s.files.Position(object.Pos()).Line
	} else {
		var path string
		path, s.line = d.packages.Source(object)
		s.files = token.NewFileSet()
		file, _ = parser.ParseFile(s.files, path, nil, parser.ParseComments|parser.SkipObjectResolution)
	}
	if file != nil {
		ast.Inspect(file, s.read)
	}
	return s
}

// packageComment is what a package says of itself, in whichever of its files.
func (d *draft) packageComment(pkg *types.Package) string {
	names := pkg.Scope().Names()
	if len(names) == 0 {
		return ""
	}
	file, _ := d.packages.Source(pkg.Scope().Lookup(names[0]))
	dir := filepath.Dir(file)
	sources, _ := fs.Glob(os.DirFS(dir), "*.go")
	for _, name := range sources {
		file, err := parser.ParseFile(token.NewFileSet(), filepath.Join(dir, name), nil, parser.ParseComments|parser.PackageClauseOnly)
		if err == nil && file.Name.Name == pkg.Name() && file.Doc != nil {
			return file.Doc.Text()
		}
	}
	return ""
}

// source is what a file says where it declares a name.
type source struct {
	files       *token.FileSet
	name        string
	line        int    // 0 for any
	declaration string // of a type, as it is written
	comment     string
}

func (s *source) read(n ast.Node) bool {
	switch n := n.(type) {
	case *ast.FuncDecl:
		s.take([]*ast.Ident{n.Name}, n.Doc)
	case *ast.Field:
		s.take(n.Names, n.Doc, n.Comment)
	case *ast.GenDecl:
		for _, spec := range n.Specs {
			switch spec := spec.(type) {
			case *ast.ValueSpec:
				s.take(spec.Names, spec.Doc, spec.Comment, n.Doc)
			case *ast.TypeSpec:
				if s.take([]*ast.Ident{spec.Name}, spec.Doc, n.Doc) {
					s.declaration = declarationOf(s.files, spec)
				}
			}
		}
	}
	return true
}

// take keeps the first comment there is, if one of the names is the one.
func (s *source) take(names []*ast.Ident, comments ...*ast.CommentGroup) bool {
	if !slices.ContainsFunc(names, func(id *ast.Ident) bool {
		return id.Name == s.name && (s.line == 0 || s.files.Position(id.Pos()).Line == s.line)
	}) {
		return false
	}
	for _, c := range comments {
		s.comment = cmp.Or(s.comment, c.Text())
	}
	return true
}

// declarationOf writes a type as its users see it.
func declarationOf(files *token.FileSet, spec *ast.TypeSpec) string {
	spec.Doc = nil
	declaration := &ast.GenDecl{Tok: token.TYPE, Specs: []ast.Spec{spec}}
	if spec.Name.IsExported() {
		ast.FilterDecl(declaration, token.IsExported)
	}
	var text strings.Builder
	if err := format.Node(&text, files, declaration); err != nil {
		return ""
	}
	return text.String()
}

// asked is a byte of the word that a reader at the cursor asks about: the one
// there, or the function whose arguments the cursor is in; -1 if there is none.
func asked(code string, cursor int) int {
	if from, end := wordAround(code, cursor); from < end {
		return from
	}
	for depth, i := 0, cursor-1; i >= 0; i-- {
		switch code[i] {
		case ')', '}', ']':
			depth++
		case '(', '{', '[':
			if depth--; depth < 0 {
				if from, end := wordAround(code, i); from < end {
					return from
				}
				return -1
			}
		}
	}
	return -1
}

// wordAround is where the word begins and ends that a byte is in, or after.
func wordAround(code string, at int) (from, end int) {
	letter := func(c byte) bool {
		return c == '_' || c >= 0x80 || c >= '0' && c <= '9' || c|0x20 >= 'a' && c|0x20 <= 'z'
	}
	for from = at; from > 0 && letter(code[from-1]); from-- {
	}
	for end = at; end < len(code) && letter(code[end]); end++ {
	}
	return from, end
}
