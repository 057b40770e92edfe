package sandbox_test

import (
	"context"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

const root = "../../../.."

// everyday does what students often do and our solutions may not: it prints, panics, recurses
// and fills large tables. It allocates too little for a garbage collection.
const everyday = `package main

import (
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"sort"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

type State struct {
	Seen  map[string][]int
	Votes map[sim.ID]bool
	Terms map[uint64][2]string
	Since time.Duration
	Any   any
}

type Node struct{ State }

func deep(n int) int {
	if n == 0 {
		return 0
	}
	defer func() {}()
	return deep(n-1) + 1
}

func (n *Node) Start(env sim.Env) {
	env.SetTimer("", 0)
	n.State = State{map[string][]int{"a": {1}, "b": nil}, map[sim.ID]bool{0: true, 1: false}, map[uint64][2]string{1: {}, 2: {}}, time.Second, 0.5}
	fmt.Println(n, n.State, &n.Since, errors.New("no"), []byte("a"))
	fmt.Printf("%+v %T %d %5s %q %x %.2f %t %c %s\n", n.State, n, -1, "a", "b", "c", 0.5, true, 'd', 1)
	println(1, "a", true, 0.5)
	for _, mistake := range []func(){func() { _ = n.Seen["a"][9] }, func() { State{}.Seen[""] = nil }, func() { _ = any(n).(int) }, func() { print(*new(struct{ p *int }).p) }} {
		func() { defer func() { fmt.Print(recover()) }(); mistake() }()
	}
	panic("not implemented")
}

func (n *Node) Timer(env sim.Env, _ string) {
	env.Disk().Put("state", n.State)
	sim.Broadcast(env, n.State)
	table := map[int]*string{}
	var lists [][]*string
	for i := range 3000 {
		table[i] = new(fmt.Sprint(i))
		delete(table, i/3)
	}
	for size := 1; size < 40_000; size *= 2 {
		lists = append(lists, make([]*string, size))
	}
	keys := slices.Sorted(maps.Keys(table))
	sort.Slice(lists, func(i, j int) bool { return len(lists[i]) > len(lists[j]) })
	env.Note("%v %v", deep(1000), keys[0])
}

func (n *Node) Receive(env sim.Env, _ sim.ID, message any) {
	env.Output(reflect.DeepEqual(message, n.State) && env.Disk().Get("state", &n.State))
}
`

// indirect matches the functions that our own packages and Go's runtime bring into every program.
// A submission calls few of them itself.
var indirect = regexp.MustCompile(`^(runtime|syscall|os|sync|fmt|reflect|encoding_\w+|internal_(abi|fmtsort|poll|reflectlite|strconv|sync))\.|^time\.[^D]`)

// A submission that needs a cold function is compiled twice, so neither our solutions nor everyday code may.
func TestSolutionsNeedNoColdFunction(t *testing.T) {
	sample.Slow(t)
	g, err := verdict.Open(t.Context(), root, course.Exercises)
	if err != nil {
		t.Fatal(err)
	}
	common := build(t, g, sandbox.Source{Code: []byte(everyday), Roles: []string{"Node"}})
	exercises := slices.DeleteFunc(slices.Clone(course.Exercises), quiz.Is)
	if *sandbox.Update {
		writeUnused(t, g, common, exercises)
		return
	}
	if len(sandbox.UnusedIn(common, "03a-exactly-once")) == 0 {
		t.Fatal("this release of Go has no lists: run this test with -update")
	}
	sandbox.RunOrdinary(t.Context(), t, sandbox.WithoutCold(common, "03a-exactly-once"), time.Second)
	for _, e := range sample.Of(t, exercises) {
		if departs(t.Context(), t, e, sandbox.WithoutCold(buildSolution(t, g, e), e.Name)) {
			t.Errorf("the solution of %s calls a cold function: run this test with -update", e.Name)
		}
	}
}

func writeUnused(t *testing.T, g *verdict.Grader, common []byte, exercises []*exercise.Exercise) {
	always := map[string]bool{}
	sandbox.RunOrdinary(sandbox.NoteCalls(t.Context(), always), t, common, time.Second)
	if always["runtime.gcStart"] {
		t.Fatal("everyday collects garbage: let it allocate less")
	}
	unusedBy := map[string][]string{}
	for _, e := range exercises {
		wasm, called := buildSolution(t, g, e), maps.Clone(always)
		if departs(sandbox.NoteCalls(t.Context(), called), t, e, wasm) {
			t.Fatalf("the solution of %s does not run", e.Name)
		}
		cold := sandbox.ColdNames(wasm)
		for _, name := range slices.Compact(slices.Sorted(slices.Values(sandbox.FunctionNames(wasm)))) {
			collects := called["runtime.gcStart"] && strings.HasPrefix(name, "runtime.") // its paths depend on the heap
			if indirect.MatchString(name) && !called[name] && !collects && !sandbox.Statements.MatchString(name) && !slices.Contains(cold, name) {
				unusedBy[name] = append(unusedBy[name], sandbox.NumberOf(e.Name))
			}
		}
	}
	if err := os.WriteFile(sandbox.UnusedFile(common), []byte(paragraphs(unusedBy)), 0o644); err != nil {
		t.Fatal(err)
	}
}

// paragraphs groups the functions by the exercises that do not need them.
func paragraphs(unusedBy map[string][]string) string {
	groups := map[string]string{}
	for _, name := range slices.Sorted(maps.Keys(unusedBy)) {
		groups[strings.Join(unusedBy[name], " ")] += name + "\n"
	}
	var list []string
	for _, exercises := range slices.Sorted(maps.Keys(groups)) {
		list = append(list, exercises+"\n"+groups[exercises])
	}
	return strings.Join(list, "\n")
}

func build(t *testing.T, g *verdict.Grader, s sandbox.Source) []byte {
	wasm, err := g.Workshop.Build(t.Context(), s)
	if err != nil {
		t.Fatal(err)
	}
	return wasm
}

func buildSolution(t *testing.T, g *verdict.Grader, e *exercise.Exercise) []byte {
	n, err := notebook.Read(filepath.Join(root, "solutions", e.Name+".ipynb"))
	if err != nil {
		t.Fatal(err)
	}
	source, err := verdict.Extract(n, e)
	if err != nil {
		t.Fatal(err)
	}
	return build(t, g, source)
}

// departs makes the public runs, and reports whether a guest fails to return.
func departs(ctx context.Context, t *testing.T, e *exercise.Exercise, wasm []byte) bool {
	p, err := sandbox.Load(ctx, wasm, "")
	if err != nil {
		t.Fatal(err)
	}
	defer p.Close(ctx)
	s := exercise.Submission{Nodes: p.Nodes(e.Roles), Codes: p.Codes(e.Functions)}
	for _, c := range e.Checks {
		c.Judge(s, exercise.Options{Done: func() { p.EndRun(ctx) }})
	}
	return p.Departed()
}
