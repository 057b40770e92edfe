package paxos

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/converse"
	_ "github.com/faultline-go/faultline/pkg/internal/testkit/updateflag"
	"github.com/faultline-go/faultline/pkg/sim"
)

// The papers' own claims, each with the section that makes it.

const ms = time.Millisecond

// logWorld is a world of n scripted replicas with delays of 10 ms; the first
// one leads from the start.
func logWorld(t *testing.T, c sim.Config, config Config) *sim.World {
	t.Helper()
	if c.Link.Latency.A == 0 {
		c.Link.Latency = sim.Constant(10 * ms)
	}
	c.Record = sim.Everything
	w, err := sim.New(c, func(id sim.ID) sim.Node {
		config := config
		config.Eager = id == 0
		return scripted{New(config, &converse.Diary{})}
	})
	if err != nil {
		t.Fatal(err)
	}
	return w
}

// proposals asks a replica for commands, one a millisecond.
func proposals(to sim.ID, from time.Duration, count int) (list []sim.Request) {
	for i := range count {
		at := sim.When{At: from + time.Duration(i)*ms}
		list = append(list, sim.Request{When: at, To: to, Message: order{"propose", fmt.Sprint("c", i)}})
	}
	return list
}

// sends counts messages by type.
func sends(w *sim.World) map[string]int {
	count := map[string]int{}
	for _, e := range w.Trace().Events {
		if e.Kind == sim.EventSend {
			count[strings.TrimPrefix(fmt.Sprintf("%T", e.Value), "paxos.")]++
		}
	}
	return count
}

func replica(w *sim.World, id sim.ID) *Replica { return w.Node(id).(scripted).Node.(*Replica) }

// TestPhaseOneForAllSlots: a new leader executes phase 1 once, for infinitely
// many slots; from then on a command takes phase 2 alone (PMS §3).
func TestPhaseOneForAllSlots(t *testing.T) {
	const n, commands = 5, 200
	w := logWorld(t, sim.Config{Nodes: n, Requests: proposals(0, 50*ms, commands)}, Config{Timeout: time.Hour, Heartbeat: time.Hour})
	w.Run(time.Second)
	got := sends(w)
	if got["P1a"] != n-1 || got["P1b"] != n-1 || got["P2a"] != commands*(n-1) || got["P2b"] != commands*(n-1) {
		t.Errorf("%v", got)
	}
	if d := replica(w, 0).Delivered(); d != commands {
		t.Errorf("%d delivered", d)
	}
}

// TestStableLeader: whom all hear in time, nobody challenges; after a crash the
// one that takes over stays, when its predecessor is back, too (PMS §3, "a
// single leader"; PMMC §3).
func TestStableLeader(t *testing.T) {
	for seed := range uint64(20) {
		c := sim.Config{Nodes: 5, Seed: seed + 1, Link: sim.Link{Latency: sim.Uniform(5*ms, 40*ms)}, Clock: sim.DriftUpTo(500 * sim.PPM)}
		c.Faults = []sim.Fault{sim.Crash(10*time.Second, 0), sim.Restart(12*time.Second, 0)}
		w := logWorld(t, c, Config{})
		w.Run(10*time.Second - ms)
		if b := replica(w, 3).ballot; b != (Ballot{1, 0}) {
			t.Errorf("seed %d: ballot %v before the crash", seed+1, b)
		}
		w.Run(3 * time.Second)
		before := replica(w, 3).ballot
		w.Run(20 * time.Second)
		for id := range sim.ID(5) {
			leader, known := replica(w, id).Leader()
			if b := replica(w, id).ballot; b != before || !known || leader != before.Node {
				t.Errorf("seed %d: ballot %v a second after the restart, and replica %d has %v and follows %d", seed+1, before, id, b, leader)
			}
		}
	}
}

// TestReadsTakeNoSlot: reads are served without an instance of Paxos, and not
// by a leader that a majority may have left (PML §5.2).
func TestReadsTakeNoSlot(t *testing.T) {
	c := sim.Config{Nodes: 3, Requests: proposals(0, 50*ms, 3)}
	for _, at := range []time.Duration{200 * ms, 500 * ms} {
		c.Requests = append(c.Requests, sim.Request{When: sim.When{At: at}, To: 0, Message: order{What: "read"}})
	}
	c.Faults = []sim.Fault{sim.Partition(400*ms, sim.Group{0}, sim.Group{1, 2})}
	w := logWorld(t, c, Config{})
	w.Run(5 * time.Second)
	var read []string
	for _, o := range w.Outputs() {
		if text := o.Value.(string); o.Node == 0 && !strings.HasPrefix(text, "delivers") {
			read = append(read, fmt.Sprint(text, " at ", o.At))
		}
	}
	if len(read) != 1 || read[0] != "reads c0 c1 c2 at 220ms" {
		t.Errorf("%q", read)
	}
	if d := replica(w, 0).Delivered(); d != 3 {
		t.Errorf("%d slots", d)
	}
}

