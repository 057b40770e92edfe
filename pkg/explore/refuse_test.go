package explore_test

import (
	"reflect"
	"runtime"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/sim"
)

// does is a node that does one thing when it starts.
type does struct {
	start   func(*does, sim.Env)
	done    chan int
	seen    uint64
	changes bool // the messages that it receives
}

type list []int

func (d *does) Start(env sim.Env) { d.start(d, env) }
func (d *does) Receive(_ sim.Env, _ sim.ID, message any) {
	if d.changes {
		message.(list)[0]++
	}
}
func (d *does) Timer(sim.Env, string) {}

// TestRefusals: what a search cannot follow is an error that says what to do; what
// would fail in a World breaks the protocol.
func TestRefusals(t *testing.T) {
	calls := 0
	for want, start := range map[string]func(*does, sim.Env){
		"*explore_test.does.done is a chan int, whose contents cannot be inspected": func(d *does, _ sim.Env) { d.done = make(chan int) },
		"depends on the result of Env.Rand: use Env.Choose":                         func(d *does, env sim.Env) { d.seen = env.Rand().Uint64() },
		"n0, in Start, has more than 10,000 outcomes":                               func(_ *does, env sim.Env) { env.Choose(1 << 30) },
		"10,000 outcomes of Env.Choose":                                             func(_ *does, env sim.Env) { _ = env.Choose(200) + env.Choose(200) },
		"not in a loop that may go on for ever": func(_ *does, env sim.Env) {
			for env.Choose(2) == 0 {
			}
		},
		"holds in all 2 states (2 transitions) of 1 processes with any number of timers, nothing else; with clocks that always read 0; assuming that Env.Rand only sets": func(_ *does, env sim.Env) {
			_, _ = env.Elapsed(), env.Rand().Uint64()
		},
		"time stands still": func(_ *does, env sim.Env) { env.Adjust(1, 0) },
		"n0 sent to 7, which does not exist: IDs go from 0 to 0": func(_ *does, env sim.Env) { env.Send(7, Receipt{}) },
		"not deterministic": func(d *does, env sim.Env) {
			calls++
			d.seen = uint64(calls)
			env.SetTimer("a", 1)
		},
		"broken at event 0: n0, in Start, sent a *explore_test.does": func(d *does, env sim.Env) { env.Send(0, d) },
		"n0 changed a message that it received":                      func(d *does, env sim.Env) { d.changes = true },
		"broken at event 0: n0 panicked in Start: oh":                func(*does, sim.Env) { panic("oh") },
		"broken at event 0: n0, in Start, called Choose(0)":          func(_ *does, env sim.Env) { env.Choose(0) },
	} {
		v, err := explore.States(t.Context(), sim.Config{Nodes: 1, Requests: []sim.Request{{Message: list{1, 2}}}}, func(sim.ID) sim.Node { return &does{start: start} }, explore.Space{Holds: anything})
		if got := v.String(); err != nil && !strings.Contains(err.Error(), want) || err == nil && !strings.HasPrefix(got, want) {
			t.Errorf("%v, %v; want %s", v, err, want)
		}
	}
	for want, c := range map[string]struct {
		config sim.Config
		space  explore.Space
	}{
		"Space allows 64 crashes":      {sim.Config{Nodes: 1}, explore.Space{Holds: anything, Crashes: 64}},
		"does not support Config.Link": {sim.Config{Nodes: 1, Link: sim.Link{Loss: 0.1}}, explore.Space{}},
		"ask State.Up first":           {sim.Config{Nodes: 5}, explore.Space{Crashes: 1, Holds: func(s explore.State) error { _ = s.Node(2).(*acceptor); return nil }}},
		"Nodes is 0":                   {sim.Config{}, explore.Space{}},
	} {
		if _, err := explore.States(t.Context(), c.config, duel(false), c.space); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v; want %s", err, want)
		}
	}
}

// TestCores expects the same verdict and run from one core and from four.
func TestCores(t *testing.T) {
	var first explore.Verdict
	for i, cores := range []int{1, 4} {
		old := runtime.GOMAXPROCS(cores)
		v, err := explore.States(t.Context(), sim.Config{Nodes: 5}, duel(true), explore.Space{Holds: agreement})
		runtime.GOMAXPROCS(old)
		if err != nil || v.Outcome != explore.Broken {
			t.Fatal(v, err)
		}
		if i == 0 {
			first = v
		} else if v.Err.Error() != first.Err.Error() {
			t.Error(v, first)
		}
		if first.Err = v.Err; !reflect.DeepEqual(v, first) {
			t.Errorf("%d cores: %+v, not %+v", cores, v, first)
		}
	}
}
