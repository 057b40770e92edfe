package program

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"regexp"
	"slices"
	"strings"
)

const (
	exercisePackage = "github.com/faultline-go/faultline/pkg/exercise"
	noPoints        = "the grader gives no points for this notebook. "
)

// mayCheck spares most cells the search of checkedBy.
var mayCheck = regexp.MustCompile(`\.(Check|Try)\(`)

// checkedBy returns the package of the exercise whose Check or Exercise.Try a cell
// calls, and the names that it hands over. The package is "" if the cell is no check.
func checkedBy(c *Cell, imports []Import, packages Packages) (exercise string, names []string) {
	if c.Main == nil || !mayCheck.MatchString(c.Main.text) {
		return "", nil
	}
	file, err := parser.ParseFile(token.NewFileSet(), "", opening+c.Main.text, 0)
	if err != nil {
		return "", nil
	}
	for node := range ast.Preorder(file) {
		call, ok := node.(*ast.CallExpr)
		if !ok {
			continue
		}
		path := exerciseCalled(call, imports, packages)
		if id, ok := call.Fun.(*ast.Ident); path == "" && (!ok || id.Name != "new") { // client := new(Client) is handed over later
			continue
		}
		if path != "" {
			exercise = path
		}
		for _, argument := range call.Args {
			names = append(names, freeNames(argument)...)
		}
	}
	return exercise, names
}

// exerciseCalled returns the package p of a call p.Check(…) or p.Exercise.Try(…), if
// it is an exercise's.
func exerciseCalled(call *ast.CallExpr, imports []Import, packages Packages) string {
	selector, ok := call.Fun.(*ast.SelectorExpr)
	if !ok || selector.Sel.Name != "Check" && selector.Sel.Name != "Try" {
		return ""
	}
	id := root(selector)
	if id == nil || id.Obj != nil {
		return ""
	}
	paths := packages.Named(id.Name)
	for _, i := range imports {
		if i.Local() != id.Name {
			continue
		}
		// Another cell's import of this name does not count if the package has nothing to check with.
		if pkg, _ := packages.Import(i.Path); pkg == nil || pkg.Scope().Lookup("Check") != nil || pkg.Scope().Lookup("Exercise") != nil {
			paths = []string{i.Path}
		}
	}
	for _, path := range paths {
		if strings.HasPrefix(path, exercisePackage+"/") {
			return path
		}
	}
	return ""
}

// freeNames returns the identifiers in an expression that are neither local nor fields.
func freeNames(e ast.Expr) (names []string) {
	ast.Inspect(e, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.SelectorExpr:
			names = append(names, freeNames(n.X)...)
			return false
		case *ast.KeyValueExpr:
			names = append(names, freeNames(n.Value)...)
			return false
		case *ast.Ident:
			if n.Obj == nil {
				names = append(names, n.Name)
			}
		}
		return true
	})
	return names
}

// judged holds the program of a check cell to the grader's rules: it refuses what
// the grader refuses, declares the types of messages, and keeps the processes' package variables apart.
func (b *Book) judged(s *state, current *Cell, names []string, out Outcome) Outcome {
	needed := answer(slices.Concat(s.units, s.broken), names...)
	if refusal := b.refusal(s, needed); refusal != "" {
		return Outcome{Notes: out.Notes, Problems: []Problem{{Cell: current.Number, Message: refusal}}}
	}
	variables := variablesOf(needed)
	out.File = isolate(capturable(out.File), variables, b.Packages)
	if len(variables) == 0 || !b.complete { // nbgrader would take a note for a failed check
		return out
	}
	warnings := simulate(needed, s.imports).warnings
	for _, name := range variables {
		if slices.ContainsFunc(warnings, func(w Warning) bool { return w.Shared && strings.Contains(w.Text, "`"+name+"`") }) {
			out.Notes = append(out.Notes, fmt.Sprintf("The checks and the grader differ from other cells: there, each process has its own copy of the variable `%s`, and a restart resets it.", name))
		}
	}
	return out
}

// refusal says why the grader would not judge these declarations; "" if it would.
func (b *Book) refusal(s *state, needed []*Unit) string {
	for _, u := range needed {
		if slices.Contains(s.broken, u) {
			return s.why(u)
		}
	}
	graded := gradedLibrary(s.exercise)
	for _, u := range needed {
		for _, m := range u.mentions {
			i, ok := u.packages[m.name]
			if ok && i.Cell == nil && !slices.Contains(graded.named(m.name), i.Path) {
				line, _ := u.at(u.text[:m.at])
				return fmt.Sprintf("%s%s uses the package `%s`, which graded code may not import. %s", noPoints, upper(Place(u.Cell.Number, line)), m.name, allowedImports(s.exercise))
			}
		}
	}
	if refusal := Inspect(submission(needed, s.imports), s.exercise); refusal != "" {
		return noPoints + refusal
	}
	return ""
}

func allowedImports(exercise string) string {
	var own []string
	for _, path := range ownImports(exercise) {
		own = append(own, "`"+Import{Path: path}.Local()+"`")
	}
	for _, name := range nodeHelpers {
		own = append(own, "`lesson."+name+"`")
	}
	return fmt.Sprintf("It may use %s and these standard packages: %s.", strings.Join(own, ", "), strings.Join(GradedImports(), ", "))
}
