package program_test

import (
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/lab/program"
)

const chartImports = `import (
	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/nb"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/go-echarts/go-echarts/v2/charts"
	"gonum.org/v1/plot"
)`

// runCells runs cells that are separated by "---" in a new notebook, and returns
// the outcome of the last one.
func runCells(packages program.Packages, cells string) (out program.Outcome) {
	book := program.Book{Packages: packages}
	book.Run(program.Run{Number: 99, Source: chartImports})
	for i, source := range strings.Split(cells, "\n---\n") {
		out = book.Run(program.Run{Number: i + 1, Source: source})
	}
	return out
}

const client = "type Memory struct{ Last int; Waiting []int }\ntype Client struct{ Memory; seen map[int]bool; next *Client; pair [2]int }\n" +
	"func (c *Client) bump() { c.Last++ }\nfunc (c *Client) look() { println(c.Last) }\nfunc (c *Client) mark() { c.seen[1] = true; c.next.Last++ }\n---\n"

const node = "import \"github.com/faultline-go/faultline/pkg/exercise\"\ntype Won struct{ ID sim.ID }\ntype Ring struct{ exercise.Idle }\n---\n"

var warned = []struct{ cells, want string }{
	{"type Clerk struct{ stamped int }\n\nfunc (c Clerk) stamp() { c.stamped++ }",
		"Line 3: `stamp` gets a copy of the `Clerk`, so its change to `c.stamped` in line 3 is lost: write `func (c *Clerk) stamp`."},
	{client + "func (c Client) Start(env sim.Env) {\n\tenv.Disk().Get(\"memory\", &c.Memory)\n\tc.look()\n}", "Line 1: `Start` gets a copy of the `Client`, so its change to `c.Memory` in line 2"},
	{client + "func (c Client) accept(env sim.Env) { c.Last = 3; env.Send(0, c.Last) }", "its change to `c.Last`"},
	{client + "func (c Client) take() int { c.Last += 1; return c.Last }", "its change to `c.Last`"},
	{client + "func (c Client) add(n int) { c.Memory.Waiting = append(c.Memory.Waiting, n) }", "its change to `c.Memory.Waiting`"},
	{client + "func (c Client) set() { c.pair[0] = 1 }", "its change to `c.pair[0]`"},
	{client + "func (c Client) link() { c.next = new(Client) }", "its change to `c.next`"},
	{client + "func (c Client) tick() { c.bump() }", "`tick` gets a copy"},
	{"type Stack[T any] []T\nfunc (s Stack[T]) push(x T) { s = append(s, x) }", "write `func (s *Stack[T]) push`"},

	{"func wait(env sim.Env) { env.SetTimer(\"tick\", 200) }", "Line 1: `200` is a duration of 200 nanoseconds here: give it a unit, as in `200*time.Millisecond`."},
	{"var slow = sim.Drift(-50)", "`-50` is a drift of only -0.05 ppm here: give it a unit, as in `-50*sim.PPM`."},
	{"var fast = sim.Clock{RateUpTo: 100}", "`100*sim.PPM`"},
	{"%%\ntime.Sleep(1)", "Line 2: `1` is a duration of 1 nanosecond here"},
	{"%%\ntime.Sleep(time.Duration(5))", "`5*time.Millisecond`"},
	{"const timeout = 100\n%%\ntime.Sleep(timeout + 50)", "`(timeout + 50)*time.Millisecond`"},
	{"var link = sim.Link{Latency: sim.Constant(20)}", "`20` is a duration"},
	{"var c = struct{ After time.Duration }{After: 20}", "`20` is a duration"},
	{"func late(env sim.Env) bool { return env.Now() > 500 }", "`500` is a duration"},

	{"%%\nvar loss float64 = 1/3\nfmt.Println(loss)", "Line 2: `1/3` divides integers, so it is 0: write `1.0/3`."},
	{"%%\nloss := 1 / 3\nfmt.Println(loss)", "write `1.0/3`"},
	{"func f(x float64) float64 { return 7/2*x }", "`7/2` divides integers, so it is 3: write `7.0/2`"},
	{"const lost, sent = 1, 3\nvar loss float64 = lost/sent", "write `float64(lost)/sent`"},
	{"var pause = 1/2*time.Second", "write `time.Second*1/2`"},
	{"func f(lost, sent int) float64 { return float64(lost/sent) }", "write `float64(lost) / float64(sent)`"},

	{"func f(n int) int { return 2 ^ n }", "Line 1: `2 ^ n` is an exclusive or, not a power: write `1<<n`."},
	{"func f(n int) int { return 100*2^(n-1) + 1 }", "write `(1<<(n-1))`"},
	{"func f(n int) int { return n^2 }", "write `n*n`"},
	{"func f(n int) int { return 10^n }", "write `int(math.Pow(10, float64(n)))`"},
	{"const cube = 5^3", "write `125`"},

	{"%%\nrand.Seed(42)\nfmt.Println(rand.Intn(1000000))", "Line 2: `rand.Seed` does nothing"},
	{"//go:debug randseednop=0\n%%\nprintln()", "Line 1: `//go:debug` has no effect in a cell: write `%env GODEBUG randseednop=0` instead."},
	{"\n//go:debug panicnil=1", "Line 2: `//go:debug` has no effect"},

	{"func has(votes []sim.ID, from sim.ID) bool {\n\tfor id := range votes {\n\t\tif sim.ID(id) == from { return true }\n\t}\n\treturn false\n}",
		"Line 2: `id` takes the indices 0, 1, 2, …, not the elements: write `for _, id := range votes` for the elements, or `range len(votes)` if you mean the indices."},
	{"func f(xs []int, seen map[int]bool) { for x := range xs { seen[x] = true } }", "`x` takes the indices"},
	{"func f(names []string) { for name := range names { fmt.Println(name) } }", "`name` takes the indices"},
	{"func f(xs []float64) (sum float64) { for x := range xs { sum += float64(x) }; return }", "`x` takes the indices"},

	{"%%\ntype Acc struct{ Balance int }\nas := []Acc{{1}, {2}}\nfor _, a := range as {\n\ta.Balance += 10\n}\nfmt.Println(as)",
		"Line 5: `a` is a copy of an element of `as`, so the change to `a.Balance` is lost: write `for i := range as`, and change `as[i].Balance`."},
	{client + "func f(byID map[int]Client) { for id, c := range byID { c.Last = id; c.pair[0]++ } }", "write `for id, c := range byID`, and store the copy with `byID[id] = c`."},
	{client + "func f(cs []Client) { for n, c := range cs { if c.Last > 0 { c.Last = n; println(c.Waiting) } } }", "change `cs[n].Last`"},
	{client + "func f(cs *[3]Client) { for _, c := range cs { c.bump(); c.bump() } }", "the change to `c` is lost"},
	{"func f(xs []int) { for _, x := range xs { x *= 2 } }", "change `xs[i]`"},
	{"func f(lists map[int][]int) { for _, l := range lists { l = append(l, 1) } }", "`lists[key] = l`"},

	{node + "func (r *Ring) Receive(env sim.Env, from sim.ID, message any) {\n\tswitch m := message.(type) {\n\tcase *Won:\n\t\tenv.Send(m.ID, m)\n\t}\n}",
		"Line 3: A message is never a pointer, so `case *Won` never matches: write `case Won`."},
	{node + "func (r *Ring) Receive(_ sim.Env, _ sim.ID, m any) { if _, ok := m.(*Won); ok { return } }", "`m.(*Won)` never matches: write `m.(Won)`."},
	{node + "func (r *Ring) Receive(_ sim.Env, _ sim.ID, m any) { r.handle(m); r.handle(Won{}) }\nfunc (r *Ring) handle(x any) { switch x.(type) { case nil, int, *Won: r.handle(x) } }", "Line 2: A message is never"},

	{node + "func (r *Ring) Recieve(env sim.Env, from sim.ID, message any) {}",
		"Line 1: Nothing calls `Recieve`, and `Ring` gets its `Receive` from `Idle`, which does nothing: name the method `Receive(env sim.Env, from sim.ID, message any)`."},
	{node + "func (Ring) start(sim.Env) {}", "`Start(env sim.Env)`"},
	{node + "func (r *Ring) timer(env sim.Env) {}", "`Timer(env sim.Env, name string)`"},
	{node + "func (r *Ring) OnTimeout(env sim.Env, name string) {}", "its `Timer`"},
	{node + "type Base struct{ exercise.Idle }\ntype N struct{ *Base }\nfunc (n *N) HandleMessage(sim.Env, sim.ID, any) {}", "`N` gets its `Receive`"},

	{"%%\nchart.SpaceTime(nil, chart.View{})", "Line 2: This picture is never shown: write `nb.Show(chart.SpaceTime(…))`."},
	{"%%\np := plot.New()\np.Title.Text = \"loss\"\np.Add()", "Line 2: The chart `p` is never shown: add `gonum.Show(p)` after the lines that fill it."},
	{"%%\nbar := charts.NewBar()\nbar.SetXAxis(nil).AddSeries(\"a\", nil)", "add `echarts.Show(bar)`"},

	{"%%\nfmt.Println(\"x is %d\", 5)", "Line 2: `fmt.Println` prints `%d` as it stands: write `fmt.Printf(\"x is %d\\n\", 5)`."},
	{"%%\nfmt.Printf(\"%d\", 0.5)", "Line 2: fmt.Printf format %d has arg 0.5 of wrong type float64: write `%v`"},
	{"%%\nfmt.Printf(\"x is {}\", 5)", "write one verb"},
	{"func say(f string, a ...any) { fmt.Printf(f, a...) }\n---\n%%\nsay(\"%d %d\", 1)", "write one verb"},
	{"%%\nfmt.Println(time.Now)", "`time.Now()`"},
	{"func f(n int) string { return string(n) }", "write `fmt.Sprint(n)`"},
	{"func f(xs []int) { slices.Delete(xs, 0, 1) }", "Line 1: Result of slices.Delete call not used: the call returns a new value"},
	{"func f(n int) { n = n }", "Self-assignment of n: the statement changes nothing"},

	{"%%\nvar votes map[int]bool\nvotes[1] = true\nvotes[2] = true", "Line 3: The map `votes` is nil, so writing to it panics: create it first, with `votes = map[int]bool{}`."},
	{"var counts map[sim.ID]int\n%%\ncounts[1]++", "`counts = map[sim.ID]int{}`"},
	{client + "%%\nc := &Client{}\nc.mark()", "Cell [1], line 5: The map `c.seen` is nil"},
}

