package program

import (
	"fmt"
	"strings"
	"testing"
)

// runAt runs one cell of a notebook, and returns its notes, followed by its error or its program.
func runAt(b *Book, n *Notebook, at int) string {
	n.Cells[at].Number = at + 1
	out := b.Run(Run{ID: n.Cells[at].ID, Number: at + 1, Source: n.Cells[at].Source, Notebook: n, Test: strings.HasPrefix(n.Cells[at].Source, "%test")})
	notes := strings.Join(out.Notes, "\n")
	if len(out.Problems) > 0 {
		return notes + "refused: " + AsFailure(Refused(at+1, out.Problems)).Text
	}
	return notes + string(out.File)
}

// A case's cells are separated by ---. The one that begins with > is run, after those that begin with +.
func TestWhatACellSees(t *testing.T) {
	const (
		counter    = "type Counter struct{ n int }\nfunc (c *Counter) Inc() { c.n++ }"
		newCounter = "type Counter struct{ total int }\nfunc (c *Counter) Add(k int) { c.total += k }"
		point      = "type Point struct{ X, Y int }\nfunc (p Point) String() string { return `old point` }"
		noisy      = "func noise() int { println(`noise`); return 1 }\nvar x = noise()\nfunc init() { println(`hello`) }"
		before     = "var loss = 1\nfunc run() int { return loss }\nvar before = run()"
		method     = "type T int\nfunc (T) A() int { return 1 }\nfunc (T) B() {}\nvar x = T(0).A()"
		registry   = "var reg = map[int]int{}\nfunc add(k int) bool { reg[k] = 1; return true }"
		good       = "func k() int { return 101 }"
		twice      = good + "\nfunc k() int { return 102 }"
		typo       = "fun k() int { return 102 }"
		hidden     = "type Block int\ntype Miner struct{ end int }\nfunc (m *Miner) take(Block) {}---%sfunc (m *Miner) Receive(message any) {\nswitch m := message.(type) {\ncase Block:\nm.take(m)\ndefault:\nm.end++\n}\n}"
	)
	for _, c := range []struct{ name, cells, has, lacks string }{
		{"the nearest above", "const f = 101---const f = 102--->%%\nprintln(f)---+const f = 103", "102", "101|103"},
		{"the nearest below", ">%%\nprintln(f)---const f = 101---+const f = 102", "101", "102"},
		{"a helper gets the new version", "func f() int { return 101 }\nfunc g() int { return f() }---func f() int { return 102 }--->%%\nprintln(g())", "102", "101"},
		{"a helper below gets the one above", "const f = 101--->%%\nprintln(g())---const f = 102\nfunc g() int { return f }", "101", "102"},
		{"a group below", "const a = 101--->%%\nprintln(a, b)---const (\na = iota\nb\n)", "101|_ = iota", ""},
		{"an array's length below", ">%%\nprintln(len([n]int{}))---const n = 101", "101", ""},
		{"Go's own name", ">%%\nprintln(max(1, 2), f)---func max(a, b int) int { return 101 }\nconst f = 102", "102", "101"},
		{"Go's own name does not fit", ">%%\nprintln(max)---const max = 101", "101", ""},
		{"a method below is not needed", "type T int--->%%\nprintln(T(f))---func (T) String() string { return `` }\nconst f = 102", "102", "String"},
		{"a method below is called", "type T int--->%%\nT(1).M()---func (T) M() { println(101) }---func (T) M() { println(102) }", "101", "102"},
		{"an interface needs methods below", "type T int\ntype U struct{ *T }--->%%\nvar _ interface{ A(); B() } = U{}---func (T) A() {}---func (U) B() {}", "A() {}|B() {}", ""},
		{"a type below has its methods", ">%%\nprintln(T(1))---type T int---func (T) A() {}---type T string\nfunc (T) B() {}", "T int|A()", "B()"},
		{"%rm above", "const f = 101---%rm f--->%%\nprintln(f)", "refused|no cell declares `f`", ""},
		{"%rm below", "const f = 101--->%%\nprintln(f)---+%rm f", "101", ""},
		{"%reset above", "+func init() { println(101) }---%reset\nconst f = 102--->%%\nprintln(f)", "102", "101"},

		{"a type loses a method", counter + "--->" + newCounter + "\n%%\nc := Counter{}\nc.Add(2)", "loses what no longer fits: the method `Inc` from code cell 1|c.Add(2)", "c.n++"},
		{"a lost method is called", counter + "---" + newCounter + "--->%%\nnew(Counter).Inc()", "refused|does not fit the new `Counter` of code cell 2", ""},
		{"the old type above", counter + "--->%%\nnew(Counter).Inc()---+" + newCounter, "c.n++", "total"},
		{"a type keeps a method", "+" + point + "--->type Point struct{ X, Y, Z int }\n%%\nprintln(Point{1, 2, 3}.X)", "It keeps the method `String` from cell [1].|old point", "loses"},
		{"a new method is broken", counter + "---" + newCounter + "---func (c Counter) String() string { return 1 }--->%%\n_ = Counter{}", "refused|`Counter.String`, from code cell 3", ""},

		{"an initialiser that was not run", noisy + "--->%%\nprintln()", "noise|hello", ""},
		{"an initialiser that was run", "+" + noisy + "--->%%\nprintln()", "noise|hello", ""},
		{"an initialiser below that was run", ">%%\nprintln(f)---+" + noisy + "---const f = 1", "main", "noise|hello"},
		{"a cell that is needed", noisy + "--->%%\nprintln(x)", "noise|hello", ""},
		{"an init sets up a variable", "var m = map[int]int{}---func fill(m map[int]int) { m[1] = 101 }\nfunc init() { fill(m) }--->%%\nprintln(m[1])", "101", ""},
		{"an init below sets up a variable below", ">%%\nprintln(n)---var n int---func init() { n = 101 }", "101", ""},
		{"an initialiser below shares a variable below", ">%%\nprintln(c)---type C int\nfunc (c *C) Add(k C) C { *c += k; return k }\nvar c C = 0---var x = c.Add(101)", "101", ""},
		{"an import that fails", "import _ \"example.org/driver\"--->%%\nprintln()", "main", "driver"},
		{"a broken initialiser shares a map", "var m = map[int]int{}---func init() { clear(m); typo() }--->%%\nprintln(m)", "main|could change `m`. `init`, from code cell 2", ""},
		{"a broken initialiser reads a number", "var n = 3---var x = typo(n)--->%%\nprintln(n)", "main|without an initialiser of code cell 2", "could change"},
		{"only another initialiser needs a broken one", "var n int\nfunc init() { println(n) }---func init() { n = typo }--->%%\nprintln()", "main|without an initialiser of code cell 2", ""},
		{"an initialiser does not parse", registry + "---var ok = add(1--->%%\nprintln(reg)", "refused|`ok` is declared in code cell 2", ""},
		{"a group does not parse", registry + "---var (\n\tok = add(1)--->%%\nprintln(reg)", "refused|`ok` is declared in code cell 2", ""},
		{"an init's neighbour does not parse", registry + "---func init() { add(1) }\nfunc other() { x := }--->%%\nprintln(reg)", "refused|`init` is declared in code cell 2", ""},
		{"an initialiser's helper does not parse", registry + "---var ok = fill()\nfunc fill() bool { return add(1 }--->%%\nprintln(reg)", "refused|code cell 2", ""},
		{"only the neighbour changes the variable", registry + "---func init() { println() }\nfunc other() { add( }--->%%\nprintln(reg)", "main|without an initialiser of code cell 2", ""},
		{"an init has no keyword", registry + "---fun init() { add(1) }--->%%\nprintln(reg)", "main|any initialiser of code cell 2", ""},
		{"an initialiser has no keyword", registry + "---ok := add(1)--->%%\nprintln(reg)", "main|any initialiser of code cell 2", ""},
		{"a syntax error without an initialiser", registry + "---var n = 1\nfunc other() {\n\tx := add(\n}--->%%\nprintln(reg)", "main", "initialiser"},
		{"an unparsed initialiser is replaced", registry + "---var ok = add(1---var ok = add(2)--->%%\nprintln(reg)", "add(2)", "initialiser"},
		{"a second version does not parse", registry + "---var ok = add(1)---var ok = add(2--->%%\nprintln(reg)", "refused|`ok` is declared in code cell 3", ""},
		{"an assertion fails", registry + "---var _ error = 1--->%%\nprintln(reg)", "main", "initialiser"},

		{"a variable's input changes", before + "--->var loss = 2\n%%\nprintln(before)", "computes `before` (code cell 1 from the top) again, now with the `loss` of cell [2].", ""},
		{"a variable's function changes", before + "---func run() int { return 2 }--->%%\nprintln(before)", "with the `run` of code cell 2", ""},
		{"a copy's input changes", before + "\nvar copied = []int{before}--->const loss = 2\n%%\nprintln(copied)", "`copied` (code cell 1", ""},
		{"a constant's input changes", "const a = 1\nconst b = a\nvar x = b--->const a = 2\n%%\nprintln(x)", "with the `a`", ""},
		{"an init's input changes", before + "\nvar x int\nfunc init() { x = run() }--->var loss = 2\n%%\nprintln(x)", "computes `x`", "`before`"},
		{"a called method changes", method + "--->func (T) A() int { return 2 }\n%%\nprintln(x)", "with the `T.A`", ""},
		{"another method changes", method + "--->func (T) B() { println() }\n%%\nprintln(x)", "main", "computes"},
		{"the changed variable is not used", before + "--->var loss = 2\n%%\nprintln(run())", "main", "computes"},
		{"the input is the same", before + "--->var other, loss = 2, 1\n// a copy\nfunc run() int {\n\nreturn loss\n}\n%%\nprintln(before)", "main", "computes"},
		{"the input has changed above", "var loss = 0---" + before + "--->%%\nprintln(before)", "main", "computes"},
		{"a function is only stored", before + "\nvar fs = []func() int{run, func() int { return loss }}--->var loss = 2\n%%\nprintln(fs)", "main", "computes"},
		{"the neighbour's input changes", before + "\nvar a, b = 1, loss--->var loss = 2\n%%\nprintln(a)", "main", "computes"},

		{"broken cells are not needed", "func f() {---var t = []int{}---var r = len(t) + typo(t)\nfunc init() { typo() }--->%%\nprintln(t)---type {", "main", ""},
		{"a broken cell hides an older one", "const f = 1---const (\n\tf = 2 +\n)--->%%\nprintln(f)", "refused|`f` is declared in code cell 2 from the top, which does not compile (line 3", ""},
		{"a broken cell below", ">%%\nf()---func f() {\nx := 1\n}", "refused|`f`, from code cell 2 from the top, does not compile (line 2", ""},
		{"a broken max", "func max(a, b int) int { return c }--->%%\nprintln(max(1, 2))", "refused|`max`, from code cell 1", ""},
		{"a broken blank variable", "var n int---var _ = func() int { n = typo; return n }()--->%%\nprintln(n)", "refused|`_`, from code cell 2", ""},
		{"a broken init", "var n int---func init() { n = typo }--->%%\nprintln(n)", "refused|`init`, from code cell 2", ""},
		{"an init that does not parse", "var n int---func init() { n = 1--->%%\nprintln(n)", "refused|`init` is declared in code cell 2", ""},
		{"an init for an older function", "+var n int\nfunc f() int { return 1 }\nfunc init() { n = f() }---+func f(int) {}--->%%\nprintln(n)", "main", ""},
		{"a broken test is not selected", "func TestA() { typo() }--->%test\nfunc TestB() {}", "TestB", "TestA"},
		{"a broken test is selected", "func TestA() { typo() }--->%test -test.v\nfunc TestB() {}", "refused|TestA", ""},
		{"a syntax error in another function", "func k() {}\nfunc other() { ( }--->%%\nk()", "refused|`k` is declared in code cell 1 from the top, which does not compile (line 2", ""},

		{"a function is declared twice", "+" + twice + "--->%%\nprintln(k())", "refused|`k`, from cell [1], does not compile (line 2: k redeclared", ""},
		{"twice below", ">%%\nprintln(k())---" + twice, "refused|`k`, from code cell 2", ""},
		{"twice, for a helper", twice + "---func g() int { return k() }--->%%\nprintln(g())", "refused|`k`, from code cell 1", ""},
		{"a variable is declared twice", "var a, k = 1, 2\nconst k = 3--->%%\nprintln(k)", "refused|from code cell 1|line 2", ""},
		{"a method is declared twice", "type T int---func (T) M() {}\nfunc (T) M() {}--->%%\nT(1).M()", "refused|`T.M`, from code cell 2", ""},
		{"twice, but not needed", twice + "\nconst f = 103--->%%\nprintln(f)", "103", ""},
		{"twice, and then replaced", twice + "---func k() int { return 103 }--->%%\nprintln(k())", "103", "101|102"},
		{"a method twice, and then replaced", "type T int\nfunc (T) M() { _ = 101 }\nfunc (T) M() {}---func (T) M() { _ = 103 }--->%%\nT(1).M()", "103", "101"},

		{"the only version has a typo", typo + "--->%%\nprintln(k())", "refused|no cell declares `k`, but code cell 1 from the top mentions it and does not parse (line 1", ""},
		{"the typo is below", ">%%\nprintln(k())---" + typo, "refused|code cell 2 from the top mentions it", ""},
		{"a helper needs the typo", typo + "---func g() int { return k() }--->%%\nprintln(g())", "refused|code cell 1 from the top mentions it", ""},
		{"a method has a typo", "type T int---fun (T) M() {}---func g() { T(1).M() }--->%%\ng()", "refused|code cell 2 from the top mentions it", ""},
		{"only a comment mentions the name", "fun g() {} // k--->%%\nprintln(k())", "refused|no cell declares `k`:", "parse"},
		{"a newer version has a typo", good + "---" + typo + "--->%%\nprintln(k())", "101|Code cell 2 from the top is left out|`k` from code cell 1", ""},
		{"a helper gets the older version", good + "\nfunc g() int { return k() }---" + typo + "--->%%\nprintln(g())", "101|is left out", ""},
		{"a nearer version below has a typo", ">%%\nprintln(k())---" + typo + "---" + good, "101|Code cell 2 from the top is left out", ""},
		{"an older version has a typo", typo + "---" + good + "--->%%\nprintln(k())---" + typo, "101", "left out"},
		{"the typo is not needed", good + "---" + typo + "--->%%\nprintln()", "main", "left out"},
		{"an embedded type does not parse", "type V struct{ Log int }\nfunc (v V) ok() bool { return true && && true }---type S struct{ *V }\nfunc (s S) log() int { return s.Log }--->%%\nprintln(S{}.log(), V{}.Log)", "refused|expected operand", "no cell declares"},
		{"an array's length does not parse", "const n = 1 +---type A [n]int--->%%\n_ = A{}", "refused|`n` is declared in code cell 1", ""},
		{"a method for an interface does not parse", "type T int\ntype I interface{ M() }---func (T) M() { ( }--->%%\nvar i I = T(1)\n_ = i.(T)", "refused|`T.M` is declared in code cell 2", "implement"},
		{"an embedded method has a typo", "type V int\ntype S struct{ V }---fun (V) M() {}--->%%\nS{}.M()", "refused|code cell 2 from the top mentions it", ""},

		{"a scratch cell", good + "--->k()", "refused|put a line `%%` above", ""},
		{"below a scratch cell", good + "---k()--->%%\nprintln(k())", "101", "parse"},
		{"below an unfinished call", good + "---k(1,--->%%\nprintln(k())", "101", "parse"},
		{"below a scratch variable", good + "---x := k()--->%%\nprintln(k())", "101", "parse"},
		{"below scratch statements", registry + "---func f() {}\nok := add(1)\nif ok { println(reg) }--->%%\nadd(2)", "main", "parse"},
		{"a scratch cell declares nothing", "k()--->%%\nk()", "refused|no cell declares `k`:", "parse"},
		{"a new value lacks its var", "var loss = 1---loss := 2--->%%\nprintln(loss)", "main|meant to replace", ""},

		{"a hidden receiver", fmt.Sprintf(hidden, ">"), "refused|the variable `m` of line 2 hides the receiver `m`|Line 6 has a related error", ""},
		{"a hidden receiver above", fmt.Sprintf(hidden, "") + "--->%%\nnew(Miner).Receive(1)", "refused|`Miner.Receive`|hides the receiver", "no cell declares"},
		{"the receiver is not hidden there", ">type T int\nfunc (m T) f() {\nfor m := range 3 { println(m) }\nm.g()\n}", "refused", "hides"},
	} {
		sources := strings.Split(c.cells, "---")
		n, b, last := notebookWith(sources...), &Book{Packages: noImports{}}, 0
		for i, source := range sources {
			n.Cells[i].Source = strings.TrimLeft(source, "+>")
		}
		for i, source := range sources {
			if source[0] == '+' {
				runAt(b, n, i)
			} else if source[0] == '>' {
				last = i
			}
		}
		got := runAt(b, n, last)
		for part := range strings.SplitSeq(c.has, "|") {
			if !strings.Contains(got, part) || strings.Contains(got, "refused") != strings.Contains(c.has, "refused") {
				t.Errorf("%s: want %q in\n%s", c.name, part, got)
			}
		}
		for part := range strings.SplitSeq(c.lacks, "|") {
			if part != "" && strings.Contains(got, part) {
				t.Errorf("%s: want no %q in\n%s", c.name, part, got)
			}
		}
	}
}

// Run All sends all its requests before any cell has a number.
func TestAQueuedCellHasTheKernelsNumber(t *testing.T) {
	cell := func(id, source string) any {
		return map[string]any{"id": id, "cell_type": "code", "source": source, "execution_count": "*"}
	}
	n := NotebookOf(map[string]any{"cells": []any{cell("a", "func f() {}"), cell("b", "%%\nf()")}})
	b := &Book{Packages: noImports{}}
	b.Run(Run{ID: "a", Number: 7, Source: "func f() {}", Notebook: n})
	if file := b.Run(Run{ID: "b", Number: 8, Source: "%%\nf()", Notebook: n}).File; !strings.Contains(string(file), "cell-7:1") {
		t.Errorf("%s", file)
	}
}

func TestCompletionKnowsCellsThatHaveNotRun(t *testing.T) {
	n := notebookWith("const quorumAbove = 1", "", "const quorumBelow = 1")
	view := (&Book{Packages: noImports{}}).View(Run{ID: "1", Notebook: n})
	if names, _ := view.Complete("1", "%%\nquor", 7); fmt.Sprint(names) != "[quorumAbove quorumBelow]" {
		t.Error(names)
	}
}
