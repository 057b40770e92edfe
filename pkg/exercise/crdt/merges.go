package crdt

import (
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/internal/largecase"
	"github.com/faultline-go/faultline/pkg/sim"
)

// counterPair is Counters as a failure describes them.
type counterPair Counters

func (p counterPair) String() string {
	return fmt.Sprintf("A with Up %v and Down %v, and B with Up %v and Down %v", p.A.Up, p.A.Down, p.B.Up, p.B.Down)
}

// newCounters are often equal in a part or in their values, or have not counted yet.
func newCounters(r *sim.Rand) counterPair {
	entries := func() []uint64 {
		n := []uint64{1, 2, 9, 1000, 1 << 40}[r.IntN(5)]
		return []uint64{r.Uint64N(n), r.Uint64N(n), r.Uint64N(n)}
	}
	a := Counter{entries(), entries()}
	if r.Bool(.1) {
		return counterPair{a, Counter{[]uint64{a.Up[1], a.Up[2], a.Up[0]}, slices.Clone(a.Down)}}
	}
	return counterPair{a, Counter{entries(), entries()}}
}

// judgeLists calls MergeLists with pairs of states. An addition that is removed need not
// stay in Added.
func judgeLists(s exercise.Submission, seed uint64, _ bool) exercise.Outcome {
	r := sim.NewRand(seed)
	for size := range 30 {
		in := newLists(r, size/2)
		got := exercise.Call[List](s, "MergeLists", in)
		if symptom, what := mergeFlaw(in, got); symptom != "" {
			return exercise.Outcome{Symptom: symptom, Message: fmt.Sprintf("In the result of MergeLists, %s.", what)}
		}
	}
	if largecase.In(seed, 20) {
		in := longLists()
		if symptom, what := mergeFlaw(in, exercise.Call[List](s, "MergeLists", in)); symptom != "" {
			return exercise.Outcome{Symptom: "long lists", Message: fmt.Sprintf("When MergeLists merges two lists of %d additions, %s.", largecase.Size, what)}
		}
	}
	return exercise.Outcome{Passed: true}
}

// mergeFlaw returns the symptom and a description of what is wrong with a merged list, or
// two empty strings.
func mergeFlaw(in Lists, got List) (symptom, what string) {
	all := List{slices.Concat(in.A.Added, in.B.Added), slices.Concat(in.A.Removed, in.B.Removed)}
	for _, t := range slices.Concat(all.Added, got.Added, got.Removed) {
		switch added, removed := count(got.Added, t), count(got.Removed, t); {
		case added > 1 || removed > 1:
			symptom, what = "grows", "occurs twice"
		case removed == 0 && count(all.Removed, t) > 0:
			symptom, what = "back", "is missing from Removed, although "+holder(in.A.Removed, t)+".Removed has it"
		case added+removed == 0:
			symptom, what = "lost", "is missing from Added, although "+holder(in.A.Added, t)+".Added has it"
		case added > count(all.Added, t) || removed > count(all.Removed, t):
			symptom, what = "invented", "is in Added or Removed, although neither input has it there"
		default:
			continue
		}
		return symptom, fmt.Sprintf("%q with the tag %+v %s", t.Element, t.Tag, what)
	}
	return "", ""
}

// holder names an input that has an addition, given the entries of A.
func holder(ofA []Tagged, t Tagged) string {
	if slices.Contains(ofA, t) {
		return "A"
	}
	return "B"
}

func count(list []Tagged, t Tagged) (n int) {
	for _, other := range list {
		if other.Tag == t.Tag && other.Element == t.Element {
			n++
		}
	}
	return n
}

// longLists returns two lists with many additions each, nearly all of them shared. One has
// removed all of its additions.
func longLists() Lists {
	var added []Tagged
	for n := range uint64(largecase.Size + 2) {
		added = append(added, Tagged{"tea", Tag{0, 1 + n}})
	}
	return Lists{A: List{Added: added[2:]}, B: List{Added: added[:largecase.Size], Removed: added[:largecase.Size]}}
}

// newLists returns two lists that each know some of n additions (15 at most), each in
// its own order. Different additions share elements, replicas and numbers.
func newLists(r *sim.Rand, n int) (p Lists) {
	numbers := []uint64{1, 2, 11, 101, 1001}
	for _, i := range r.Perm(replicas * len(numbers))[:n] {
		t := Tagged{things[r.IntN(3)], Tag{sim.ID(i % replicas), numbers[i/replicas]}}
		for _, l := range []*List{&p.A, &p.B} {
			if r.Bool(.6) {
				l.Added = slices.Insert(l.Added, r.IntN(len(l.Added)+1), t)
				if r.Bool(.4) {
					l.Removed = slices.Insert(l.Removed, r.IntN(len(l.Removed)+1), t)
				}
			}
		}
	}
	return p
}
