package explore

import (
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	cutting  = Isolate | Sever
	crashing = Crash | Reboot | RebootOthers
	lasting  = cutting | Crash | Pause | Hold
)

// Two runs in longEvery have long faults, if the rules ask for that. It is a prime, so that
// every tactic gets its turn.
const longEvery = 11

// striker turns the strikes of one run into faults, within a System's limits.
type striker struct {
	rand                  *sim.Rand
	rules                 Rules
	calm                  time.Duration
	most                  int           // servers down at once; zero: all
	crashes, pauses, cuts int           // that are left
	heldUntil             time.Duration // the end of the last relay
	holds                 int
	long                  bool     // faults may last until the calm, and progress does not end them
	majority              bool     // an isolation leaves a majority on the other side
	link                  sim.Link // to which a held link returns
	targets               []target
}

// target says until when a server is down, paused and partitioned.
type target struct {
	down, paused, cut time.Duration
	few, rest         sim.Group // the sides of that partition
}

func newStriker(s *System, c *sim.Config, seed uint64, rules Rules) *striker {
	k := &striker{rules: rules, rand: sim.NewRand(hashPair(seed, 1)), calm: s.Calm, most: s.Most, link: c.Link,
		crashes: s.Crashes, pauses: s.Pauses, cuts: s.Cuts, targets: make([]target, c.Nodes)}
	if asynchronous(*c) && c.Link.Reorder > 0 {
		k.holds = s.Crashes + s.Cuts
	}
	if rules.Omit != nil {
		k.omit(rules.Omit(seed))
	}
	return k
}

// omit leaves no faults of the omitted kinds.
func (k *striker) omit(o Omission) {
	if o.Crashes {
		k.crashes = 0
	}
	if o.Pauses {
		k.pauses = 0
	}
	if o.Cuts {
		k.cuts = 0
	}
}

// affordable is the part of a strike for which faults are left, or else another strike.
func (k *striker) affordable(s Strike) Strike {
	var left Strike
	if k.cuts > 0 {
		left |= cutting
	}
	if k.crashes > 0 {
		left |= crashing
	}
	if k.pauses > 0 {
		left |= Pause
	}
	if k.holds > 0 {
		left |= Hold
	}
	if len(k.targets) == 1 {
		left &^= cutting | RebootOthers | Hold
	}
	for _, choice := range []Strike{s, Isolate, Crash, Pause} {
		if choice&left != 0 {
			return choice&left | s&MidEvent
		}
	}
	return 0
}

// strike returns the faults of an affordable strike, each with its end.
func (k *striker) strike(s Strike, victim sim.ID, from, length time.Duration) (faults []sim.Fault) {
	n := len(k.targets)
	if k.long && s&Hold == 0 && k.rand.Bool(0.7) {
		length += k.upTo(k.calm)
	}
	t, to := &k.targets[victim], min(from+1+length, k.calm-1)
	if s&cutting != 0 && t.cut >= from || s&Pause != 0 && max(t.paused, t.down) >= from {
		return nil
	}
	if s&Hold != 0 {
		return k.relay(s&^Hold, victim, from, length)
	}
	if s&cutting != 0 {
		cut := k.partition(s, victim, from)
		k.cuts, t.cut, t.few, t.rest = k.cuts-1, to, cut.A, cut.B
		faults = append(faults, cut, t.heal(to))
	}
	if s&Pause != 0 {
		k.pauses, t.paused = k.pauses-1, to
		faults = append(faults, sim.Pause(from, victim), sim.Resume(to, victim))
	}
	if s&Crash != 0 {
		faults = k.crash(faults, s, victim, from, to)
	}
	soon := min(from+1+k.upTo(k.calm/600), k.calm-1)
	for i := range n {
		if i == 0 && s&Reboot != 0 || i > 0 && s&RebootOthers != 0 {
			faults = k.crash(faults, s, sim.ID((int(victim)+i)%n), from, soon)
		}
	}
	return faults
}

// crash appends a crash and its restart, if the limits allow it.
func (k *striker) crash(faults []sim.Fault, s Strike, id sim.ID, from, to time.Duration) []sim.Fault {
	down := 0
	for _, t := range k.targets {
		if t.down >= from {
			down++
		}
	}
	if k.crashes == 0 || k.rules.Spares(id) || k.targets[id].down >= from || k.most > 0 && down >= k.most {
		return faults
	}
	k.crashes, k.targets[id].down = k.crashes-1, to
	crash := sim.Crash(from, id)
	if s&MidEvent != 0 {
		faults = append(faults, sim.CrashAfter(from, id, 1+k.rand.IntN(4)))
		crash.At = to // for a server that has had no event to crash in
	} else if k.rand.Bool(0.8) {
		crash.Kept = new(0) // all that was not synced is lost
	}
	if k.rules.Permanent {
		k.targets[id].down = k.calm
		return append(faults, crash)
	}
	return append(faults, crash, sim.Restart(to, id))
}

func (k *striker) partition(s Strike, victim sim.ID, at time.Duration) sim.Fault {
	n, size := len(k.targets), 1
	if s&Isolate != 0 && k.rand.Bool(0.7) {
		size = n / 2
	}
	if k.majority {
		size = min(size, (n-1)/2)
	}
	few, rest := sim.Group{victim}, sim.Group{}
	for _, i := range k.rand.Perm(n) {
		if other := sim.ID(i); other != victim && len(few) < size {
			few = append(few, other)
		} else if other != victim {
			rest = append(rest, other)
		}
	}
	if s&Isolate != 0 {
		return sim.Partition(at, few, rest)
	}
	switch k.rand.IntN(4) {
	case 0:
		return sim.OneWay(at, few, rest)
	case 1:
		return sim.OneWay(at, rest, few)
	}
	return sim.Partition(at, few, rest[:n/2])
}

func (t *target) heal(at time.Duration) sim.Fault {
	return sim.Fault{When: sim.When{At: at}, Kind: sim.FaultHeal, A: t.few, B: t.rest}
}

// endAll ends partitions and pauses early. Their planned ends stay, and can only
// shorten a later fault.
func (k *striker) endAll(at time.Duration) (faults []sim.Fault) {
	for id := range k.targets {
		t := &k.targets[id]
		if t.cut > at {
			faults = append(faults, t.heal(at))
		}
		if t.paused > at {
			faults = append(faults, sim.Resume(at, sim.ID(id)))
		}
		t.cut, t.paused = 0, 0
	}
	return faults
}

func (k *striker) upTo(d time.Duration) time.Duration {
	return time.Duration(k.rand.Uint64N(uint64(d) + 1))
}

// asynchronous says whether the links of a run may lose or reorder any message.
func asynchronous(c sim.Config) bool {
	model := c.Timing.Model
	return c.Link.Loss+c.Link.Reorder > 0 && !c.Link.FIFO && len(c.Links) == 0 && c.Graph.Kind == sim.Complete && !c.Forgeable &&
		(model == sim.Unpromised || model == sim.Asynchronous)
}
