package replica

import (
	"fmt"
	"reflect"
	"testing"

	"pgregory.net/rapid"

	"github.com/faultline-go/faultline/pkg/clock"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

const replicas = 3

// history draws what happened at three replicas, who now and then merge each
// other's states, and returns the states that came about. Only such states
// need obey the laws.
func history[T Joinable[T]](t *rapid.T, start T, update func(t *rapid.T, state T, at sim.ID) T) []T {
	states := []T{start, start, start}
	for range rapid.IntRange(0, 15).Draw(t, "steps") {
		at := rapid.IntRange(0, replicas-1).Draw(t, "at")
		if from := rapid.IntRange(0, 2*replicas).Draw(t, "from"); from < replicas {
			states[at] = states[at].Merge(states[from])
		} else {
			states[at] = update(t, states[at], sim.ID(at))
		}
	}
	return states
}

// laws returns the property that Merge is a join, and that a history's states survive it.
func laws[T Joinable[T]](start T, update func(t *rapid.T, state T, at sim.ID) T) func(*rapid.T) {
	return func(t *rapid.T) {
		states := history(t, start, update)
		a, b, c := states[0], states[1], states[2]
		before := fmt.Sprintf("%+v", states)
		same := func(law string, x, y T) {
			if !reflect.DeepEqual(x, y) && fmt.Sprintf("%+v", x) != fmt.Sprintf("%+v", y) {
				t.Fatalf("%s: %+v and %+v, of %s", law, x, y, before)
			}
		}
		same("commutative", a.Merge(b), b.Merge(a))
		same("associative", a.Merge(b).Merge(c), a.Merge(b.Merge(c)))
		same("idempotent", a.Merge(a), a)
		same("a merge has seen both", a.Merge(b).Merge(b), a.Merge(b))
		updated := update(t, a, 0)
		same("an update goes up", a.Merge(updated), updated)
		if after := fmt.Sprintf("%+v", states); after != before {
			t.Fatalf("a method changed its receiver: %s, then %s", before, after)
		}
	}
}

func TestGCounterLaws(t *testing.T) {
	rapid.Check(sample.Seeded(t), laws(GCounter{}, func(t *rapid.T, c GCounter, at sim.ID) GCounter {
		return c.Add(at, rapid.Uint64Range(0, 5).Draw(t, "n"))
	}))
}

func TestPNCounterLaws(t *testing.T) {
	rapid.Check(sample.Seeded(t), laws(PNCounter{}, func(t *rapid.T, c PNCounter, at sim.ID) PNCounter {
		return c.Add(at, rapid.Int64Range(-5, 5).Draw(t, "n"))
	}))
}

var names = rapid.SampledFrom([]string{"a", "b", "c"})

func TestORSetLaws(t *testing.T) {
	rapid.Check(sample.Seeded(t), laws(ORSet{}, func(t *rapid.T, s ORSet, at sim.ID) ORSet {
		if rapid.Bool().Draw(t, "add") {
			return s.Add(at, names.Draw(t, "element"))
		}
		return s.Remove(names.Draw(t, "element"))
	}))
}

func TestLWWMapLaws(t *testing.T) {
	rapid.Check(sample.Seeded(t), laws(LWWMap{}, func(t *rapid.T, m LWWMap, at sim.ID) LWWMap {
		now := rapid.Uint64Range(0, 5).Draw(t, "now")
		if rapid.Bool().Draw(t, "delete") {
			m, _ = m.Delete(names.Draw(t, "key"), now, at)
		} else {
			m, _ = m.Write(names.Draw(t, "key"), rapid.StringN(0, 2, -1).Draw(t, "value"), now, at)
		}
		return m
	}))
}

// spec is the observed-remove set as the paper has it: additions with tags, and
// tombstones that are kept forever.
type spec struct {
	added, removed map[Tagged]bool
}

func (s spec) merge(o spec) spec {
	merged := spec{map[Tagged]bool{}, map[Tagged]bool{}}
	for _, x := range []spec{s, o} {
		for tag := range x.added {
			merged.added[tag] = true
		}
		for tag := range x.removed {
			merged.removed[tag] = true
		}
	}
	return merged
}

func (s spec) contains(element string) bool {
	for tag := range s.added {
		if tag.Element == element && !s.removed[tag] {
			return true
		}
	}
	return false
}

// TestORSetIsTheSpecification drives the set without tombstones, the one with
// them, and the operation-based one with everything delivered at once.
func TestORSetIsTheSpecification(t *testing.T) {
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		var sets [replicas]ORSet
		var specs [replicas]spec
		for range rapid.IntRange(0, 25).Draw(t, "steps") {
			at, element := rapid.IntRange(0, replicas-1).Draw(t, "at"), names.Draw(t, "element")
			switch from := rapid.IntRange(0, 2*replicas).Draw(t, "what"); {
			case from < replicas:
				sets[at], specs[at] = sets[at].Merge(sets[from]), specs[at].merge(specs[from])
			case from%2 == 0:
				sets[at] = sets[at].Add(sim.ID(at), element)
				specs[at] = specs[at].merge(spec{})
				tag := clock.Dot{Replica: sim.ID(at), N: sets[at].Seen.Count(sim.ID(at))}
				specs[at].added[Tagged{element, tag}] = true
			default:
				sets[at], specs[at] = sets[at].Remove(element), specs[at].merge(spec{})
				for tag := range specs[at].added {
					if tag.Element == element {
						specs[at].removed[tag] = true
					}
				}
			}
		}
		for i := range sets {
			for _, element := range []string{"a", "b", "c"} {
				if got, want := sets[i].Contains(element), specs[i].contains(element); got != want {
					t.Fatalf("replica %d has %s: %v, want %v", i, element, got, want)
				}
			}
		}
	})
}

// TestOfAConcurrentAddAndRemoveTheAddWins, and what the replica had seen goes.
func TestOfAConcurrentAddAndRemoveTheAddWins(t *testing.T) {
	both := ORSet{}.Add(0, "milk")
	removed, again := both.Remove("milk"), both.Add(1, "milk")
	if !removed.Merge(again).Contains("milk") || removed.Merge(both).Contains("milk") {
		t.Error("the concurrent addition must win, and the one that was seen must go")
	}
	if got := removed.Merge(again).Add(0, "bread").Elements(); fmt.Sprint(got) != "[bread milk]" {
		t.Errorf("%v", got)
	}
}

func TestValues(t *testing.T) {
	c := PNCounter{}.Add(0, 5).Merge(PNCounter{}.Add(1, -7))
	if c.Value() != -2 || (GCounter{}).Add(0, 0) == nil || (GCounter{}).Add(1, 2).Add(1, 3).Value() != 5 {
		t.Errorf("%d", c.Value())
	}
	m, first := LWWMap{}.Write("k", "old", 100, 1)
	m, _ = m.Write("k", "new", 5, 0) // a clock that is behind
	if got, found := m.Take(first).Get("k"); got != "new" || !found {
		t.Errorf("%q %v: a write that has seen another comes after it", got, found)
	}
	m, _ = m.Delete("k", 0, 2)
	if _, found := m.Take(first).Get("k"); found {
		t.Error("a deleted key comes back")
	}
}
