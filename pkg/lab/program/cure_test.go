package program

import (
	"errors"
	"go/ast"
	"go/importer"
	"go/parser"
	"go/scanner"
	"go/token"
	"go/types"
	"slices"
	"strings"
	"testing"

	"golang.org/x/tools/go/analysis"
	"golang.org/x/tools/go/analysis/passes/inspect"
	"golang.org/x/tools/go/analysis/passes/stringintconv"
	"golang.org/x/tools/go/ast/inspector"
)

// simSource stands in for the simulator: the part that cells of a beginner touch.
const simSource = `package sim

import "time"

type ID int32

type Disk interface{ Bounds(log string) (first, end int) }

type Env interface {
	ID() ID
	Peers() []ID
	Now() time.Duration
	Send(to ID, message any)
	SetTimer(name string, after time.Duration)
	Disk() Disk
}

type Node interface {
	Start(env Env)
	Receive(env Env, from ID, message any)
	Timer(env Env, name string)
}

func Run(nodes ...Node) {}
`

const simPath = "github.com/faultline-go/faultline/pkg/sim"

// cellCompiler checks cells as a kernel does.
type cellCompiler struct {
	files *token.FileSet
	std   types.Importer
	sim   *types.Package
}

// The tests share one importer, which checks each package of the standard library once.
var (
	cellFiles  = token.NewFileSet()
	fromSource = importer.ForCompiler(cellFiles, "source", nil)
)

func newCellCompiler(t *testing.T) *cellCompiler {
	t.Helper()
	c := &cellCompiler{files: cellFiles, std: fromSource}
	file, err := parser.ParseFile(c.files, "sim.go", simSource, 0)
	if err != nil {
		t.Fatal(err)
	}
	config := types.Config{Importer: c.std}
	if c.sim, err = config.Check(simPath, c.files, []*ast.File{file}, nil); err != nil {
		t.Fatal(err)
	}
	return c
}

func (c *cellCompiler) Import(path string) (*types.Package, error) {
	if path == simPath {
		return c.sim, nil
	}
	return c.std.Import(path)
}

