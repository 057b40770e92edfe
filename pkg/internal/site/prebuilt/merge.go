package prebuilt

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"slices"
	"strconv"
	"strings"

	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// unit is a cell's program as a package, so that it can be linked with others whatever
// they declare. The package is still called main, because outputs and saved runs name
// a type by its package. Only its import path differs.
type unit struct {
	*Cell
	source []byte
	alone  bool   // whether it must be a program by itself
	large  string // the large libraries that it imports
}

// largeLibraries each add 0.5 to 3 MB to a program's download, so cells share
// a program only if they need the same ones. They are named by the prefixes of their import paths.
var largeLibraries = [][]string{
	{setup.Module + "/pkg/game", setup.Module + "/pkg/experiment", setup.Module + "/pkg/zoo"}, // all of the course's protocols
	{setup.Module + "/pkg/nb/echarts", "github.com/go-echarts/"},
	{setup.Module + "/pkg/nb/gonum", "gonum.org/"},
}

// mostCells limits a program's download, to which a lesson's cell adds about 30 KB.
const mostCells = 50

// merge returns the units of each program.
func merge(units []*unit) (groups [][]*unit) {
	for _, u := range units {
		i := slices.IndexFunc(groups, func(g []*unit) bool {
			return !u.alone && !g[0].alone && u.large == g[0].large && len(g) < mostCells
		})
		if i >= 0 {
			groups[i] = append(groups[i], u)
		} else {
			groups = append(groups, []*unit{u})
		}
	}
	return groups
}

// importPath ends in main, since a function is shown by what follows the last slash of its name.
func (u *unit) importPath() string {
	if u.alone {
		return "main"
	}
	return u.Entry + "/main"
}

// dispatcher returns the main package of a program that runs any one of these units.
func dispatcher(group []*unit) []byte {
	var imports, cases bytes.Buffer
	for i, u := range group {
		fmt.Fprintf(&imports, "import cell%d %q\n", i, u.importPath())
		fmt.Fprintf(&cases, "case entry == %q:\ncell%d.FaultlineRun()\n", u.Entry, i)
	}
	return fmt.Appendf(nil, `package main
import "os"
%s
func main() {
switch entry := os.Getenv(%q); {
%s
default:
panic("this program does not contain the cell")
}
}`, &imports, entryVariable, &cases)
}

// newUnit returns a cell's package, and sets its Entry.
func newUnit(cell *Cell) (*unit, error) {
	file, err := parser.ParseFile(token.NewFileSet(), "", cell.Source, parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	cell.Entry = fmt.Sprintf("%.6x", sha256.Sum256(cell.Source))
	u := &unit{Cell: cell, source: cell.Source, alone: slices.ContainsFunc(file.Decls, needsOwnProgram)}
	for _, prefixes := range largeLibraries {
		if imports(file, prefixes) {
			u.large += prefixes[0]
		}
	}
	if !u.alone {
		u.source = withEntry(file, cell.Source)
	}
	return u, nil
}

func imports(file *ast.File, prefixes []string) bool {
	return slices.ContainsFunc(file.Imports, func(spec *ast.ImportSpec) bool {
		path, _ := strconv.Unquote(spec.Path.Value) // the parser has checked it
		return slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(path, prefix) })
	})
}

// withEntry adds the function FaultlineRun, which calls the functions init and main.
// It renames the former, or they would run for every cell of the program.
func withEntry(file *ast.File, source []byte) []byte {
	var edited []byte
	calls, copied := "", 0
	for i, declaration := range file.Decls {
		if f, ok := declaration.(*ast.FuncDecl); ok && f.Recv == nil && f.Name.Name == "init" {
			name := fmt.Sprint("faultlineInit", i)
			edited = append(append(edited, source[copied:f.Name.Pos()-file.FileStart]...), name...)
			copied = int(f.Name.End() - file.FileStart)
			calls += name + "()\n"
		}
	}
	return fmt.Appendf(edited, "%s\n//line entry:1\nfunc FaultlineRun() {\n%smain()\n}\n", source[copied:], calls)
}

// needsOwnProgram reports whether a declaration could change a result in a shared program.
// Variables are initialised whichever cell runs, so a call could print something or take long.
// The name of a generic type's instance contains the import paths of its arguments.
func needsOwnProgram(declaration ast.Decl) (found bool) {
	harmless := []string{"make", "new", "errors.New", "time.Duration", "sim.Constant", "sim.Uniform", "sim.Exponential", "simtest.OnWorld"}
	ast.Inspect(declaration, func(node ast.Node) bool {
		switch n := node.(type) {
		case *ast.FuncDecl, *ast.FuncLit:
			return false
		case *ast.GenDecl:
			return n.Tok != token.CONST
		case *ast.TypeSpec:
			found = found || n.TypeParams != nil
		case *ast.CallExpr:
			found = found || !slices.Contains(harmless, types.ExprString(n.Fun))
		}
		return true
	})
	return found
}
