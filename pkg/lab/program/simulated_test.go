package program_test

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/course/version"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/testkit/committed"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/program"
)

// warnings are those of cells, each as "cell:line text".
func warnings(cells ...string) []string {
	var units []*program.Unit
	var imports []program.Import
	for i, source := range cells {
		c := program.Read(i+1, source)
		units, imports = append(units, c.Units...), append(imports, c.Imports...)
	}
	program.Latest(units)
	var list []string
	for _, w := range program.Unsimulated(units, imports) {
		list = append(list, fmt.Sprintf("%d:%d %s", w.Unit.Cell.Number, w.Line, w.Text))
	}
	return list
}

// process is a notebook whose Receive has the given lines, from line 7 on.
func process(body string) string {
	return `type Node struct {
	lesson.Idle
	votes map[sim.ID]int; last sim.ID; mu sync.Mutex; rw sync.RWMutex; once sync.Once; list []int
}

func (n *Node) Receive(env sim.Env, from sim.ID, message any) {
` + body + `
}`
}

// bodies are what a process does, from line 7 on, and how the warnings begin.
var bodies = []struct{ body, want string }{
	{"time.Sleep(time.Second)", "7 `time.Sleep` does not wait"},
	{"time.AfterFunc(200*time.Millisecond, func() { env.Send(from, 1) })", "7 `time.AfterFunc` does not run in a simulated process: use `env.SetTimer`."},
	{"t := time.NewTimer(time.Second)\n_ = t", "7 `time.NewTimer` does not fire"},
	{"for range time.Tick(time.Second) {}", "7 `time.Tick` does not fire"},
	{"clock := time.Now\nenv.Note(\"%v\", clock())", "7 `time.Now` does not read the clock"},
	{"env.Output(time.Since(unknown.Start))", "7 `time.Since` does not"},
	{"go func() {\ntime.Sleep(1)\n}()", "7 A goroutine; 8 `time.Sleep`"},
	{"c := make(chan int)", "7 A channel"},
	{"n.replies <- 1", "7 A channel"},
	{"select {\ncase <-n.done:\n}", "7 A channel; 8 A channel"},
	{"if rand.IntN(2) == 0 {}", "7 `rand.IntN` does not use the run's seed"},
	{"r := rand.New(rand.NewSource(time.Now().UnixNano()))", "7 `rand.NewSource` is seeded from the clock"},
	{"r := rand.New(rand.NewPCG(1, 2))\nr.IntN(3)", ""},
	{"rand := env.Rand()\nrand.IntN(3)", ""},
	{"var s string\nfmt.Scanln(&s)", "8 `fmt.Scanln` reads from a keyboard"},
	{"bufio.NewReader(os.Stdin)", "7 `os.Stdin` reads from a keyboard"},
	{"env.SetTimer(\"retry\", 200*time.Millisecond)\nfmt.Println(env.Now(), time.Duration(3), os.Args)", ""},
	{"var wg sync.WaitGroup\nwg.Go(work)\nwg.Wait()", "8 A goroutine; 9 `wg.Wait` waits for another goroutine"},

	// The order of a map.
	{"for id := range n.votes { env.Send(id, 1) }", "7 The order of a map differs from run to run, and here it decides what happens: sort the keys first, with `slices.Sorted(maps.Keys(n.votes))`."},
	{"for id := range maps.Keys(n.votes) { n.tell(env, id) }\n}\nfunc (n *Node) tell(env sim.Env, id sim.ID) { env.Send(id, 1)", "7 The order"},
	{"for id := range n.votes { n.last = id; break }", "7 The order"},
	{"for id := range n.votes { delete(n.votes, id); break }", "7 The order"},
	{"var first sim.ID\nfor id, v := range n.votes { if v > 1 { first = id; break } }\nenv.Send(first, 1)", "8 The order"},
	{"n.first()\n}\nfunc (n *Node) first() sim.ID { for id, v := range n.votes { if v > 1 { return id } }\nreturn 0", "9 The order"},
	{"for k := range map[int]int{1: 1, 2: 2} { if k == 2 { env.Send(from, 1) }; break }", "7 The order"},
	{"outer: for { for id := range n.votes { n.last = id; break outer } }", "7 The order"},
	{"for id := range n.votes { if id == from { env.Send(id, 1) } }", ""},
	{"for id := range n.votes { if id != from { continue }; n.last = id; env.Send(id, 1); break }", ""},
	{"for _, id := range slices.Sorted(maps.Keys(n.votes)) { env.Send(id, 1) }", ""},
	{"sum := 0\nfor id, v := range n.votes { if id != env.ID() { sum += v } }\nenv.Output(sum)", ""},
	{"for id, v := range n.votes { if v > 3 { delete(n.votes, id) } }", ""},
	{"n.any()\n}\nfunc (n *Node) any() bool { for _, v := range n.votes { if v > 1 { return true } }\nreturn false", ""},
	{"some := false\nfor _, v := range n.votes { if v > 1 { some = true; break } }\nenv.Output(some)", ""},
	{"for id, v := range n.votes { for _, x := range n.list { if x == v { break } }; n.votes[id] = 0 }", ""},
	{"for _, v := range n.list { env.Send(from, v); break }", ""},

	// Locks that stop the process, and those that do no harm.
	{"n.mu.Lock()\nn.mu.Lock()", "8 `n.mu.Lock` waits for ever, because `n.mu` is locked already"},
	{"n.mu.Lock()\ndefer n.mu.Unlock()\nn.add()\n}\nfunc (m *Node) add() { m.mu.Lock(); defer m.mu.Unlock()", "11 `m.mu.Lock` waits for ever"},
	{"n.mu.Lock()\nif from == 1 { return }\nn.mu.Unlock()", "7 `n.mu` can still be locked when `Receive` returns"},
	{"n.rw.RLock()\nn.rw.Lock()", "8 `n.rw.Lock` waits for ever"},
	{"n.once.Do(func() { n.once.Do(work) })", "7 `n.once.Do` waits for ever"},
	{"n.mu.Lock()\ndefer n.mu.Unlock()\nif from == 1 { return }\nn.list = nil", ""},
	{"n.mu.Lock()\nif from == 1 { n.mu.Unlock(); return }\nn.mu.Unlock()\nn.mu.Lock()\nn.mu.Unlock()", ""},
	{"n.lock()\ndefer n.unlock()\nn.list = nil\n}\nfunc (n *Node) lock() { n.mu.Lock() }\nfunc (n *Node) unlock() { n.mu.Unlock()", ""},
	{"n.mu.Lock()\nfor { n.mu.Unlock(); break }\nn.mu.Lock()\nn.mu.Unlock()", ""},
	{"n.mu.Lock()\nswitch from { case 1: n.mu.Unlock(); return; default: n.mu.Unlock() }", ""},
	{"n.rw.RLock()\nn.rw.RLock()\nn.rw.RUnlock()\nn.rw.RUnlock()", ""},
	{"n.once.Do(func() { n.list = nil })\nn.once.Do(work)", ""},
	{"for _, a := range accounts { a.mu.Lock(); defer a.mu.Unlock() }", ""},

	// Variables of the notebook.
	{"next++\nenv.Output(next)\n}\nvar next int\nfunc other() {", "7 The variable `next` is shared"},
	{"seen[from] = true\nif seen[0] { return }\n}\nvar seen = map[sim.ID]bool{}\nfunc other() {", "7 The variable `seen` is shared"},
	{"sent++\nlog = append(log, from)\n}\nvar sent int; var log []sim.ID\nfunc other() {", ""},
	{"if from > most { return }\n}\nvar most sim.ID = 3\nfunc other() { most++", ""},
	{"env.Output(started)\n}\nvar started = time.Now()\nfunc other() {", "9 `time.Now` does not read"},

	// Not reached, or not what it looks like.
	{"}\nfunc (n *Node) Draw() { time.Sleep(1); go work()", ""},
	{"}\nfunc measure() { start := time.Now(); n.Receive(nil, 0, 1); fmt.Println(time.Since(start))", ""},
	{"n.timer.Sleep(1)\n}\n%%\ntime.Sleep(1)\nif true {", ""},
	{"time := clock{}\ntime.Now()\n}\ntype clock struct{}\nfunc (clock) Now() {", ""},
	{"var d watch = eager{}\nd.look()\n}\ntype watch interface{ look() }\ntype eager struct{}\nfunc (eager) look() { time.Now()", "12 `time.Now`"},
	{"pick[int](n.list)\n}\nfunc pick[T any](list []T) { time.Now()", "9 `time.Now`"},
}

