package program

import (
	"fmt"
	"go/ast"
	"go/token"
	"regexp"
	"slices"
	"strings"
)

// mainOpening starts the function that %% and %exec stand for.
const mainOpening = "func main() {\n"

// flagAlias is the name under which a generated main imports package flag.
const flagAlias = "faultlineFlag"

// ownFlagSet lists the members of package flag that a private FlagSet needs.
var ownFlagSet = []string{"NewFlagSet", "FlagSet", "ContinueOnError", "ExitOnError", "PanicOnError", "ErrHelp", "Value"}

// parsesFlags reports whether a generated main has to call flag.Parse first, as it does
// in GoNB. A program that has no use for flags does not link the package, and a program
// that parses them itself may still have to define some.
func parsesFlags(main *Unit, units []*Unit, imports []Import) bool {
	if main == nil || !main.generated {
		return false
	}
	members := takenFrom("flag", units)
	if slices.Contains(members, "Parse") {
		return false
	}
	if len(members) == 0 { // A library may define flags of its own.
		return slices.ContainsFunc(imports, Import.isForeign) && !slices.Contains(takenFrom("os", units), "Args") &&
			slices.ContainsFunc(main.Cell.parts.Args, func(arg string) bool { return strings.HasPrefix(arg, "-") })
	}
	return slices.ContainsFunc(members, func(name string) bool { return !slices.Contains(ownFlagSet, name) })
}

// takenFrom returns the names that the units take from a package.
func takenFrom(path string, units []*Unit) (members []string) {
	for _, u := range units {
		for _, m := range u.mentions {
			if i := u.packages[m.name]; i.Path == path && i.Name == "." {
				members = append(members, m.name)
			} else if i.Path == path {
				members = append(members, m.member)
			}
		}
	}
	return members
}

// localsOf returns the variables that a function declares outside any inner block.
func localsOf(f *ast.FuncDecl) (names []string) {
	if f.Body == nil {
		return nil
	}
	for _, statement := range f.Body.List {
		switch s := statement.(type) {
		case *ast.AssignStmt:
			for _, target := range s.Lhs {
				if s.Tok == token.DEFINE {
					names = append(names, rootOf(target))
				}
			}
		case *ast.DeclStmt:
			for _, spec := range s.Decl.(*ast.GenDecl).Specs {
				if value, ok := spec.(*ast.ValueSpec); ok {
					for _, name := range value.Names {
						names = append(names, name.Name)
					}
				}
			}
		}
	}
	return names
}

// endedWithCell returns advice if the name is a local variable of what an earlier
// cell ran, and "" otherwise.
func (b *Book) endedWithCell(name string) string {
	for _, p := range slices.Backward(b.pages[:len(b.pages)-1]) {
		if main := Read(p.number, p.source).Main; main != nil && slices.Contains(main.locals, name) {
			where := "`func main`"
			if main.generated {
				where = "`%%`"
			}
			return fmt.Sprintf("`%s` is a local variable of cell [%d], and ended with that cell: to use it in other cells, declare it above %s as `var %s = …`", name, p.number, where, name)
		}
	}
	return ""
}

var testName = regexp.MustCompile(`^(Test|Benchmark|Fuzz|Example)(\P{Ll}|$)`)

// isTest reports whether go test would run the declaration.
func (u *Unit) isTest() bool {
	return u.kind != "var" && u.kind != "type" && u.kind != "const" && len(u.Names) == 1 && testName.MatchString(u.Names[0])
}

func testsOf(units []*Unit) (names []string) {
	for _, u := range units {
		if u.isTest() {
			names = append(names, u.Names[0])
		}
	}
	return names
}

// untestable returns a problem if a test, or a method that a test may call, has been set
// aside. Running the rest could print PASS although that test would fail.
func (s *state) untestable(current *Cell) []Problem {
	needed := Needed(s.units, testsOf(s.units)...)
	for _, u := range s.broken {
		if u.isTest() || !s.isLost(u) && slices.ContainsFunc(needed, func(t *Unit) bool { return slices.Contains(t.Names, u.owner) }) {
			return []Problem{{Cell: current.Number, Message: s.why(u)}}
		}
	}
	return nil
}

// TestArgs returns the arguments for a plain %test: they select the cell's own tests
// and benchmarks, or all tests if the cell has none.
func (c *Cell) TestArgs() []string {
	names := slices.DeleteFunc(testsOf(c.Units), func(name string) bool { return name == "TestMain" })
	if len(names) == 0 {
		return []string{"-test.v"}
	}
	pattern := "^(" + strings.Join(names, "|") + ")$"
	return []string{"-test.v", "-test.run=" + pattern, "-test.bench=" + pattern}
}
