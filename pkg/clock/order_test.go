package clock

import (
	"math/bits"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

// TestLamportsFigure follows rule IR1 and IR2 by hand.
func TestLamportsFigure(t *testing.T) {
	var p, q Lamport
	p.Tick()
	sent := p.Tick()
	if got := q.Receive(sent); got != 3 {
		t.Errorf("a receipt of 2 by a clock at 0 is numbered %d, want 3", got)
	}
	if got := q.Receive(1); got != 4 {
		t.Errorf("a receipt of 1 by a clock at 3 is numbered %d, want 4: a clock never goes back", got)
	}
	if (Timestamp{3, 0}).Compare(Timestamp{3, 1}) >= 0 || (Timestamp{4, 0}).Compare(Timestamp{3, 1}) <= 0 {
		t.Error("the total order is by time, then by process")
	}
}

// anyVersion draws a version by making updates.
func anyVersion(t *rapid.T, label string) Version {
	var v Version
	for _, r := range rapid.SliceOfN(rapid.Int32Range(0, 3), 0, 6).Draw(t, label) {
		v = v.Next(sim.ID(r))
	}
	return v
}

func flip(o Order) Order {
	switch o {
	case Before:
		return After
	case After:
		return Before
	}
	return o
}

// TestVersionsAreALattice: Merge is the least upper bound, and Compare an order.
func TestVersionsAreALattice(t *testing.T) {
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		u, v, w := anyVersion(t, "u"), anyVersion(t, "v"), anyVersion(t, "w")
		same := func(a, b Version) bool { return a.Compare(b) == Equal && slices.Equal(a, b) }
		if !same(u.Merge(v), v.Merge(u)) || !same(u.Merge(v.Merge(w)), u.Merge(v).Merge(w)) || !same(u.Merge(u), u) {
			t.Fatalf("Merge of %v, %v, %v is no union", u, v, w)
		}
		if !slices.IsSortedFunc(u.Merge(v), func(a, b Dot) int { return int(a.Replica - b.Replica) }) {
			t.Fatalf("%v is out of order", u.Merge(v))
		}
		if u.Compare(v) != flip(v.Compare(u)) {
			t.Fatalf("%v and %v: %v, and the other way %v", u, v, u.Compare(v), v.Compare(u))
		}
		if o := u.Compare(u.Merge(v)); o != Before && o != Equal {
			t.Fatalf("%v is %v a merge of it", u, o)
		}
		if u.Compare(v) == Before && v.Compare(w) == Before && u.Compare(w) != Before {
			t.Fatalf("not transitive: %v, %v, %v", u, v, w)
		}
		if u.Compare(u.Next(2)) != Before || u.Next(2).Count(2) != u.Count(2)+1 {
			t.Fatalf("an update of %v gives %v", u, u.Next(2))
		}
	})
}

// TestSurvivors: a value is gone if and only if another one has seen it.
func TestSurvivors(t *testing.T) {
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		var all []Versioned[int]
		for i := range rapid.IntRange(0, 5).Draw(t, "n") {
			all = append(all, Versioned[int]{anyVersion(t, "v"), i})
		}
		kept := Survivors(all)
		for i, v := range kept {
			for _, w := range kept[:i] {
				if v.Version.Compare(w.Version) != Concurrent {
					t.Fatalf("%v and %v both survive", v, w)
				}
			}
		}
		for _, v := range all {
			if !slices.ContainsFunc(kept, func(k Versioned[int]) bool { o := v.Version.Compare(k.Version); return o == Before || o == Equal }) {
				t.Fatalf("%v is lost: %v", v, kept)
			}
		}
	})
}

func TestVectorsOfDifferentLength(t *testing.T) {
	if (Vector{1}).Compare(Vector{1, 0}) != Equal || (Vector{1}).Compare(Vector{1, 2}) != Before || (Vector{0, 3}).Compare(Vector{1}) != Concurrent {
		t.Error("a missing entry is 0")
	}
	if Concurrent.String() != "concurrent" || Order(9).String() != "unknown" {
		t.Error("names")
	}
}

// stamped is a message, and an output, with every kind of stamp.
type stamped struct {
	Lamport uint64
	Vector  Vector
	Hybrid  Hybrid
}

// scribe stamps every event with every clock.
type scribe struct {
	lamport Lamport
	vector  Vector
	hlc     HLC
}

func (s *scribe) Start(env sim.Env) {
	s.vector = NewVector(len(env.Peers()) + 1)
	s.wait(env)
}

func (s *scribe) wait(env sim.Env) {
	env.SetTimer("next", env.Rand().Duration(sim.Exponential(20*time.Millisecond)))
}

func (s *scribe) Timer(env sim.Env, _ string) {
	stamp := stamped{s.lamport.Tick(), s.vector.Tick(env.ID()), s.hlc.Tick(env.Now())}
	env.Output(stamp)
	if peers := env.Peers(); env.Rand().IntN(3) > 0 {
		env.Send(peers[env.Rand().IntN(len(peers))], stamp)
	}
	s.wait(env)
}

