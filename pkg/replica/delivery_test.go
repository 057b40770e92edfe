package replica

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/faultline-go/faultline/pkg/clock"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

const ms = time.Millisecond

// TestCausalDelivery lets three replicas send operations that arrive in any
// order and any number of times: each is delivered once, after all that its
// origin had delivered before; in the end nothing waits.
func TestCausalDelivery(t *testing.T) {
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		var buffers [replicas]*Causal
		var delivered [replicas][]Stamped
		for i := range buffers {
			buffers[i] = NewCausal(replicas)
		}
		var sent []Stamped
		take := func(at int, s Stamped) {
			if int(s.From) != at {
				delivered[at] = append(delivered[at], buffers[at].Receive(s)...)
			}
		}
		for i := range rapid.IntRange(0, 12).Draw(t, "operations") {
			at := rapid.IntRange(0, replicas-1).Draw(t, "at")
			s := buffers[at].Send(sim.ID(at), fmt.Sprint(i))
			sent, delivered[at] = append(sent, s), append(delivered[at], s)
			for range rapid.IntRange(0, 3).Draw(t, "arrivals") {
				take(rapid.IntRange(0, replicas-1).Draw(t, "to"), rapid.SampledFrom(sent).Draw(t, "operation"))
			}
		}
		for _, i := range rapid.Permutation(indices(len(sent))).Draw(t, "order") {
			for at := range buffers {
				take(at, sent[i])
			}
		}
		for at := range buffers {
			if len(delivered[at]) != len(sent) || buffers[at].Waiting() > 0 {
				t.Fatalf("replica %d delivered %d of %d, %d wait", at, len(delivered[at]), len(sent), buffers[at].Waiting())
			}
			for i, later := range delivered[at] {
				for _, earlier := range delivered[at][:i] {
					if order := earlier.Clock.Compare(later.Clock); order != clock.Before && order != clock.Concurrent {
						t.Fatalf("replica %d delivered %v before %v", at, earlier, later)
					}
				}
			}
		}
	})
}

func indices(n int) []int {
	list := make([]int, n)
	for i := range list {
		list[i] = i
	}
	return list
}

// TestConcurrentOperationsCommute: of a set, under any order that is causal.
func TestConcurrentOperationsCommute(t *testing.T) {
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		var sets [replicas]TagSet
		var buffers [replicas]*Causal
		for i := range buffers {
			buffers[i] = NewCausal(replicas)
		}
		var sent []Stamped
		take := func(at int, s Stamped) {
			for _, due := range buffers[at].Receive(s) {
				sets[at] = sets[at].Effect(due.Op)
			}
		}
		for i := range rapid.IntRange(0, 15).Draw(t, "operations") {
			at, element := rapid.IntRange(0, replicas-1).Draw(t, "at"), names.Draw(t, "element")
			var op any = sets[at].PrepareAdd(element, clock.Dot{Replica: sim.ID(at), N: uint64(i)})
			if rapid.Bool().Draw(t, "remove") {
				op = sets[at].PrepareRemove(element)
			}
			sets[at] = sets[at].Effect(op)
			sent = append(sent, buffers[at].Send(sim.ID(at), op))
			take(rapid.IntRange(0, replicas-1).Draw(t, "to"), rapid.SampledFrom(sent).Draw(t, "operation"))
		}
		for at := range sets {
			for _, i := range rapid.Permutation(indices(len(sent))).Draw(t, "order") {
				take(at, sent[i])
			}
		}
		for at := range sets {
			if !slices.Equal(sets[at].Added, sets[0].Added) {
				t.Fatalf("%v and %v", sets[0], sets[at])
			}
		}
	})
}

// add and drop come from Outside.
type (
	add  struct{ Element string }
	drop struct{ Element string }
	plus struct{ N int64 }
)

// trouble is a network that loses, copies and reorders, with a partition in the
// first five seconds.
func trouble(seed uint64, requests []sim.Request) sim.Config {
	return sim.Config{
		Nodes: replicas, Seed: seed, Check: true, Requests: requests,
		Link:   sim.Link{Latency: sim.Exponential(40 * ms), Loss: .2, Duplicate: .2},
		Faults: []sim.Fault{sim.Partition(0, sim.Group{0}, sim.Group{1, 2}), sim.Heal(5 * time.Second)},
	}
}

func drawRequests(t *rapid.T) (requests []sim.Request, sum int64) {
	for range rapid.IntRange(1, 10).Draw(t, "requests") {
		r := sim.Request{When: sim.When{At: time.Duration(rapid.IntRange(0, 4000).Draw(t, "at")) * ms}, To: sim.ID(rapid.IntRange(0, replicas-1).Draw(t, "to"))}
		switch rapid.IntRange(0, 2).Draw(t, "what") {
		case 0:
			r.Message = add{names.Draw(t, "element")}
		case 1:
			r.Message = drop{names.Draw(t, "element")}
		default:
			p := plus{rapid.Int64Range(-9, 9).Draw(t, "n")}
			r.Message, sum = p, sum+p.N
		}
		requests = append(requests, r)
	}
	return requests, sum
}

