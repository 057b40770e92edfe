package simtest

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

// A faultKind can be added to Faults, and counted in a run.
type faultKind struct {
	name  string
	allow func(*Faults)
	count func(*sim.World) int
}

func applied(kinds ...sim.FaultKind) func(*sim.World) int {
	return func(w *sim.World) int { return countFaults(w.Trace().Faults, kinds...) }
}

var faultKinds = []faultKind{
	{"crashes", func(f *Faults) { f.Crashes = 2 }, func(w *sim.World) int { return int(w.Stats().Crashes) }},
	{"partitions", func(f *Faults) { f.Partitions = 2 }, applied(sim.FaultPartition, sim.FaultOneWay)},
	{"pauses", func(f *Faults) { f.Pauses = 2 }, applied(sim.FaultPause)},
	{"clock jumps", func(f *Faults) { f.ClockJumps = 2 }, applied(sim.FaultClockStep)},
	{"losses", func(f *Faults) { f.Loss = 0.5 }, func(w *sim.World) int { return int(w.Stats().Lost) }},
	{"duplicates", func(f *Faults) { f.Duplication = 0.5 }, func(w *sim.World) int { return int(w.Stats().Duplicated) }},
	{"reorderings", func(f *Faults) { f.Reordering = 0.5 }, func(w *sim.World) int { return int(w.Stats().Reordered) }},
}

// chatter is a witness that never stops sending, so that every kind of fault has an effect.
// Its outputs attract the aimed faults.
type chatter struct{ witness }

func (n *chatter) Start(env sim.Env) { n.Timer(env, "") }

func (n *chatter) Timer(env sim.Env, _ string) {
	env.Output("tick")
	sim.Broadcast(env, Lie{})
	env.SetTimer("tick", 100*time.Millisecond)
}

func chatters() Spec {
	return Spec{Nodes: 3, Duration: time.Second, New: func(sim.ID) sim.Node { return &chatter{} }}
}

func echoClients() *Clients {
	return &Clients{
		Command: func(_ int, op uint64) any { return op },
		Model:   check.Model{Initial: 0, Apply: func(state, input any) (any, any) { return state, input }},
	}
}

// Each bug here needs one kind of fault, and any fault of a second kind hides it.
func TestMoreKindsOfFaultHideNoBug(t *testing.T) {
	r := sim.NewRand(1)
	for _, needed := range faultKinds {
		for _, hiding := range faultKinds {
			if needed.name == hiding.name {
				continue
			}
			spec := chatters()
			spec.Seed, spec.Timed = r.Uint64N(1000), true
			needed.allow(&spec.Faults)
			hiding.allow(&spec.Faults)
			for _, other := range faultKinds {
				if r.Bool(0.5) {
					other.allow(&spec.Faults)
				}
			}
			spec.Faults.Permanent = spec.Faults.Crashes > 0 && r.Bool(0.5)
			shown := map[*sim.World]bool{}
			spec.Runs, spec.Invariant = 200, func(s State) error {
				if w := s.(started).World; w.Now() > spec.Duration && needed.count(w) > 0 && hiding.count(w) == 0 {
					shown[w] = true
				}
				return nil
			}
			if _, err := Search(t.Context(), spec); err != nil {
				t.Fatal(err)
			}
			if len(shown) < 3 {
				t.Errorf("only %d runs have %s without %s under %+v", len(shown), needed.name, hiding.name, spec.Faults)
			}
		}
	}
}

func TestManyRunsHaveNoPermanentCrash(t *testing.T) {
	spec, survived := chatters(), map[*sim.World]bool{}
	spec.Faults, spec.Runs = Faults{Crashes: 1, Permanent: true, Reordering: 0.2}, 200
	spec.Invariant = func(s State) error {
		w := s.(started).World
		survived[w] = w.Stats().Crashes == 0
		return nil
	}
	if r, err := Search(t.Context(), spec); err != nil || r.Err != nil {
		t.Fatal(r, err)
	}
	count := 0
	for _, without := range survived {
		if without {
			count++
		}
	}
	if count < 80 || count > 150 {
		t.Errorf("%d of 200 runs have no crash, want about half", count)
	}
}

// randomSpec returns chatters with a random choice of faults and settings.
func randomSpec(r *sim.Rand) Spec {
	spec := chatters()
	f := &spec.Faults
	for _, kind := range faultKinds {
		if r.Bool(0.6) {
			kind.allow(f)
		}
	}
	if f.Crashes > 0 {
		f.Permanent, f.MaxDown, f.Exempt = r.Bool(0.4), r.IntN(3), sim.Group{1}[:r.IntN(2)]
	}
	if r.Bool(0.3) {
		spec.Latency = sim.Uniform(time.Millisecond, 5*time.Millisecond)
	}
	if r.Bool(0.3) {
		spec.Clients = echoClients()
		spec.Clients.Properties = []string{linearizability}
	}
	spec.Seed, spec.Runs, spec.Timed = r.Uint64N(1000), 40, r.Bool(0.5)
	return spec
}

