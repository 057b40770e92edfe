package trial

import (
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// window is a stretch of the stormy time, as two moments in order.
func window(r *sim.Rand, longest time.Duration) (from, to time.Duration) {
	from = time.Duration(r.Uint64N(uint64(Calm - 100*time.Millisecond)))
	to = from + time.Millisecond + time.Duration(r.Uint64N(uint64(longest)))
	return from, min(to, Calm-time.Millisecond)
}

// timing draws the start and the end of an outage whose kind usually lasts up to longest.
type timing func(r *sim.Rand, longest time.Duration) (from, to time.Duration)

// longWindow is the timing in which an outage may fill the stormy time. It draws the length
// first, because the calm would cut most long outages short.
func longWindow(r *sim.Rand, _ time.Duration) (from, to time.Duration) {
	length := r.Duration(sim.Uniform(time.Millisecond, Calm-time.Millisecond))
	from = time.Duration(r.Uint64N(uint64(Calm - length)))
	return from, from + length
}

// span is a time in which a server is out.
type span struct {
	server   sim.ID
	from, to time.Duration
}

// free says whether the server can be out then, with at most most others.
func free(taken []span, s span, most int) bool {
	others := map[sim.ID]bool{}
	for _, t := range taken {
		if t.from <= s.to && s.from <= t.to {
			if t.server == s.server {
				return false
			}
			others[t.server] = true
		}
	}
	return len(others) < most
}

// crashes are at a moment, or in the middle of an event.
func (w Weather) crashes(c *sim.Config, r *sim.Rand, draw timing) {
	most := w.Most
	if most == 0 {
		most = c.Nodes
	}
	var taken []span
	for range r.IntN(w.Crashes + 1) {
		from, to := draw(r, 1500*time.Millisecond)
		out := span{sim.ID(r.IntN(c.Nodes)), from, to}
		inEvent, effects := r.IntN(2) == 0, 1+r.IntN(4)
		if !free(taken, out, most) {
			continue
		}
		taken = append(taken, out)
		if inEvent {
			c.Faults = append(c.Faults, sim.CrashAfter(from, out.server, effects))
			from = to // for one that has had no event to crash in
		}
		c.Faults = append(c.Faults, sim.Crash(from, out.server), sim.Restart(to, out.server))
	}
}

func (w Weather) pauses(c *sim.Config, r *sim.Rand, draw timing) {
	var taken []span
	for range r.IntN(w.Pauses + 1) {
		from, to := draw(r, 800*time.Millisecond)
		out := span{sim.ID(r.IntN(c.Nodes)), from, to}
		if !free(taken, out, c.Nodes) {
			continue
		}
		taken = append(taken, out)
		c.Faults = append(c.Faults, sim.Pause(from, out.server), sim.Resume(to, out.server))
	}
}

// cuts divide the servers at random, one way or both, for a while.
func (w Weather) cuts(c *sim.Config, r *sim.Rand, draw timing) {
	for range r.IntN(w.Cuts + 1) {
		from, to := draw(r, 1500*time.Millisecond)
		var a, b sim.Group
		for id := range c.Nodes {
			if r.IntN(2) == 0 {
				a = append(a, sim.ID(id))
			} else {
				b = append(b, sim.ID(id))
			}
		}
		if oneWay := r.IntN(2) == 0; len(a) > 0 && len(b) > 0 {
			cut := sim.Partition(from, a, b)
			if oneWay {
				cut = sim.OneWay(from, a, b)
			}
			c.Faults = append(c.Faults, cut, sim.Heal(to))
		}
	}
}
