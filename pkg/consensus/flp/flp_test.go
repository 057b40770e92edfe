package flp_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/consensus/benor"
	"github.com/faultline-go/faultline/pkg/consensus/flp"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

// fair is within how many events every message must arrive.
const fair = 100

func against(t *testing.T, n int, create func(sim.ID) flp.Process) (*sim.World, *flp.Adversary) {
	t.Helper()
	a := flp.Against(create)
	w, err := sim.New(sim.Config{Nodes: n, Timing: sim.Timing{Model: sim.Asynchronous, Fair: fair}}, a.Node)
	if err == nil {
		err = w.Oppose(a.Deliver)
	}
	if err != nil {
		t.Fatal(err)
	}
	return w, a
}

// undecided lets the adversary play and expects nobody to decide.
func undecided(t *testing.T, name string, n, steps int, create func(sim.ID) flp.Process) {
	t.Helper()
	w, a := against(t, n, create)
	stop := w.RunUntil(func(w *sim.World) bool { return len(w.Outputs()) > 0 || w.Steps() == uint64(steps) })
	if stop.Why != sim.Met || len(w.Outputs()) > 0 || a.Lost || len(a.Futures()) != 2 {
		t.Errorf("%s: %v after %d events: %v, lost: %v", name, stop, w.Steps(), w.Outputs(), a.Lost)
	}
	t.Logf("%s: %d events, %d stages, at most %d messages before the oldest, %d events to wait", name, w.Steps(), a.Stages, a.Longest, a.Waited)
}

// taped is Ben-Or's protocol with coins that are written down: the first of the
// processes have the input 1.
func taped(n, ones int, seed uint64) func(sim.ID) flp.Process {
	return func(id sim.ID) flp.Process {
		x := 0
		if int(id) < ones {
			x = 1
		}
		return benor.New(benor.Config{X: x, T: (n - 1) / 2, Coin: benor.Tape(seed)})
	}
}

// bivalent is the lowest number of ones that leaves both decisions open.
func bivalent(t *testing.T, n int, seed uint64) int {
	t.Helper()
	for ones := 1; ones < n; ones++ {
		if flp.Bivalent(n, taped(n, ones, seed)) {
			return ones
		}
	}
	t.Fatalf("n = %d, tape %d: all inputs fix the decision", n, seed)
	return 0
}

// TestTheorem1: whatever the coins are, if they are known.
func TestTheorem1(t *testing.T) {
	for seed := range uint64(20) {
		undecided(t, "ben-or", 3, 500, taped(3, bivalent(t, 3, seed), seed))
	}
	if sample.All() {
		undecided(t, "ben-or", 5, 500, taped(5, bivalent(t, 5, 1), 1))
		undecided(t, "ben-or", 3, 5000, taped(3, bivalent(t, 3, 1), 1))
	}
	undecided(t, "duel", 3, 500, func(sim.ID) flp.Process { return &duellist{} })
}

// TestLemma2: with equal inputs there is nothing to decide, so that the adversary
// has lost before it begins; in between, both decisions are open.
func TestLemma2(t *testing.T) {
	for _, ones := range []int{0, 3} {
		w, a := against(t, 3, taped(3, ones, 1))
		if w.RunUntil(nil); !a.Lost || len(w.Outputs()) != 3 || flp.Bivalent(3, taped(3, ones, 1)) {
			t.Errorf("%d ones: lost: %v, %v", ones, a.Lost, w.Outputs())
		}
	}
}

// TestArrive: by hand, one can fix the decision, and then no future has another.
func TestArrive(t *testing.T) {
	c := flp.Begin(3, taped(3, 2, 1)) // inputs 1, 1, 0
	if _, _, ok := c.Arrive(0, 0); ok || len(c.Messages()) != 6 {
		t.Error("a message to oneself is under way")
	}
	for _, link := range [][2]sim.ID{{0, 1}, {1, 0}, {0, 2}, {1, 0}, {0, 1}} {
		next, message, ok := c.Arrive(link[0], link[1])
		if !ok || message == nil {
			t.Fatalf("no message %v", link)
		}
		c = next
	}
	if futures := c.Futures(nil); len(futures) != 1 || futures[0].Decision != (benor.Decided{Value: 1}) {
		t.Errorf("%v", futures)
	}
}

