package register_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/register"
	"github.com/faultline-go/faultline/pkg/sim"
)

// TestDynamoAnswersAndConverges: every request that reaches a running server is
// answered at once, and a while after the last fault all copies are the same.
func TestDynamoAnswersAndConverges(t *testing.T) {
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		c := weather(t, 0)
		c.Link.Loss, c.Links = 0, nil
		c.Link.Duplicate = 0
		w := run(t, c, 6*time.Second, dynamo, busy)
		var servers []sim.ID
		for id := range sim.ID(c.Nodes) {
			servers = append(servers, id)
		}
		for _, key := range busy.Keys {
			if _, ok := check.Convergence(register.Readings(w.Outputs(), key, servers), servers); !ok {
				t.Fatalf("copies of %s differ: %v", key, register.Readings(w.Outputs(), key, servers))
			}
		}
		for _, o := range register.History(w.Outputs()) {
			if o.Pending && !crashes(c, o.Client-sim.ID(c.Nodes)) {
				t.Fatalf("%s although its server was always up", check.Say(o))
			}
		}
	})
}

// crashes says whether the server ever crashes.
func crashes(c sim.Config, server sim.ID) bool {
	return slices.ContainsFunc(c.Faults, func(f sim.Fault) bool { return f.Kind == sim.Crash(0, 0).Kind && f.Node == server })
}

// TestWhatConvergenceNeeds cuts the network while a client of server 0 writes,
// and heals it when no more is written; a client of server 2 reads until 4 s.
func TestWhatConvergenceNeeds(t *testing.T) {
	for name, test := range map[string]struct {
		handOff   time.Duration
		repair    bool
		reads     uint64
		converges bool
	}{
		"hand-off":                  {50 * ms, false, 0, true},
		"repair, reads":             {0, true, 20, true},
		"repair, no read":           {0, true, 0, false},
		"neither hand-off nor read": {0, false, 20, false},
	} {
		c := sim.Config{Nodes: 3, Clients: 3, Seed: 3, Link: sim.Link{Latency: sim.Constant(5 * ms)},
			Faults: []sim.Fault{sim.Partition(0, sim.Group{0}, sim.Group{1, 2}), sim.Heal(time.Second)}}
		w, err := sim.New(c, func(id sim.ID) sim.Node {
			switch {
			case id < 3:
				return &register.Dynamo{Server: register.Server{Replica: register.Replica{Tell: true}}, HandOff: test.handOff, Repair: test.repair}
			case id == 3:
				return register.NewClient(register.Plan{Writes: 1, Values: 1, Operations: 10, Arrivals: sim.Constant(80 * ms)})
			}
			return register.NewClient(register.Plan{Server: id - 3, Operations: test.reads, Arrivals: sim.Constant(200 * ms)})
		})
		if err != nil {
			t.Fatal(err)
		}
		w.Run(5 * time.Second)
		at, ok := check.Convergence(register.Readings(w.Outputs(), "x", []sim.ID{0, 1, 2}), []sim.ID{0, 1, 2})
		if ok != test.converges || ok && at < time.Second {
			t.Errorf("%s: converged %v, at %v", name, ok, at)
		}
	}
}

// TestSloppyQuorum: cut off from the others, a server that waits for two
// copies answers from its own when its patience ends.
func TestSloppyQuorum(t *testing.T) {
	c := sim.Config{Nodes: 3, Link: sim.Link{Latency: sim.Constant(10 * ms)}, Faults: []sim.Fault{sim.Partition(0, sim.Group{0}, sim.Group{1, 2})}}
	w := run(t, c, 2*time.Second, func() sim.Node { return &register.Dynamo{R: 2, W: 2, Patience: 300 * ms} },
		register.Plan{Writes: 0.5, Operations: 4, Arrivals: sim.Constant(100 * ms)})
	for _, o := range register.History(w.Outputs()) {
		want := 40 * ms
		if o.Client == 3 {
			want = 320 * ms
		}
		if o.Pending || o.Latency() != want {
			t.Errorf("%s took %v, want %v", check.Say(o), o.Latency(), want)
		}
	}
}

// TestClockOrdersWrites: the write through a server whose clock is behind is
// lost, although it was answered.
func TestClockOrdersWrites(t *testing.T) {
	c := sim.Config{Nodes: 2, Clients: 2, Link: sim.Link{Latency: sim.Constant(10 * ms)},
		Clocks: []sim.ClockRule{{Node: 0, Clock: sim.Clock{Offset: time.Minute}}}}
	w, err := sim.New(c, func(id sim.ID) sim.Node {
		if id < 2 {
			return dynamo()
		}
		return register.NewClient(register.Plan{Server: id - 2, Writes: 1, Values: int(id), Operations: 1, Arrivals: sim.Constant(time.Duration(id) * 100 * ms)})
	})
	if err != nil {
		t.Fatal(err)
	}
	w.Run(time.Second)
	if got := fmt.Sprint(w.Node(1).(*register.Dynamo).Cell("x").Value, len(register.History(w.Outputs()))); got != "2 2" {
		t.Errorf("value and writes %s", got)
	}
}
