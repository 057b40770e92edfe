package program

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"os"
	"strings"
)

// seeds warns about rand.Seed, which has had no effect since Go 1.24.
func (l *linter) seeds() {
	if strings.Contains(os.Getenv("GODEBUG"), "randseednop=0") {
		return
	}
	for c := range l.syntax.Root().Preorder((*ast.Ident)(nil)) {
		if f, ok := l.info.Uses[c.Node().(*ast.Ident)].(*types.Func); ok && f.FullName() == "math/rand.Seed" {
			l.warn(c.Node().Pos(), "`rand.Seed` does nothing, so the numbers differ in every run: "+
				"make a source with `r := sim.NewRand(42)` and draw from `r`, or use `env.Rand()` in a process.")
		}
	}
}

// debugDirectives warns about //go:debug, which counts only above a file's package clause.
func (l *linter) debugDirectives() {
	source := strings.Join(l.current.lines, "\n")
	if !strings.Contains(source, "//go:debug ") {
		return
	}
	for at, comment := range tokensOf(source, token.COMMENT) {
		if setting, ok := strings.CutPrefix(comment, "//go:debug "); ok {
			l.warnings = append(l.warnings, Problem{
				Cell: l.current.Number, Line: 1 + strings.Count(source[:at], "\n"),
				Message: fmt.Sprintf("`//go:debug` has no effect in a cell: write `%%env GODEBUG %s` instead.", strings.TrimSpace(setting)),
			})
		}
	}
}
