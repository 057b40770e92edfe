package program

import (
	"go/ast"
	"go/types"
	"slices"
)

const nbPackage = "github.com/faultline-go/faultline/pkg/nb"

// sharedControls warns about a control that is made while the program starts. Its variable looks
// as if other cells could read the reader's choice, but each cell runs a program of its own.
func (l *linter) sharedControls() {
	callers := map[string]bool{} // the functions of the notebook that make a control, directly or not
	makes := func(code ast.Node) (at ast.Node) {
		ast.Inspect(code, func(n ast.Node) bool {
			if id, ok := n.(*ast.Ident); ok && at == nil {
				if f, ok := l.info.Uses[id].(*types.Func); ok && (isControl(f) || callers[f.Origin().FullName()]) {
					at = id
				}
			}
			return at == nil
		})
		return at
	}
	if !slices.ContainsFunc(l.pkg.Imports(), func(p *types.Package) bool { return p.Path() == nbPackage }) {
		return
	}
	for known := -1; known < len(callers); {
		known = len(callers)
		for c := range l.syntax.Root().Preorder((*ast.FuncDecl)(nil)) {
			d := c.Node().(*ast.FuncDecl)
			if f, ok := l.info.Defs[d.Name].(*types.Func); ok && !callers[f.FullName()] && makes(d) != nil {
				callers[f.FullName()] = true
			}
		}
	}
	const advice = "A control outside `%%%%` is not shared between cells: each cell shows a copy of its own, which starts at the initial value. Make the control below `%%%%` in the cell that uses it, and pass its value to your functions."
	for _, initialiser := range l.info.InitOrder {
		if at := makes(initialiser.Rhs); at != nil && hasEffects(initialiser.Rhs) {
			l.warn(at.Pos(), advice)
		}
	}
	for c := range l.syntax.Root().Preorder((*ast.FuncDecl)(nil)) {
		if d := c.Node().(*ast.FuncDecl); d.Recv == nil && d.Name.Name == "init" && makes(d) != nil {
			l.warn(makes(d).Pos(), advice)
		}
	}
}

func isControl(f *types.Func) bool {
	return f.Pkg() != nil && f.Pkg().Path() == nbPackage && f.Signature().Recv() == nil && slices.Contains([]string{"Slider", "Choice", "Text"}, f.Name())
}