// TestCatchUp: a replica that has missed hundreds of decisions asks for them in
// pieces, or gets the snapshot that holds most of them, while the leader stays
// (PML §5.5). A heartbeat in the meantime makes it ask once more.
func TestCatchUp(t *testing.T) {
	const missed = 500
	for _, snapshot := range []int{0, 120} {
		c := sim.Config{Nodes: 3, Requests: proposals(0, 50*ms, missed)}
		c.Faults = []sim.Fault{sim.Crash(40*ms, 2), sim.Restart(time.Second, 2)}
		w := logWorld(t, c, Config{Snapshot: snapshot})
		w.Run(2 * time.Second)
		got, r := sends(w), replica(w, 2)
		images, pieces := 0, (missed+taught-1)/taught
		if snapshot > 0 {
			images, pieces = 1, (missed%snapshot+taught-1)/taught
		}
		if r.Delivered() != missed || r.ballot != (Ballot{1, 0}) || got["Image"] != images || got["Learned"] < pieces || got["Learned"] > pieces+4 {
			t.Errorf("snapshot %d: %d delivered, ballot %v, %v", snapshot, r.Delivered(), r.ballot, got)
		}
		if list := r.app.(*converse.Diary).Words; len(list) != missed || list[missed-1] != fmt.Sprint("c", missed-1) {
			t.Errorf("snapshot %d: %d commands in the state", snapshot, len(list))
		}
	}
}

// TestSnapshotsBoundTheLog: what is kept besides the snapshot does not grow
// with the number of decisions, in memory and on disk (PML §5.5).
func TestSnapshotsBoundTheLog(t *testing.T) {
	const every = 50
	w := logWorld(t, sim.Config{Nodes: 3, Requests: proposals(0, 50*ms, 2000)}, Config{Snapshot: every})
	for range 25 {
		w.Run(100 * ms)
		for id := range sim.ID(3) {
			// A heartbeat's time, 50 ms, and two delays of decisions wait to be heard of.
			if kept := len(replica(w, id).slots); kept > every+80 {
				t.Errorf("replica %d keeps %d slots at %v", id, kept, w.Now())
			}
		}
	}
	if err := w.Apply(sim.Crash(w.Now(), 1)); err != nil {
		t.Fatal(err)
	}
	if err := w.Apply(sim.Restart(w.Now(), 1)); err != nil {
		t.Fatal(err)
	}
	w.Run(0)
	if r := replica(w, 1); r.base != 2000 || len(r.slots) != 0 {
		t.Errorf("after a crash replica 1 finds a snapshot up to %d and %d slots on its disk", r.base, len(r.slots))
	}
}

// side is a proposer of Fast Paxos.
type side struct {
	value any
	n     int
}

func (s side) Start(env sim.Env) {
	for id := range sim.ID(s.n) {
		env.Send(id, Suggest{s.value})
	}
}
func (side) Receive(sim.Env, sim.ID, any) {}
func (side) Timer(sim.Env, string)        {}

// TestFastDelays: a value is learnt two delays after its proposer has sent it;
// a collision that the coordinator recovers from costs two more (Lamport 2006,
// §1 and §3.2). With more than n − FastQuorum(n) acceptors down there is no
// fast decision, and with a majority up there is one all the same (§3.1).
func TestFastDelays(t *testing.T) {
	for _, test := range []struct {
		name          string
		n, down       int
		near          sim.Group // who hears blue first
		first, latest time.Duration
	}{
		{"alone", 4, 0, nil, 20 * ms, 20 * ms},
		{"collision", 4, 0, sim.Group{2, 3}, 40 * ms, 40 * ms},
		{"no collision: three of four", 4, 0, sim.Group{3}, 20 * ms, 20 * ms},
		{"one of five down", 5, 1, nil, 20 * ms, 20 * ms},
		{"two of five down", 5, 2, nil, 150 * ms, time.Second},
	} {
		c := sim.Config{Nodes: test.n, Clients: 2, Link: sim.Link{Latency: sim.Constant(10 * ms)}}
		red, blue := sim.ID(test.n), sim.ID(test.n+1)
		for id := range sim.ID(test.n) {
			late := sim.Link{Latency: sim.Constant(11 * ms)}
			from := blue
			if slices.Contains(test.near, id) {
				from = red
			}
			c.Links = append(c.Links, sim.LinkRule{From: from, To: id, Link: late})
		}
		for k := range test.down {
			c.Faults = append(c.Faults, sim.Crash(0, sim.ID(test.n-1-k)))
		}
		w, err := sim.New(c, func(id sim.ID) sim.Node {
			if id >= red {
				return side{fmt.Sprint("of process ", id), test.n}
			}
			return NewFast(FastConfig{Recover: true})
		})
		if err != nil {
			t.Fatal(err)
		}
		w.Run(10 * time.Second)
		outs := w.Outputs()
		if len(outs) != test.n-test.down {
			t.Fatalf("%s: %d learn", test.name, len(outs))
		}
		for _, o := range outs {
			if o.Value != outs[0].Value {
				t.Errorf("%s: %v and %v", test.name, o.Value, outs[0].Value)
			}
		}
		if at := outs[0].At; at < test.first || at > test.latest {
			t.Errorf("%s: first learnt after %v", test.name, at)
		}
	}
}
