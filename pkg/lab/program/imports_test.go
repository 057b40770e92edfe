package program_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/program"
)

// TestWhichPackageACellGets runs cells, which are separated by ---, and then the last one's program.
func TestWhichPackageACellGets(t *testing.T) {
	sample.Slow(t)
	all := packages(t)
	for name, c := range map[string]struct{ cells, want string }{
		"the nearest above":         {"import m \"math\"---import m \"math/cmplx\"---%%\nfmt.Println(m.Sqrt(-1))", "(0+1i)"},
		"one that has the member":   {"import \"math/rand\"---import \"crypto/rand\"---%%\nfmt.Println(rand.Intn(1))", "0"},
		"not one from below":        {"func f() string { return path.Clean(`a//b`) }---import path \"strings\"---%%\nfmt.Println(f(), path.ToUpper(`c`))", "a/b C"},
		"from below if no other":    {"func f() int { return s.Count(`aa`, `a`) }---import s \"strings\"---%%\nfmt.Println(f())", "2"},
		"a shared type":             {"func roll(r *rand.Rand) bool { return r.Float64() < 1 }---%%\nfmt.Println(roll(rand.New(rand.NewSource(1))))", "true"},
		"a shared type from below":  {"var r *rand.Rand---import \"math/rand\"\n%%\nr = rand.New(rand.NewSource(1))\nfmt.Println(r.Intn(1))", "0"},
		"despite a variable":        {"func f() any { return time.Second }---var time = 5---%%\nfmt.Println(f(), time)", "1s 5"},
		"despite a cycle":           {"type T struct{ d time.Duration }---var time = fmt.Sprint(T{})---%%\nfmt.Println(time)", "{0}"},
		"despite a function":        {"func sort(xs []int) {}---%%\nxs := []int{2, 1}\nsort.Ints(xs)\nfmt.Println(xs)", "[1 2]"},
		"a variable with a method":  {"func f() { log.Print(`a`) }---type L int\nfunc (L) Print(s string) { fmt.Println(`mine`) }\nvar log L---%%\nf()", "mine"},
		"a variable from a package": {"func f() { log.Print(`a`) }---import l \"log\"\nvar log = l.New(os.Stdout, `mine `, 0)---%%\nf()", "mine a"},
		"an import named like len":  {"import len \"strings\"\nfunc f() string { return len.ToUpper(`a`) }---%%\nfmt.Println(f(), len(`ab`))", "A 2"},
		"two dots":                  {"import . \"strings\"\nfunc f() string { return ToUpper(`a`) }---import . \"bytes\"\n%%\nfmt.Println(f(), ToUpper([]byte(`a`)))", "A [65]"},
		"an unused dot":             {"import . \"strings\"---%%\nfmt.Println(1)", "1"},
		"a dot and a declaration":   {"type Reader int---import . \"strings\"\n%%\nfmt.Println(ToUpper(`a`), new(Reader))", `Reader is declared in the notebook, and also imported from "strings"`},
		"a misspelt import":         {"import \"strngs\"\n%%\nfmt.Println(strngs.ToUpper(`a`))", "Line 1: could not import strngs"},
		"a blank import that fails": {"import _ \"nowhere\"", "Line 1: could not import nowhere"},
		"and stays in its cell":     {"import _ \"nowhere\"---%%\nfmt.Println(1)", "1"},
		"a method declared again":   {"type A int\ntype B = A\nfunc (B) M() int { return 1 }---func (A) M() int { return 2 }---%%\nfmt.Println(B(0).M())", "2"},
	} {
		book := program.Book{Packages: all}
		var out program.Outcome
		cells := strings.Split(c.cells, "---")
		for i, source := range cells {
			out = book.Run(program.Run{ID: fmt.Sprint(i), Number: i + 1, Source: source})
		}
		if len(out.Problems) > 0 {
			if got := program.Report(len(cells), out.Problems); len(c.want) < 20 || !strings.Contains(got, c.want) {
				t.Errorf("%s: want %q, got %s", name, c.want, got)
			}
		} else if got := built(t, out.File); got != c.want+"\n" {
			t.Errorf("%s: want %q, got %q from\n%s", name, c.want, got, out.File)
		}
	}
}

// The grader has no types, but it must not take a field or a local variable for another cell's declaration.
func TestWhatAnAnswerNeeds(t *testing.T) {
	const scratch = "var votes, Term = tally(), tally()\nvar local = tally()\nfunc tally() int { panic(`scratch`) }\nfunc init() { f() }\nvar _ = f\nconst (\n_ = iota\nunused\n)"
	const helpers = "const key = 1\nvar table = build()\nfunc build() []int { return []int{0} }---func init() { fill(table) }\nfunc fill(t []int) { t[0] = 42 }"
	const answer = "type N struct{ votes int }\ntype Ns map[int][]*N\nfunc f() any { local := table; local = nil; return []any{local, N{votes: 1}, Ns{key: {{votes: 2}}}, sim.Config{Term: 3}} }"
	var cells []*program.Cell
	for i, source := range strings.Split("import . \"sort\"\nimport _ \"embed\"---"+helpers+"---"+answer+"---"+scratch, "---") {
		cells = append(cells, program.Read(i+1, source))
	}
	units, imports := program.Answer(cells, "", "f")
	code, err := program.Submission(units, imports, "")
	for text, want := range map[string]bool{"key = 1": true, "= 42": true, "tally": false, "cell-5": false, "cell-1": false} {
		if err != nil || strings.Contains(string(code), text) != want {
			t.Errorf("want %q: %v, got %v and\n%s", text, want, err, code)
		}
	}
}
