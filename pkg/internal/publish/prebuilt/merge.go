package prebuilt

import (
	"bytes"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/faultline-go/faultline/pkg/jupyter"
	"github.com/faultline-go/faultline/pkg/program"
)

// group is a set of cells whose programs fit into one package. That package has to be
// main, because outputs and saved runs name a type by its package.
type group struct {
	cells        []int
	imports      []string
	declarations []string
	entries      []string          // for each cell, the statements that run it
	meanings     map[string]string // by top-level name: its import path, or its declaration and methods
	alone        bool              // whether the declarations could affect another cell
	large        bool              // whether the cells import one of largePackages
}

// largePackages link all of the course's protocols. Cells that do without
// them get a program of their own, which is a third smaller and so loads sooner.
var largePackages = []string{jupyter.Module + "/pkg/game", jupyter.Module + "/pkg/experiment", jupyter.Module + "/pkg/zoo"}

// merge puts each program into the first group that it does not conflict with.
func merge(sources map[int][]byte) ([]*group, error) {
	var groups []*group
	for _, index := range slices.Sorted(maps.Keys(sources)) {
		cell, err := parse(index, sources[index])
		if err != nil {
			return nil, err
		}
		if i := slices.IndexFunc(groups, cell.fits); i >= 0 {
			groups[i].add(cell)
		} else {
			groups = append(groups, cell)
		}
	}
	return groups, nil
}

func (g *group) fits(other *group) bool {
	for name, meaning := range g.meanings {
		if theirs, ok := other.meanings[name]; ok && theirs != meaning {
			return false
		}
	}
	return !g.alone && !other.alone && g.large == other.large
}

func (g *group) add(other *group) {
	union := func(a, b []string) []string {
		return append(a, slices.DeleteFunc(b, func(s string) bool { return slices.Contains(a, s) })...)
	}
	g.cells, g.entries = append(g.cells, other.cells...), append(g.entries, other.entries...)
	g.imports, g.declarations = union(g.imports, other.imports), union(g.declarations, other.declarations)
	maps.Copy(g.meanings, other.meanings)
}

func (g *group) source() []byte {
	var b bytes.Buffer
	fmt.Fprintf(&b, "package main\n\nimport faultlineOS \"os\"\n%s\n\n", strings.Join(g.imports, "\n"))
	fmt.Fprintf(&b, "func main() {\nswitch faultlineOS.Getenv(%q) {\n", Variable)
	for i, index := range g.cells {
		fmt.Fprintf(&b, "case \"%d\":\n%s", index, g.entries[i])
	}
	fmt.Fprintf(&b, "default:\npanic(\"this program does not contain the cell\")\n}\n}\n\n%s\n", strings.Join(g.declarations, "\n\n"))
	return b.Bytes()
}

// parse returns the group of one cell. Its functions init and main become the cell's entry.
func parse(index int, source []byte) (*group, error) {
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, "", source, parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	text := func(n ast.Node) string {
		offset := files.File(n.Pos()).Offset
		return string(source[offset(n.Pos()):offset(n.End())])
	}
	g := &group{cells: []int{index}, meanings: map[string]string{}}
	for _, spec := range file.Imports {
		var imported program.Import
		imported.Path, _ = strconv.Unquote(spec.Path.Value) // the parser has checked it
		if spec.Name != nil {
			imported.Name = spec.Name.Name
		}
		g.imports = append(g.imports, "import "+text(spec))
		g.define(imported.Local(), text(spec))
		g.alone = g.alone || imported.Name == "."
		g.large = g.large || slices.Contains(largePackages, imported.Path)
	}
	special := map[string]string{}
	for _, declaration := range file.Decls {
		switch d := declaration.(type) {
		case *ast.FuncDecl:
			name := d.Name.Name
			if d.Recv != nil {
				name, _, _ = strings.Cut(strings.Trim(text(d.Recv.List[0].Type), "*() "), "[")
			} else if name == "init" || name == "main" {
				special[name] += "func() " + text(d.Body) + "()\n"
				continue
			}
			g.define(name, text(d))
		case *ast.GenDecl:
			if d.Tok == token.IMPORT {
				continue
			}
			for _, name := range namesOf(d) {
				g.define(name.Name, text(d))
			}
			g.alone = g.alone || d.Tok == token.VAR && mayHaveEffects(d)
		}
		g.declarations = append(g.declarations, text(declaration))
	}
	g.entries = []string{special["init"] + special["main"]}
	return g, nil
}

func (g *group) define(name, meaning string) {
	if name != "_" {
		g.meanings[name] += meaning
	}
	g.alone = g.alone || types.Universe.Lookup(name) != nil // another cell may mean Go's own min or max
}

func namesOf(d *ast.GenDecl) (names []*ast.Ident) {
	for _, spec := range d.Specs {
		switch s := spec.(type) {
		case *ast.TypeSpec:
			names = append(names, s.Name)
		case *ast.ValueSpec:
			names = append(names, s.Names...)
		}
	}
	return names
}

// mayHaveEffects reports whether initialising these variables, which happens before
// any cell of the group runs, could print something or take long.
func mayHaveEffects(d *ast.GenDecl) (found bool) {
	harmless := []string{"make", "new", "errors.New", "time.Duration", "sim.Constant", "sim.Uniform"}
	ast.Inspect(d, func(n ast.Node) bool {
		if call, ok := n.(*ast.CallExpr); ok && !slices.Contains(harmless, types.ExprString(call.Fun)) {
			found = true
		}
		return !found
	})
	return found
}
