package register_test

import (
	"cmp"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/register"
	"github.com/faultline-go/faultline/pkg/sim"
)

const ms = time.Millisecond

// run lets a world with a client at each server go on for d.
func run(t interface{ Fatal(...any) }, c sim.Config, d time.Duration, server func() sim.Node, plan register.Plan) *sim.World {
	c.Clients, c.Check = c.Nodes, true
	w, err := sim.New(c, func(id sim.ID) sim.Node {
		if int(id) < c.Nodes {
			return server()
		}
		p := plan
		p.Server = id - sim.ID(c.Nodes)
		p.Values = 1 + 1000*int(id)
		return register.NewClient(p)
	})
	if err != nil {
		t.Fatal(err)
	}
	if stop := w.Run(d); stop.Err != nil {
		t.Fatal(stop.Err)
	}
	return w
}

func atomic() sim.Node {
	return &register.Atomic{Server: register.Server{Resend: 50 * ms}}
}

func forgetful() sim.Node {
	return &register.Atomic{Server: register.Server{Replica: register.Replica{Volatile: true}, Resend: 50 * ms}}
}

func dynamo() sim.Node {
	return &register.Dynamo{Server: register.Server{Replica: register.Replica{Tell: true}}, HandOff: 50 * ms, Repair: true}
}

// weather is a world with whatever can happen. It has a client for each server
// or, if that is not 0, so many.
func weather(t *rapid.T, clients int) sim.Config {
	n := rapid.IntRange(1, 5).Draw(t, "nodes")
	c := sim.Config{Nodes: n, Seed: rapid.Uint64().Draw(t, "seed"), Link: sim.Link{
		Latency: sim.Exponential(10 * ms), Loss: rapid.SampledFrom([]float64{0, 0, 0.2}).Draw(t, "loss"),
		Duplicate: rapid.SampledFrom([]float64{0, 0.2}).Draw(t, "duplicate"), Reorder: 0.1,
	}}
	calm := sim.Link{Latency: c.Link.Latency, Loss: c.Link.Loss, Reorder: c.Link.Reorder} // a copy of a Put would be a second write
	for id := range sim.ID(cmp.Or(clients, n)) {
		c.Links = append(c.Links, sim.LinkRule{From: sim.Any, To: sim.ID(n) + id, Link: calm}, sim.LinkRule{From: sim.ID(n) + id, To: sim.Any, Link: calm})
	}
	for range rapid.IntRange(0, 3).Draw(t, "faults") {
		at := time.Duration(rapid.IntRange(0, 1500).Draw(t, "at")) * ms
		id := sim.ID(rapid.IntRange(0, n-1).Draw(t, "node"))
		if n > 1 && rapid.Bool().Draw(t, "cut") {
			var rest sim.Group
			for k := range sim.ID(n) {
				if k != id {
					rest = append(rest, k)
				}
			}
			c.Faults = append(c.Faults, sim.Partition(at, sim.Group{id}, rest), sim.Heal(at+300*ms))
			continue
		}
		c.Faults = append(c.Faults, sim.CrashAfter(at, id, rapid.IntRange(0, 3).Draw(t, "effects")))
		for _, up := range []time.Duration{at + 200*ms, 2 * time.Second, 4 * time.Second} { // an idle server crashes late
			c.Faults = append(c.Faults, sim.Restart(up, id))
		}
	}
	return c
}

var busy = register.Plan{Keys: []string{"x", "y"}, Writes: 0.5, Operations: 12, Arrivals: sim.Exponential(100 * ms), Patience: 400 * ms}

// TestAtomicIsLinearizable lets losses, copies, partitions and crashes happen.
func TestAtomicIsLinearizable(t *testing.T) {
	if testing.Short() {
		t.Skip("under -short, rapid draws too few cases for the count at the end")
	}
	answered := 0
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		w := run(t, weather(t, 0), 3*time.Second, atomic, busy)
		history := register.History(w.Outputs())
		for _, o := range history {
			if !o.Pending {
				answered++
			}
		}
		if v := check.Linearizable(check.Registers(0), history); !v.Passed() {
			t.Fatal(v)
		}
		if stale, _ := register.Stale(history); stale > 0 {
			t.Fatalf("%d stale reads in a linearizable history", stale)
		}
	})
	if answered < 1000 {
		t.Errorf("only %d operations were answered", answered)
	}
}

// TestAtomicWithOneWriter does the same with a single writer, whose writes
// have one round.
func TestAtomicWithOneWriter(t *testing.T) {
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		c := weather(t, 0)
		c.Clients = c.Nodes
		w, err := sim.New(c, func(id sim.ID) sim.Node {
			if int(id) < c.Nodes {
				return &register.Atomic{Server: register.Server{Resend: 50 * ms}, Single: true}
			}
			p := busy
			if p.Server, p.Values = id-sim.ID(c.Nodes), 1; p.Server > 0 {
				p.Writes = 0
			}
			return register.NewClient(p)
		})
		if err != nil {
			t.Fatal(err)
		}
		w.Run(3 * time.Second)
		if v := check.Linearizable(check.Registers(0), register.History(w.Outputs())); !v.Passed() {
			t.Fatal(v)
		}
	})
}

