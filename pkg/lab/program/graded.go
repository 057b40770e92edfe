package program

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"path"
	"regexp"
	"slices"
	"strconv"
)

// This file has the rules for graded code. The grader and both kernels apply them.

// GradedImports returns the standard packages that graded code may import, besides
// pkg/sim, a part of pkg/lesson and the exercise's own packages. In the sandbox they can only compute.
func GradedImports() []string {
	return []string{
		"bufio", "bytes", "cmp", "container/heap", "container/list", "container/ring", "context",
		"crypto/ed25519", "crypto/md5", "crypto/sha1", "crypto/sha256", "crypto/sha512", "encoding/base64", "encoding/binary",
		"encoding/hex", "encoding/json", "errors", "fmt", "hash", "hash/crc32", "hash/crc64", "hash/fnv", "io", "iter",
		"log", "log/slog", "maps", "math", "math/big", "math/bits", "math/rand", "math/rand/v2", "os", "path",
		"reflect", "regexp", "runtime", "runtime/debug", "slices", "sort", "strconv", "strings", "sync", "sync/atomic",
		"text/tabwriter", "time", "unicode", "unicode/utf16", "unicode/utf8",
	}
}

// ownImports returns the packages of Faultline that graded code may import. An exercise whose
// package lies inside another one under pkg/exercise is part of a series, and shares that package
// with the other parts.
func ownImports(exercise string) []string {
	if series := path.Dir(exercise); path.Dir(series) == exercisePackage {
		return []string{simulator, series, exercise}
	}
	return []string{simulator, exercise}
}

// mayImport reports whether graded code may import a package, given the import path of its exercise's.
func mayImport(exercise, imported string) bool {
	return slices.Contains(importable(exercise), imported)
}

// importable returns all packages that graded code may import.
func importable(exercise string) []string {
	return slices.Concat(ownImports(exercise), []string{lessonPackage}, GradedImports())
}

const lessonPackage = "github.com/faultline-go/faultline/pkg/lesson"

// nodeHelpers are the names of that package that graded code may use: those in its file node.go.
var nodeHelpers = []string{"Idle", "If", "SendAll", "Tally", "Without"}

// Submission returns the file that the grader compiles for these declarations, given
// the import path of the exercise's package.
func Submission(units []*Unit, imports []Import, exercise string) ([]byte, error) {
	for _, u := range units {
		if u.err != nil {
			return nil, u.err
		}
	}
	bind(units, imports, gradedLibrary(exercise))
	return submission(units, imports), nil
}

// submission is the file for units that have their imports.
func submission(units []*Unit, imports []Import) []byte {
	renamed, used := bundle(units)
	cells := cellsOf(units)
	blank := slices.DeleteFunc(blankImports(imports), func(i Import) bool { return i.Cell != nil && !cells[i.Cell] })
	return []byte(header(append(used, blank...)) + Text(renamed))
}

// gradedLibrary returns the packages that graded code may import. Of their contents it
// knows only what tells the two named rand apart.
func gradedLibrary(exercise string) library {
	const randV1, randV2 = "math/rand", "math/rand/v2"
	paths := importable(exercise)
	only := map[string][]string{
		randV1: {"Intn", "Int31", "Int31n", "Int63", "Int63n", "Seed", "NewSource", "Source64", "Read"},
		randV2: {"N", "IntN", "Int32", "Int32N", "Int64", "Int64N", "Uint", "UintN", "Uint32N", "Uint64N", "PCG", "NewPCG", "ChaCha8", "NewChaCha8"},
	}
	return library{
		fixed:   ownImports(exercise),
		allowed: func(path string) bool { return slices.Contains(paths, path) },
		named: func(name string) []string {
			if name == "rand" {
				return []string{randV2, randV1}
			}
			return slices.DeleteFunc(slices.Clone(paths), func(path string) bool { return Import{Path: path}.Local() != name })
		},
		has: func(path, member string) (bool, bool) {
			distinctive := slices.Contains(only[randV1], member) || slices.Contains(only[randV2], member)
			return slices.Contains(only[path], member), distinctive && only[path] != nil
		},
	}
}

