package program

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/scanner"
	"go/token"
	"go/types"
	"math"
	"slices"
	"strings"
	"sync"
)

// A trial tries suggested code in the place of a complaint. Like a cell, the code needs no imports.
type trial interface {
	// compiles reports whether an expression compiles with the names that are visible there.
	compiles(expression string) bool
	// fits reports whether such an expression also has a type that the rest of the line accepts.
	fits(expression string) bool
}

// typedPlace is the trial for an error of the type checker.
type typedPlace struct {
	typed
	at token.Pos
}

func (p typedPlace) compiles(expression string) bool {
	_, err := p.evaluate(expression)
	return err == nil || isUnused(err)
}

// isUnused recognises the errors that the code after a suggestion would remove.
func isUnused(err error) bool {
	return submatch(`declared and not used|is not used$`, err.Error()) != nil
}

func (p typedPlace) evaluate(expression string) (types.TypeAndValue, error) {
	if scope := p.pkg.Scope().Innermost(p.at); scope != nil {
		for _, m := range qualified.FindAllStringSubmatch(expression, -1) {
			if _, known := scope.LookupParent(m[1], p.at); known != nil {
				continue
			}
			if imported := p.packageNamed(m[1]); imported != nil {
				scope.Insert(types.NewPkgName(token.NoPos, p.pkg, m[1], imported))
			}
		}
	}
	return types.Eval(p.files, p.pkg, p.at, expression)
}

// packageNamed returns the package that a cell would most likely mean by a name, or nil.
func (t typed) packageNamed(name string) *types.Package {
	for _, p := range t.pkg.Imports() {
		if p.Name() == name {
			return p
		}
	}
	for _, path := range t.packages.Named(name) {
		if p, err := t.packages.Import(path); err == nil {
			return p
		}
	}
	return nil
}

// fits puts the expression in place of each one around the error, until the line has fewer errors.
func (p typedPlace) fits(expression string) bool {
	file := p.files.File(p.at)
	cell := p.cells[file]
	if value, _ := p.evaluate(expression); cell == nil || value.IsVoid() {
		return true // a statement gets a line of its own
	}
	before := p.countErrors(cell.text)
	for n := range ast.Preorder(cell.syntax) {
		e, ok := n.(ast.Expr)
		if !ok || p.at < e.Pos() || p.at >= e.End() || !p.keepsNames(e, expression) {
			continue
		}
		text := cell.text[:file.Offset(e.Pos())] + expression + cell.text[file.Offset(e.End()):]
		if after := p.countErrors(p.withImports(text, expression)); after == 0 || after < before {
			return true
		}
	}
	return false
}

// keepsNames reports whether code uses every declared name at least as often as the expression that it would replace.
func (p typedPlace) keepsNames(replaced ast.Expr, code string) bool {
	left := map[string]int{}
	for _, name := range tokensOf(code, token.IDENT) {
		left[name]++
	}
	for n := range ast.Preorder(replaced) {
		if id, ok := n.(*ast.Ident); ok && p.info.Uses[id] != nil && id.Name != "nil" {
			if left[id.Name] == 0 {
				return false
			}
			left[id.Name]--
		}
	}
	return true
}

// withImports adds the packages of an evaluated expression to the first line of a file.
// An import that is repeated causes an error only among the imports.
func (p typedPlace) withImports(text, expression string) string {
	for _, m := range qualified.FindAllStringSubmatch(expression, -1) {
		_, object := p.pkg.Scope().Innermost(p.at).LookupParent(m[1], p.at)
		if name, ok := object.(*types.PkgName); ok {
			clause := fmt.Sprintf("package main; import %s %q", m[1], name.Imported().Path())
			text = strings.Replace(text, "package main", clause, 1)
		}
	}
	return text
}

// countErrors returns the number of errors in the line, if its cell's file had this text.
func (p typedPlace) countErrors(text string) (count int) {
	changed, err := parser.ParseFile(p.files, "notebook", text, parser.SkipObjectResolution)
	if err != nil {
		return math.MaxInt
	}
	files := slices.Clone(p.syntax)
	files[slices.Index(files, p.cells[p.files.File(p.at)].syntax)] = changed
	line := func(at token.Pos) int { return p.files.PositionFor(at, false).Line }
	config := types.Config{Importer: p.packages, FakeImportC: p.usesC, Error: func(err error) {
		at := err.(types.Error).Pos
		if p.files.File(at) == p.files.File(changed.Package) && line(at) == line(p.at) && !isUnused(err) {
			count++
		}
	}}
	_, _ = config.Check("main", p.files, files, nil) // config.Error gets the errors
	return count
}

// unparsedPlace is the trial for a syntax error. The rest of that line has no types, so any type fits.
type unparsedPlace func() typedPlace

func (p unparsedPlace) compiles(expression string) bool { return p().compiles(expression) }
func (p unparsedPlace) fits(string) bool                { return true }

// placeIn returns the trial for the start of a line that does not parse. It leaves out the rest of
// that declaration, and type-checks the notebook only when there is code to try.
func (b *Book) placeIn(c *Cell, line int) unparsedPlace {
	return sync.OnceValue(func() typedPlace {
		above := strings.Join(c.lines[:max(line-1, 0)], "\n") + "\n"
		below := c.lines[line:]
		for len(below) > 0 && !startsPart.MatchString(below[0]) {
			below = below[1:]
		}
		source := above + here + closingBrackets(above) + "\n" + strings.Join(below, "\n")
		sketch := b.sketch(c.id, source, len(above))
		d := b.draft(sketch.text + closingBrackets(sketch.text))
		return typedPlace{typed{files: d.files, pkg: d.pkg, packages: b.Packages}, d.file.FileStart + token.Pos(sketch.at)}
	})
}

// closingBrackets returns the text that closes all brackets which code leaves open.
func closingBrackets(code string) (closing string) {
	partners := map[token.Token]string{token.LPAREN: ")", token.LBRACK: "]", token.LBRACE: "}"}
	var s scanner.Scanner
	s.Init(token.NewFileSet().AddFile("", -1, len(code)), []byte(code), nil, 0)
	for _, kind, _ := s.Scan(); kind != token.EOF; _, kind, _ = s.Scan() {
		closing = partners[kind] + strings.TrimPrefix(closing, kind.String())
	}
	return closing
}