func (s *scribe) Receive(env sim.Env, _ sim.ID, message any) {
	m := message.(stamped)
	env.Output(stamped{s.lamport.Receive(m.Lamport), s.vector.Receive(env.ID(), m.Vector), s.hlc.Receive(m.Hybrid, env.Now())})
}

func scribes(t *testing.T, seed uint64, skew time.Duration) *sim.Trace {
	t.Helper()
	w, err := sim.New(sim.Config{Nodes: 4, Seed: seed, Record: sim.Everything, Check: true,
		Link:  sim.Link{Latency: sim.Uniform(time.Millisecond, 50*time.Millisecond), Loss: .1, Duplicate: .1},
		Clock: sim.Clock{OffsetUpTo: skew / 2},
	}, func(sim.ID) sim.Node { return &scribe{} })
	if err != nil {
		t.Fatal(err)
	}
	if stop := w.Run(500 * time.Millisecond); stop.Err != nil {
		t.Fatal(stop.Err)
	}
	return w.Trace()
}

// TestStampsAgainstThePast compares the stamps of all pairs of events with the
// happened-before relation: the clock condition of Lamport 1978, the
// equivalence of Fidge and Mattern, and theorems 1 and 3 of Kulkarni et al.
func TestStampsAgainstThePast(t *testing.T) {
	const skew = 40 * time.Millisecond
	for seed := uint64(1); seed <= 20; seed++ {
		trace := scribes(t, seed, skew)
		past, err := PastOf(trace)
		if err != nil {
			t.Fatal(err)
		}
		concurrent := 0
		for a, x := range trace.Events {
			s, ok := x.Value.(stamped)
			if !ok || x.Kind != sim.EventOutput {
				continue
			}
			if lead := s.Hybrid.L - x.Local; lead < 0 || lead > skew {
				t.Fatalf("seed %d: L is %v ahead of the clock, with a skew of at most %v", seed, lead, skew)
			}
			for b, y := range trace.Events {
				u, ok := y.Value.(stamped)
				if !ok || y.Kind != sim.EventOutput {
					continue
				}
				order := past.Order(a, b)
				if s.Vector.Compare(u.Vector) != order {
					t.Fatalf("seed %d: %v is %v %v, the vectors say %v", seed, s.Vector, order, u.Vector, s.Vector.Compare(u.Vector))
				}
				if order == Before && !(s.Lamport < u.Lamport && s.Hybrid.Before(u.Hybrid)) {
					t.Fatalf("seed %d: %+v happened before %+v", seed, s, u)
				}
				if order == Concurrent {
					concurrent++
				}
			}
		}
		if concurrent == 0 {
			t.Errorf("seed %d has no concurrent events: the test tests nothing", seed)
		}
	}
}

// TestPastAgreesWithStamps compares the closure with the simulator's own
// vector stamps, which are computed in another way.
func TestPastAgreesWithStamps(t *testing.T) {
	trace := scribes(t, 7, 0)
	past, err := PastOf(trace)
	if err != nil {
		t.Fatal(err)
	}
	seq, err := trace.Stamps()
	if err != nil {
		t.Fatal(err)
	}
	var stamps []sim.Stamp
	for _, s := range seq {
		stamps = append(stamps, s)
	}
	ordered := 0
	for i, e := range trace.Events {
		if e.Kind == sim.EventDrop || e.Kind == sim.EventDuplicate {
			continue // a stamp of its message's sending
		}
		for _, word := range past.before[i] {
			ordered += bits.OnesCount64(word)
		}
		for j, f := range trace.Events {
			if f.Kind != sim.EventDrop && f.Kind != sim.EventDuplicate && past.Before(i, j) != stamps[i].Before(stamps[j]) {
				t.Fatalf("%s and %s: %v", trace.Line(e), trace.Line(f), past.Order(i, j))
			}
		}
	}
	if ordered == 0 {
		t.Error("nothing happened before anything")
	}
	page, _ := trace.Select(sim.Selection{Limit: 3})
	if _, err := PastOf(page); err == nil {
		t.Error("a selection has no past")
	}
}

// TestFigureSix replays HLC's rules on the paper's own kind of run: a message
// from a process whose clock is far ahead.
func TestFigureSix(t *testing.T) {
	var behind, ahead HLC
	m := ahead.Tick(10)
	for i, want := range []Hybrid{{10, 1}, {10, 2}, {10, 3}, {11, 0}} {
		var got Hybrid
		switch i {
		case 0:
			got = behind.Receive(m, 1)
		case 1:
			got = behind.Tick(2)
		case 2:
			got = behind.Receive(Hybrid{10, 0}, 10)
		case 3:
			got = behind.Tick(11)
		}
		if got != want {
			t.Errorf("step %d: %v, want %v", i, got, want)
		}
	}
	if s := (Hybrid{L: time.Second, C: 2}).String(); s != "1s+2" {
		t.Error(s)
	}
}
