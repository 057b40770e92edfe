package program

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"maps"
	"slices"
	"strings"
)

// cellFile is a cell as the type checker gets it: a Go file with the imports that its units need.
type cellFile struct {
	cell    *Cell
	text    string
	syntax  *ast.File
	imports []Import
	units   []*Unit
	starts  []int // the offset of each unit's text
}

// filesOf writes one file for each cell. The imports are added to the files of their own cells.
func filesOf(units []*Unit, imports []Import) (files []*cellFile) {
	byCell := map[*Cell]*cellFile{}
	of := func(c *Cell) *cellFile {
		if byCell[c] == nil {
			byCell[c] = &cellFile{cell: c}
			files = append(files, byCell[c])
		}
		return byCell[c]
	}
	for _, u := range units {
		f := of(u.Cell)
		f.units, f.imports = append(f.units, u), slices.AppendSeq(f.imports, maps.Values(u.packages))
	}
	for _, i := range imports {
		of(i.Cell).imports = append(of(i.Cell).imports, i)
	}
	for _, f := range files {
		var b strings.Builder
		b.WriteString(header(f.imports))
		for _, u := range f.units {
			u.write(&b)
			f.starts = append(f.starts, b.Len()-len(u.text+"\n\n"))
		}
		f.text = b.String()
	}
	return files
}

// typed is the notebook as the type checker saw it last.
type typed struct {
	files  *token.FileSet
	cells  map[*token.File]*cellFile
	syntax []*ast.File
	pkg    *types.Package
	info   *types.Info
	usesC  bool

	packages Packages
}

// locate returns the unit at a position and the offset in its text. The unit is nil among the imports.
func (t typed) locate(at token.Pos) (u *Unit, offset int) {
	file := t.files.File(at)
	f := t.cells[file]
	if f == nil {
		return nil, 0
	}
	after, _ := slices.BinarySearch(f.starts, file.Offset(at)+1)
	if after == 0 {
		return nil, 0
	}
	return f.units[after-1], file.Offset(at) - f.starts[after-1]
}

func (t typed) unitAt(at token.Pos) *Unit {
	u, _ := t.locate(at)
	return u
}

// check type-checks the cells as the files of one package. It notes what was found
// in each unit, and which declarations the unit refers to.
func (s *state) check(packages Packages, units []*Unit) {
	s.found, s.positions, s.failedImports = map[*Unit][]Problem{}, map[Problem]token.Pos{}, map[string]string{}
	t := typed{files: token.NewFileSet(), cells: map[*token.File]*cellFile{}, info: fullInfo(), packages: packages}
	for _, f := range filesOf(units, s.blankImports(nil)) {
		var err error
		if f.syntax, err = parser.ParseFile(t.files, "notebook", f.text, parser.SkipObjectResolution); err != nil {
			panic(fmt.Sprintf("program: a cell's declarations do not parse together: %v", err)) // each of them does
		}
		t.cells[t.files.File(f.syntax.Package)], t.syntax = f, append(t.syntax, f.syntax)
		t.usesC = t.usesC || slices.ContainsFunc(f.imports, func(i Import) bool { return i.Path == cgo })
	}
	s.typed = t
	config := types.Config{Importer: packages, DisableUnusedImportCheck: true, Error: func(err error) { s.complain(err.(types.Error)) }}
	if t.usesC {
		_, err := packages.Import(cgo) // If there is no C compiler, the type checker reports this error.
		config.FakeImportC = err == nil
	}
	s.typed.pkg, _ = config.Check("main", t.files, t.syntax, t.info) // config.Error has the errors
	s.blameImports(units)
	s.noteUses(units)
}

// complain records one of the type checker's errors.
func (s *state) complain(e types.Error) {
	switch {
	case strings.HasPrefix(e.Msg, "\t"): // more about the one before
	case strings.Contains(e.Msg, " already declared through "): // a cell's import hides another cell's declaration
	case s.typed.unitAt(e.Pos) != nil:
		s.report(e.Pos, e.Msg)
	default:
		f := s.typed.cells[s.typed.files.File(e.Pos)]
		if f == nil {
			return
		}
		for _, spec := range f.syntax.Imports {
			if spec.Pos() <= e.Pos && e.Pos <= spec.End() {
				s.failedImports[strings.Trim(spec.Path.Value, `"`)] = e.Msg
			}
		}
	}
}

func (s *state) report(at token.Pos, message string) {
	u, offset := s.typed.locate(at)
	message = cmp.Or(u.removedAt(offset), message)
	line, column := u.at(u.text[:min(offset, len(u.text))])
	if p := u.Cell.problem(line, column, message); !slices.Contains(s.found[u], p) { // go/types reports some errors twice
		s.found[u], s.positions[p] = append(s.found[u], p), at
	}
}

// blameImports reports an import that has failed in each unit that uses it, on the
// import's own line if that is in the same cell.
func (s *state) blameImports(units []*Unit) {
	for _, u := range units {
		for _, name := range slices.Sorted(maps.Keys(u.packages)) {
			i, line := u.packages[name], u.Line
			if i.Cell == u.Cell {
				line = i.Line
			}
			p := u.Cell.problem(line, 0, s.failedImports[i.Path])
			if p.Message != "" && !slices.Contains(s.found[u], p) {
				s.found[u] = slices.Insert(s.found[u], 0, p)
			}
		}
	}
}

// noteUses replaces what the scope rules say of each unit's dependencies by what the type
// checker has found. It skips parts of code that has errors or calls C, so those units keep theirs.
func (s *state) noteUses(units []*Unit) {
	uses, top := map[*Unit]map[string]bool{}, s.typed.pkg.Scope()
	for _, u := range units {
		uses[u] = map[string]bool{}
	}
	var ambiguous []*ast.Ident
	for id, object := range s.typed.info.Uses {
		u := s.typed.unitAt(id.Pos())
		switch {
		case u == nil || top.Lookup(id.Name) == nil:
		case object.Parent() == top:
			uses[u][id.Name] = true
		case u.uses[id.Name] && object.Pkg() != s.typed.pkg && s.isMention(id):
			ambiguous = append(ambiguous, id)
		}
	}
	slices.SortFunc(ambiguous, func(a, b *ast.Ident) int { return int(a.Pos() - b.Pos()) })
	for _, id := range ambiguous {
		s.report(id.Pos(), fmt.Sprintf("%s is declared in the notebook, and also imported from %q with a dot: rename it, or import the package by its name", id.Name, s.typed.info.Uses[id].Pkg().Path()))
	}
	for _, u := range units {
		if _, callsC := u.packages[cgo]; len(s.found) == 0 && !callsC {
			u.uses = uses[u]
		}
	}
}

// isMention reports whether an identifier stands alone, and is neither a selector nor a field's name.
func (s *state) isMention(id *ast.Ident) bool {
	u, offset := s.typed.locate(id.Pos())
	object := s.typed.info.Uses[id]
	return object.Pkg() != nil && object.Parent() != nil && slices.ContainsFunc(u.mentions, func(m mention) bool { return m.at == offset })
}
