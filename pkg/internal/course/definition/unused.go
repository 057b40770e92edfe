package definition

import (
	"go/ast"
)

// unusedVariables returns a sentence about each given local variable that only the solution uses.
// Go refuses to compile its function until a student has used it.
func (d *Definition) unusedVariables() (notes []string) {
	const format = "only the solution uses %[1]s, so the students' function does not compile, and the cards of earlier steps complain about it: add the line _ = %[1]s"
	for _, c := range d.cells {
		for _, u := range c.unfinished() {
			s := parse(u)
			for _, id := range unusedIn(s.function().Body) {
				notes = append(notes, d.errorAt(c.number, s.line(id.Pos()), format, id.Name).Error())
			}
		}
	}
	return notes
}

// unusedIn returns the variables that a function's body declares, and does not mention again.
func unusedIn(body *ast.BlockStmt) (unused []*ast.Ident) {
	var declared []*ast.Ident
	mentions := map[any]int{}
	for n := range ast.Preorder(body) {
		if id, ok := n.(*ast.Ident); ok && id.Obj != nil && id.Obj.Kind == ast.Var && id.Name != "_" {
			mentions[id.Obj]++
			if _, isParameter := id.Obj.Decl.(*ast.Field); !isParameter {
				declared = append(declared, id)
			}
		}
	}
	for _, id := range declared {
		if mentions[id.Obj] == 1 {
			unused = append(unused, id)
		}
	}
	return unused
}
