// Package mutation lists small changes of a Go program, such as a deleted statement or
// a different comparison, and writes a program in which each can be switched on.
package mutation

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"slices"
	"strings"

	"golang.org/x/tools/go/ast/edge"
	"golang.org/x/tools/go/ast/inspector"
)

// Change replaces one statement or expression of a program.
type Change struct {
	Start, End int    // offsets in the source
	With       string // the replacement; it is empty if a statement is deleted
	Kind       string // the type of an expression; it is empty for a statement
	Function   string // "Acceptor.prepare"
	At         token.Position
	Gone       Span // the code that has no effect after the change
}

// Span is a part of the source, by offsets.
type Span struct{ Start, End int }

// Holds reports whether the other span lies within s.
func (s Span) Holds(other Span) bool { return s.Start <= other.Start && other.End <= s.End }

// Program is a parsed file of package main, with its possible changes.
type Program struct {
	Source string
	Files  *token.FileSet
	File   *ast.File
	// Info and Package are set by Check.
	Info    *types.Info
	Package *types.Package
	Changes []Change
	// Lacks holds the packages that must be imported for the types of the changes, by name.
	Lacks map[string]string
	// Strict makes an unused variable an error, as it is for the compiler.
	Strict bool
	// Slips adds two kinds of change: a misspelt string, and break in place of continue.
	Slips bool

	imports types.Importer
}

// Read parses a program.
func Read(source []byte) (*Program, error) {
	r := &Program{Source: string(source), Files: token.NewFileSet(), Lacks: map[string]string{},
		Info: &types.Info{Types: map[ast.Expr]types.TypeAndValue{}, Uses: map[*ast.Ident]types.Object{}, Defs: map[*ast.Ident]types.Object{}, Selections: map[*ast.SelectorExpr]*types.Selection{}}}
	var err error
	r.File, err = parser.ParseFile(r.Files, "submission.go", source, parser.ParseComments|parser.SkipObjectResolution)
	return r, err
}

// check type-checks a file. What is merely not used is no error, unless r.Strict is set.
func (r *Program) check(files *token.FileSet, file *ast.File, info *types.Info) (*types.Package, error) {
	var first error
	config := types.Config{Importer: r.imports, DisableUnusedImportCheck: true, Error: func(err error) {
		if e, ok := err.(types.Error); first == nil && (r.Strict || !ok || !e.Soft) {
			first = err
		}
	}}
	pkg, _ := config.Check("main", files, []*ast.File{file}, info) // config.Error has the errors
	return pkg, first
}

// Compiles reports whether the program still compiles with the change.
func (r *Program) Compiles(c Change) bool {
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, "submission.go", r.Source[:c.Start]+c.With+r.Source[c.End:], parser.SkipObjectResolution)
	if err != nil {
		return false
	}
	_, err = r.check(files, file, nil)
	return err == nil
}

// Offset returns the offset of a position in the source.
func (r *Program) Offset(at token.Pos) int { return r.Files.PositionFor(at, false).Offset }

// Span returns the offsets of a node.
func (r *Program) Span(n ast.Node) Span { return Span{r.Offset(n.Pos()), r.Offset(n.End())} }

// Text returns the source of a node.
func (r *Program) Text(n ast.Node) string { return r.Source[r.Offset(n.Pos()):r.Offset(n.End())] }

// Check type-checks the program. Hostile code can make it take any amount of time and memory.
func (r *Program) Check(imports types.Importer) (err error) {
	r.imports = imports
	r.Package, err = r.check(r.Files, r.File, r.Info)
	return err
}

// Find checks the program, and lists the changes that compile in the nodes that own accepts.
func (r *Program) Find(imports types.Importer, own func(*Program, *ast.FuncDecl, ast.Node) bool) error {
	if err := r.Check(imports); err != nil {
		return err
	}
	r.Propose(own)
	r.Changes = slices.DeleteFunc(r.Changes, func(c Change) bool { return !r.Compiles(c) })
	return nil
}

