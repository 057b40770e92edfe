package explore

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/sim"
)

// In a run with times, every timeout that a failure needs brings along all the heartbeats
// and retries of that time, and moving a fault usually makes it miss its window. So the
// last phase of Story drops the times, and leaves out single events (delta debugging;
// for distributed systems, Scott et al. 2016).

// distiller holds the shortest script so far.
type distiller struct {
	*teller
	who     sim.Config
	machine *machine
	keep    bool

	script   []action
	schedule sim.Config
	events   int
}

// asynchronous says whether the links of a run may lose or reorder any message.
func asynchronous(c sim.Config) bool {
	model := c.Timing.Model
	return c.Link.Loss+c.Link.Reorder > 0 && !c.Link.FIFO && len(c.Links) == 0 && c.Graph.Kind == sim.Complete && !c.Forgeable &&
		(model == sim.Unpromised || model == sim.Asynchronous)
}

// distill replaces the story by one in which the schedule decides every event, if that is
// at most half as long and no node reads a clock.
func (t *teller) distill() {
	if !asynchronous(t.given) {
		return
	}
	timed, best := t.cost-burden(t.best), &distiller{events: unbounded}
	for _, c := range []sim.Config{t.best, t.first} {
		names := make([]string, c.Nodes+c.Clients)
		d := &distiller{teller: t, who: c, events: unbounded, machine: newMachine(problem{config: c, newNode: t.newNode, names: names}, detail{})}
		script := scriptOf(c, t.newNode)
		if len(script) > 5000 {
			continue
		}
		if !d.try(script) {
			if d.keep = true; !d.try(script) {
				continue
			}
		}
		if d.shorten(); d.events < best.events {
			best = d
		}
	}
	if 2*best.events <= timed && t.try(best.schedule, unbounded) {
		t.prune()
	}
}

// try takes what can be played of a script, if it fails and is no longer than the best.
func (d *distiller) try(script []action) bool {
	s := play(d.who, d.machine, script, d.keep)
	if d.spent += len(script) + 20*s.signing; s.timed || s.events > d.events {
		return false
	}
	if _, failed := d.run(s.schedule, func(w *sim.World) sim.Stop { return w.Run(s.schedule.Budget.Time) }); !failed {
		return false
	}
	d.script, d.schedule, d.events = s.played, s.schedule, s.events
	return true
}

// without tries the script without the chosen actions. A timer that expires stays as long
// as its process has a later event.
func (d *distiller) without(chosen func(i int, a action) bool) bool {
	var script []action
	later := map[sim.ID]bool{}
	for i, a := range slices.Backward(d.script) {
		if !chosen(i, a) || a.expires && later[a.id] {
			script, later[a.id] = append(script, a), a.kind != crash && a.kind != start
		}
	}
	slices.Reverse(script)
	return len(script) < len(d.script) && d.try(script)
}

// shorten leaves out pieces of the script until none can go. To get out of a local minimum,
// it then leaves out a few events at random, and moves others to earlier places.
func (d *distiller) shorten() {
	const effort = 400_000
	limit := d.spent + 3*effort
	pieces := func() {
		for before := unbounded; len(d.script) < before; {
			before = len(d.script)
			for id := range sim.ID(d.who.Nodes + d.who.Clients) {
				d.without(func(_ int, a action) bool { return a.id == id && (!a.initial || int(id) >= d.who.Nodes) })
			}
			for size := len(d.script) / 2; size > 0; size /= 2 {
				for to := len(d.script); to > 0 && d.spent < limit; to -= size {
					d.without(func(i int, a action) bool { return i >= to-size && i < to && !a.initial })
				}
			}
		}
	}
	pieces()
	patience := 100
	if d.who.Clients == 0 { // without their retries, random changes seldom help, so a short trial comes first
		patience = 10
	}
	for start := d.spent; d.spent-start < min(effort, patience*d.events*d.events) && d.spent < limit; {
		if before := d.events; d.mutate() && d.events < before {
			pieces()
			start, patience = d.spent, 100
		}
	}
}

// mutate tries one random change.
func (d *distiller) mutate() bool {
	r, n := d.rand, len(d.script)
	d.spent += 10
	from, to := r.IntN(n), r.IntN(n)
	if a := d.script[from]; r.Bool(0.4) && a.kind == arrival && !d.script[to].initial { // a message may take any time
		return d.try(slices.Insert(slices.Delete(slices.Clone(d.script), from, from+1), min(to, n-1), a))
	}
	to, share := from+1+r.IntN(n-from), 0.2+0.8*r.Float64()
	return d.without(func(i int, a action) bool { return i >= from && i < to && !a.initial && r.Bool(share) })
}
