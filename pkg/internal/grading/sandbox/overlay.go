package sandbox

import (
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/faultline-go/faultline/pkg/lab/program"
)

// An exercise's package holds both its messages and its judge. The linker cannot
// drop the judge, since variables of the package are initialised with it, and so it
// keeps the whole simulator and the recorded answers, too. Guests are therefore built
// with an overlay (go help build) in which the package has no judge.

// judgeNames are the exported names by which an exercise's package judges.
var judgeNames = []string{"Check", "Exercise", "Run"}

const exercisePackages = "github.com/faultline-go/faultline/pkg/exercise/"

// overlay writes the exercises' packages, and those of exercises that they import,
// into dir without their judges. It returns the flag for the go command.
func (w *Workshop) overlay(dir string, packages ...string) (flag string, err error) {
	replace, seen := w.lessonOverlay(), map[string]bool{}
	for todo := slices.Clone(packages); len(todo) > 0; todo = todo[1:] {
		name, ok := strings.CutPrefix(todo[0], exercisePackages)
		if !ok || seen[name] {
			continue
		}
		seen[name] = true
		files, err := parsePackage(filepath.Join(w.root, "pkg", "exercise", name))
		if err != nil {
			return "", err
		}
		needed := neededByGuests(files)
		for _, f := range files {
			for _, spec := range f.Imports {
				todo = append(todo, importOf(spec).Path)
			}
			replace[f.path] = filepath.Join(dir, fmt.Sprintf("overlay-%d", len(replace)))
			if err := os.WriteFile(replace[f.path], f.only(needed), 0o644); err != nil {
				return "", err
			}
		}
	}
	return writeOverlay(dir, replace)
}

// overlayFor is overlay for the build of one submission.
func (w *Workshop) overlayFor(dir string, s Source) (flag string, err error) {
	if s.Own.Dir != "" { // a build constraint leaves out its checks
		replace := w.lessonOverlay()
		maps.Copy(replace, s.Own.Overlay(w.root, s.Package))
		return writeOverlay(dir, replace)
	}
	return w.overlay(dir, s.Package)
}

func writeOverlay(dir string, replace map[string]string) (flag string, err error) {
	path := filepath.Join(dir, "overlay.json")
	data, err := json.Marshal(map[string]any{"Replace": replace})
	return "-overlay=" + path, firstError(err, os.WriteFile(path, data, 0o644))
}

type goFile struct {
	*ast.File
	path   string
	source []byte
}

func parsePackage(dir string) (files []goFile, err error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	for _, e := range entries {
		if name := e.Name(); filepath.Ext(name) != ".go" || strings.HasSuffix(name, "_test.go") || strings.ContainsAny(name[:1], "._") {
			continue
		}
		f := goFile{path: filepath.Join(dir, e.Name())}
		if f.source, err = os.ReadFile(f.path); err != nil {
			return nil, err
		}
		if f.File, err = parser.ParseFile(token.NewFileSet(), f.path, f.source, parser.ParseComments); err != nil {
			return nil, err
		}
		files = append(files, f)
	}
	return files, nil
}

// neededByGuests finds the declarations that func init and the exported names, other
// than the judge's, lead to. It goes by names alone, so it may keep too much.
func neededByGuests(files []goFile) map[ast.Decl]bool {
	byName := map[string][]ast.Decl{}
	for _, f := range files {
		for _, d := range f.Decls {
			for _, name := range declaredNames(d) {
				byName[name] = append(byName[name], d)
			}
		}
	}
	needed := map[ast.Decl]bool{}
	var visit func(ast.Node) bool
	visit = func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.SelectorExpr:
			ast.Inspect(n.X, visit)
			return false
		case *ast.Ident:
			for _, d := range byName[n.Name] {
				if !needed[d] {
					needed[d] = true
					ast.Inspect(d, visit)
				}
			}
		}
		return true
	}
	for name := range byName {
		if name == "init" || name == "_" || ast.IsExported(name) && !slices.Contains(judgeNames, name) {
			visit(ast.NewIdent(name))
		}
	}
	return needed
}

// declaredNames are the names that need a declaration: for a method, its type's.
func declaredNames(d ast.Decl) (names []string) {
	ast.Inspect(d, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.GenDecl:
			return true
		case *ast.TypeSpec:
			names = append(names, n.Name.Name)
		case *ast.ValueSpec:
			for _, id := range n.Names {
				names = append(names, id.Name)
			}
		case *ast.FuncDecl:
			var owner ast.Node = n.Name
			if n.Recv != nil {
				owner = n.Recv
			}
			for part := range ast.Preorder(owner) {
				if id, ok := part.(*ast.Ident); ok && (id.Obj == nil || id.Obj.Kind != ast.Var) {
					names = append(names, id.Name)
				}
			}
		}
		return false
	})
	return names
}

// only is the file with just the needed declarations. An import that they do not use
// stays as a blank one, since it may register messages.
func (f goFile) only(needed map[ast.Decl]bool) []byte {
	var body []byte
	used, from := map[string]bool{".": true}, f.Name.End()
	for _, d := range f.Decls {
		if needed[d] {
			body = append(body, f.source[from-f.FileStart:d.End()-f.FileStart]...) // with its directives
			for _, id := range f.Unresolved {
				used[id.Name] = used[id.Name] || d.Pos() <= id.Pos() && id.Pos() < d.End()
			}
		}
		from = d.End()
	}
	head := slices.Clone(f.source[:f.Name.End()-f.FileStart])
	for _, spec := range f.Imports {
		i := importOf(spec)
		if !used[i.Local()] {
			i.Name = "_"
		}
		head = fmt.Appendf(head, "\nimport %s %q", i.Name, i.Path)
	}
	return append(head, body...)
}

func importOf(spec *ast.ImportSpec) program.Import {
	path, _ := strconv.Unquote(spec.Path.Value) // the parser has checked it
	i := program.Import{Path: path}
	if spec.Name != nil {
		i.Name = spec.Name.Name
	}
	return i
}