func TestUnsimulated(t *testing.T) {
	for _, x := range bodies {
		got := warnings(process(x.body))
		var want []string
		if x.want != "" {
			want = strings.Split(x.want, "; ")
		}
		fits := len(got) == len(want)
		for i := 0; fits && i < len(got); i++ {
			fits = strings.HasPrefix(got[i], "1:"+want[i])
		}
		if !fits {
			t.Errorf("%s\ngot  %q\nwant %q", x.body, got, want)
		}
	}
}

// TestCells looks at declarations in several cells, some of them declared again.
func TestCells(t *testing.T) {
	for _, x := range []struct {
		cells []string
		want  string
	}{
		{[]string{"import mrand \"math/rand\"", "type Node struct{}", "\n// Start begins.\nfunc (Node) Start(env sim.Env) {\n\twork()\n}", "func work() {\n\tmrand.Int()\n}"}, "4:2 `mrand.Int` does not use the run's seed"},
		{[]string{"type Node struct{}\nfunc (Node) Start(env sim.Env) { time.Sleep(1) }", "func (n *Node) Start(env sim.Env) {}"}, ""},
		{[]string{"func (n *Gone) Timer(env sim.Env, name string) { time.Sleep(1); undefined(1"}, ""},
		{[]string{"func (n *Gone) Timer(env sim.Env, name string) { undefined(time.Now()) }"}, "1:1 `time.Now`"},
		{[]string{"type Watch struct{}\nfunc (w Watch) Start() { time.Sleep(1) }\nfunc (w Watch) Timer(a, b int) { time.Sleep(1) }"}, ""},
		{[]string{"type (\n\tA int\n\tNode struct{}\n)\n\n// Start\n// begins.\nfunc (Node) Start(env sim.Env) {\n\ttime.Sleep(1)\n}"}, "1:9 `time.Sleep`"},
		{nil, ""},
	} {
		got := warnings(x.cells...)
		if (x.want == "") != (len(got) == 0) || len(got) > 1 || len(got) == 1 && !strings.HasPrefix(got[0], x.want) {
			t.Errorf("%q\ngot  %q\nwant %q", x.cells, got, x.want)
		}
	}
}

