package program

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"maps"
	"slices"
	"strings"
)

// here stands, in an unfinished cell, where a name is looked for.
const here = "nameToComplete"

// Complete lists the names that may stand where the cursor is, at a byte of a
// cell that is being written, in place of its word: the text from byte from on.
func (b *Book) Complete(id, source string, cursor int) (names []string, from int) {
	from, end := wordAround(source, cursor)
	return choose(b.fitting(id, source, from, end), source[from:cursor]), from
}

// fitting lists, in order, all names that may stand in a cell between two bytes.
func (b *Book) fitting(id, source string, from, end int) []string {
	sketch := b.sketch(id, source[:from]+here+source[end:], from)
	if !strings.HasPrefix(sketch.text[min(sketch.at, len(sketch.text)):], here) {
		return nil // the line is no part of the program, such as a command
	}
	found := map[string]bool{}
	for _, text := range []string{sketch.text, sketch.text[:sketch.at+len(here)]} {
		// What follows may hide the place. Then it is left out.
		if d := b.draft(text); d.fits(found) {
			break
		}
	}
	delete(found, here)
	return slices.Sorted(maps.Keys(found))
}

// choose prefers names that begin with what is typed to those that have it in
// their middle. Upper and lower case are the same.
func choose(names []string, typed string) (chosen []string) {
	for _, has := range []func(s, part string) bool{strings.HasPrefix, strings.Contains} {
		for _, name := range names {
			if has(strings.ToLower(name), strings.ToLower(typed)) {
				chosen = append(chosen, name)
			}
		}
		if len(chosen) > 0 {
			break
		}
	}
	return chosen
}

// draft is an unfinished program, with what the type checker makes of it.
type draft struct {
	packages Packages
	files    *token.FileSet
	file     *ast.File
	pkg      *types.Package
	info     types.Info
}

func (b *Book) draft(text string) *draft {
	d := &draft{packages: b.Packages, files: token.NewFileSet()}
	d.info = types.Info{Types: map[ast.Expr]types.TypeAndValue{}, Uses: map[*ast.Ident]types.Object{}, Defs: map[*ast.Ident]types.Object{}}
	d.file, _ = parser.ParseFile(d.files, "", text, parser.SkipObjectResolution|parser.ParseComments|parser.AllErrors)
	config := types.Config{Importer: b.Packages, Error: func(error) {}}
	d.pkg, _ = config.Check("main", d.files, []*ast.File{d.file}, &d.info)
	return d
}

// fits finds the names that fit where here stands, and says whether it saw the
// place.
func (d *draft) fits(found map[string]bool) (seen bool) {
	ast.Inspect(d.file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.SelectorExpr:
			if n.Sel.Name == here {
				d.members(n.X, found)
				seen = true
				return false
			}
		case *ast.CompositeLit:
			if slices.ContainsFunc(n.Elts, func(e ast.Expr) bool { id, ok := e.(*ast.Ident); return ok && id.Name == here }) {
				d.fields(d.info.TypeOf(n), found, map[types.Type]bool{})
			}
		case *ast.Ident:
			if n.Name == here {
				d.inScope(n.Pos(), found)
				seen = true
			}
		}
		return !seen
	})
	return seen
}

// members are what may follow an expression and a dot.
func (d *draft) members(x ast.Expr, found map[string]bool) {
	if id, ok := x.(*ast.Ident); ok {
		if name, ok := d.info.Uses[id].(*types.PkgName); ok {
			for _, name := range name.Imported().Scope().Names() {
				if token.IsExported(name) {
					found[name] = true
				}
			}
			return
		}
	}
	t := d.info.TypeOf(x)
	if t == nil {
		return
	}
	if !d.info.Types[x].IsType() {
		d.fields(t, found, map[types.Type]bool{})
	}
	if _, ok := t.Underlying().(*types.Pointer); !ok && !types.IsInterface(t) {
		t = types.NewPointer(t)
	}
	for method := range types.NewMethodSet(t).Methods() {
		if d.visible(method.Obj()) {
			found[method.Obj().Name()] = true
		}
	}
}

func (d *draft) visible(object types.Object) bool {
	return object.Exported() || object.Pkg() == d.pkg
}

// fields are those of a struct, with those of what is embedded in it.
func (d *draft) fields(t types.Type, found map[string]bool, done map[types.Type]bool) {
	if t == nil || done[t] {
		return
	}
	done[t] = true
	if pointer, ok := t.Underlying().(*types.Pointer); ok {
		t = pointer.Elem()
	}
	s, ok := t.Underlying().(*types.Struct)
	if !ok {
		return
	}
	for field := range s.Fields() {
		if d.visible(field) {
			found[field.Name()] = true
		}
		if field.Embedded() {
			d.fields(field.Type(), found, done)
		}
	}
}

// inScope are the names that are declared where the cursor is, those of packages,
// and Go's own words.
func (d *draft) inScope(at token.Pos, found map[string]bool) {
	scope := d.pkg.Scope().Innermost(at)
	for ; scope != nil; scope = scope.Parent() {
		for _, name := range scope.Names() {
			if _, object := scope.LookupParent(name, at); object != nil && name != "main" {
				found[name] = true
			}
		}
	}
	for _, name := range d.packages.Names() {
		found[name] = true
	}
	for word := token.BREAK; word <= token.VAR; word++ {
		found[word.String()] = true
	}
}