// Propose lists the changes of a checked program in the nodes that own accepts. Some may not compile.
func (r *Program) Propose(own func(*Program, *ast.FuncDecl, ast.Node) bool) {
	for c := range inspector.New([]*ast.File{r.File}).Root().Preorder((*ast.FuncDecl)(nil)) {
		f := c.Node().(*ast.FuncDecl)
		body, ok := c.ChildAt(edge.FuncDecl_Body, -1), f.Body != nil
		if !ok {
			continue
		}
		known := len(r.Changes)
		body.Inspect(nil, func(c inspector.Cursor) bool {
			if e, ok := c.Node().(ast.Expr); ok && r.Info.Types[e].IsType() {
				return false
			}
			if own(r, f, c.Node()) {
				r.statement(c)
				r.expression(f, c)
			}
			return true
		})
		for i := range r.Changes[known:] {
			r.Changes[known+i].Function = nameOf(f)
		}
	}
	slices.SortStableFunc(r.Changes, outerFirst)
	r.Changes = slices.CompactFunc(r.Changes, func(a, b Change) bool { return a.Start == b.Start && a.End == b.End && a.With == b.With })
	r.Changes = slices.DeleteFunc(r.Changes, func(c Change) bool { return r.Source[c.Start:c.End] == c.With })
}

func nameOf(f *ast.FuncDecl) string {
	if f.Recv == nil || len(f.Recv.List) == 0 {
		return f.Name.Name
	}
	return strings.TrimPrefix(types.ExprString(f.Recv.List[0].Type), "*") + "." + f.Name.Name
}

// add notes that a text may stand for the node.
func (r *Program) add(n ast.Node, with ...string) {
	e, _ := n.(ast.Expr)
	r.addFor(n, e, with...)
}

// addFor notes that a text may stand for the node, which has the type of the
// expression like; nil: it is a statement.
func (r *Program) addFor(n ast.Node, like ast.Expr, with ...string) {
	kind := ""
	if like != nil {
		kind = types.TypeString(types.Default(r.Info.TypeOf(like)), r.qualify)
	}
	at := r.Span(n)
	for _, text := range with {
		c := Change{Start: at.Start, End: at.End, With: text, Kind: kind, At: r.Files.Position(n.Pos())}
		if text == "" || text == "true" || text == "false" {
			c.Gone = at
		}
		r.Changes = append(r.Changes, c)
	}
}

// without notes that a text may stand for the node, in which a part is missing.
func (r *Program) without(missing, n ast.Node, with string) {
	r.add(n, with)
	r.Changes[len(r.Changes)-1].Gone = r.Span(missing)
}

// qualify is how the source calls a package.
func (r *Program) qualify(p *types.Package) string {
	if p == r.Package {
		return ""
	}
	for _, spec := range r.File.Imports {
		if strings.Trim(spec.Path.Value, `"`) == p.Path() {
			if spec.Name != nil {
				return spec.Name.Name
			}
			return p.Name()
		}
	}
	r.Lacks[p.Name()] = p.Path()
	return p.Name()
}

// statement leaves a statement out, or keeps what it would have set.
func (r *Program) statement(c inspector.Cursor) {
	switch c.ParentEdgeKind() {
	case edge.BlockStmt_List, edge.CaseClause_Body:
	default:
		return
	}
	switch s := c.Node().(type) {
	case *ast.ExprStmt:
		if onlyShows(s) {
			return
		}
	case *ast.AssignStmt:
		if s.Tok == token.DEFINE {
			return
		}
		if len(s.Lhs) > 1 && len(s.Lhs) == len(s.Rhs) {
			for i := range s.Rhs {
				r.addFor(s.Rhs[i], s.Lhs[i], r.Text(s.Lhs[i]))
			}
			return
		}
	case *ast.IncDecStmt, *ast.ReturnStmt, *ast.DeferStmt:
	case *ast.BranchStmt:
		if s.Tok == token.FALLTHROUGH {
			return
		}
		if r.Slips && s.Tok == token.CONTINUE {
			r.add(s, "break")
		}
	default:
		return
	}
	if !guarded(c) {
		r.add(c.Node(), "")
	}
}

// onlyShows says whether a call has no effect but in diagrams.
func onlyShows(s *ast.ExprStmt) bool {
	call, ok := s.X.(*ast.CallExpr)
	if !ok {
		return false
	}
	f, ok := call.Fun.(*ast.SelectorExpr)
	return ok && (f.Sel.Name == "Status" || f.Sel.Name == "Note" || strings.HasPrefix(f.Sel.Name, "Print"))
}

// guarded says whether a statement is all that an if has: without it, it is as if
// the condition were false.
func guarded(c inspector.Cursor) bool {
	block := c.Parent()
	if block.ParentEdgeKind() != edge.IfStmt_Body {
		return false
	}
	return len(block.Node().(*ast.BlockStmt).List) == 1 && block.Parent().Node().(*ast.IfStmt).Else == nil
}
