package program

import (
	"go/ast"
	"go/parser"
	"go/token"
	"regexp"
	"slices"
	"strings"
)

// oldAnswer matches the answers of a notebook with pasted parts, even if it has lost its metadata.
var oldAnswer = regexp.MustCompile(`(?m)^func (successRate)?\(`)

// keepApart renames the declarations of an earlier part whose names also occur outside it, so
// that `workOf` of 20b becomes `workOf_20b`. Only the type that the part provides is shared.
// Pasted code may rely on the cells around it, so only answers and other cells with methods count against it.
func (n *Notebook) keepApart(p *part) {
	isInside := func(c NotebookCell) bool { return c.from == p || p.isPastedInto(c) && !c.Text }
	if !slices.ContainsFunc(n.Cells, isInside) {
		return
	}
	isPasted := slices.ContainsFunc(n.Cells, p.isPastedInto)
	inside := map[int]*Cell{}
	var units []*Unit
	taken := map[string]bool{}
	for i, c := range n.Cells {
		switch {
		case isInside(c):
			inside[i] = Read(c.Number, c.Source)
			units = append(units, inside[i].Units...)
		case !c.Text && (!isPasted || c.Solution || oldAnswer.MatchString(c.Source)):
			Read(c.Number, c.Source).addNames(taken, !isPasted)
		}
	}
	for _, shared := range parts {
		delete(taken, shared.name)
	}
	declared, renamed := resolve(units), map[string]string{}
	for name := range declared {
		fresh := name
		for taken[fresh] || fresh != name && declared[fresh] != nil {
			fresh += "_" + p.label
		}
		if fresh != name {
			renamed[name] = fresh
		}
	}
	if len(renamed) == 0 {
		return
	}
	embedded := embeddedIn(units)
	for i, c := range inside {
		n.Cells[i].Source = c.renamed(renamed, embedded)
	}
}

// addNames adds the names that a cell declares to a set, and optionally those that it uses.
func (c *Cell) addNames(names map[string]bool, used bool) {
	units := c.Units
	if c.Main != nil {
		units = append(slices.Clone(units), c.Main)
	}
	for name := range resolve(units) {
		names[name] = true
	}
	for _, u := range units {
		for name := range u.uses {
			names[name] = names[name] || used
		}
	}
}

// embeddedIn returns the types that are also the names of fields, because a struct embeds them.
func embeddedIn(units []*Unit) map[string]bool {
	names := map[string]bool{}
	for _, u := range units {
		if s, ok := u.definition.(*ast.StructType); ok {
			for _, field := range s.Fields.List {
				if field.Names == nil {
					names[receiverOf(&ast.FuncDecl{Recv: &ast.FieldList{List: []*ast.Field{field}}})] = true
				}
			}
		}
	}
	return names
}

// renamed returns the text of a cell, whose units are resolved, with new names for some
// top-level declarations. Local variables and fields with the same names stay as they are.
func (c *Cell) renamed(names map[string]string, embedded map[string]bool) string {
	text := slices.Clone(c.lines)
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, "", opening+c.parts.declarations(), 0)
	if err != nil {
		return strings.Join(text, "\n")
	}
	type place struct{ line, column int }
	mentioned := map[place]bool{}
	for _, u := range c.Units {
		for _, m := range u.mentions {
			line, column := u.at(u.text[:m.at])
			mentioned[place{line, column}] = true
		}
	}
	var found []*ast.Ident
	placeOf := func(id *ast.Ident) place {
		at := files.PositionFor(id.Pos(), false)
		return place{at.Line - 1, at.Column}
	}
	ast.PreorderStack(file, nil, func(n ast.Node, stack []ast.Node) bool {
		id, ok := n.(*ast.Ident)
		if !ok || names[id.Name] == "" {
			return true
		}
		// A unit does not mention its own name. The parser takes a field in a literal for that name too.
		pair, isPair := stack[len(stack)-1].(*ast.KeyValueExpr)
		isOwn := id.Obj != nil && id.Obj == file.Scope.Lookup(id.Name) && !(isPair && pair.Key == id)
		if isOwn || mentioned[placeOf(id)] || embedded[id.Name] {
			found = append(found, id)
		}
		return true
	})
	slices.SortFunc(found, func(a, b *ast.Ident) int { return int(b.Pos() - a.Pos()) })
	for _, id := range found {
		at := placeOf(id)
		line := text[at.line-1]
		if start := at.column - 1; start <= len(line) && strings.HasPrefix(line[start:], id.Name) {
			text[at.line-1] = line[:start] + names[id.Name] + line[start+len(id.Name):]
		}
	}
	return strings.Join(text, "\n")
}
