package definition

import (
	"bytes"
	"fmt"
	"go/ast"
	"go/token"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/added"
	"github.com/faultline-go/faultline/pkg/internal/course/handout"
	"github.com/faultline-go/faultline/pkg/lab/program"
)

// checkImports are the packages that a check can use without an import, besides those of graded code.
var checkImports = []string{"check", "clock", "consensus", "exercise", "simtest"}

// generate makes the package from the declarations that the checks need. In it, an empty
// declaration stands for each answer, which package task recognises by its name.
func (d *Definition) generate() error {
	declared, err := d.declarations()
	if err != nil {
		return err
	}
	for i := range d.asked {
		if err := d.describe(&d.asked[i], declared); err != nil {
			return err
		}
	}
	cells := []*program.Cell{program.Read(0, d.frame())}
	for _, c := range d.cells {
		if c.code == nil {
			continue
		}
		if err := d.refuseHiddenNames(c, declared); err != nil {
			return err
		}
		c.code.Units = slices.DeleteFunc(c.code.Units, func(u *program.Unit) bool {
			return d.asks(u.Receiver) || slices.ContainsFunc(u.Names, d.asks)
		})
		cells = append(cells, c.code)
	}
	units, imports := program.Answer(cells, taskPackage, "Exercise", "Check")
	for _, u := range units {
		if err := d.refuseSolution(u); err != nil {
			return err
		}
	}
	checked, err := d.checkedTypes(units)
	if err != nil {
		return err
	}
	d.checkUnits = units
	shared := slices.Concat(checked, d.spareTypes(cells))
	slices.Sort(shared)
	shared = slices.Compact(shared)
	units, _ = program.Answer(cells, taskPackage, append([]string{"Exercise", "Check"}, shared...)...)
	d.given = d.givenCode(units, shared)
	d.handedOut = d.notebook(false).CodeCells()
	d.share(units, shared)
	return d.writeFiles(units, imports, shared)
}

// declarations returns the notebook's declarations outside the solution, by name.
func (d *Definition) declarations() (map[string]*program.Unit, error) {
	declared := map[string]*program.Unit{}
	for _, c := range d.cells {
		if c.code == nil {
			continue
		}
		for _, u := range c.code.Units {
			names := u.Names
			if u.Receiver != "" {
				names = namesOf(u)
			}
			for _, name := range names {
				if name == "Check" || name == "Exercise" || name == "Run" {
					return nil, d.errorAt(c.number, u.Line, "the name %s is reserved in an exercise: choose another", name)
				}
				if other := declared[name]; other != nil {
					return nil, d.errorAt(c.number, u.Line, "cell %d also declares %s: keep one of them", other.Cell.Number, name)
				}
				declared[name] = u
			}
		}
	}
	return declared, nil
}

// describe adds an answer to the exercise's roles or functions.
func (d *Definition) describe(a *answer, declared map[string]*program.Unit) error {
	u := declared[a.name]
	if u == nil || d.isHidden(u) {
		return d.errorAt(a.cell, a.line, "students would not get %s: declare it outside the markers, in a cell without checks", a.name)
	}
	if a.isNode {
		d.Exercise.Roles = append(d.Exercise.Roles, a.name)
		return nil
	}
	s := parse(u)
	f := s.function()
	if f == nil || f.Type.TypeParams != nil || f.Type.Params.NumFields() != 1 || f.Type.Results.NumFields() != 1 {
		return d.errorAt(u.Cell.Number, s.line(s.file.Decls[0].Pos()), "%s must be a function with one argument and one result: put several values into a struct whose fields begin with capital letters", a.name)
	}
	a.shape = shapeOf(f.Type)
	a.signature = s.text(f.Type.Params.Pos(), f.Type.End())
	// A submission knows the notebook's types by the same names, so they need no package.
	d.Exercise.Functions = append(d.Exercise.Functions, exercise.Function{Name: a.name, Signature: "func" + a.signature})
	return nil
}

// isHidden reports whether a declaration is missing from the students' notebook.
func (d *Definition) isHidden(u *program.Unit) bool {
	return u.Cell.Number == 0 || d.cells[u.Cell.Number-1].isForChecks
}

func (d *Definition) refuseHiddenNames(c *cell, declared map[string]*program.Unit) error {
	if c.isForChecks {
		return nil
	}
	for _, u := range unitsWithMain(c.whole) {
		s := parse(u)
		for _, id := range s.file.Unresolved {
			if other := declared[id.Name]; other != nil && d.isHidden(other) {
				return d.errorAt(c.number, s.line(id.Pos()), "students' notebooks lack %s, because cell %d uses package task: declare it in another cell", id.Name, other.Cell.Number)
			}
		}
	}
	return nil
}

