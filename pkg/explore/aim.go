package explore

import (
	"reflect"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	warmUp      = 16 // runs without a branch, since at first every state is new
	branchEvery = 4  // runs, after these
)

// guide is what a search has learnt from its runs so far.
type guide struct {
	System
	coverage
	runs     int
	frontier [][]leg // routes to new abstract states; the last leg has no seed yet
}

// leg is a part of a run: from that step on, the seed decides where faults go.
// The seed of a run's first leg is also that of its world.
type leg struct{ step, seed uint64 }

func newGuide(s System) *guide { return &guide{System: s, coverage: newCoverage()} }

// route is the next run: a fresh one, or one that repeats an earlier run up to a
// state that was new, and goes on with other faults.
func (g *guide) route(seed uint64) []leg {
	g.runs++
	last := len(g.frontier) - 1
	if last < 0 || g.runs <= warmUp || g.runs%branchEvery != 0 {
		return []leg{{0, seed}}
	}
	route := g.frontier[last]
	g.frontier = g.frontier[:last]
	route[len(route)-1].seed = seed
	return route
}

// reaction is a kind of thing that a server does: the type of the message that it
// handles (nil for a timer), the type of what it sends or outputs, and its status.
type reaction struct {
	cause, effect reflect.Type
	status        uint64
}

// target is what an aimer knows of a server.
type target struct {
	cause, effect     reflect.Type  // of its present event
	down, paused, cut time.Duration // until when
}

// aimer watches one run, and places its faults.
type aimer struct {
	observer
	guide   *guide
	route   []leg
	legs    int // how many have begun
	rand    *sim.Rand
	left    []sim.FaultKind // one for each fault that may still be placed
	targets []target
	serving sim.ID           // the server that last wrote to a client
	counts  map[reaction]int // since the last rest
	faults  []sim.Fault

	restUntil time.Duration // no fault is placed before then,
	restFor   int           // unless Reached.Answered has got to this
}

func newAimer(g *guide, route []leg, servers int, aim bool) *aimer {
	a := &aimer{guide: g, route: route, targets: make([]target, servers), counts: map[reaction]int{},
		observer: observer{coverage: &g.coverage, servers: make([]observed, servers), holder: map[string]sim.ID{}}}
	if aim {
		a.left = slices.Concat(slices.Repeat([]sim.FaultKind{sim.FaultCrash}, g.Crashes),
			slices.Repeat([]sim.FaultKind{sim.FaultPause}, g.Pauses), slices.Repeat([]sim.FaultKind{sim.FaultPartition}, g.Cuts))
	}
	return a
}

// see is the world's watcher.
func (a *aimer) see(e sim.Event) []sim.Fault {
	active := len(a.left) > 0 && e.At < a.guide.Calm && e.Node >= 0 && int(e.Node) < len(a.targets)
	for ; active && a.legs < len(a.route) && a.route[a.legs].step <= e.Step; a.legs++ {
		a.rand = sim.NewRand(hashPair(a.route[a.legs].seed, 1))
		if a.legs == 0 {
			a.rest(0)
		}
	}
	switch e.Kind {
	case sim.EventStart, sim.EventCrash, sim.EventStatus, sim.EventOutput:
		if !a.count(&e) {
			return nil
		}
		if a.discover() && active {
			a.guide.frontier = append(a.guide.frontier, append(a.route[:a.legs:a.legs], leg{step: e.Step + 1}))
		}
	}
	if !active {
		return nil
	}
	if e.Kind == sim.EventSend && int(e.Peer) >= len(a.targets) {
		a.serving = e.Node
	}
	switch t, kind := &a.targets[e.Node], reflect.TypeOf(e.Value); e.Kind {
	case sim.EventStart, sim.EventTimer, sim.EventDeliver:
		t.cause, t.effect = kind, nil
	case sim.EventSend, sim.EventOutput, sim.EventStatus:
		if e.Step > uint64(len(a.targets)) && (kind == nil || kind != t.effect) { // the first boots do not count, and a broadcast once
			t.effect = kind
			return a.react(&e, reaction{t.cause, kind, a.servers[e.Node].hash})
		}
	}
	return nil
}

