package sandbox

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
)

// Source is a submission as Go source: one file of package main.
type Source struct {
	// Code is the whole file, with its imports. Line directives named
	// "cell-N" tell in which cell a line stands.
	Code []byte
	// Roles are the types of which *T is a sim.Node.
	Roles []string
	// Functions are those that it defines.
	Functions []exercise.Function
	// Package is the import path of the exercise's own package; it may be
	// imported beside the standard packages of Imports and pkg/sim.
	Package string
}

// Refused is a submission's own fault, as one sentence for the student.
type Refused struct {
	Message string
	// Cell and Line are where the compiler complains, and Complaint is what it
	// says; Cell is 0 if it is about something else.
	Cell, Line int
	Complaint  string
}

// Error is the sentence.
func (r *Refused) Error() string { return r.Message }

func refuse(format string, args ...any) error {
	return &Refused{Message: fmt.Sprintf(format, args...)}
}

const maxSource = 1 << 20 // bytes

// parsed is a source that was found fit to be compiled.
type parsed struct {
	types     []string // declared at top level, without type parameters
	simulates bool     // it calls the exercise's Run, and so needs the whole package
}

// inspect refuses what must not reach the compiler.
func (s Source) inspect() (parsed, error) {
	if len(s.Code) > maxSource {
		return parsed{}, refuse("The code is %d bytes long; at most %d are graded.", len(s.Code), maxSource)
	}
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, "submission.go", s.Code, parser.ParseComments)
	if err != nil {
		return parsed{}, refuse("The code does not parse: %s.", tidy(err.Error()))
	}
	if err := s.inspectImports(files, file); err != nil {
		return parsed{}, err
	}
	for _, group := range file.Comments {
		for _, comment := range group.List {
			if d := directive.FindString(comment.Text); d != "" {
				return parsed{}, refuse("%s uses %s, which graded code may not: remove that comment.", where(files, comment.Pos()), d)
			}
		}
	}
	if err := inspectArrays(files, file); err != nil {
		return parsed{}, err
	}
	if id := s.firstUse(file, "Check", "Exercise"); id != nil { // they would tell a submission the answers
		return parsed{}, refuse("%s uses the exercise's own %s, which graded code may not: leave that to the cells that check.", where(files, id.Pos()), id.Name)
	}
	return parsed{types: typesOf(file), simulates: s.firstUse(file, "Run") != nil}, nil
}

// directive finds comments to which the compiler, the linker or cgo listens;
// the line directives that name a cell are ours.
var directive = regexp.MustCompile(`^//go:\w+|^//export\b|^//extern\b|^// ?\+build\b|^/\*line\b`)

// Imports are the standard packages that graded code may import. None of them
// can do more inside the sandbox than compute.
var Imports = []string{
	"bufio", "bytes", "cmp", "container/heap", "container/list", "container/ring", "context",
	"crypto/md5", "crypto/sha1", "crypto/sha256", "crypto/sha512", "encoding/base64", "encoding/binary",
	"encoding/hex", "encoding/json", "errors", "fmt", "hash", "hash/crc32", "hash/crc64", "hash/fnv", "io", "iter",
	"log", "log/slog", "maps", "math", "math/big", "math/bits", "math/rand", "math/rand/v2", "os", "path",
	"reflect", "regexp", "runtime", "runtime/debug", "slices", "sort", "strconv", "strings", "sync", "sync/atomic",
	"text/tabwriter", "time", "unicode", "unicode/utf16", "unicode/utf8",
}

const simPackage = "github.com/faultline-go/faultline/pkg/sim"

// Allowed says whether a submission to an exercise may import the package.
func (s Source) Allowed(path string) bool {
	return path == simPackage || path == s.Package || slices.Contains(Imports, path)
}

func (s Source) inspectImports(files *token.FileSet, file *ast.File) error {
	for _, spec := range file.Imports {
		path, err := strconv.Unquote(spec.Path.Value)
		if err == nil && s.Allowed(path) {
			continue
		}
		return refuse("%s imports %q, which graded code may not: a node acts only through its Env.", where(files, spec.Pos()), path)
	}
	return nil
}

