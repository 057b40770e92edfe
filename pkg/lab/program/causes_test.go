package program_test

import (
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/lab/program"
)

// The type checker reports two to four errors for each of these cells.
func TestOneMistakeGetsOneMessage(t *testing.T) {
	compiled := packages(t)
	for _, c := range []struct{ cells, want string }{
		{"%%\ncount = 0\ncount++\nfmt.Println(count)\nfmt.Println(count+1)", "`count := 0`\n  Lines 3, 4 and 5 have related errors."},
		{"%%\ntotal := 0\nfor i := range 3 { totl += i }\nfmt.Println(totl)", "did you mean `total`?\n  Line 4 has a related error."},
		{"%%\nif true {\n x := 1\n} else {\n x := 2\n}\nfmt.Println(x)", "the `x` of line 3 ends with its block"},
		{"type N struct{ votes int }\nfunc (n *N) a() { n.Votes++ }\nfunc (n *N) b() int { return n.Votes }", "write `n.votes`"},
		{"type N struct{ votes int }\nfunc (n *N) a() { self.votes++; self.votes++ }\nfunc (n *N) b() int { return self.votes }", "it is called `n`"},
		{"func (n *Node) a() { n.votes++ }\nfunc (n *Node) b() { n.a() }\n%%\nn := &Node{}\nn.a()", "undefined: Node"},
		{"type Ping struct{N int}\nfunc f(env sim.Env, message any) {\nswitch message.(type) {\ncase Ping:\nprintln(message.N)\nprintln(message.N+1)\n}}", "give the value a name"},
		{"type Ping struct{N int}\nfunc f(env sim.Env, message any) {\nswitch m := message.(type) {\ncase Ping:\nprintln(message.N)\n}}", "message.N undefined"},
		{"func f(x int) int { return x }\n%%\na, b := f(1)\nfmt.Println(a)", "assignment mismatch"},
		{"%%\nxs := []int{}\nx := 3\nxs.append(x)\nxs.append(4)", "`xs = append(xs, x)`"},
		{"type N struct{}\nfunc (n *N) Start(env sim.Env) {}\nfunc (n *N) Timer(env sim.Env, s string) {}\n%%\nvar a sim.Node = &N{}\nnb.Cluster(sim.Config{Nodes: 3}, func(sim.ID) sim.Node { return &N{} })\n_ = a", "missing method Receive"},
		{"type N struct{ leader int }\nfunc (n *N) f(env sim.Env, from sim.ID) { n.leader = from\nenv.Send(n.leader, 1)\nif n.leader == env.ID() {} }", "Lines 3 and 4 have related errors."},
		{"%%\nxs := []string{\"a\"}\nfor x := range xs { fmt.Println(x+\"!\", len(x), strings.ToUpper(x)) }", "mismatched types int"},
		{"type P struct{ A int }\n%%\nn := 1\np := P{a: n}\nq := P{a: 2}\nfmt.Println(p, q)", "write `A`"},
		{"func f(a, b) int { return a + b }", "a parameter needs its type"},
		{"type N struct{ seen []bool }\nfunc (n *N) f(k string) { n.seen[k] = true\nif n.seen[k] {} }", "must be integer"},
		{"import \"maths\"\nfunc f() float64 { return maths.Sqrt(2) }\nfunc g() float64 { return maths.Sqrt(3) }", "could not import maths"},
		{"type N struct{ X int }\nfunc (n *N) Start(env *sim.Env) { env.Send(0, 1); env.SetTimer(\"a\", time.Second); env.Status(\"x\") }", "pointer to interface"},
		{"func f() int { return x }\nfunc g() int { return f() }\n---\n%%\nprintln(f())\nprintln(g())", "`f`, from cell [1], uses `x`"},
		{"type A struct{}\nfunc f() int { return 1\nfunc g() {}\n---\n%%\nprintln(f())\ng()\n_ = A{}", "does not compile"},
		{"func f(a int) {}\n%%\nf(1, 2)\nf(3, 4)", "`f` takes `(int)`"},
		{"%%\nsum := 0\nfor _, x := range []float64{1} { sum += x }\nfmt.Println(sum / 2.5)", "write `0.0`"},
		{"func g() int { return half(2) }\nfunc half(x int) {\nif x > 0 { return x/2 }\nreturn 0\n}", "`func half(x int) int {`\n  Lines 1 and 4 have related errors."},
		{"type Node struct{}\nfunc (n *Node) b() { n.a() }\nfunc (n *Nod) a() {}", "did you mean `Node`?"},
	} {
		problems := runCells(compiled, c.cells).Problems
		if report := program.Report(1, problems); len(problems) != 1 || !strings.Contains(report, c.want) {
			t.Errorf("%s\n\ngot\n%s\nwant one problem with %q", c.cells, report, c.want)
		}
	}
}

func TestTwoMistakesGetTwoMessages(t *testing.T) {
	compiled := packages(t)
	for _, cells := range []string{
		"%%\nprintln(apples)\nprintln(pears)",
		"%%\na := 1\nb := 2",
		"func f() { a := 1 }\nfunc g() { println(b) }",
		"type N struct{}\nfunc (n N) f() { n.a++; n.b++ }",
		"func f() int {}\nfunc g() int {}",
		"func f() { return 1 }\nfunc g() { return 1 }",
		"func f(a, b int) { strings.ToUpper(a); strings.ToUpper(b) }",
		"func f() int { return \"\" }\nfunc g() int { return true }\n---\n%%\nprintln(f(), g())",
	} {
		if problems := runCells(compiled, cells).Problems; len(problems) != 2 {
			t.Errorf("%s\n\ngot\n%s", cells, program.Report(1, problems))
		}
	}
}