// TestFuturesComeTrue: at any moment the world can be led to either decision, by
// the schedules that the adversary has found.
func TestFuturesComeTrue(t *testing.T) {
	const n, seed = 3, 3
	create := taped(n, bivalent(t, n, seed), seed)
	for steps := uint64(2*n + 1); steps < 120; steps += 7 { // after all have begun, and heard themselves
		a := flp.Against(create)
		var past []sim.MessageName
		opposed(t, n, a.Node, func(pending []sim.Pending) int {
			next := a.Deliver(pending)
			past = append(past, pending[next].Message)
			return next
		}, func(w *sim.World) bool { return w.Steps() == steps })
		if len(a.Futures()) != 2 {
			t.Fatalf("after %d events: %v", steps, a.Futures())
		}
		for _, f := range a.Futures() {
			script := slices.Concat(past, f.Schedule)
			again := opposed(t, n, func(id sim.ID) sim.Node { return create(id) }, func(pending []sim.Pending) int {
				next := slices.IndexFunc(pending, func(p sim.Pending) bool { return p.Message == script[0] })
				script = script[1:]
				return next
			}, func(w *sim.World) bool { return len(w.Outputs()) > 0 })
			if got := again.Outputs()[0].Value; got != f.Decision || len(script) > 0 {
				t.Errorf("after %d events: %v, want %v", steps, got, f.Decision)
			}
		}
	}
}

func opposed(t *testing.T, n int, newNode func(sim.ID) sim.Node, a sim.Adversary, until func(*sim.World) bool) *sim.World {
	t.Helper()
	w, err := sim.New(sim.Config{Nodes: n, Timing: sim.Timing{Model: sim.Asynchronous, Fair: fair}}, newNode)
	if err == nil {
		err = w.Oppose(a)
	}
	if err != nil {
		t.Fatal(err)
	}
	if stop := w.RunUntil(until); stop.Why != sim.Met {
		t.Fatal(stop)
	}
	return w
}

// TestRandomisationEscapes: the same adversary, the same protocol, and coins that
// nobody knows beforehand.
func TestRandomisationEscapes(t *testing.T) {
	longest := uint64(0)
	for seed := range uint64(sample.Size(400)) {
		a := flp.Against(func(id sim.ID) flp.Process { return benor.New(benor.Config{X: int(id) % 2, T: 1}) })
		w, err := sim.New(sim.Config{Nodes: 3, Seed: seed, Timing: sim.Timing{Model: sim.Asynchronous, Fair: fair}}, a.Node)
		if err == nil {
			err = w.Oppose(a.Deliver)
		}
		if err != nil {
			t.Fatal(err)
		}
		if stop := w.RunUntil(func(w *sim.World) bool { return len(w.Outputs()) == 3 }); stop.Why != sim.Met {
			t.Errorf("seed %d: %v", seed, stop)
		}
		longest = max(longest, w.Steps())
	}
	t.Logf("all decide within %d events", longest)
}

// TestClocksAreRefused: the theorem is about processes that have none.
func TestClocksAreRefused(t *testing.T) {
	defer func() {
		if r := recover(); r == nil || !strings.Contains(fmt.Sprint(r), "allows only messages") {
			t.Errorf("it panicked with %v", r)
		}
	}()
	w, _ := against(t, 3, func(sim.ID) flp.Process { return alarmed{} })
	w.RunUntil(nil)
}

type alarmed struct{}

func (alarmed) Start(env sim.Env)                    { sim.Broadcast(env, benor.Report{}) }
func (alarmed) Receive(env sim.Env, _ sim.ID, _ any) { env.SetTimer("retry", 1) }
func (alarmed) Timer(sim.Env, string)                {}
func (a alarmed) Copy() sim.Node                     { return a }
