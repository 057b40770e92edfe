package sandbox

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"regexp"
	"strconv"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/added"
	"github.com/faultline-go/faultline/pkg/lab/program"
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
	// Debug makes a slightly larger program that can describe its fields and the lines that it runs; see Job.Debug.
	Debug bool
	// Own has the package of an instructor's exercise. It is zero for the program's own exercises.
	Own added.Parts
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

// inspect refuses what must not reach the compiler. It returns the types that the source
// declares at top level, except generic types and interfaces.
func (s Source) inspect() (types []string, err error) {
	if refusal := program.Inspect(s.Code, s.Package); refusal != "" {
		return nil, &Refused{Message: refusal}
	}
	file, err := parser.ParseFile(token.NewFileSet(), "submission.go", s.Code, parser.SkipObjectResolution)
	if err != nil {
		return nil, refuse("The code does not parse: %s.", tidy(err.Error()))
	}
	return typesOf(file), nil
}

// Imports are the standard packages that graded code may import. None of them
// can do more inside the sandbox than compute.
var Imports = program.GradedImports()

const simPackage = "github.com/faultline-go/faultline/pkg/sim"

func typesOf(file *ast.File) []string {
	var names []string
	for _, decl := range file.Decls {
		general, ok := decl.(*ast.GenDecl)
		if !ok || general.Tok != token.TYPE {
			continue
		}
		for _, spec := range general.Specs {
			t := spec.(*ast.TypeSpec)
			_, isInterface := t.Type.(*ast.InterfaceType) // a constraint cannot be a type argument
			if t.TypeParams == nil && t.Name.Name != "_" && !isInterface {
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
	if s.Debug && len(s.Roles) > 0 {
		b.WriteString("\tfaultlineGuest.Describe()\n")
	}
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
	for _, path := range []string{s.Package, simPackage, "time"} {
		qualifier := regexp.MustCompile(`\b` + regexp.QuoteMeta(path[strings.LastIndexByte(path, '/')+1:]+"."))
		switch named := qualifier.MatchString(signatures); {
		case path == "":
		case named:
			imports = append(imports, strconv.Quote(path))
		case path == s.Package:
			imports = append(imports, "_ "+strconv.Quote(path))
		}
	}
	return imports
}

const guestPackage = "github.com/faultline-go/faultline/pkg/lab/linked/guest"
