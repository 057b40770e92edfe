package program

import (
	"strings"
	"testing"
)

func TestStubs(t *testing.T) {
	const good, stub = "func good() int {\n\treturn 1\n}\n", `{ panic("not implemented") }`
	for _, x := range []struct {
		name, source string
		solution     bool
		want, says   string // want is "" if the code cannot be repaired
	}{
		{"an unused variable", good + "// bad has a { in its comment.\nfunc bad(a any) {\n\tx := 1\n}", true,
			good + "// bad has a { in its comment.\nfunc bad(a any) " + stub + "\n\n", "`bad`, from cell [1], does not compile, so it was replaced by its stub for the checks. Cell [1], line 6"},
		{"a missing brace", "func bad(a interface{}) {\n\tif true {\n}\n" + good, true, "func bad(a interface{}) " + stub + "\n\n\n" + good, "`bad`"},
		{"a type below a broken function", "func bad() { := }\ntype T int\n" + good, true, "func bad() " + stub + "\ntype T int\n" + good, "`bad`"},
		{"a brace too many", "func bad() {\r\n}\r\n}\r\n" + good, true, "func bad() " + stub + "\n\n\n" + good, "line 3"},
		{"a helper with a wrong signature", "func help(nothing) {}\nfunc bad() { help(1) }\n" + good, true, "\nfunc bad() " + stub + "\n" + good, "left out"},
		{"a variable", "var v int = `a`\nfunc bad() { v++ }\n" + good, true, "\nfunc bad() " + stub + "\n" + good, "`v`"},
		{"what is not needed", good + "func other() { x := 1 }", true, good + "func other() { x := 1 }", ""},
		{"another cell", "func bad() { x := 1 }\n" + good, false, "\n" + good, "left out"},
		{"a merge conflict", "func bad() {\n<<<<<<< local\n\ta()\n=======\n\tb()\n>>>>>>> remote\n}", true, "func bad() " + stub + "\n\n\n\n\n\n", "merge conflict"},
		{"a function twice", good + "func bad() {}\nfunc good() int " + stub, true, good + "func bad() {}\n", "`good` is declared twice in cell [1]. The checks use the first version, and ignore the one at line 5."},
		{"two defaults", good + "func bad() {\nswitch {\ndefault:\ndefault:\n}\n}", true, good + "func bad() " + stub + "\n\n\n\n\n", "first at cell [1], line 6"},
		{"too many", "func bad() {}\n" + strings.Repeat("func init() { x := 1 }\n", maxStubs+1), true, "", "`init`"},
	} {
		s := NewStubs([]GradedCell{{NotebookCell: NotebookCell{Number: 1, Source: x.source, Solution: x.solution}}})
		if ok := s.compile(noImports{}, "", []string{"good", "bad"}); ok != (x.want != "") || ok && s.Cells[0].Source != x.want {
			t.Errorf("%s: %v, %q, want %q", x.name, ok, s.Cells[0].Source, x.want)
		}
		if notes := strings.Join(s.Notes, " "); !strings.Contains(notes, x.says) || (notes == "") != (x.says == "") {
			t.Errorf("%s: the notes are %q, want %q", x.name, notes, x.says)
		}
	}
}