// TestOurOwn finds nothing in what the course hands out.
func TestOurOwn(t *testing.T) {
	for _, folder := range []string{"../../../solutions", committed.Lesson("."), committed.Lesson("further"), "../../../" + layout.Blank} {
		paths, err := filepath.Glob(filepath.Join(folder, "*.ipynb"))
		if err != nil || len(paths) < 20 {
			t.Fatalf("%d notebooks in %s, %v", len(paths), folder, err)
		}
		for _, path := range paths {
			n, err := notebook.Read(path)
			if err != nil {
				t.Fatal(err)
			}
			var cells []string
			for _, c := range n.Cells {
				source := c.Source
				if c.Type != notebook.Code {
					source = ""
				}
				cells = append(cells, source)
			}
			for _, w := range warnings(cells...) {
				t.Errorf("%s: %s", path, w)
			}
		}
	}
}

// TestVersions finds nothing in other solutions of the exercises, right or wrong:
// the mistakes of the wrong ones are none of Go's.
func TestVersions(t *testing.T) {
	sample.Slow(t)
	for _, e := range course.Exercises {
		if quiz.Is(e) {
			continue // it has no code
		}
		n, err := notebook.Read(filepath.Join("../../../solutions", e.Name+".ipynb"))
		if err != nil {
			t.Fatal(err)
		}
		solution, err := verdict.Extract(n, e)
		if err != nil {
			t.Fatal(err)
		}
		versions, err := version.Read(filepath.Join("../..", e.Package[strings.Index(e.Package, "/exercise/")+1:], "_versions"))
		if err != nil || len(versions) == 0 {
			t.Fatalf("%d versions of %s, %v", len(versions), e.Name, err)
		}
		for _, v := range versions {
			code, err := v.Apply(version.Plain(solution.Code))
			if err != nil {
				t.Fatal(err)
			}
			for _, w := range warnings(code) {
				t.Errorf("%s, %s: %s", e.Name, v.Name, w)
			}
		}
	}
}

// The types of other packages are unknown here, which must neither hide a lost change nor invent one.
func TestUnsimulatedFindsLostChanges(t *testing.T) {
	const node = "type Node struct {\n\tlesson.Idle\n\tcount int\n\tvotes []locking.Vote\n\tseen map[sim.ID]bool\n\tlog *raft.Log\n}\n" +
		"func (n *Node) add() { n.count++ }"
	for body, lost := range map[string]string{
		"n.count = 1":                   "n.count",
		"n.votes = append(n.votes, v)":  "n.votes",
		"n.add()":                       "n",
		`env.Disk().Get("n", &n.count)`: "n.count",
		"n.seen[0] = true":              "",
		"n.votes[0] = v":                "",
		"n.log.Commit = 1":              "",
		"env.Output(n.count + v.Round)": "",
	} {
		var want []string
		if lost != "" {
			want = []string{"2:1 `take` gets a copy of the `Node`, so its change to `" + lost + "` in line 2 is lost: write `func (n *Node) take`."}
		}
		if got := warnings(node, "func (n Node) take(env sim.Env, v locking.Vote) {\n"+body+"\n}"); !slices.Equal(got, want) {
			t.Errorf("%s: the warnings are %q, want %q", body, got, want)
		}
	}
}

// FuzzUnsimulated gives it whatever parses: no cell may bring a notebook down.
func FuzzUnsimulated(f *testing.F) {
	for _, x := range bodies {
		f.Add(process(x.body))
	}
	f.Fuzz(func(t *testing.T, cell string) {
		for _, w := range warnings(cell) {
			if place := strings.SplitN(w, " ", 2)[0]; strings.HasPrefix(place, "1:0") || strings.HasPrefix(place, "1:-") {
				t.Errorf("%s: there is no such line", w)
			}
		}
	})
}

// BenchmarkUnsimulated looks at the largest solution.
func BenchmarkUnsimulated(b *testing.B) {
	n, err := notebook.Read("../../../solutions/10c-raft-recovery.ipynb")
	if err != nil {
		b.Fatal(err)
	}
	var units []*program.Unit
	for i, c := range n.Cells {
		if c.Type == notebook.Code {
			units = append(units, program.Read(i+1, c.Source).Units...)
		}
	}
	for b.Loop() {
		program.Unsimulated(units, nil)
	}
}
