package trial

import (
	"cmp"
	"fmt"
	"math/bits"
	"slices"

	"github.com/faultline-go/faultline/pkg/explore"
)

// Bounds describe a set of runs that SearchAll searches. In these runs, any message may
// also be delayed, or lost if the Weather allows it, and a
// client may pause for any time between two operations.
type Bounds struct {
	Clients    int // the first so many of the service's clients take part
	Operations int // of each client
	Timers     int // how often timers fire, including those of the clients' retries
	Duplicates int // how many messages the network duplicates
	Crashes    int // how often servers crash; each may restart
}

// String lists the bounds.
func (b Bounds) String() string {
	return fmt.Sprintf("clients ≤ %d, operations each ≤ %d, timers ≤ %d, duplicates ≤ %d, crashes ≤ %d", b.Clients, b.Operations, b.Timers, b.Duplicates, b.Crashes)
}

func (b *Bounds) fields() []*int {
	return []*int{&b.Operations, &b.Timers, &b.Crashes, &b.Clients, &b.Duplicates}
}

// volume ranks bounds for display. Timers count least, since many of them add only retries.
func (b Bounds) volume() int {
	return b.Clients * b.Operations * (bits.Len(uint(b.Timers)) + 1) * (b.Duplicates + 1) * (b.Crashes + 1)
}

// within reports whether no bound exceeds that of the other.
func (b Bounds) within(other Bounds) bool {
	for i, n := range b.fields() {
		if *n > *other.fields()[i] {
			return false
		}
	}
	return true
}

// untried returns the kinds of faults that these bounds allow, but none of the searched ones do.
func (b Bounds) untried(searched []Bounds) (kinds []string) {
	if b.Crashes > 0 && !slices.ContainsFunc(searched, func(s Bounds) bool { return s.Crashes > 0 }) {
		kinds = append(kinds, "crashes")
	}
	if b.Duplicates > 0 && !slices.ContainsFunc(searched, func(s Bounds) bool { return s.Duplicates > 0 }) {
		kinds = append(kinds, "duplicates")
	}
	return kinds
}

// attempt is a search that SearchAll has yet to make.
type attempt struct {
	Bounds
	limit  int  // of its states; it is postponed if it needs more
	before int  // the states of the search whose bounds it raises
	early  bool // no client has got an answer yet, and it allows no more timers than that search
}

// cost ranks an attempt. Each fault doubles it, or else the many small searches with
// faults alone would take all the time.
func (a attempt) cost() int64 {
	cost := int64(a.limit) << min(a.Duplicates+a.Crashes, 20)
	if a.early {
		return cost * growth * growth
	}
	return cost
}

// agenda orders the attempts by their costs, so that one large search cannot take the time
// of many small ones. It counts states instead of seconds, so the order is always the same.
type agenda struct {
	most     Bounds
	waiting  []attempt
	known    map[Bounds]bool
	answered bool // a client has got an answer in some search
}

const (
	firstLimit = 10_000
	lastLimit  = 10_000_000 // as in explore.Space, for the sake of memory
	growth     = 8
)

// mostBudget is the highest bound that explore.Space allows. Tests lower it.
var mostBudget = 63

func newAgenda(most Bounds) *agenda {
	return &agenda{most: most, waiting: []attempt{{Bounds: Bounds{Clients: 1, Operations: 1}, limit: firstLimit}}, known: map[Bounds]bool{}}
}

// next removes and returns the cheapest attempt whose bounds include those of no other.
func (g *agenda) next() attempt {
	slices.SortStableFunc(g.waiting, func(a, b attempt) int { return cmp.Compare(a.cost(), b.cost()) })
	i := slices.IndexFunc(g.waiting, func(a attempt) bool {
		return !slices.ContainsFunc(g.waiting, func(other attempt) bool { return other.Bounds != a.Bounds && other.within(a.Bounds) })
	})
	a := g.waiting[i]
	g.waiting = slices.Delete(g.waiting, i, i+1)
	return a
}

// postpone schedules an attempt again with a higher limit, if there is one.
func (g *agenda) postpone(a attempt) {
	if a.limit < lastLimit {
		a.limit = min(a.limit*growth, lastLimit)
		g.waiting = append(g.waiting, a)
	}
}

// raise schedules the searches in which one bound is higher than in a finished one, unless
// the previous increase has added no states.
func (g *agenda) raise(done attempt, found explore.Verdict) {
	if found.Outcome == explore.Holds {
		// The smaller searches would otherwise hold back every search with a fault, for as long as they are put off.
		for i := range g.waiting {
			g.waiting[i].early = false
		}
		g.answered = true
	}
	if found.States == done.before {
		return
	}
	for i := range done.fields() {
		b := done.Bounds
		if *b.fields()[i]++; b.within(g.most) && !g.known[b] {
			g.known[b] = true
			g.waiting = append(g.waiting, attempt{Bounds: b, limit: min(max(found.States*growth, firstLimit), lastLimit),
				before: found.States, early: !g.answered && b.Timers == done.Timers})
		}
	}
}