// firstUse finds where the file uses one of these names of the exercise's package;
// nil: nowhere.
func (s Source) firstUse(file *ast.File, names ...string) (use *ast.Ident) {
	note := func(id *ast.Ident) {
		if use == nil && slices.Contains(names, id.Name) {
			use = id
		}
	}
	undeclared := map[*ast.Ident]bool{}
	for _, id := range file.Unresolved {
		undeclared[id] = true
	}
	for _, spec := range file.Imports {
		i := importOf(spec)
		if i.Path != s.Package {
			continue
		}
		ast.Inspect(file, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.SelectorExpr:
				if from, ok := n.X.(*ast.Ident); ok && undeclared[from] && from.Name == i.Local() {
					note(n.Sel)
				}
			case *ast.Ident:
				if i.Name == "." && undeclared[n] {
					note(n)
				}
			}
			return use == nil
		})
	}
	return use
}

// inspectArrays refuses array lengths and indices that are written out and
// huge; lengths that are computed meet the limits of the build.
func inspectArrays(files *token.FileSet, file *ast.File) (err error) {
	check := func(e ast.Expr) {
		if lit, ok := e.(*ast.BasicLit); ok && lit.Kind == token.INT && err == nil {
			if n, parseErr := strconv.ParseUint(lit.Value, 0, 64); parseErr != nil || n > 1<<20 {
				err = refuse("%s has an array of %s elements, which is too large to compile: use make for a slice.", where(files, lit.Pos()), lit.Value)
			}
		}
	}
	ast.Inspect(file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.ArrayType:
			check(n.Len)
		case *ast.CompositeLit:
			if list, ok := n.Type.(*ast.ArrayType); ok && list != nil {
				for _, element := range n.Elts {
					if pair, ok := element.(*ast.KeyValueExpr); ok {
						check(pair.Key)
					}
				}
			}
		}
		return err == nil
	})
	return err
}

func typesOf(file *ast.File) []string {
	var names []string
	for _, decl := range file.Decls {
		general, ok := decl.(*ast.GenDecl)
		if !ok || general.Tok != token.TYPE {
			continue
		}
		for _, spec := range general.Specs {
			t := spec.(*ast.TypeSpec)
			if t.TypeParams == nil && t.Name.Name != "_" {
				names = append(names, t.Name.Name)
			}
		}
	}
	return names
}

// shim is the second file of the program: it makes the roles and the types
// known. Its names are chosen so that a submission does not meet them.
func (s Source) shim(types []string) []byte {
	var b strings.Builder
	fmt.Fprintf(&b, "package main\n\nimport (\n\tfaultlineGuest %q\n", guestPackage)
	if len(s.Roles) > 0 {
		fmt.Fprintf(&b, "\tfaultlineSim %q\n", simPackage)
	}
	for _, path := range s.imported() {
		fmt.Fprintf(&b, "\t%s\n", path)
	}
	b.WriteString(")\n\n")
	for _, f := range s.Functions {
		fmt.Fprintf(&b, "var _ %s = %s\n", f.Signature, f.Name)
	}
	b.WriteString("\nfunc init() {\n")
	for _, role := range s.Roles {
		fmt.Fprintf(&b, "\tfaultlineGuest.Role(%q, func() faultlineSim.Node { return &%s{} })\n", role, role)
	}
	for _, f := range s.Functions {
		fmt.Fprintf(&b, "\tfaultlineGuest.Function(%q, %s)\n", f.Name, f.Name)
	}
	for _, name := range types {
		fmt.Fprintf(&b, "\tfaultlineGuest.Type[%s]()\n", name)
	}
	b.WriteString("}\n\nfunc main() {}\n")
	return []byte(b.String())
}

// imported are the further imports of the shim: the exercise's package, for
// its messages' sake, and what the functions' signatures name.
func (s Source) imported() []string {
	var imports []string
	signatures := ""
	for _, f := range s.Functions {
		signatures += f.Signature
	}
	for _, path := range []string{s.Package, "time"} {
		switch named := strings.Contains(signatures, path[strings.LastIndexByte(path, '/')+1:]+"."); {
		case path == "":
		case named:
			imports = append(imports, strconv.Quote(path))
		case path == s.Package:
			imports = append(imports, "_ "+strconv.Quote(path))
		}
	}
	return imports
}

const guestPackage = "github.com/faultline-go/faultline/pkg/sandbox/guest"

// where says a position as a cell and its line, if it is in one.
func where(files *token.FileSet, at token.Pos) string {
	p := files.Position(at)
	if place := cellPlace(fmt.Sprintf("%s:%d", p.Filename, p.Line)); place != "" {
		return strings.ToUpper(place[:1]) + place[1:]
	}
	return fmt.Sprintf("Line %d", p.Line)
}