// refuseSolution objects if a declaration that the checks need works only with the solution.
func (d *Definition) refuseSolution(u *program.Unit) error {
	if u.Cell.Number == 0 {
		return nil
	}
	if line := d.solutionLine(u); line > 0 {
		return d.errorAt(u.Cell.Number, line, "the checks use this part of the solution, but students get the checks: give its node or function to Try, or check without it")
	}
	s := parse(u)
	for n := range ast.Preorder(s.file.Decls[0]) {
		if call, ok := n.(*ast.CallExpr); ok && d.asks(nameOf(call.Fun)) {
			return d.errorAt(u.Cell.Number, s.line(call.Pos()), "a check reaches the student's function only as task.Call(t, %s, argument)", nameOf(call.Fun))
		}
	}
	return nil
}

// solutionLine returns the line of the first marker within a declaration, or 0.
func (d *Definition) solutionLine(u *program.Unit) int {
	s := parse(u)
	declaration := s.file.Decls[0]
	lines := d.cells[u.Cell.Number-1].solved
	for line := s.line(declaration.Pos()); line < s.line(declaration.End()); line++ {
		if handout.SolutionMarker.MatchString(lines[line-1]) {
			return line
		}
	}
	return 0
}

// frame returns the declarations that every exercise's package has, and the answers' placeholders.
func (d *Definition) frame() string {
	var b strings.Builder
	for _, name := range checkImports {
		fmt.Fprintf(&b, "import %q\n", packages+name)
	}
	var parameters, nodes, codes, checks string
	for i, a := range d.asked {
		if a.isNode {
			fmt.Fprintf(&b, "type %s struct{ exercise.Idle }\n", a.name)
			parameters += fmt.Sprintf("answer%d sim.Node, ", i)
			nodes += fmt.Sprintf("answer%d, ", i)
		} else {
			fmt.Fprintf(&b, "func %s%s { %s }\n", a.name, a.signature, statementStub)
			parameters += fmt.Sprintf("answer%d func%s, ", i, a.signature)
			codes += fmt.Sprintf("%q: exercise.CodeOf(%[1]q, answer%d), ", a.name, i)
		}
	}
	for _, c := range d.checks {
		checks += ", " + c.function + "()"
	}
	e := d.Exercise
	fmt.Fprintf(&b, frameText, e.Name, e.Title, e.Package, e.Roles, e.Functions, checks, parameters, nodes, codes)
	return b.String()
}

const frameText = `
// Exercise describes the exercise.
var Exercise = task.Define(exercise.Exercise{
	Name: %q, Title: %q, Package: %q,
	Roles: %#v, Functions: %#v,
}%s)

// Check runs the named checks, or all of them.
func Check(%snames ...string) check.Report {
	s := exercise.Submission{Nodes: Exercise.Nodes(%s), Codes: exercise.Codes{%s}}
	return Exercise.Try(s, exercise.Options{Only: names})
}
`

const registration = `func init() {
	for _, value := range []any{%s} {
		if _, _, err := sim.Encode(value); err == nil {
			sim.Messages(value)
		}
	}
}`

// writeFiles puts the shared types into one file, and all else into one that the sandbox does not compile.
func (d *Definition) writeFiles(units []*program.Unit, imports []program.Import, shared []string) error {
	values := ""
	for _, name := range shared {
		values += "*new(" + name + "), "
	}
	types := neededByTypes(units, shared)
	rest := slices.DeleteFunc(slices.Clone(units), func(u *program.Unit) bool { return slices.Contains(types, u) })
	types = append(types, program.Read(0, fmt.Sprintf(registration, values)).Units...)
	d.Files = map[string][]byte{}
	for name, units := range map[string][]*program.Unit{added.TypesFile: types, added.ChecksFile: rest} {
		code, err := program.Submission(units, imports, taskPackage)
		if err != nil {
			return fmt.Errorf("%s: %w", d.path, err)
		}
		head := "// Code generated from the instructor's notebook. DO NOT EDIT.\n\n"
		if name == added.ChecksFile {
			head += "//go:build !wasip1\n\n"
			code = d.withSteps(code)
		}
		code = bytes.Replace(code, []byte("package main"), []byte(head+"package "+d.packageName()), 1)
		d.Files[name] = bytes.ReplaceAll(code, []byte("\n//line "+program.CellPrefix), []byte("\n//line "+CellPrefix))
	}
	return nil
}

// neededByTypes returns the declarations that the shared types need. It has the initialisations only if
// they may set up a variable among these, because they can use packages that the sandbox lacks.
func neededByTypes(units []*program.Unit, shared []string) []*program.Unit {
	named := slices.DeleteFunc(slices.Clone(units), func(u *program.Unit) bool { return len(u.Names) == 0 && u.Receiver == "" })
	types := program.Needed(named, shared...)
	if slices.ContainsFunc(types, func(u *program.Unit) bool { return parse(u).declares(token.VAR) }) {
		return program.Needed(units, shared...)
	}
	return types
}