func TestLikelyMistakesGetOneWarning(t *testing.T) {
	compiled := packages(t)
	for _, c := range warned {
		out := runCells(compiled, c.cells)
		if len(out.Problems) > 0 || len(out.Notes) != 1 || !strings.Contains(out.Notes[0], c.want) {
			t.Errorf("%s\n\nproblems %v\ngot  %q\nwant %q", c.cells, out.Problems, out.Notes, c.want)
		}
	}
}

var notWarned = []string{
	"func f(a, b int) int { return a ^ b + (a ^ 1) + (0b10 ^ b) + (a ^ 0x2) + (2 ^ 0xff) + (a<<2 ^ b) + ^2 }",
	"%%\nr := rand.New(rand.NewSource(1))\nr.Seed(42)\nprintln(`\n//go:debug panicnil=1`)",
	client + "func (c Client) with(n int) Client { c.Last = n; return c }",
	client + "func (c Client) boxed() any { c.Last++; return &c }",
	client + "func (c Client) shared() { c.seen[1] = true; c.Waiting[0] = 1; c.next.Last++; c.next.bump(); c.mark(); c.look() }",
	client + "func (c Client) run() { if c.Last == 0 { c.Last = 3 }; println(c.Last) }",
	client + "func (c Client) save(env sim.Env) { env.Disk().Put(\"memory\", &c.Memory) }",
	client + "type Outer struct{ *Client }\nfunc (o Outer) f() { o.Last++; o.bump() }",
	"type N int\nfunc (n N) bits() (k int) { for n > 0 { n /= 2; k++ }; return }",
	"type T struct{}\nfunc (T) a() {}\nfunc (_ T) b() {}\nfunc (t *T) c() { *t = T{} }",

	"func f(d time.Duration, n int) { d *= 2; d = d/4 + 1; time.Sleep(0); time.Sleep(-1); time.Sleep(2e9); time.Sleep(3*d + time.Duration(n)*time.Second); _ = d > 0 }",
	"%%\nfor _, n := range []time.Duration{1, 2, 5} { time.Sleep(n * time.Millisecond) }\ntime.Sleep(time.Duration(3) * time.Second)\ntime.Sleep(200 * time.Nanosecond)",
	"var a, b, c = sim.Drift(-50 * sim.PPM), sim.Drift(0), sim.Drift(sim.Rate(20) * sim.PPM / 2)",
	"const n = 5\nvar a, b, c, d float64 = 1.0/3, 6/2, n/2, float64(1)/3\nvar majority = n/2 + 1\nvar half = time.Second*1/2",
	"func f(i int, d, e time.Duration) float64 { return float64(i/3) + float64(d/e) }",

	"func f(xs, ys []int) { for i := range xs { ys[i] = 1 }; for i := range xs { println(xs[i+1:]) }; for range xs {}; for i := range len(xs) { println(i) } }",
	"func f(nodes []sim.Node, m map[int]int, env sim.Env) { for id := range nodes { env.Send(sim.ID(id), 1) }; for k := range m { println(k) } }",

	client + "func f(cs []Client) (out []Client) { for i, c := range cs { c.Last++; cs[i] = c }; for _, c := range cs { c.bump(); out = append(out, c) }; return }",
	client + "func f(cs []Client, ps []*Client) { for _, c := range cs { c.seen[1] = true; c.Waiting[0]++; c.next.Last++; c.mark(); c.look() }; for _, p := range ps { p.Last++; p.bump() } }",
	client + "func f(cs []Client, i int) { for _, c := range cs { c.Last = 1; fmt.Println(c.Memory) }; for _, c := range cs { c.pair[i] = 1; println(c.pair[0]) } }",
	client + "func f(cs []Client) (p *Client) { for _, c := range cs { p = &c; c.Last++ }; for _, c := range cs { defer func() { c.look() }(); c.Last++ }; return }",
	client + "func (c *Client) take() int { c.Last++; return c.Last }\nfunc f(cs []Client) { for _, c := range cs { println(c.take()) } }",
	"func f(xs []int, s string) (bits int) { for _, x := range xs { for x > 0 { x /= 2; bits++ } }; for _, r := range s { r++ }; for _, bits = range xs { bits++ }; return }",

	node + "func (r *Ring) Receive(_ sim.Env, _ sim.ID, m any) { switch m.(type) { case Won, *Won: } }\nfunc f(x any) { _ = x.(*Ring) }",
	node + "func (r *Ring) Receive(_ sim.Env, _ sim.ID, m any) { if w, ok := m.(Won); ok { m = &w }; _ = m.(*Won) }",
	node + "func (r *Ring) Receive(_ sim.Env, _ sim.ID, m any) { f(m); f(&Won{}); g(m); _ = g }\nfunc f(x any) { _ = x.(*Won) }\nfunc g(x any) { _ = x.(*Won) }",
	node + "func (r *Ring) Receive(_ sim.Env, _ sim.ID, m any) { _ = m.(*Won) }\nfunc (r *Ring) Start(env sim.Env) { r.Receive(env, 0, &Won{}) }",

	node + "func (r *Ring) start(env sim.Env) {}\nfunc (r *Ring) Timer(env sim.Env, _ string) { r.start(env) }\nfunc (r *Ring) timer(sim.Env, string) {}",
	node + "func (r *Ring) restart(sim.Env) {}\nfunc (r *Ring) Stats(sim.Env) {}\nfunc (r *Ring) Received() int { return 0 }\nfunc (r *Ring) start() {}",
	"type Part struct{}\nfunc (Part) start(sim.Env) {}",

	"%%\nnb.Show(chart.SpaceTime(nil, chart.View{}))",
	"%%\np := plot.New()\np.Save(1, 1, \"a.png\")",
	"func f() *charts.Bar { bar := charts.NewBar(); return bar.SetXAxis(nil) }",
	"%%\nbar := charts.NewBar()\nbar.Render(os.Stdout)",

	"%%\nfmt.Println(\"50% lost\\n\")\nfmt.Printf(\"%d%%\\n\", 5)",
	"func f(given map[int]int, x any) { var a, b map[int]int; a = map[int]int{}; json.Unmarshal(nil, &b); c := given; a[1], b[1], c[1], given[1] = 1, 1, 1, 1\n" +
		"switch m := x.(type) { case map[int]int: m[1] = 1 }\nfor _, m := range []map[int]int{a} { m[1] = 1 } }",
	"type S struct{ votes map[int]bool }\nfunc (s *S) vote() { s.votes[1] = true }", // a later cell may create the map
	"type S struct{ a map[int]bool }\ntype T struct{ b map[int]bool }\n%%\ns, t := S{a: map[int]bool{}}, T{map[int]bool{}}\ns.a[1], t.b[1] = true, true",
	"func f() { time.Sleep(5) }\n---\n%%\nf()", // the first cell has had the warning
}

