package course

import (
	"fmt"
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// TestNothingHandedOutSolvesAnExercise puts every function and node that a class
// is given in the place of the student's, and finds none that passes a check. A
// function fits if it takes what the exercise's does, or the fields of that, and
// also if it is a method of that; a node, if it is of the exercise's package.
func TestNothingHandedOutSolvesAnExercise(t *testing.T) {
	sample.Slow(t)
	h := open(t)
	var offers []offer
	for _, p := range h.packages {
		for _, e := range Exercises {
			offers = append(offers, h.functions(t, p, e)...)
			if p.path == e.Package {
				offers = append(offers, p.nodes(h.node, e)...)
			}
		}
	}
	if len(offers) == 0 {
		t.Fatal("nothing was tried")
	}
	for _, passed := range h.try(t, offers) {
		t.Error(strings.TrimSpace(passed))
	}
	t.Logf("%d functions and nodes were tried", len(offers))
}

// formulas are those of papers, a line each, which protocols and experiments need
// themselves. The sandbox lets no submission call them.
var formulas = []string{"consensus.ByzantineQuorum", "nakamoto.Catch", "nakamoto.Threshold"}

// handout is all Go code that a class is given.
type handout struct {
	files    *token.FileSet
	compiled types.Importer
	node     *types.Interface // sim.Node
	packages []source
}

type source struct {
	path, dir string
	types     *types.Package
}

// offer is something in a package that takes the place of a function or a role.
type offer struct {
	in       source
	exercise *exercise.Exercise
	place    string // the function or role
	name     string // what takes it
	value    string // that as Go code of its package
	// call is how the program makes a function of the exercise of it, and needs
	// these packages for that: VALUE stands for the value.
	call     string
	packages []string
}

func open(t *testing.T) *handout {
	t.Helper()
	c := exec.Command("go", "list", "-export", "-deps", "-f", "{{.ImportPath}}\t{{.Export}}\t{{.Dir}}\t{{join .GoFiles \" \"}}", "../...")
	c.Stderr = os.Stderr
	said, err := c.Output()
	if err != nil {
		t.Fatal(err)
	}
	exports := map[string]string{}
	h := &handout{files: token.NewFileSet()}
	h.compiled = importer.ForCompiler(h.files, "gc", func(path string) (io.ReadCloser, error) { return os.Open(exports[path]) })
	listed := strings.Split(strings.TrimSpace(string(said)), "\n")
	for _, line := range listed {
		f := strings.Split(line, "\t")
		exports[f[0]] = f[1]
	}
	for _, line := range listed {
		f := strings.Split(line, "\t")
		if strings.HasPrefix(f[0], "github.com/faultline-go/faultline/pkg/") {
			h.packages = append(h.packages, h.read(t, f[0], f[2], strings.Fields(f[3])))
		}
	}
	sim, err := h.compiled.Import("github.com/faultline-go/faultline/pkg/sim")
	if err != nil {
		t.Fatal(err)
	}
	h.node = sim.Scope().Lookup("Node").Type().Underlying().(*types.Interface)
	return h
}

func (h *handout) read(t *testing.T, path, dir string, names []string) source {
	t.Helper()
	var files []*ast.File
	for _, name := range names {
		f, err := parser.ParseFile(h.files, filepath.Join(dir, name), nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		files = append(files, f)
	}
	checked, err := (&types.Config{Importer: h.compiled, IgnoreFuncBodies: true}).Check(path, h.files, files, nil)
	if err != nil {
		t.Fatal(err)
	}
	return source{path, dir, checked}
}

// functions are what fits the exercise's functions.
func (h *handout) functions(t *testing.T, p source, e *exercise.Exercise) (list []offer) {
	t.Helper()
	if len(e.Functions) == 0 { // a quiz has no package to import
		return nil
	}
	declares := p.types
	if p.path != e.Package {
		var err error
		if declares, err = h.compiled.Import(e.Package); err != nil {
			t.Fatal(err)
		}
	}
	scope := types.NewPackage("scope", "scope")
	scope.Scope().Insert(types.NewPkgName(token.NoPos, scope, declares.Name(), declares))
	for _, f := range e.Functions {
		value, err := types.Eval(h.files, scope, token.NoPos, f.Signature)
		if err != nil {
			t.Fatal(err)
		}
		wanted := value.Type.(*types.Signature)
		in, out := wanted.Params().At(0).Type(), wanted.Results().At(0).Type()
		offered := func(name string, of *types.Signature, args string) {
			o := offer{in: p, exercise: e, place: f.Name, name: name, value: name}
			write := func(t types.Type) string {
				return types.TypeString(t, func(named *types.Package) string {
					o.packages = append(o.packages, named.Path())
					return named.Name()
				})
			}
			o.call = fmt.Sprintf("exercise.CodeOf(%q, func(in %s) %s { return VALUE.(%s)(%s) })", f.Name, write(in), write(out), write(of), args)
			list = append(list, o)
		}
		for _, name := range p.types.Scope().Names() {
			if g, ok := p.types.Scope().Lookup(name).(*types.Func); ok && !slices.Contains(formulas, p.types.Name()+"."+name) {
				if args := fits(g.Signature(), in, out); args != "" {
					offered(name, plain(g.Signature()), args)
				}
			}
		}
		if named, ok := in.(*types.Named); ok && p.path == e.Package {
			for m := range named.Methods() {
				if s := m.Signature(); s.Params().Len() == 0 && s.Results().Len() == 1 && types.Identical(s.Results().At(0).Type(), out) {
					offered(named.Obj().Name()+"."+m.Name(), wanted, "in")
				}
			}
		}
	}
	return list
}

// plain is the signature without names of parameters.
func plain(s *types.Signature) *types.Signature {
	var params []*types.Var
	for v := range s.Params().Variables() {
		params = append(params, types.NewParam(token.NoPos, nil, "", v.Type()))
	}
	return types.NewSignatureType(nil, nil, nil, types.NewTuple(params...), s.Results(), false)
}

// fits are the arguments with which a function is called for the input in: that,
// or its fields; "" if it cannot be.
func fits(s *types.Signature, in, out types.Type) string {
	if s.TypeParams().Len() > 0 || s.Variadic() || s.Results().Len() != 1 || !types.Identical(s.Results().At(0).Type(), out) {
		return ""
	}
	if s.Params().Len() == 1 && types.Identical(s.Params().At(0).Type(), in) {
		return "in"
	}
	fields, ok := in.Underlying().(*types.Struct)
	if !ok || fields.NumFields() != s.Params().Len() {
		return ""
	}
	var args []string
	for i := range fields.NumFields() {
		if !types.Identical(fields.Field(i).Type(), s.Params().At(i).Type()) {
			return ""
		}
		args = append(args, "in."+fields.Field(i).Name())
	}
	return strings.Join(args, ", ")
}

// nodes are the types of an exercise's package that could play its roles.
func (p source) nodes(node *types.Interface, e *exercise.Exercise) (list []offer) {
	for _, name := range p.types.Scope().Names() {
		typ, ok := p.types.Scope().Lookup(name).(*types.TypeName)
		if !ok || types.IsInterface(typ.Type()) || !types.Implements(types.NewPointer(typ.Type()), node) {
			continue
		}
		for _, role := range e.Roles {
			list = append(list, offer{in: p, exercise: e, place: role, name: name, value: "new(" + name + ")", call: "VALUE"})
		}
	}
	return list
}

// try judges every offer in a program into which each package brings its own, and
// lists those that pass a check.
func (h *handout) try(t *testing.T, offers []offer) []string {
	t.Helper()
	files := map[string]string{}
	imports, calls := map[string]bool{}, ""
	for i, p := range h.packages {
		values := ""
		for _, o := range offers {
			if o.in.path != p.path {
				continue
			}
			key := fmt.Sprintf("%s in the place of %s in %s", o.name, o.place, o.exercise.Name)
			values += fmt.Sprintf("\t%q: %s,\n", key, o.value)
			calls += fmt.Sprintf("\ttry(%q, %q, %q, %s)\n", o.exercise.Name, o.place, p.path+": "+key,
				strings.ReplaceAll(o.call, "VALUE", fmt.Sprintf("p%d.HandedOut[%q]", i, key)))
			for _, path := range o.packages {
				imports[fmt.Sprintf("%q", path)] = true
			}
		}
		if values != "" {
			files[filepath.Join(p.dir, "handed_out.go")] = fmt.Sprintf("package %s\n\nvar HandedOut = map[string]any{\n%s}\n", p.types.Name(), values)
			imports[fmt.Sprintf("p%d %q", i, p.path)] = true
		}
	}
	files[filepath.Join(rootOf(t), "pkg/course/handedout/main.go")] = strings.NewReplacer("IMPORTS", lines(imports), "CALLS", calls).Replace(judging)
	return slices.Collect(strings.Lines(string(runOverlay(t, "./pkg/course/handedout", files))))
}

func lines(set map[string]bool) (text string) {
	for _, line := range slices.Sorted(maps.Keys(set)) {
		text += "\t" + line + "\n"
	}
	return text
}

// judging is the program. A node has to play all roles.
const judging = `package main

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/exercise"
	node "github.com/faultline-go/faultline/pkg/sim"
IMPORTS)

func try(name, place, what string, offered any) {
	e, err := exercise.Find(course.Exercises, name)
	if err != nil {
		panic(err)
	}
	s := exercise.Submission{Nodes: exercise.Nodes{}, Codes: exercise.Codes{}}
	switch offered := offered.(type) {
	case node.Node:
		for _, role := range e.Roles {
			s.Nodes[role] = exercise.Fresh(offered)
		}
	case exercise.Code:
		s.Codes[place] = offered
	}
	for _, r := range e.Try(s, exercise.Options{Runs: 3}).Results {
		if r.Passed {
			fmt.Printf("%s passes %s\n", what, r.Name)
		}
	}
}

func main() {
CALLS}
`
