package definition

import (
	"go/ast"
	"path"
	"regexp"
	"slices"

	"github.com/faultline-go/faultline/pkg/program"
)

// share returns the types whose values can pass between the checks and a student's code, given
// the declarations that the checks need. Both sides must mean the same type, so the notebook gets
// an alias, and keeps the declaration as a comment. Of anything else, each side has its own copy.
func (d *Definition) share(units []*program.Unit) (names []string, err error) {
	for _, u := range units {
		s := parse(u)
		spec := s.typeSpec()
		if spec == nil || d.isHidden(u) || !isData(spec) {
			continue
		}
		name := spec.Name.Name
		methods := slices.DeleteFunc(slices.Clone(units), func(m *program.Unit) bool { return m.Receiver != name })
		if slices.ContainsFunc(methods, isHandler) {
			continue
		}
		first := s.line(spec.Pos())
		if !ast.IsExported(name) {
			return nil, d.errorAt(u.Cell.Number, first, "students and the checks share the type %s: begin its name with a capital letter", name)
		}
		names = append(names, name)
		c := d.cells[u.Cell.Number-1]
		beginning := regexp.MustCompile(`^(.*?` + name + `) *`)
		c.setLine(first, beginning.ReplaceAllString(c.blank[first-1], "$1 = "+path.Base(d.Exercise.Package)+"."+name+" // "))
		c.commentOut(first+1, s.line(spec.End()))
		for _, m := range methods {
			s := parse(m)
			d.cells[m.Cell.Number-1].commentOut(s.line(s.function().Pos()), s.line(s.function().End()))
		}
	}
	return names, nil
}

// isData reports whether a type is a defined one without parameters and private fields, as a message is.
func isData(spec *ast.TypeSpec) bool {
	isPrivate := func(f *ast.Field) bool {
		return slices.ContainsFunc(f.Names, func(id *ast.Ident) bool { return !id.IsExported() })
	}
	switch t := spec.Type.(type) {
	case *ast.FuncType, *ast.InterfaceType:
		return false
	case *ast.StructType:
		if slices.ContainsFunc(t.Fields.List, isPrivate) {
			return false
		}
	}
	return spec.TypeParams == nil && !spec.Assign.IsValid()
}

// isHandler reports whether a method is one of a node's.
func isHandler(method *program.Unit) bool {
	f := parse(method).function()
	parameters := f.Type.Params.List
	return slices.Contains([]string{"Start", "Receive", "Timer"}, f.Name.Name) &&
		len(parameters) > 0 && selects(parameters[0].Type, "sim", "Env")
}

func (c *cell) setLine(line int, text string) { c.blank[line-1], c.solved[line-1] = text, text }

func (c *cell) commentOut(first, last int) {
	for line := first; line <= last; line++ {
		c.setLine(line, "// "+c.blank[line-1])
	}
}