func TestSimilarCorrectCodeGetsNoWarning(t *testing.T) {
	compiled := packages(t)
	for _, cells := range notWarned {
		if out := runCells(compiled, cells); len(out.Problems)+len(out.Notes) > 0 {
			t.Errorf("%s\n\nproblems %v, warnings %q", cells, out.Problems, out.Notes)
		}
	}
}

// A check may take in cells that were never run, and its hint cannot know about a missing star.
func TestACheckRepeatsTheWarningsOfWhatItRuns(t *testing.T) {
	const check = "import \"github.com/faultline-go/faultline/pkg/exercise/exactlyonce\"\n%%\nnb.Card(exactlyonce.Check(new(Client), nil, \"loss\"))"
	n := &program.Notebook{Cells: []program.NotebookCell{
		{ID: "a", Number: 1, Source: chartImports + "\nimport \"github.com/faultline-go/faultline/pkg/lesson\"\nimport \"github.com/faultline-go/faultline/pkg/exercise/exactlyonce\""},
		{ID: "b", Number: 2, Source: "type Client struct{ lesson.Idle; n int }\nfunc (c Client) Start(env sim.Env) { c.n++ }\nfunc unused() { time.Sleep(5) }"},
		{ID: "c", Source: check, Grade: true},
	}}
	book := program.Book{Packages: packages(t)}
	out := book.Run(program.Run{ID: "c", Number: 3, Source: check, Notebook: n})
	if len(out.Notes) != 1 || !strings.HasPrefix(out.Notes[0], "Cell [2], line 2: `Start` gets a copy") {
		t.Errorf("the check has the warnings %q and the problems %v", out.Notes, out.Problems)
	}
	for _, c := range n.Cells {
		out = book.Run(program.Run{ID: c.ID, Number: c.Number, Source: c.Source})
	}
	if len(out.Notes) > 0 || out.File == nil {
		t.Errorf("under nbgrader, the check has the warnings %q and the problems %v", out.Notes, out.Problems)
	}
}

