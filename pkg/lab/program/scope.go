package program

import (
	"go/ast"
	"go/parser"
	"go/token"
)

// This file applies Go's scope rules to a declaration. That needs no types, so it is
// enough to choose a cell's imports before the type checker runs. It is also all that
// the grader does outside its sandbox, because a submission can make the type checker
// use any amount of time and memory.

// mention is an identifier that its declaration does not declare itself. It means a
// declaration of the notebook, an import, or a predeclared name.
type mention struct {
	name     string
	at       int    // offset in the unit's text
	member   string // the name that follows it after a dot, if any
	memberAt int    // offset of the member
	public   bool   // it is outside all function bodies, so other declarations see its type
}

// scope holds the notebook's declarations by name.
type scope map[string]*Unit

func scopeOf(units []*Unit) scope {
	s := scope{}
	for _, u := range units {
		for _, name := range u.Names {
			if !u.Dropped {
				s[name] = u
			}
		}
	}
	return s
}

// resolve finds out what the units mention, unless that is known already.
func resolve(units []*Unit) scope {
	s := scopeOf(units)
	for _, u := range units {
		if u.uses == nil {
			u.owner = s.unalias(u.Receiver)
			s.scan(u)
		}
	}
	return s
}

// unalias returns the defined type that a chain of aliases ends in.
func (s scope) unalias(name string) string {
	for range s { // aliases may form a cycle
		if u := s[name]; u == nil || u.alias == "" {
			break
		}
		name = s[name].alias
	}
	return name
}

// scan records a unit's mentions, and the variables that it may change.
func (s scope) scan(u *Unit) {
	u.uses, u.members = wordsIn(u.draft), map[string]bool{}
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, "", opening+u.text, 0)
	if err != nil {
		return
	}
	free := map[*ast.Ident]bool{}
	for _, id := range file.Unresolved {
		free[id] = true
	}
	elided := map[ast.Expr]ast.Expr{} // the types of composite literals that do not state theirs
	ast.PreorderStack(file, nil, func(n ast.Node, stack []ast.Node) bool {
		switch n := n.(type) {
		case *ast.CompositeLit:
			s.findKeys(n, elided, free)
		case *ast.SelectorExpr:
			u.members[n.Sel.Name] = true
		case *ast.Field:
			for _, name := range n.Names {
				u.members[name.Name] = true
			}
		case *ast.Ident:
			if free[n] {
				u.uses[n.Name] = true
				u.mentions = append(u.mentions, mentionOf(n, stack, files.Position(n.Pos()).Offset-len(opening)))
			}
		}
		u.noteChanges(n, free)
		return true
	})
}

func mentionOf(id *ast.Ident, stack []ast.Node, at int) mention {
	m := mention{name: id.Name, at: at, public: true}
	if selector, ok := stack[len(stack)-1].(*ast.SelectorExpr); ok {
		m.member, m.memberAt = selector.Sel.Name, at+int(selector.Sel.Pos()-id.Pos())
	}
	for _, outer := range stack {
		if _, ok := outer.(*ast.BlockStmt); ok {
			m.public = false
		}
	}
	return m
}

// findKeys adds to free the keys of a literal that are not field names. The parser
// leaves all keys alone, because only the literal's type tells the two apart.
func (s scope) findKeys(literal *ast.CompositeLit, elided map[ast.Expr]ast.Expr, free map[*ast.Ident]bool) {
	typ := literal.Type
	if typ == nil {
		typ = elided[literal]
	}
	shape := s.shape(typ)
	var keyType, elementType ast.Expr
	switch t := shape.(type) {
	case *ast.StructType:
		return
	case *ast.MapType:
		keyType, elementType = t.Key, t.Value
	case *ast.ArrayType:
		elementType = t.Elt
	}
	for _, element := range literal.Elts {
		pair, ok := element.(*ast.KeyValueExpr)
		if !ok {
			elided[element] = elementType
			continue
		}
		elided[pair.Key], elided[pair.Value] = keyType, elementType
		if key, ok := pair.Key.(*ast.Ident); ok && key.Obj == nil {
			free[key] = elementType != nil || s.mayBeKey(key.Name)
		}
	}
}

// mayBeKey reports whether a name may be a key of a literal whose type is imported.
// An exported name is probably a field, so it must not bring in an initialiser that runs code.
func (s scope) mayBeKey(name string) bool {
	u := s[name]
	return u != nil && (u.kind == "const" || u.kind == "var" && !(u.effects && token.IsExported(name)))
}

// shape follows names and pointers to a type literal. It returns nil for a type
// that the notebook does not declare.
func (s scope) shape(t ast.Expr) ast.Expr {
	const longestChain = 100 // a type may be declared in terms of itself
	for range longestChain {
		switch x := t.(type) {
		case *ast.StructType, *ast.MapType, *ast.ArrayType:
			return t
		case *ast.ParenExpr:
			t = x.X
		case *ast.StarExpr:
			t = x.X
		case *ast.IndexExpr:
			t = x.X
		case *ast.IndexListExpr:
			t = x.X
		case *ast.Ident:
			t = s.definition(x)
		default:
			return nil
		}
	}
	return nil
}

// definition returns the type expression that a name was declared with, or nil.
func (s scope) definition(id *ast.Ident) ast.Expr {
	if id.Obj != nil {
		spec, _ := id.Obj.Decl.(*ast.TypeSpec)
		return definitionOf(spec)
	}
	if u := s[id.Name]; u != nil {
		return u.definition
	}
	return nil
}

// definitionOf returns nil for a generic map or slice, whose element type depends on its arguments.
func definitionOf(spec *ast.TypeSpec) ast.Expr {
	if spec == nil {
		return nil
	}
	if _, isStruct := spec.Type.(*ast.StructType); spec.TypeParams != nil && !isStruct {
		return nil
	}
	return spec.Type
}