// violations counts the seeds with a history that is not linearizable.
func violations(t *testing.T, c sim.Config, server func() sim.Node, plan register.Plan) (n int) {
	for seed := range uint64(200) {
		c.Seed = seed
		v := check.Linearizable(check.Registers(0), register.History(run(t, c, 3*time.Second, server, plan).Outputs()))
		if v.Outcome == check.Unknown {
			t.Fatal(v)
		}
		if !v.Passed() {
			n++
		}
	}
	return n
}

// TestWhatLinearizabilityNeeds takes away one thing after the other, each of
// which then some seed shows to be needed.
func TestWhatLinearizabilityNeeds(t *testing.T) {
	sample.Slow(t)
	c := sim.Config{Nodes: 5, Link: sim.Link{Latency: sim.Pareto(2*ms, 0.7)}}
	plan := register.Plan{Writes: 0.2, Operations: 20, Arrivals: sim.Exponential(60 * ms)}
	crash := c
	crash.Faults = []sim.Fault{sim.Crash(300*ms, 0), sim.Crash(300*ms, 1), sim.Crash(300*ms, 2), sim.Restart(301*ms, 0), sim.Restart(301*ms, 1), sim.Restart(301*ms, 2)}
	for name, test := range map[string]struct {
		config sim.Config
		server func() sim.Node
		wrong  bool
	}{
		"whole":             {c, atomic, false},
		"whole, crash":      {crash, atomic, false},
		"no write-back":     {c, func() sim.Node { return &register.Atomic{Forgetful: true} }, true},
		"2 of 5":            {c, func() sim.Node { return &register.Atomic{Enough: 2} }, true},
		"several writers":   {c, func() sim.Node { return &register.Atomic{Single: true} }, true},
		"memory only":       {crash, forgetful, true},
		"quorums of 3 of 5": {c, func() sim.Node { return &register.Quorum{R: 3, W: 3} }, true},
		"last writer wins":  {c, dynamo, true},
	} {
		t.Run(name, func(t *testing.T) {
			if n := violations(t, test.config, test.server, plan); (n > 0) != test.wrong {
				t.Errorf("%d of 200 histories are not linearizable", n)
			}
		})
	}
}

// TestDelays counts message delays from client to client, with 10 ms each.
func TestDelays(t *testing.T) {
	for name, test := range map[string]struct {
		server      func() sim.Node
		write, read time.Duration
	}{
		"several writers":      {atomic, 60 * ms, 60 * ms},
		"one writer":           {func() sim.Node { return &register.Atomic{Single: true} }, 40 * ms, 60 * ms},
		"no write-back":        {func() sim.Node { return &register.Atomic{Forgetful: true} }, 60 * ms, 40 * ms},
		"quorum":               {func() sim.Node { return &register.Quorum{R: 2, W: 2} }, 40 * ms, 40 * ms},
		"last writer wins":     {dynamo, 20 * ms, 20 * ms},
		"sloppy, two of three": {func() sim.Node { return &register.Dynamo{R: 2, W: 2, Patience: time.Second} }, 40 * ms, 40 * ms},
	} {
		c := sim.Config{Nodes: 3, Link: sim.Link{Latency: sim.Constant(10 * ms)}}
		w := run(t, c, 2*time.Second, test.server, register.Plan{Writes: 0.5, Operations: 4, Arrivals: sim.Constant(100 * ms)})
		history := register.History(w.Outputs())
		for _, o := range history {
			want := test.read
			if _, is := o.Input.(check.Write); is {
				want = test.write
			}
			if o.Latency() != want || o.Pending {
				t.Errorf("%s: %s took %v, want %v", name, check.Say(o), o.Latency(), want)
			}
		}
		if len(history) != 12 {
			t.Errorf("%s: %d operations", name, len(history))
		}
	}
}

func TestStale(t *testing.T) {
	op := func(from, to time.Duration, input, output any) sim.Operation {
		return sim.Operation{Input: input, Output: output, Invoked: from, Returned: to, Pending: to == 0}
	}
	write := func(v int) check.Write { return check.Write{Key: "x", Value: v} }
	read := check.Read{Key: "x"}
	history := []sim.Operation{
		op(1, 2, write(1), nil), op(3, 4, read, 1), op(5, 6, read, 0), op(7, 8, write(2), nil), op(8, 9, read, 1),
		op(9, 10, read, 1), op(9, 10, check.Read{Key: "y"}, 0), op(11, 0, write(3), nil), op(12, 13, read, 2), op(14, 15, read, 3), op(16, 0, read, nil),
	}
	if stale, reads := register.Stale(history); stale != 2 || reads != 7 {
		t.Errorf("%d of %d", stale, reads)
	}
}