func TestACheckWarnsOfAMisnamedHandler(t *testing.T) {
	const check = "%%\nnb.Card(exactlyonce.Check(new(Client), nil, \"loss\"))"
	n := &program.Notebook{Cells: []program.NotebookCell{
		{ID: "a", Number: 1, Source: chartImports + "\nimport \"github.com/faultline-go/faultline/pkg/lesson\"\nimport \"github.com/faultline-go/faultline/pkg/exercise/exactlyonce\"\ntype Client struct{ lesson.Idle }"},
		{ID: "b", Number: 2, Source: "func (c *Client) Recieve(sim.Env, sim.ID, any) {}"},
		{ID: "c", Source: check, Grade: true},
	}}
	book := program.Book{Packages: packages(t)}
	out := book.Run(program.Run{ID: "c", Number: 3, Source: check, Notebook: n})
	if len(out.Notes) != 1 || !strings.HasPrefix(out.Notes[0], "Cell [2], line 1: Nothing calls `Recieve`") {
		t.Errorf("the check has the warnings %q and the problems %v", out.Notes, out.Problems)
	}
}

func TestErrorsAreReportedOnceWithTheirFix(t *testing.T) {
	compiled := packages(t)
	for cells, want := range map[string]string{
		"%%\nxs := []int{1, 2, 3}\nfmt.Println(xs[-1])":               "`xs[len(xs)-1]`",
		"%%\nfmt.Println(sim.Link{Latency: 20 * time.Millisecond})":   "`sim.Constant(20 * time.Millisecond)`",
		"%%\nfmt.Println(sim.Link{Latency: 20})":                      "`sim.Constant(20*time.Millisecond)`",
		"func f(d time.Duration) { _ = sim.Link{Latency: d} }":        "`sim.Constant(d)`",
		"type Number struct{ N int }\n%%\nfmt.Println(Number(3))":     "make a struct with braces: `Number{3}`",
		"type Pair struct{ A, B int }\n---\n%%\nprintln(Pair(1,2).A)": "`Pair{1,2}`",
		"%%\nfmt.Println(sim.Link())":                                 "`sim.Link{}`",
		"help(sim.Link)":                                              "put the cursor on `sim.Link` and press Shift+Tab",
		"%%\nhelp(strings.Cut)":                                       "press Shift+Tab",
		"sim.Link?":                                                   "press Shift+Tab",
		"dir(sim)":                                                    "type `sim.` and press Tab",
		"%%\nnb.Show(plot.New())":                                     "`gonum.Show(plot.New())`",
		"%%\nbar := charts.NewBar()\nnb.Show(bar)":                    "`echarts.Show(bar)`",
	} {
		if problems := runCells(compiled, cells).Problems; len(problems) != 1 || !strings.Contains(problems[0].Cure, want) {
			t.Errorf("%s\n\ngot  %#v\nwant %s", cells, problems, want)
		}
	}
}

func TestOnlyWhatOnceCompiledNoLongerFits(t *testing.T) {
	if out := runCells(packages(t), "func half(x int) { return x / 2 }\n---\n%%\nfmt.Println(1)"); len(out.Notes) > 0 || out.File == nil {
		t.Errorf("a cell that does not use half gets the notes %q and the problems %v", out.Notes, out.Problems)
	}
}

func TestOnlyACellThatUsesGonumLinksItsWriters(t *testing.T) {
	compiled := packages(t)
	for cells, want := range map[string]bool{
		"%%\nplot.New().Save(1, 1, os.Args[1])":                        true,
		"func f() { plot.New() }\n---\n%%\nnb.Show(chart.Failed(nil))": false,
	} {
		if file := string(runCells(compiled, cells).File); file == "" || strings.Contains(file, "gonum.org") != want || strings.Contains(file, "vgpdf") != want {
			t.Errorf("%s\n\nthe program is\n%s", cells, file)
		}
	}
}