func TestStateReplicasConverge(t *testing.T) {
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		requests, sum := drawRequests(t)
		w, err := sim.New(trouble(rapid.Uint64().Draw(t, "seed"), requests), func(sim.ID) sim.Node {
			return &StateReplica[PNCounter]{Every: 100 * ms, Update: func(env sim.Env, c PNCounter, request any) PNCounter {
				if p, ok := request.(plus); ok {
					return c.Add(env.ID(), p.N)
				}
				return c
			}}
		})
		if err != nil {
			t.Fatal(err)
		}
		if stop := w.Run(15 * time.Second); stop.Err != nil {
			t.Fatal(stop.Err)
		}
		for id := range sim.ID(replicas) {
			if got := w.Node(id).(*StateReplica[PNCounter]).State.Value(); got != sum {
				t.Fatalf("replica %d has %d, want %d", id, got, sum)
			}
		}
	})
}

func TestOpReplicasConverge(t *testing.T) {
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		requests, _ := drawRequests(t)
		w, err := sim.New(trouble(rapid.Uint64().Draw(t, "seed"), requests), func(sim.ID) sim.Node {
			n := uint64(0)
			return &OpReplica[TagSet]{Every: 300 * ms, Prepare: func(env sim.Env, s TagSet, request any) any {
				n++
				if a, ok := request.(add); ok {
					return s.PrepareAdd(a.Element, clock.Dot{Replica: env.ID(), N: n})
				}
				d, _ := request.(drop)
				return s.PrepareRemove(d.Element)
			}}
		})
		if err != nil {
			t.Fatal(err)
		}
		if stop := w.RunUntil(nil); stop.Why != sim.Quiet {
			t.Fatalf("when all is delivered, all is quiet: %v", stop)
		}
		first := w.Node(0).(*OpReplica[TagSet]).State
		for id := range sim.ID(replicas) {
			if got := w.Node(id).(*OpReplica[TagSet]).State; !slices.Equal(got.Added, first.Added) {
				t.Fatalf("replica %d has %v, replica 0 %v", id, got.Elements(), first.Elements())
			}
		}
	})
}

// TestAnOperationTwiceIsNot shows why operations need exactly-once delivery.
func TestAnOperationTwiceIsNot(t *testing.T) {
	if op := (Added{3}); (Tally{}).Effect(op).Effect(op).Value != 6 {
		t.Error("a Tally counts what comes twice")
	}
	s := TagSet{}.Effect(AddElement{Tagged{"a", clock.Dot{N: 1}}})
	early := s.PrepareRemove("a")
	if !(TagSet{}).Effect(early).Effect(AddElement{s.Added[0]}).Contains("a") {
		t.Error("a removal that comes before its addition is lost")
	}
}

func TestInboxTakesEachOnce(t *testing.T) {
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		var b Inbox
		taken := map[[2]uint64]bool{}
		for range rapid.IntRange(0, 60).Draw(t, "parcels") {
			from, n := rapid.Uint64Range(0, 2).Draw(t, "from"), rapid.Uint64Range(1, 12).Draw(t, "n")
			if fresh := b.Take(sim.ID(from), n); fresh == taken[[2]uint64{from, n}] {
				t.Fatalf("parcel %d of %d: fresh %v", n, from, fresh)
			}
			taken[[2]uint64{from, n}] = true
		}
		for _, line := range b.From {
			for i, n := range line.Beyond {
				if n <= line.UpTo+1 || i > 0 && n <= line.Beyond[i-1] {
					t.Fatalf("%+v is not as short as it can be", line)
				}
			}
		}
	})
}

func TestTable(t *testing.T) {
	var table Table
	effects := 0
	do := func(client sim.ID, number uint64) (any, bool) {
		return table.Do(client, number, func() any { effects++; return effects })
	}
	for _, c := range []struct {
		client sim.ID
		number uint64
		answer any
		ok     bool
	}{
		{1, 1, 1, true}, {1, 1, 1, true}, {2, 1, 2, true}, {1, 2, 3, true}, {1, 1, nil, false}, {1, 2, 3, true}, {0, 7, 4, true}, {2, 1, 2, true},
	} {
		if answer, ok := do(c.client, c.number); answer != c.answer || ok != c.ok {
			t.Errorf("client %d's command %d: %v %v, want %v %v", c.client, c.number, answer, ok, c.answer, c.ok)
		}
	}
	if effects != 4 {
		t.Errorf("%d effects of 4 commands", effects)
	}
}