// react may place a fault. That gets less likely with each reaction of the same
// kind, so heartbeats draw few faults and elections many.
func (a *aimer) react(e *sim.Event, r reaction) []sim.Fault {
	if e.At < a.restUntil && a.reached.Answered < a.restFor {
		return nil
	}
	if a.counts[r]++; !a.rand.Bool(1.5 / float64(3+a.counts[r])) {
		return nil
	}
	victim := e.Node
	if p := a.rand.Float64(); p < 0.4 {
		victim = a.serving
	} else if p < 0.55 {
		victim = sim.ID(a.rand.IntN(len(a.targets)))
	}
	i := a.rand.IntN(len(a.left))
	faults := a.strike(a.left[i], victim, e.At)
	if faults != nil {
		a.left, a.faults = slices.Delete(a.left, i, i+1), append(a.faults, faults...)
		a.rest(e.At)
	}
	return faults
}

// rest mostly holds the next fault back until some operations are answered:
// a system that gets nothing done has nothing to lose.
func (a *aimer) rest(now time.Duration) {
	if a.rand.Bool(0.7) {
		a.restUntil, a.restFor = now+a.guide.Calm/8, a.reached.Answered+1+a.rand.IntN(max(a.waiting, 1))
		clear(a.counts)
	}
}

// strike is a fault that begins at once, and its end; nil if it is not allowed now.
func (a *aimer) strike(kind sim.FaultKind, id sim.ID, now time.Duration) []sim.Fault {
	length := time.Duration(a.rand.Uint64N(uint64(a.guide.Calm/3) + 1))
	if kind == sim.FaultCrash && a.rand.Bool(0.5) {
		length /= 64 // back while messages from before the crash are still under way
	}
	from, to := now+1, min(now+2+length, a.guide.Calm-1)
	switch t := &a.targets[id]; {
	case to <= from || t.down > now:
	case kind == sim.FaultCrash && a.mayCrash(now):
		if t.down = to; a.rand.Bool(0.25) { // within its next events, or at the end if it has none
			return []sim.Fault{sim.CrashAfter(from, id, 1+a.rand.IntN(4)), sim.Crash(to, id), sim.Restart(to, id)}
		}
		return []sim.Fault{sim.Crash(from, id), sim.Restart(to, id)}
	case kind == sim.FaultPause && t.paused <= now:
		t.paused = to
		return []sim.Fault{sim.Pause(from, id), sim.Resume(to, id)}
	case kind == sim.FaultPartition && t.cut <= now && len(a.targets) > 1:
		t.cut = to
		cut := a.isolate(from, id)
		return []sim.Fault{cut, {When: sim.When{At: to}, Kind: sim.FaultHeal, A: cut.A, B: cut.B}}
	}
	return nil
}

func (a *aimer) mayCrash(now time.Duration) bool {
	down := 0
	for _, t := range a.targets {
		if t.down > now {
			down++
		}
	}
	return a.guide.Most == 0 || down < a.guide.Most
}

// isolate cuts the server off with at most half of all, one way or both.
func (a *aimer) isolate(at time.Duration, id sim.ID) sim.Fault {
	size := 1 + a.rand.IntN(len(a.targets)/2)
	few, rest := sim.Group{id}, sim.Group{}
	for _, i := range a.rand.Perm(len(a.targets)) {
		if other := sim.ID(i); other != id && len(few) < size {
			few = append(few, other)
		} else if other != id {
			rest = append(rest, other)
		}
	}
	switch a.rand.IntN(6) {
	case 0:
		return sim.OneWay(at, few, rest)
	case 1:
		return sim.OneWay(at, rest, few)
	}
	return sim.Partition(at, few, rest)
}
