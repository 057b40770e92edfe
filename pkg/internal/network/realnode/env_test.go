package realnode

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

type (
	number struct{ N int }
	signed struct {
		Content any
		By      sim.Signature
	}
	unregistered struct{}
)

func init() { sim.Messages(number{}, signed{}, tree{}) }

type tree struct {
	Bytes [2][]byte
	List  []tree
	Map   map[int]tree
	Any   any
}

// randomTree has maps and slices that are nil, empty or filled.
func randomTree(r *sim.Rand, depth int) (t tree) {
	t.Bytes[r.IntN(2)] = make([]byte, r.IntN(2))
	if r.IntN(3) > 0 {
		t.List = []tree{}
	}
	if r.IntN(3) > 0 {
		t.Map = map[int]tree{}
	}
	for i := r.IntN(4); depth > 0 && i > 0; i-- {
		switch child := randomTree(r, depth-1); {
		case t.Map != nil:
			t.Map[r.IntN(300)] = child
		case t.List != nil:
			t.List = append(t.List, child)
		default:
			t.Any = child
		}
	}
	return t
}

// script is a node made of functions, any of which may be nil.
type script struct {
	start   func(sim.Env)
	receive func(sim.Env, sim.ID, any)
	timer   func(sim.Env, string)
}

func (s script) Start(env sim.Env) {
	if s.start != nil {
		s.start(env)
	}
}

func (s script) Receive(env sim.Env, from sim.ID, m any) {
	if s.receive != nil {
		s.receive(env, from, m)
	}
}

func (s script) Timer(env sim.Env, name string) {
	if s.timer != nil {
		s.timer(env, name)
	}
}

var seeds = [][32]byte{{1}, {2}, {3}}

// running is a set of hosts that are connected over TCP on loopback.
type running struct {
	t        *testing.T
	networks []*Network
	events   chan Event
	errs     chan error
}

func config(id sim.ID, dir string) Config {
	return Config{ID: id, Peers: Peers(id, 3), Processes: 3, Epoch: time.Now(), Disk: filepath.Join(dir, Name(id)), Keys: KeysOf(id, seeds)}
}