// complaint is the first that Go has about a cell, and the place in the cell.
// The message is "" if the cell compiles.
func (c *cellCompiler) complaint(t *testing.T, source string) (message string, line, column int) {
	t.Helper()
	cell := Read(1, source)
	err := cell.Err
	units := cell.Units
	if cell.Main != nil {
		err, units = errors.Join(err, cell.Main.err), append(slices.Clone(units), cell.Main)
	}
	if list := (scanner.ErrorList)(nil); errors.As(err, &list) {
		return list[0].Msg, list[0].Pos.Line - 1, list[0].Pos.Column
	}
	if err != nil {
		t.Fatal(err)
	}
	bind(units, cell.Imports, library{
		named: func(name string) []string {
			if name == "sim" {
				return []string{simPath}
			}
			if slices.Contains([]string{"fmt", "math", "slices", "strings", "time"}, name) {
				return []string{name}
			}
			return nil
		},
		has: func(path, member string) (has, known bool) { return false, false },
	})
	file, err := parser.ParseFile(c.files, "", submission(units, cell.Imports), parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}
	report := func(pos token.Pos, said string) {
		if message == "" {
			message, line = said, c.files.Position(pos).Line
			column = c.files.PositionFor(pos, false).Column
		}
	}
	config := types.Config{Importer: c, Error: func(err error) {
		if e := (types.Error{}); errors.As(err, &e) {
			report(e.Pos, e.Msg)
		}
	}}
	info := &types.Info{
		Types: map[ast.Expr]types.TypeAndValue{}, Uses: map[*ast.Ident]types.Object{}, Defs: map[*ast.Ident]types.Object{},
		Implicits: map[ast.Node]types.Object{}, Scopes: map[ast.Node]*types.Scope{},
	}
	pkg, _ := config.Check("main", c.files, []*ast.File{file}, info)
	if message == "" {
		_, err = stringintconv.Analyzer.Run(&analysis.Pass{
			Fset: c.files, Files: []*ast.File{file}, Pkg: pkg, TypesInfo: info, TypesSizes: types.SizesFor("gc", "amd64"),
			ResultOf: map[*analysis.Analyzer]any{inspect.Analyzer: inspector.New([]*ast.File{file})},
			Report:   func(d analysis.Diagnostic) { report(d.Pos, d.Message) },
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	return message, line, column
}

// slipped is a cell with a mistake, what Go says, and what we add. A cure of ""
// means that nothing is to be added.
type slipped struct{ cell, message, cure string }

// anyTypes accepts all code. TestFollowingAdviceDoesWhatWasMeant has the real types.
type anyTypes struct{}

func (anyTypes) compiles(string) bool { return true }
func (anyTypes) fits(string) bool     { return true }

func TestCure(t *testing.T) {
	compiler := newCellCompiler(t)
	for _, s := range slices.Concat(syntaxSlipped, blocksSlipped, namesSlipped, typesSlipped, numbersSlipped, processSlipped, clearAlready) {
		message, line, column := compiler.complaint(t, s.cell)
		if got := plain(message); got != s.message {
			t.Errorf("%s\n\nGo says %q, not %q", s.cell, got, s.message)
		}
		if got := cure(message, s.cell, line, column, anyTypes{}); got != s.cure {
			t.Errorf("%s\n\n%s\n\ngot  %s\nwant %s", s.cell, message, got, s.cure)
		}
	}
}

// A kernel may not know the column of what the type checker says.
func TestCureNeedsNoColumnOfTypes(t *testing.T) {
	compiler := newCellCompiler(t)
	for _, s := range slices.Concat(namesSlipped, typesSlipped, numbersSlipped, processSlipped) {
		message, line, _ := compiler.complaint(t, s.cell)
		if got := cure(message, s.cell, line, 0, anyTypes{}); got != s.cure {
			t.Errorf("%s\n\ngot  %s\nwant %s", s.cell, got, s.cure)
		}
	}
}

// Code in a cure is Go: an expression, statements, a declaration, or the
// beginning of a block.
func TestCuresAreGo(t *testing.T) {
	parses := func(code string) bool {
		for _, text := range []string{
			code, "func _() {" + code + "}", "func _() {" + code + "}}", "func _() { if x {" + code + "}}", code + "}",
			"func _() { switch x { case y: " + code + "}}", "type _ struct {" + code + "}", "func _(" + code + ") {}",
			"func _() { switch x {" + code + "}}", "func _() { f(" + code + ") }", "var _ " + code, code + "{}",
			"func _() { x " + code + "}", "func _() {" + code + " y }", "func _() " + code + "{}", "func _() { for " + code + "{} }",
		} {
			if _, err := parser.ParseFile(token.NewFileSet(), "", "package p\n"+text, 0); err == nil {
				return true
			}
		}
		return false
	}
	for _, s := range slices.Concat(syntaxSlipped, blocksSlipped, namesSlipped, typesSlipped, numbersSlipped, processSlipped) {
		for i, code := range strings.Split(s.cure, "`") {
			code = strings.NewReplacer("if …", "if x", "{ … }", "{}", "{…}", "{}", "(…)", "()", "\"…\"", `""`).Replace(code)
			quotesPython := strings.Contains(s.cure, " `"+code+"` as ") || strings.Contains(s.cure, " for `"+code+"`")
			if i%2 == 1 && !quotesPython && submatch(`^(\W*|\w+|else if)$`, code) == nil && !parses(code) {
				t.Errorf("no Go: %s, in %s", code, s.cure)
			}
		}
	}
}

func TestCureKnowsOtherCells(t *testing.T) {
	if got, want := cure("undefined: letter", "%%\nx := letter{}", 2, 6, nil, "Letter"), "did you mean `Letter`?"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	if got := cure("undefined: letter", "%%\nfmt.Println(letter)", 2, 13, nil, "Letter"); got != "" {
		t.Errorf("a variable is no type, but: %s", got)
	}
}

// A place that the cell does not have is no reason to fail.
func TestCureOfUnknownPlace(t *testing.T) {
	for _, message := range []string{"expected '}', found 'EOF'", "undefined: x", "illegal rune literal", "missing return", ""} {
		for _, line := range []int{-1, 0, 1, 9} {
			for _, cell := range []string{"", "}", "func f() {"} {
				if got := cure(message, cell, line, 99, nil); strings.Contains(got, "¦") {
					t.Errorf("%q in line %d: %s", message, line, got)
				}
			}
		}
	}
}