const maxSubmission = 1 << 20 // bytes

// Inspect returns a sentence that says why the grader refuses to compile a
// submission, or "" if it does not. Syntax errors are left to the caller.
func Inspect(code []byte, exercise string) (refusal string) {
	if len(code) > maxSubmission {
		return fmt.Sprintf("The code is %d bytes long; at most %d are graded.", len(code), maxSubmission)
	}
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, "submission.go", code, parser.ParseComments)
	if err != nil {
		return ""
	}
	for _, spec := range file.Imports {
		if path, _ := strconv.Unquote(spec.Path.Value); !mayImport(exercise, path) {
			return fmt.Sprintf("%s imports %q, which graded code may not: a node acts only through its Env.", placeOf(files, spec.Pos()), path)
		}
	}
	for _, group := range file.Comments {
		for _, comment := range group.List {
			if d := directive.FindString(comment.Text); d != "" {
				return fmt.Sprintf("%s uses %s, which graded code may not: remove that comment.", placeOf(files, comment.Pos()), d)
			}
		}
	}
	if refusal := inspectArrays(files, file); refusal != "" {
		return refusal
	}
	isNoHelper := func(name string) bool { return ast.IsExported(name) && !slices.Contains(nodeHelpers, name) }
	if id := firstUse(file, lessonPackage, isNoHelper); id != nil {
		return fmt.Sprintf("%s uses lesson.%s, but graded code may use only %s from that package.",
			placeOf(files, id.Pos()), id.Name, and(nodeHelpers))
	}
	isJudge := func(name string) bool { return name == "Check" || name == "Exercise" }
	if id := firstUse(file, exercise, isJudge); id != nil { // they would tell a submission the answers
		return fmt.Sprintf("%s uses the exercise's own %s, which graded code may not: leave that to the cells that check.", placeOf(files, id.Pos()), id.Name)
	}
	return ""
}

// directive finds comments to which the compiler, the linker or cgo listens;
// the line directives that name a cell are ours.
var directive = regexp.MustCompile(`^//go:\w+|^//export\b|^//extern\b|^// ?\+build\b|^/\*line\b`)

// firstUse returns the file's first use of a matching name from a package, or nil.
func firstUse(file *ast.File, pkg string, matches func(string) bool) (use *ast.Ident) {
	note := func(id *ast.Ident) {
		if use == nil && matches(id.Name) {
			use = id
		}
	}
	undeclared := map[*ast.Ident]bool{}
	for _, id := range file.Unresolved {
		undeclared[id] = true
	}
	for _, spec := range file.Imports {
		path, _ := strconv.Unquote(spec.Path.Value) // the parser has checked it
		i := Import{Path: path}
		if spec.Name != nil {
			i.Name = spec.Name.Name
		}
		if i.Path != pkg {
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
func inspectArrays(files *token.FileSet, file *ast.File) (refusal string) {
	check := func(e ast.Expr) {
		if lit, ok := e.(*ast.BasicLit); ok && lit.Kind == token.INT && refusal == "" {
			if n, parseErr := strconv.ParseUint(lit.Value, 0, 64); parseErr != nil || n > 1<<20 {
				refusal = fmt.Sprintf("%s has an array of %s elements, which is too large to compile: use make for a slice.", placeOf(files, lit.Pos()), lit.Value)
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
		return refusal == ""
	})
	return refusal
}

var cellFileName = regexp.MustCompile(CellPrefix + `(\d+)$`)

// placeOf names a position by its cell and line, if it is in a cell.
func placeOf(files *token.FileSet, at token.Pos) string {
	p := files.Position(at)
	if m := cellFileName.FindStringSubmatch(p.Filename); m != nil {
		cell, _ := strconv.Atoi(m[1])
		return upper(Place(cell, p.Line))
	}
	return fmt.Sprintf("Line %d", p.Line)
}
