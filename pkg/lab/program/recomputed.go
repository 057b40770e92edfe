package program

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/printer"
	"go/token"
	"go/types"
	"maps"
	"slices"
	"strings"
)

// Every program computes its variables afresh, from the latest declarations. A reader who keeps a
// result in a variable and then declares one of its inputs again expects the old result, and gets a note.

// version is one cell's declaration of a name or a method, as it was written.
type version struct {
	cell *Cell
	text string
}

// recomputed returns notes about the variables that the current cell uses, and
// whose values come from something that has been declared differently below them.
func (s *state) recomputed() (notes []string) {
	mayHaveChanged := func(name string) bool { return s.isRedeclared(name) || s.addedBelow(s.cells[0], name) }
	if !slices.ContainsFunc(slices.Collect(maps.Keys(s.versions)), mayHaveChanged) {
		return nil
	}
	g, used := graphOf(s.units), map[string]bool{}
	for _, u := range g.reach(s.own()) {
		maps.Copy(used, u.uses)
	}
	var causes []string
	variables := map[string][]string{}
	for _, u := range s.units {
		for _, name := range u.Names {
			if u.kind != "var" || !used[name] {
				continue
			}
			if changed := s.changedInputs(g, u, name); len(changed) > 0 {
				cause := and(changed)
				if variables[cause] == nil {
					causes = append(causes, cause)
				}
				variables[cause] = append(variables[cause], fmt.Sprintf("`%s` (cell [%d])", name, u.Cell.Number))
			}
		}
	}
	for _, cause := range causes {
		notes = append(notes, fmt.Sprintf("This cell computes %s again, now with %s. To keep an earlier result, use a new name or a parameter for what changes.",
			and(variables[cause]), cause))
	}
	return notes
}

// changedInputs names what a variable is computed from, by its own initialiser or by another one that
// assigns to it, and what had another meaning in that initialiser's cell.
func (s *state) changedInputs(g *graph, variable *Unit, name string) (changed []string) {
	compare := func(c *Cell, inputs map[string]bool) {
		for input := range inputs {
			if later := s.changedBelow(c, input); later != nil {
				changed = append(changed, fmt.Sprintf("the `%s` of cell [%d]", input, later.Number))
			}
		}
	}
	inputs := map[string]bool{}
	s.addInputs(inputs, g, name)
	compare(variable.Cell, inputs)
	for _, u := range s.units {
		if !u.initialises() || u.Cell.place < variable.Cell.place {
			continue
		}
		code := s.runBy(u, g)
		if slices.ContainsFunc(code, func(c *Unit) bool { return slices.Contains(c.assigns, name) }) {
			compare(u.Cell, namesIn(g, code))
		}
	}
	slices.Sort(changed)
	return slices.Compact(changed)
}

// addInputs adds the names and methods from which a variable's initialiser computes its value.
// A function that it only stores is not among them.
func (s *state) addInputs(inputs map[string]bool, g *graph, variable string) {
	top, order := s.typed.pkg.Scope(), s.typed.info.InitOrder
	object, _ := top.Lookup(variable).(*types.Var)
	at := slices.IndexFunc(order, func(i *types.Initializer) bool { return slices.Contains(i.Lhs, object) })
	if at < 0 {
		return
	}
	evaluated := &Unit{uses: map[string]bool{}, members: map[string]bool{}, packages: s.typed.unitAt(object.Pos()).packages}
	ast.PreorderStack(order[at].Rhs, nil, func(n ast.Node, stack []ast.Node) bool {
		inCall := slices.ContainsFunc(stack, func(outer ast.Node) bool {
			call, ok := outer.(*ast.CallExpr)
			return ok && !isInert(call.Fun)
		})
		id, _ := n.(*ast.Ident)
		used := s.typed.info.Uses[id]
		_, isConstant := used.(*types.Const)
		_, isVariable := used.(*types.Var)
		switch {
		case used == nil:
		case used.Parent() != top:
			evaluated.members[id.Name] = true
		case inCall || isConstant:
			evaluated.uses[id.Name] = true
		case isVariable && !inputs[id.Name]:
			inputs[id.Name] = true
			s.addInputs(inputs, g, id.Name)
		}
		_, isFunction := n.(*ast.FuncLit)
		return inCall || !isFunction
	})
	maps.Copy(inputs, namesIn(g, s.runBy(evaluated, g)))
}