// beyond returns an error if a world has had more faults than a Spec allows. It does not use
// Spec.excess, on which the shrinker relies.
func beyond(spec Spec, w *sim.World) error {
	f, down := spec.Faults, 0
	allowed := []bool{f.Crashes > 0, f.Partitions > 0, f.Pauses > 0, f.ClockJumps > 0, f.Loss > 0, f.Duplication > 0, f.Reordering > 0}
	limits := []int{f.Crashes, f.Partitions, f.Pauses, f.ClockJumps}
	for i, kind := range faultKinds {
		n := kind.count(w)
		if kind.name == "crashes" {
			n -= w.Schedule().Clients - clientsUp(spec, w) // shrinking removes a client by crashing it
		}
		if n > 0 && !allowed[i] || i < len(limits) && n > limits[i] {
			return fmt.Errorf("it has %d %s", n, kind.name)
		}
	}
	for id := range sim.ID(spec.Nodes) {
		if !w.Up(id) && slices.Contains(f.Exempt, id) {
			return errors.New("an exempt node is down")
		} else if !w.Up(id) {
			down++
		}
	}
	if f.MaxDown > 0 && down > f.MaxDown {
		return fmt.Errorf("%d nodes are down", down)
	}
	if f.Permanent && applied(sim.FaultRestart)(w) > 0 {
		return errors.New("a node restarts")
	}
	for _, fault := range w.Trace().Faults {
		if err := linkBeyond(spec, fault.Link); err != nil {
			return err
		}
	}
	return linkBeyond(spec, new(w.Schedule().Link))
}

func clientsUp(spec Spec, w *sim.World) (up int) {
	for i := range w.Schedule().Clients {
		if w.Up(sim.ID(spec.Nodes + i)) {
			up++
		}
	}
	return up
}

func linkBeyond(spec Spec, link *sim.Link) error {
	switch f := spec.Faults; {
	case link == nil:
	case link.Loss > f.Loss || link.Duplicate > f.Duplication || link.Reorder > f.Reordering:
		return fmt.Errorf("it has the link %+v", *link)
	case link.Latency.Kind != sim.LawEmpirical: // only a slow spell has that kind
	case f.Reordering == 0 || spec.hasLatency() || slices.Max(link.Latency.Table) > spec.Duration:
		return fmt.Errorf("it has the delays %v", link.Latency.Table)
	}
	return nil
}

func TestNoRunExceedsItsSpec(t *testing.T) {
	sample.Slow(t)
	for seed := range uint64(sample.Size(160)) {
		spec := randomSpec(sim.NewRand(seed))
		if seed%8 == 0 { // some kinds of run begin only after the first 200
			spec.Runs = 240
		}
		if seed%16 == 0 && !spec.Faults.Permanent {
			spec.Clients = &Clients{Properties: []string{check.Termination}}
		}
		var excess error
		spec.Invariant = func(s State) error {
			if excess == nil {
				excess = beyond(spec, s.(started).World)
			}
			return nil
		}
		if r, err := Search(t.Context(), spec); err != nil || r.run != nil || excess != nil {
			t.Errorf("seed %d, %+v: %v (%v, %v)", seed, spec.Faults, excess, r, err)
		}
	}
}

// Each failure here needs as many faults of one kind as the Spec allows, so any more would be too many.
func TestNoShrunkRunExceedsItsSpec(t *testing.T) {
	cases, failures := sample.Size(240), 0
	for seed := range uint64(cases) {
		r := sim.NewRand(seed)
		spec, kind := randomSpec(r), faultKinds[r.IntN(len(faultKinds))]
		kind.allow(&spec.Faults)
		property := func(s State) error {
			if kind.count(s.(started).World) >= 2 {
				return errors.New(kind.name)
			}
			return nil
		}
		if r.Bool(0.5) && spec.Clients == nil {
			spec.Eventually = property
		} else {
			spec.Invariant = property
		}
		result, err := Search(t.Context(), spec)
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		} else if result.run == nil {
			continue
		}
		failures++
		w, err := sim.New(result.Schedule, result.New)
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		w.RunWithin(result.Schedule.Budget.Time, func(w *sim.World) bool {
			err = beyond(spec, w)
			return err != nil
		})
		if err != nil {
			t.Errorf("seed %d, %+v: %v\n%v", seed, spec.Faults, err, result)
		}
	}
	if failures < cases/2 {
		t.Errorf("only %d of %d Specs have failed", failures, cases)
	}
}

// racer asks its peers at the start, and counts the answers that come after its timeout.
type racer struct {
	timeout time.Duration
	expired bool
	late    int
}

func (n *racer) Start(env sim.Env) {
	sim.Broadcast(env, Number(0))
	env.SetTimer("timeout", n.timeout)
}

func (n *racer) Timer(sim.Env, string) { n.expired = true }

func (n *racer) Receive(env sim.Env, from sim.ID, message any) {
	if message == Number(0) {
		env.Send(from, Number(1))
	} else if n.expired {
		n.late++
	}
}

// racers fail if all answers to a node are late, which their rare reorderings almost never cause.
func racers(timeout time.Duration) Spec {
	return Spec{
		Nodes: 3, Duration: 20 * timeout, Timed: true, Runs: 200, Faults: Faults{Reordering: 0.001},
		New: func(sim.ID) sim.Node { return &racer{timeout: timeout} },
		Invariant: func(s State) error {
			if s.Node(0).(*racer).late == 2 {
				return errors.New("all answers are late")
			}
			return nil
		},
	}
}

func TestSlowMessagesRaceWithTimersOfAnyLength(t *testing.T) {
	for _, timeout := range []time.Duration{300 * time.Millisecond, 10 * time.Second, time.Hour} {
		spec := racers(timeout)
		file := saveFailure(t, spec)
		if file == "" {
			t.Fatalf("no run fails with a timeout of %v", timeout)
		}
		spec.Faults.Reordering = 0
		if _, doubt, err := spec.replayFile(file); err != nil || !strings.HasSuffix(doubt, forbidden) {
			t.Errorf("the failure with a timeout of %v, without Reordering: %q, %v", timeout, doubt, err)
		}
	}
}
