package explore

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// trigger is a set of things that a server does, and that a fault may follow.
type trigger uint8

const (
	onAnswer trigger = 1 << iota // it writes to a client
	onOutput                     // it has output more since its boot than any server before it
	onStatus                     // its status changes
	onSend                       // it writes to a server
)

// tactic is how a run places its faults. Each run keeps to one, since a mistake
// often needs several faults of the same sort.
type tactic struct {
	after  trigger
	chance float64       // of a fault after a trigger
	first  sim.FaultKind // mostly comes before the other kinds
}

// anyKind mixes crashes and partitions, and leaves pauses for last.
const anyKind sim.FaultKind = 0

// tactics are taken in turn.
var tactics = []tactic{
	{onOutput, 0.8, anyKind},
	{onAnswer, 0.6, anyKind},
	{onAnswer, 0.9, sim.FaultPartition},
	{onOutput, 0.6, anyKind},
	{onAnswer | onStatus, 0.6, sim.FaultCrash},
	{onOutput | onStatus, 0.6, sim.FaultPause},
	{onOutput, 0.9, sim.FaultPartition},
	{onAnswer, 0.3, anyKind},
	{onSend, 0.06, anyKind},
}

// target says until when a server is down, paused and partitioned.
type target struct{ down, paused, cut time.Duration }

// aimer watches one run, and places its faults.
type aimer struct {
	*observer
	tactic
	novelty bool // a fault also follows each abstract state that no run has reached before
	system  *System
	rand    *sim.Rand
	longest time.Duration   // of a fault
	left    []sim.FaultKind // the faults that may still be placed, in order
	targets []target
	outputs int           // the most that a server has had
	rest    time.Duration // no fault is placed before then
}

func newAimer(s *System, o *observer, run int, seed uint64, clients int) *aimer {
	a := &aimer{observer: o, tactic: tactics[run%len(tactics)], system: s,
		novelty: run >= len(tactics), // in the first runs, nearly every state is new
		rand:    sim.NewRand(hashPair(seed, 1)), targets: make([]target, len(o.servers))}
	if a.after&onAnswer != 0 && clients == 0 {
		a.after |= onStatus | onSend
	}
	a.longest = s.Calm / 3 >> (a.rand.IntN(2) + a.rand.IntN(2))
	all := slices.Concat(slices.Repeat([]sim.FaultKind{sim.FaultCrash}, s.Crashes),
		slices.Repeat([]sim.FaultKind{sim.FaultPartition}, s.Cuts), slices.Repeat([]sim.FaultKind{sim.FaultPause}, s.Pauses))
	if a.first == anyKind {
		for i := range s.Crashes + s.Cuts {
			k := a.rand.IntN(i + 1)
			all[i], all[k] = all[k], all[i]
		}
	}
	first := max(slices.Index(all, a.first), 0)
	a.left = slices.Concat(all[first:], all[:first])
	return a
}

// see is the world's watcher.
func (a *aimer) see(e sim.Event) []sim.Fault {
	var did trigger
	known := len(a.states)
	switch changed := a.note(&e); {
	case e.Kind == sim.EventSend && e.Node >= 0 && int(e.Node) < len(a.targets):
		if did = onSend; int(e.Peer) >= len(a.targets) {
			did = onAnswer
		}
	case !changed:
	case e.Kind == sim.EventStatus:
		did = onStatus
	case a.servers[e.Node].outputs > a.outputs:
		a.outputs++
		did = onOutput
	}
	booting := e.Step <= uint64(len(a.targets))
	if booting || len(a.left) == 0 || e.At < a.rest || e.At+2 >= a.system.Calm {
		return nil
	}
	if a.novelty && len(a.states) > known || did&a.after != 0 && a.rand.Bool(a.chance) {
		return a.react(e.Node, e.At)
	}
	return nil
}

// react places the next fault, mostly at the server that has just acted. Most
// crashes are over while messages from before them are still under way, and most
// of those hit as many servers as they may, like a power failure.
func (a *aimer) react(victim sim.ID, now time.Duration) (faults []sim.Fault) {
	kind, victims, length := a.left[0], 1, a.longest-a.upTo(a.longest/2)
	if a.rand.Bool(0.1) {
		kind = a.left[a.rand.IntN(len(a.left))]
	}
	if a.rand.Bool(0.15) {
		victim = sim.ID(a.rand.IntN(len(a.targets)))
	}
	if kind == sim.FaultCrash && a.rand.Bool(0.8) {
		if length = a.upTo(a.system.Calm / 400); a.rand.Bool(0.9) {
			victims = len(a.targets)
		}
	}
	for n := range victims {
		i := slices.Index(a.left, kind)
		if i < 0 {
			break
		}
		id := sim.ID((int(victim) + n) % len(a.targets))
		if spell := a.strike(kind, id, now+1, min(now+2+length, a.system.Calm-1)); spell != nil {
			a.left, faults = slices.Delete(a.left, i, i+1), append(faults, spell...)
		}
	}
	if a.rest = now + a.upTo(a.system.Calm/128); faults != nil && a.rand.Bool(0.85) {
		a.rest = now + length*2/3 // a system that gets nothing done has nothing to lose
	}
	return faults
}

func (a *aimer) upTo(d time.Duration) time.Duration {
	return time.Duration(a.rand.Uint64N(uint64(d) + 1))
}

// strike is a fault and its end; nil if it is not allowed then.
func (a *aimer) strike(kind sim.FaultKind, id sim.ID, from, to time.Duration) []sim.Fault {
	switch t := &a.targets[id]; {
	case t.down >= from:
	case kind == sim.FaultCrash && a.mayCrash(from):
		if t.down = to; a.rand.Bool(0.35) { // within its next events, or at the end if it has none
			return []sim.Fault{sim.CrashAfter(from, id, 1+a.rand.IntN(4)), sim.Crash(to, id), sim.Restart(to, id)}
		}
		return []sim.Fault{sim.Crash(from, id), sim.Restart(to, id)}
	case kind == sim.FaultPause && t.paused < from:
		t.paused = to
		return []sim.Fault{sim.Pause(from, id), sim.Resume(to, id)}
	case kind == sim.FaultPartition && t.cut < from && len(a.targets) > 1:
		t.cut = to
		cut := a.isolate(from, id)
		return []sim.Fault{cut, {When: sim.When{At: to}, Kind: sim.FaultHeal, A: cut.A, B: cut.B}}
	}
	return nil
}

func (a *aimer) mayCrash(at time.Duration) bool {
	down := 0
	for _, t := range a.targets {
		if t.down >= at {
			down++
		}
	}
	return a.system.Most == 0 || down < a.system.Most
}

// isolate cuts the server off with at most half of all, one way or both. Now and
// then some servers still reach both sides.
func (a *aimer) isolate(at time.Duration, id sim.ID) sim.Fault {
	size := 1 + a.rand.IntN(2)*a.rand.IntN(len(a.targets)/2)
	few, rest := sim.Group{id}, sim.Group{}
	for _, i := range a.rand.Perm(len(a.targets)) {
		if other := sim.ID(i); other != id && len(few) < size {
			few = append(few, other)
		} else if other != id {
			rest = append(rest, other)
		}
	}
	switch a.rand.IntN(24) {
	case 0:
		return sim.OneWay(at, few, rest)
	case 1:
		return sim.OneWay(at, rest, few)
	case 2, 3, 4:
		rest = rest[:(len(rest)+1)/2]
	}
	return sim.Partition(at, few, rest)
}