// optionalMethods are those that packages look for in a value of any type.
var optionalMethods = []string{"String", "GoString", "Format", "Error", "Unwrap", "Is", "As", "MarshalJSON", "MarshalText", "UnmarshalJSON", "UnmarshalText"}

// runBy returns the code that a unit may run, including the methods that its packages may call through an interface.
func (s *state) runBy(root *Unit, g *graph) (code []*Unit) {
	library, paths := &Unit{members: map[string]bool{}}, map[string]bool{}
	for {
		more := usedBy([]*Unit{root, library}, g, nil)
		if len(more) == len(code) {
			return code
		}
		code = more
		for _, u := range code {
			for _, i := range u.packages {
				paths[i.Path] = true
			}
		}
		for _, pkg := range s.typed.pkg.Imports() {
			if paths[pkg.Path()] {
				maps.Copy(library.members, setOf(methodsCalledBy(pkg)))
			}
		}
	}
}

// methodsCalledBy returns the optional methods, and those of the interfaces that a package declares or its functions take.
func methodsCalledBy(pkg *types.Package) []string {
	names := slices.Clone(optionalMethods)
	add := func(t types.Type) {
		if i, ok := t.Underlying().(*types.Interface); ok {
			for method := range i.Methods() {
				names = append(names, method.Name())
			}
		}
	}
	for _, name := range pkg.Scope().Names() {
		t := pkg.Scope().Lookup(name).Type()
		add(t)
		if function, ok := t.(*types.Signature); ok {
			for parameter := range function.Params().Variables() {
				add(parameter.Type())
			}
		}
	}
	return names
}

// addedBelow reports whether a name is an optional method that its type did not have yet in c.
func (s *state) addedBelow(c *Cell, name string) bool {
	_, method, _ := strings.Cut(name, ".")
	return slices.Contains(optionalMethods, method) && len(s.versions[name]) > 0 && s.versions[name][0].cell.place > c.place
}

// namesIn returns the methods among some code, and the functions, variables and constants that it uses.
func namesIn(g *graph, code []*Unit) map[string]bool {
	names := map[string]bool{}
	for _, u := range code {
		if u.Receiver != "" {
			names[u.key] = true
		}
		for name := range u.uses {
			if declared := g.named[name]; len(declared) > 0 && declared[0].kind != "type" {
				names[name] = true
			}
		}
	}
	return names
}

// changedBelow returns the cell whose declaration of a name counts now, if the name meant something else in c.
func (s *state) changedBelow(c *Cell, name string) *Cell {
	versions := s.versions[name]
	if s.addedBelow(c, name) {
		return versions[len(versions)-1].cell
	}
	if !s.isRedeclared(name) {
		return nil
	}
	then, now := versions[0], versions[len(versions)-1]
	for _, v := range versions {
		if v.cell.place <= c.place {
			then = v
		}
	}
	if then == now || then.meaning(name) == now.meaning(name) {
		return nil
	}
	return now.cell
}

// meaning returns what a declaration says about one of its names, without comments and layout.
func (v version) meaning(name string) string {
	file, err := parser.ParseFile(token.NewFileSet(), "", opening+v.text, parser.SkipObjectResolution)
	if err != nil || len(file.Decls) == 0 {
		return v.text
	}
	node := ast.Node(file.Decls[0])
	if group, ok := node.(*ast.GenDecl); ok && group.Tok != token.TYPE && !strings.Contains(v.text, "iota") {
		for _, spec := range group.Specs {
			s := spec.(*ast.ValueSpec)
			at := slices.IndexFunc(s.Names, func(id *ast.Ident) bool { return id.Name == name })
			if at >= 0 && len(s.Values) == len(s.Names) {
				node = &ast.ValueSpec{Names: s.Names[at : at+1], Type: s.Type, Values: s.Values[at : at+1]}
			}
		}
	}
	var text strings.Builder
	_ = printer.Fprint(&text, token.NewFileSet(), node) // without the positions, it chooses the layout itself
	return text.String()
}
