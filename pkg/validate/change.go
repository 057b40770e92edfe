package validate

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

// change is a program with one place written otherwise.
type change struct {
	start, end int    // offsets in the source
	with       string // what stands there instead; "": a statement is left out
	kind       string // the type of an expression; "": it is a statement
	function   string // "Acceptor.prepare"
	at         token.Position
	gone       span // what then no longer matters
}

// span is a part of the source, by offsets.
type span struct{ start, end int }

func (s span) holds(other span) bool { return s.start <= other.start && other.end <= s.end }

// rightVersion is one, taken apart to be changed.
type rightVersion struct {
	source  string
	files   *token.FileSet
	file    *ast.File
	imports types.Importer
	info    *types.Info
	pkg     *types.Package
	changes []change
	lacks   map[string]string // packages that the changes' types need imported, by name
}

func readRight(source []byte) (*rightVersion, error) {
	r := &rightVersion{source: string(source), files: token.NewFileSet(), lacks: map[string]string{},
		info: &types.Info{Types: map[ast.Expr]types.TypeAndValue{}, Uses: map[*ast.Ident]types.Object{}, Selections: map[*ast.SelectorExpr]*types.Selection{}}}
	var err error
	r.file, err = parser.ParseFile(r.files, "submission.go", source, parser.ParseComments|parser.SkipObjectResolution)
	return r, err
}

// check type-checks a file. What is merely not used is no error.
func (r *rightVersion) check(files *token.FileSet, file *ast.File, info *types.Info) (*types.Package, error) {
	var first error
	config := types.Config{Importer: r.imports, DisableUnusedImportCheck: true, Error: func(err error) {
		if e, ok := err.(types.Error); first == nil && !(ok && e.Soft) {
			first = err
		}
	}}
	pkg, _ := config.Check("main", files, []*ast.File{file}, info) // config.Error has the errors
	return pkg, first
}

// compiles says whether the program is still one with the change.
func (r *rightVersion) compiles(c change) bool {
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, "submission.go", r.source[:c.start]+c.with+r.source[c.end:], parser.SkipObjectResolution)
	if err != nil {
		return false
	}
	_, err = r.check(files, file, nil)
	return err == nil
}

func (r *rightVersion) offset(at token.Pos) int { return r.files.PositionFor(at, false).Offset }

func (r *rightVersion) span(n ast.Node) span { return span{r.offset(n.Pos()), r.offset(n.End())} }

func (r *rightVersion) text(n ast.Node) string { return r.source[r.offset(n.Pos()):r.offset(n.End())] }

// find lists the changes in those parts of functions that are the version's own.
func (r *rightVersion) find(imports types.Importer, own func(*rightVersion, *ast.FuncDecl, ast.Node) bool) (err error) {
	r.imports = imports
	if r.pkg, err = r.check(r.files, r.file, r.info); err != nil {
		return err
	}
	for c := range inspector.New([]*ast.File{r.file}).Root().Preorder((*ast.FuncDecl)(nil)) {
		f := c.Node().(*ast.FuncDecl)
		body, ok := c.ChildAt(edge.FuncDecl_Body, -1), f.Body != nil
		if !ok {
			continue
		}
		known := len(r.changes)
		body.Inspect(nil, func(c inspector.Cursor) bool {
			if e, ok := c.Node().(ast.Expr); ok && r.info.Types[e].IsType() {
				return false
			}
			if own(r, f, c.Node()) {
				r.statement(c)
				r.expression(f, c)
			}
			return true
		})
		for i := range r.changes[known:] {
			r.changes[known+i].function = nameOf(f)
		}
	}
	slices.SortStableFunc(r.changes, outerFirst)
	r.changes = slices.CompactFunc(r.changes, func(a, b change) bool { return a.start == b.start && a.end == b.end && a.with == b.with })
	r.changes = slices.DeleteFunc(r.changes, func(c change) bool { return r.source[c.start:c.end] == c.with || !r.compiles(c) })
	return nil
}

func nameOf(f *ast.FuncDecl) string {
	if f.Recv == nil || len(f.Recv.List) == 0 {
		return f.Name.Name
	}
	return strings.TrimPrefix(types.ExprString(f.Recv.List[0].Type), "*") + "." + f.Name.Name
}

// add notes that a text may stand for the node.
func (r *rightVersion) add(n ast.Node, with ...string) {
	e, _ := n.(ast.Expr)
	r.addFor(n, e, with...)
}

// addFor notes that a text may stand for the node, which has the type of the
// expression like; nil: it is a statement.
func (r *rightVersion) addFor(n ast.Node, like ast.Expr, with ...string) {
	kind := ""
	if like != nil {
		kind = types.TypeString(types.Default(r.info.TypeOf(like)), r.qualify)
	}
	at := r.span(n)
	for _, text := range with {
		c := change{start: at.start, end: at.end, with: text, kind: kind, at: r.files.Position(n.Pos())}
		if text == "" || text == "true" || text == "false" {
			c.gone = at
		}
		r.changes = append(r.changes, c)
	}
}

// without notes that a text may stand for the node, in which a part is missing.
func (r *rightVersion) without(missing, n ast.Node, with string) {
	r.add(n, with)
	r.changes[len(r.changes)-1].gone = r.span(missing)
}

// qualify is how the source calls a package.
func (r *rightVersion) qualify(p *types.Package) string {
	if p == r.pkg {
		return ""
	}
	for _, spec := range r.file.Imports {
		if strings.Trim(spec.Path.Value, `"`) == p.Path() {
			if spec.Name != nil {
				return spec.Name.Name
			}
			return p.Name()
		}
	}
	r.lacks[p.Name()] = p.Path()
	return p.Name()
}

// statement leaves a statement out, or keeps what it would have set.
func (r *rightVersion) statement(c inspector.Cursor) {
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
				r.addFor(s.Rhs[i], s.Lhs[i], r.text(s.Lhs[i]))
			}
			return
		}
	case *ast.IncDecStmt, *ast.ReturnStmt, *ast.DeferStmt:
	case *ast.BranchStmt:
		if s.Tok == token.FALLTHROUGH {
			return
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
