package program

import (
	"bytes"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"slices"
	"strings"
)

// variablesOf returns the package variables that the units declare. It returns none
// if no other unit uses any of them, since no process can then change them.
func variablesOf(units []*Unit) (names []string) {
	used := false
	for _, u := range units {
		if u.kind != token.VAR.String() {
			continue
		}
		names = append(names, u.Names...)
		used = used || slices.ContainsFunc(units, func(other *Unit) bool {
			return other != u && slices.ContainsFunc(u.Names, func(name string) bool { return other.uses[name] })
		})
	}
	if !used {
		return nil
	}
	return names
}

// isolate adds a call of exercise.Isolate to a program that compiles. The function
// that it passes repeats the initialisers of the variables, in Go's order, and then
// the init functions that mention a variable or a function of the program.
func isolate(source []byte, variables []string, packages Packages) []byte {
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, "notebook", source, parser.SkipObjectResolution)
	if err != nil {
		panic(fmt.Sprintf("program: what was checked does not parse: %v", err))
	}
	info := &types.Info{Uses: map[*ast.Ident]types.Object{}}
	config := types.Config{Importer: packages, Error: func(error) {}} // the compiler reports what is left
	pkg, _ := config.Check("main", files, []*ast.File{file}, info)
	text := func(n ast.Node) []byte {
		in := files.File(n.Pos())
		return source[in.Offset(n.Pos()):in.Offset(n.End())]
	}
	var initialise strings.Builder
	for _, initialiser := range info.InitOrder {
		var targets []string
		for _, v := range initialiser.Lhs {
			targets = append(targets, v.Name())
		}
		if slices.ContainsFunc(targets, func(name string) bool {
			return slices.Contains(variables, name) || name == "_" && mentions(initialiser.Rhs, pkg, info)
		}) {
			fmt.Fprintf(&initialise, "%s = %s\n", strings.Join(targets, ", "), text(initialiser.Rhs))
		}
	}
	for _, d := range file.Decls {
		if f, ok := d.(*ast.FuncDecl); ok && f.Recv == nil && f.Name.Name == "init" && f.Body != nil && mentions(f.Body, pkg, info) {
			fmt.Fprintf(&initialise, "func() %s()\n", text(f.Body))
		}
	}
	source = bytes.Replace(source, []byte("package main"), []byte(`package main; import faultlineIsolation "`+exercisePackage+`"`), 1)
	source = fmt.Appendf(source, "\n//line initialisers:1\nfunc init() {\nfaultlineIsolation.Isolate(%s, func() {\n%s}", typePointers(pkg), &initialise)
	for _, name := range variables {
		source = fmt.Appendf(source, ", &%s", name)
	}
	return append(source, ")\n}\n"...)
}

// typePointers returns a slice literal with a nil pointer to each type that the package
// declares at its top level, except generic types and interfaces.
func typePointers(pkg *types.Package) string {
	var pointers []string
	for _, name := range pkg.Scope().Names() {
		t, isType := pkg.Scope().Lookup(name).(*types.TypeName)
		if !isType || types.IsInterface(t.Type()) {
			continue
		}
		if named, ok := t.Type().(interface{ TypeParams() *types.TypeParamList }); !ok || named.TypeParams().Len() == 0 {
			pointers = append(pointers, "(*"+name+")(nil)")
		}
	}
	return "[]interface{}{" + strings.Join(pointers, ", ") + "}"
}

// mentions reports whether code refers to anything that the package declares at its top level.
func mentions(code ast.Node, pkg *types.Package, info *types.Info) bool {
	for n := range ast.Preorder(code) {
		if id, ok := n.(*ast.Ident); ok && info.Uses[id] != nil && info.Uses[id].Parent() == pkg.Scope() {
			return true
		}
	}
	return false
}
