package sandbox

import (
	"context"
	"flag"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/tetratelabs/wazero/api"
	"github.com/tetratelabs/wazero/experimental"

	"github.com/faultline-go/faultline/pkg/internal/source/gorelease"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

var update = flag.Bool("update", false, "write the list in cold/ for the release of Go in use")

// ordinary does what submissions commonly ask of Go's runtime.
const ordinary = `package main

import (
	"encoding/json"
	"fmt"
	"log"
	"math/rand"
	"sort"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

type Letter struct {
	Seen map[string][]int
	Any  any
}

type Node struct {
	kept   map[int][]*string
	events int
}

func deep(n int) int {
	if n == 0 {
		return len(make([]*int, rand.Intn(9000)))
	}
	defer func() {}()
	return deep(n-1) + 1
}

func (n *Node) Start(env sim.Env) {
	n.kept = map[int][]*string{}
	env.SetTimer("", 0)
	log.Println(time.Now(), n)
	println(1, "a", true, 0.5)
	data, _ := json.Marshal(Letter{Any: 0.5})
	json.Unmarshal(data, new(Letter))
	sort.Slice(data, func(i, j int) bool { return data[i] < data[j] })
	for _, mistake := range []func(){func() { _ = data[999] }, func() { Letter{}.Seen[""] = nil }, func() { _ = any(n).(int) }, func() { print(*new(struct{ p *int }).p) }} {
		func() { defer func() { fmt.Print(recover()) }(); mistake() }()
	}
	panic("not implemented")
}

func (n *Node) Timer(env sim.Env, _ string) {
	env.SetTimer("", time.Millisecond)
	sim.Broadcast(env, Letter{map[string][]int{"a": {deep(n.events % 300)}}, 1})
}

func (n *Node) Receive(env sim.Env, _ sim.ID, message any) {
	n.events++
	list := make([]*string, env.Choose(2<<(n.events%13)))
	for i := range min(len(list), 20) {
		list[i] = new(string(make([]byte, i*i)))
	}
	n.kept[env.Choose(1+500*int(env.ID()))] = list
	env.Disk().Put("last", message)
	env.Note("%+v", message)
}
`

// Only the runtime's own machinery may be cold, and nothing of it that other statements
// than those of ordinary would call, or the garbage collector with another heap.
var (
	machinery  = regexp.MustCompile(`^(runtime|syscall|internal_(bisect|godebug|filepathlite|poll|cpu))\.|^reflect\.(__abi|newAbi|funcLayout|addTypeBits|callMethod|methodReceiver)`)
	statements = regexp.MustCompile(`(?i)^runtime\.(map|make|move|conv|concat|(int)?string|slice|raw|grow|typed|mem|new(obj|arr)|wasm|defer|(go)?panic|` +
		`assert|interface|typeAssert|(str|inter|nilinter|f\d+)equal|.*(hash|equal\d+|eq|rune|Error|itab))`)
	collector = regexp.MustCompile(`(?i)mheap|pageAlloc|palloc|pageBits|pageCache|fixalloc|span(Q|SPMC)|sweep|scav|barrier|\.wb|shade|typePointers|gc(Work|Mask|Drain|Assist)|bitCursor`)
)

// TestColdFunctions runs an ordinary node without them.
func TestColdFunctions(t *testing.T) {
	sample.Slow(t)
	wasm, err := workshop(t).Build(t.Context(), Source{Code: []byte(ordinary), Roles: []string{"Node"}})
	if err != nil {
		t.Fatal(err)
	}
	cold := coldNames(wasm)
	if *update {
		cold = neverCalled(t, wasm)
		if err := os.WriteFile(coldFile(wasm), []byte(strings.Join(cold, "\n")+"\n"), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	lean := withTraps(wasm, cold)
	t.Logf("%s: %d bytes, %d without the cold functions", builtBy(wasm), len(wasm), len(lean))
	if saved := len(wasm) - len(lean); saved < 300<<10 {
		t.Errorf("only %d bytes are cold: run this test with -update", saved)
	}
	runOrdinary(t.Context(), t, lean, 300*time.Millisecond)
}

// noteCalls returns a context in which a loaded program adds the functions that it calls to the set.
// Those that are in it already run at full speed.
func noteCalls(ctx context.Context, called map[string]bool) context.Context {
	note := experimental.FunctionListenerFunc(func(_ context.Context, _ api.Module, f api.FunctionDefinition, _ []uint64, _ experimental.StackIterator) {
		called[f.Name()] = true
	})
	unknown := func(f api.FunctionDefinition) experimental.FunctionListener {
		if called[f.Name()] {
			return nil
		}
		return note
	}
	return experimental.WithFunctionListenerFactory(ctx, experimental.FunctionListenerFactoryFunc(unknown))
}

func neverCalled(t *testing.T, wasm []byte) []string {
	called := map[string]bool{}
	runOrdinary(noteCalls(t.Context(), called), t, wasm, 2*time.Second)
	names := slices.DeleteFunc(functionNames(wasm), func(name string) bool {
		return called[name] || !machinery.MatchString(name) || statements.MatchString(name) || collector.MatchString(name)
	})
	slices.Sort(names)
	return slices.Compact(names)
}

func runOrdinary(ctx context.Context, t *testing.T, wasm []byte, d time.Duration) {
	p, err := Load(ctx, wasm, "")
	if err != nil {
		t.Fatal(err)
	}
	defer p.Close(ctx)
	world, err := sim.New(sim.Config{Nodes: 2, Seed: 1}, func(sim.ID) sim.Node { return p.Nodes([]string{"Node"})["Node"]() })
	if err == nil {
		err = world.Run(d).Err
	}
	if err != nil {
		t.Fatalf("%v: if Go is new, run this test with -update", err)
	}
}

// signer checks SHA-256 and Ed25519 against the first example of RFC 8032.
const signer = `package main

import (
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

type Node struct{}

func (*Node) Start(env sim.Env)            { env.SetTimer("", 0) }
func (*Node) Receive(sim.Env, sim.ID, any) {}

func (*Node) Timer(env sim.Env, _ string) {
	env.SetTimer("", 100*time.Millisecond)
	seed, _ := hex.DecodeString("9d61b19deffd5a60ba844af492ec2cc44449c5697b326919703bac031cae7f60")
	key := ed25519.NewKeyFromSeed(seed)
	public, signature := key.Public().(ed25519.PublicKey), ed25519.Sign(key, nil)
	got := fmt.Sprintf("%.4x %.4x %v %v", sha256.Sum256(nil), signature, ed25519.Verify(public, nil, signature), ed25519.Verify(public, seed, signature))
	if got != "e3b0c442 e5564300 true false" {
		panic(got)
	}
}
`

// Signatures give the standard's results, and do not make a grading start again with the whole program.
func TestSignaturesNeedNoColdFunction(t *testing.T) {
	sample.Slow(t)
	wasm, err := workshop(t).Build(t.Context(), Source{Code: []byte(signer), Roles: []string{"Node"}})
	if err != nil {
		t.Fatal(err)
	}
	runOrdinary(t.Context(), t, withoutCold(wasm, ""), 300*time.Millisecond)
}

// TestColdFunctionIsCalled: a right submission that needs one earns everything.
func TestColdFunctionIsCalled(t *testing.T) {
	sample.Slow(t)
	w := workshop(t)
	cold := coldNames(moduleBy(w.release))
	if len(cold) == 0 {
		t.Skipf("%s has no list of cold functions", w.release)
	}
	if !slices.Contains(cold, "runtime.tracebacksomeothers") {
		t.Fatal("the stacks of all goroutines are no longer cold: call something else")
	}
	for _, v := range judgedBy(t, w, imports, imports+"\"runtime\"\n", receive, "runtime.Stack(make([]byte, 9), true)\n"+receive) {
		if !v.Passed {
			t.Errorf("%s: %s", v.Name, v.Message)
		}
	}
}

// moduleBy is an empty module whose producers section names a version of Go.
func moduleBy(version string) []byte {
	section := "\x09producers\x01\x08language\x01\x02Go" + string(rune(len(version))) + version
	return []byte("\x00asm\x01\x00\x00\x00\x00" + string(rune(len(section))) + section)
}

func TestEachGoReleaseHasItsOwnColdFunctions(t *testing.T) {
	if cold := coldNames(moduleBy(gorelease.Tested())); len(cold) == 0 || !slices.IsSorted(cold) {
		t.Errorf("%s has %d cold functions, want a sorted list", gorelease.Tested(), len(cold))
	}
	for _, version := range []string{"go1.99.0", "go1.2", "devel"} {
		if cold := coldNames(moduleBy(version)); len(cold) > 0 {
			t.Errorf("%s is given the %d cold functions of another release", version, len(cold))
		}
	}
}
