package definition

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/lab/program"
)

// A type whose values can pass between the checks and a student's code is shared: both sides must
// mean the same type, so the package declares it, and the notebook has an alias, with the
// declaration as a comment. Of anything else, each side has its own copy.

// checkedTypes returns the types that must be shared, given the declarations that the checks need.
func (d *Definition) checkedTypes(units []*program.Unit) (names []string, err error) {
	for _, u := range units {
		if !d.isMessage(u, units) {
			continue
		}
		name := u.Names[0]
		if !ast.IsExported(name) {
			s := parse(u)
			return nil, d.errorAt(u.Cell.Number, s.line(s.typeSpec().Pos()), "students and the checks share the type %s: begin its name with a capital letter", name)
		}
		names = append(names, name)
	}
	return names, nil
}

// spareTypes returns the given types that can be shared, whether or not a check uses them. They
// are all shared, so that a change of the checks does not change the students' notebook.
func (d *Definition) spareTypes(cells []*program.Cell) (names []string) {
	for _, c := range cells {
		for _, u := range c.Units {
			if parse(u).typeSpec() != nil && d.canShare(cells, u.Names[0]) {
				names = append(names, u.Names[0])
			}
		}
	}
	return names
}

// canShare reports whether a type and all that it needs can move into the package without any
// effect on the notebook's code.
func (d *Definition) canShare(cells []*program.Cell, name string) bool {
	units, imports := program.Answer(cells, taskPackage, name)
	for _, u := range units {
		if d.isHidden(u) || d.solutionLine(u) > 0 {
			return false
		}
		s := parse(u)
		switch {
		case s.declares(token.VAR), len(u.Names) == 0 && u.Receiver == "": // the latter is an init function
			return false
		case u.Receiver != "" && !s.function().Name.IsExported():
			return false
		case (u.Receiver != "" || s.typeSpec() != nil) && !d.endsItsLine(u):
			return false
		case s.typeSpec() != nil && !(ast.IsExported(u.Names[0]) && d.isMessage(u, units) && !d.hasAnsweredMethod(u.Names[0])):
			return false
		}
	}
	return isGradable(units, imports)
}

// endsItsLine reports whether a type or a method can become a comment without taking other code along.
func (d *Definition) endsItsLine(u *program.Unit) bool {
	lines := slices.Clone(d.cells[u.Cell.Number-1].blank)
	count := func() int { // a cell that does not parse has no units
		return len(program.Read(u.Cell.Number, strings.ReplaceAll(strings.Join(lines, "\n"), removed, "")).Units)
	}
	want := count()
	if u.Receiver != "" {
		want--
	}
	d.giveUp(u, lines)
	return count() == want
}

// hasAnsweredMethod reports whether an answer cell has a method of a type.
func (d *Definition) hasAnsweredMethod(name string) bool {
	return slices.ContainsFunc(d.cells, func(c *cell) bool {
		return c.isAnswer && c.code != nil && len(methodsOf(name, c.whole.Units)) > 0
	})
}

// isGradable reports whether declarations need only each other, and the packages that graded code has.
func isGradable(units []*program.Unit, imports []program.Import) bool {
	code, err := program.Submission(units, imports, taskPackage)
	if err != nil {
		return false
	}
	file, err := parser.ParseFile(token.NewFileSet(), "", code, 0)
	if refusal := program.Inspect(code, ""); err != nil || refusal != "" {
		return false
	}
	imported := map[string]bool{}
	for _, i := range program.Read(0, string(code[file.Name.End()-file.FileStart:])).Imports {
		imported[i.Local()] = true
	}
	return !slices.ContainsFunc(file.Unresolved, func(id *ast.Ident) bool {
		return !imported[id.Name] && types.Universe.Lookup(id.Name) == nil
	})
}

// isMessage reports whether a declaration is a data type that students have, and no node.
func (d *Definition) isMessage(u *program.Unit, all []*program.Unit) bool {
	spec := parse(u).typeSpec()
	return spec != nil && !d.isHidden(u) && isData(spec) && !slices.ContainsFunc(methodsOf(spec.Name.Name, all), isHandler)
}

func methodsOf(name string, units []*program.Unit) []*program.Unit {
	return slices.DeleteFunc(slices.Clone(units), func(u *program.Unit) bool { return u.Receiver != name })
}

// isData reports whether a type is a defined one without parameters and private fields, as a message is.
func isData(spec *ast.TypeSpec) bool {
	switch spec.Type.(type) {
	case *ast.FuncType, *ast.InterfaceType:
		return false
	}
	return privateField(spec) == nil && spec.TypeParams == nil && !spec.Assign.IsValid()
}

// privateField returns the first field of a struct that begins with a lower-case letter, or nil.
func privateField(spec *ast.TypeSpec) *ast.Ident {
	t, ok := spec.Type.(*ast.StructType)
	if !ok {
		return nil
	}
	for _, field := range t.Fields.List {
		for _, id := range field.Names {
			if !id.IsExported() {
				return id
			}
		}
	}
	return nil
}

// isHandler reports whether a method is one of a node's.
func isHandler(method *program.Unit) bool {
	f := parse(method).function()
	parameters := f.Type.Params.List
	return slices.Contains([]string{"Start", "Receive", "Timer"}, f.Name.Name) &&
		len(parameters) > 0 && selects(parameters[0].Type, "sim", "Env")
}

// share replaces the named types by aliases in both notebooks, and comments out their methods.
func (d *Definition) share(units []*program.Unit, names []string) {
	for _, u := range units {
		if slices.Contains(names, u.Receiver) || len(u.Names) == 1 && slices.Contains(names, u.Names[0]) {
			c := d.cells[u.Cell.Number-1]
			d.giveUp(u, c.blank)
			d.giveUp(u, c.solved)
		}
	}
}

// giveUp turns the declaration of a type into an alias, or a method into a comment, in the lines of its cell.
func (d *Definition) giveUp(u *program.Unit, lines []string) {
	s := parse(u)
	first := s.line(s.file.Decls[0].Pos())
	last := s.line(s.file.Decls[0].End())
	if spec := s.typeSpec(); spec != nil {
		first = s.line(spec.Pos())
		last = s.line(spec.End())
		beginning := regexp.MustCompile(`^(.*?` + spec.Name.Name + `) *`)
		lines[first-1] = beginning.ReplaceAllString(lines[first-1], "$1 = "+d.packageName()+"."+spec.Name.Name+" // ")
		first++
	}
	for line := first; line <= last; line++ {
		lines[line-1] = "// " + lines[line-1]
	}
}

func (d *Definition) packageName() string { return path.Base(d.Exercise.Package) }
