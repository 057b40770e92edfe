package oral

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/scanner"
	"go/token"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/mutation"
	"github.com/faultline-go/faultline/pkg/internal/grading/oral/witness"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/sim"
)

// prefix begins every name that is added to a submission.
const prefix = "faultlineWitness"

// mostChanges bounds the work of the type checker, which checks the program once for each.
const mostChanges = 160

// guest returns the submission with the witness, and with a switch for each of s.Changes.
// The change at index i has the number i+1.
func (s *source) guest(e *exercise.Exercise, random *sim.Rand) sandbox.Source {
	sites := s.findSites()
	s.chooseChanges(sites, random)
	var steps []mutation.Wrap
	for c := range s.root.Preorder((*ast.BlockStmt)(nil)) {
		switch c.Parent().Node().(type) {
		case *ast.FuncDecl, *ast.FuncLit, *ast.ForStmt, *ast.RangeStmt:
			at := s.Offset(c.Node().Pos())
			steps = append(steps, mutation.Wrap{Span: mutation.Span{Start: at, End: at + 1}, After: prefix + "Step();"})
		}
	}
	imports, declarations := pastedWitness()
	_, code, _ := strings.Cut(s.Wrapped(slices.Concat(s.Switches(prefix+"Is", 1), sites, steps)), "\n")
	var b strings.Builder
	fmt.Fprintf(&b, "package main\n%s//line cell-1:2\n%s\n//line witness:1\n%s\n", imports, code, declarations)
	guest := sandbox.Source{Functions: e.Functions, Package: e.Package, Debug: true}
	for _, role := range e.Roles {
		guest.Roles = append(guest.Roles, prefix+"Role"+role)
		fmt.Fprintf(&b, "type %[1]sRole%[2]s struct{ %[1]sWatched[%[2]s, *%[2]s] }\n", prefix, role)
	}
	for _, name := range s.variables {
		fmt.Fprintf(&b, "func init() { %[1]sVariables = append(%[1]sVariables, %[1]sVariable{%[2]q, &%[2]s}) }\n", prefix, name)
	}
	guest.Code = []byte(b.String())
	return guest
}

// difficulty matches the text before a block's difficulty. With another number there, the course's
// own miners may never return, and the witness cannot count their steps.
var difficulty = regexp.MustCompile(`Difficulty(:| =) [^,]*$`)

// chooseChanges leaves in s.Changes a sample of the changes that a page can ask about.
func (s *source) chooseChanges(sites []mutation.Wrap, random *sim.Rand) {
	s.Propose(func(_ *mutation.Program, _ *ast.FuncDecl, n ast.Node) bool { return s.written(s.line(n.Pos())) })
	s.Changes = slices.DeleteFunc(s.Changes, func(c mutation.Change) bool {
		at := s.statements[c.At.Line]
		// A switch is a call, and so can move the reading of a variable before another call.
		if at == nil || c.Kind != "" && c.Kind != "bool" && len(at.calls) > 0 || strings.Contains(s.Source[c.Start:c.End], "\n") {
			return true
		}
		if difficulty.MatchString(s.lines[c.At.Line][:c.At.Column-1]) {
			return true
		}
		for name := range s.Lacks {
			if strings.Contains(c.Kind, name+".") {
				return true
			}
		}
		// The witness would not see a call that the change repeats.
		return slices.ContainsFunc(sites, func(w mutation.Wrap) bool { return strings.Contains(c.With, s.Source[w.Start:w.End]) })
	})
	chosen := random.Perm(len(s.Changes))[:min(len(s.Changes), mostChanges)]
	slices.Sort(chosen)
	var kept []mutation.Change
	for _, i := range chosen {
		if s.Compiles(s.Changes[i]) {
			kept = append(kept, s.Changes[i])
		}
	}
	s.Changes = kept
}

// changedLine returns the line of a change as it reads with it, or "" if it is deleted.
func (s *source) changedLine(c mutation.Change) string {
	line, column := s.lines[c.At.Line], c.At.Column-1
	return strings.TrimSpace(line[:column] + c.With + line[column+c.End-c.Start:])
}

// pastedWitness returns the parts of the witness's file, with the prefix on its names.
func pastedWitness() (imports, declarations string) {
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, "", witness.Source, 0)
	if err != nil {
		panic(err) // the file is compiled into this program
	}
	names := map[string]bool{}
	for _, spec := range file.Imports {
		imported, _ := strconv.Unquote(spec.Path.Value)
		names[path.Base(imported)] = true
		imports += fmt.Sprintf("import %s%s %q\n", prefix, path.Base(imported), imported)
	}
	for name := range file.Scope.Objects {
		names[name] = true
	}
	body := witness.Source[files.Position(file.Decls[0].End()).Offset:]
	var in scanner.Scanner
	in.Init(token.NewFileSet().AddFile("", 1, len(body)), []byte(body), nil, 0)
	var b strings.Builder
	done := 0
	for previous := token.ILLEGAL; previous != token.EOF; {
		at, kind, text := in.Scan()
		if kind == token.IDENT && previous != token.PERIOD && names[text] {
			b.WriteString(body[done:int(at)-1] + prefix)
			done = int(at) - 1
		}
		previous = kind
	}
	return imports, b.String() + body[done:]
}
