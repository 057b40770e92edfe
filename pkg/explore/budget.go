package explore

import (
	"fmt"
	"strings"
)

// Special values for the limits in a Space.
const (
	Any  = -1 // no limit
	None = -2 // never; use it for Timers, where 0 means Any
)

// budget is something that may happen so often and no more.
type budget int

const (
	timers budget = iota
	losses
	duplicates
	crashes
	restarts
	budgets
)

// A state's budgets share one of its numbers. What may happen any number of times
// is not counted, and so makes no state different.
const (
	budgetBits = 6
	mostBudget = 1<<budgetBits - 1
	uncounted  = mostBudget + 1
)

var budgetNames = [budgets]string{"timers", "losses", "duplicates", "crashes", "restarts"}

type limits [budgets]uint32

func (s *Space) limits() (l limits, err error) {
	for b, n := range [budgets]int{s.Timers, s.Losses, s.Duplicates, s.Crashes, s.Restarts} {
		switch {
		case n == Any || n == 0 && budget(b) == timers:
			n = uncounted
		case n == None:
			n = 0
		case n < 0 || n > mostBudget:
			return l, fmt.Errorf("Space allows %d %s: use 0 to %d, explore.Any or explore.None", n, budgetNames[b], mostBudget)
		}
		l[b] = uint32(n)
	}
	return l, nil
}

// left says whether it may happen once more.
func (l *limits) left(used uint32, b budget) bool {
	return used>>(budgetBits*b)&mostBudget < l[b]
}

// digest is what one more adds to a state's fingerprint.
func (l *limits) digest(b budget) uint64 {
	if l[b] == uncounted {
		return 0
	}
	d := digest(b)
	d.add(1)
	return d.sum()
}

// cost is what a move adds to what is used.
func (l *limits) cost(c *cause, kind moveKind) uint32 {
	b := budgets
	switch {
	case kind == lost:
		b = losses
	case kind == repeated:
		b = duplicates
	case c.kind == crash:
		b = crashes
	case c.kind == start:
		b = restarts
	case c.kind == timer && !c.free:
		b = timers
	}
	return l.one(b)
}

// one is what one more adds to what is used.
func (l *limits) one(b budget) uint32 {
	if b == budgets || l[b] == uncounted {
		return 0
	}
	return 1 << (budgetBits * b)
}

// String says how much could happen.
func (l *limits) String() string {
	var list []string
	for b, name := range budgetNames {
		switch {
		case l[b] == uncounted:
			list = append(list, "any number of "+name)
		case l[b] > 0:
			list = append(list, fmt.Sprintf("%s ≤ %d", name, l[b]))
		case budget(b) == timers:
			list = append(list, "no timers")
		}
	}
	return strings.Join(append(list, "nothing else"), ", ")
}