func run(t *testing.T, node sim.Node) *running {
	r := &running{t: t, events: make(chan Event, 1000), errs: make(chan error, 3)}
	dir := t.TempDir()
	var routes Routes
	for id := range sim.ID(3) {
		h := NewHost(config(id, dir), func(sim.ID) sim.Node { return node })
		h.Report = func(e Event) { r.events <- e }
		n, err := Listen(t.Context(), h, "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		r.networks, routes.Addresses = append(r.networks, n), append(routes.Addresses, n.Address())
	}
	for _, n := range r.networks {
		n.SetRoutes(routes)
		go func() { r.errs <- n.host.Run(t.Context()) }()
		t.Cleanup(func() { <-n.host.done })
	}
	return r
}

func (r *running) next() Event {
	r.t.Helper()
	select {
	case e := <-r.events:
		return e
	case err := <-r.errs:
		r.t.Fatal(err)
	case <-time.After(time.Minute):
		r.t.Fatal("no event for a minute")
	}
	return Event{}
}

func (r *running) expect(kind Kind, text string) {
	r.t.Helper()
	if e := r.next(); e.Kind != kind || !strings.Contains(e.Text, text) {
		r.t.Fatalf("got %s %q, want %s %q", e.Kind, e.Text, kind, text)
	}
}

func say(env sim.Env, values ...any) { env.Output(fmt.Sprintln(values...)) }

// conformance holds nodes whose outputs do not depend on how long anything takes.
var conformance = map[string]script{
	"peers and messages": {
		start: func(env sim.Env) {
			if say(env, env.ID(), env.Peers(), env.Choose(1)); env.ID() == 0 {
				env.Send(0, number{0})
			}
		},
		receive: func(env sim.Env, from sim.ID, m any) {
			if env.Send(sim.Outside, signed{Content: from}); m.(number).N < 7 {
				env.Send(env.Peers()[0], number{m.(number).N + 1})
			}
		},
	},
	"own messages and timers share a queue": {
		start: func(env sim.Env) {
			for i := range 20 {
				if i%3 != 1 {
					env.Send(env.ID(), number{i})
				}
				env.SetTimer(fmt.Sprint(i), 0)
			}
		},
		receive: func(env sim.Env, _ sim.ID, m any) {
			if say(env, m); m.(number).N < 20 {
				env.SetTimer(fmt.Sprint("after ", m), 0)
				env.Send(env.ID(), number{100 + m.(number).N})
			}
		},
		timer: func(env sim.Env, name string) { say(env, name) },
	},
	"empty maps and slices": {
		start: func(env sim.Env) {
			for seed := range uint64(50) {
				env.Send(env.Peers()[0], randomTree(sim.NewRand(seed), 3))
			}
		},
		receive: func(env sim.Env, _ sim.ID, m any) { env.Output(fmt.Sprintf("%#v", m)) },
	},
	"timers": {
		start: func(env sim.Env) {
			env.SetTimer("replaced", 0)
			env.SetTimer("first", 0)
			env.SetTimer("cancelled when due", 0)
			env.SetTimer("second", 0)
			env.SetTimer("replaced", 30*time.Millisecond)
			env.SetTimer("never", 1<<63-1)
		},
		timer: func(env sim.Env, name string) {
			env.CancelTimer("cancelled when due")
			say(env, name, name != "replaced" || env.Elapsed() >= 30*time.Millisecond)
		},
	},
	"clocks": {
		start: func(env sim.Env) {
			before := env.Now()
			env.Adjust(time.Hour, 0)
			say(env, env.Now()-before, env.Now()-env.Elapsed())
			env.Adjust(-time.Millisecond, 10*time.Millisecond)
			env.Busy(10 * time.Millisecond)
			say(env, env.Now()-before)
			env.SetTimer("later", 10*time.Millisecond)
		},
		timer: func(env sim.Env, _ string) { say(env, env.Now()-env.Elapsed(), env.Elapsed() >= 20*time.Millisecond) },
	},
	"disk": {start: func(env sim.Env) {
		d, r := env.Disk(), sim.NewRand(uint64(env.ID()))
		for i := range 60 {
			first, end := d.Bounds("x")
			switch from := first + r.IntN(end-first+3); r.IntN(6) {
			case 0:
				d.Keep("x", from, from+r.IntN(max(end-from, 0)+1))
			case 1:
				d.Put("x", []int{i})
			default:
				d.Append("x", number{i})
			}
			list, record := []int{-1, -1}, number{-1}
			say(env, first, end, d.Get("x", &list), d.At("x", first+r.IntN(4)-1, &record), list, record)
		}
	}},
	"signatures": {
		start: func(env sim.Env) {
			s := env.Sign(number{1})
			var stored signed
			env.Disk().Put("s", signed{By: s})
			env.Disk().Get("s", &stored)
			say(env, s.Signer(), stored.By == s, s == env.Sign(number{1}), s == env.Sign(number{2}), sim.Verify(env.ID(), nil, env.Sign(nil)))
			env.Send(env.Peers()[0], signed{number{1}, stored.By})
		},
		receive: func(env sim.Env, from sim.ID, m any) {
			s := m.(signed)
			say(env, sim.Verify(from, s.Content, s.By), sim.Verify(env.ID(), s.Content, s.By), sim.Verify(from, number{2}, s.By),
				sim.Verify(from, 1, s.By), sim.Verify(from, nil, sim.Signature{}))
		},
	},
}

func simulate(t *testing.T, node sim.Node) (*sim.World, error) {
	w, err := sim.New(sim.Config{Nodes: 3}, func(sim.ID) sim.Node { return node })
	if err != nil {
		t.Fatal(err)
	}
	return w, w.Run(time.Second).Err
}

func TestSameOutputsAsInTheSimulator(t *testing.T) {
	for name, node := range conformance {
		t.Run(name, func(t *testing.T) {
			w, err := simulate(t, node)
			if err != nil || len(w.Outputs()) < 6 {
				t.Fatal(err, w.Outputs())
			}
			var want, got [3][]string
			r := run(t, node)
			for _, out := range w.Outputs() {
				want[out.Node] = append(want[out.Node], sim.Show(out.Value))
				e := r.next()
				got[e.Node] = append(got[e.Node], sim.Show(e.Value))
			}
			for id := range want {
				if !slices.Equal(got[id], want[id]) {
					t.Errorf("n%d output\n%q, but in the simulator\n%q", id, got[id], want[id])
				}
			}
		})
	}
}

func startAlone(t *testing.T, start func(sim.Env)) error {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	h := NewHost(config(0, t.TempDir()), func(sim.ID) sim.Node {
		return script{start: func(env sim.Env) { start(env); cancel() }}
	})
	h.Send = func(sim.ID, sim.Opaque) {}
	return h.Run(ctx)
}

func TestSameMisusesAsInTheSimulator(t *testing.T) {
	for text, start := range map[string]func(sim.Env){
		"does not exist":       func(env sim.Env) { env.Send(3, number{}) },
		"is a pointer":         func(env sim.Env) { env.Send(1, &number{}) },
		"in the past":          func(env sim.Env) { env.SetTimer("t", -1) },
		"less than no time":    func(env sim.Env) { env.Busy(-1) },
		"to choose from":       func(env sim.Env) { env.Choose(0) },
		"0 for a step":         func(env sim.Env) { env.Adjust(1, -1) },
		"signed func()":        func(env sim.Env) { env.Sign(func() {}) },
		"nil cannot be stored": func(env sim.Env) { env.Disk().Put("x", nil) },
		"the log holds 0 to 0": func(env sim.Env) { env.Disk().Keep("x", 0, 1) },
		"is being read into":   func(env sim.Env) { env.Disk().Put("x", 1); env.Disk().Get("x", new(string)) },
	} {
		_, simulated := simulate(t, script{start: start})
		for _, err := range []error{simulated, startAlone(t, start)} {
			if err == nil || !strings.Contains(err.Error(), text) {
				t.Errorf("got %v, want an error with %q", err, text)
			}
		}
	}
}

func TestTheSenderIsToldWhatCannotTravel(t *testing.T) {
	for text, message := range map[string]any{"sim.Messages": signed{Content: unregistered{}}, "too large": strings.Repeat("x", MaxMessage)} {
		if err := startAlone(t, func(env sim.Env) { env.Send(1, message) }); err == nil || !strings.Contains(err.Error(), text) {
			t.Errorf("got %v, want an error with %q", err, text)
		}
	}
}

func TestSignaturesCannotBeForged(t *testing.T) {
	keys := KeysOf(0, seeds)
	trust(keys.Public)
	if s, _ := sign(1, keys.Private, 7); sim.Verify(1, 7, s) {
		t.Error("n0 has signed as n1")
	}
	s, _ := sign(0, keys.Private, 7)
	packed, _ := sim.Pack(s)
	if !sim.Verify(0, 7, s) {
		t.Fatal("a genuine signature does not verify")
	}
	for i := range packed.Data {
		data := slices.Clone(packed.Data)
		data[i] ^= 2
		var changed sim.Signature
		if unpack(data, &changed) == nil && sim.Verify(changed.Signer(), 7, changed) {
			t.Errorf("the signature verifies with byte %d changed", i)
		}
	}
}
