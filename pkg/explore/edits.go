package explore

import (
	"cmp"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// The changes that Story tries on a schedule. None gives a server a kind of fault
// that the schedule did not have, or a message a delay that its link cannot draw.

// detach is a Config whose lists can be changed.
func detach(c sim.Config) sim.Config {
	c.Faults, c.Requests, c.Decisions = slices.Clone(c.Faults), slices.Clone(c.Requests), slices.Clone(c.Decisions)
	return c
}

// retime moves all faults and requests.
func retime(c *sim.Config, to func(time.Duration) time.Duration) {
	for i := range c.Faults {
		c.Faults[i].When = sim.When{At: to(c.Faults[i].At)}
	}
	for i := range c.Requests {
		c.Requests[i].When = sim.When{At: to(c.Requests[i].At)}
	}
}

// byTime drops the numbers of steps, which any change would make wrong.
func byTime(c sim.Config) sim.Config {
	c = detach(c)
	retime(&c, func(at time.Duration) time.Duration { return at })
	return c
}

// withoutClient leaves the last client out. Any other crashes before it starts,
// so that those after it keep their IDs.
func withoutClient(c sim.Config, id sim.ID) sim.Config {
	c.Faults = slices.DeleteFunc(c.Faults, func(f sim.Fault) bool { return f.Node == id })
	c.Decisions = slices.DeleteFunc(c.Decisions, func(d sim.Decision) bool { return d.Message.From == id || d.Message.To == id })
	if int(id) < c.Nodes+c.Clients-1 {
		c.Faults = append(c.Faults, sim.Crash(0, id))
		return c
	}
	c.Clients, c.Names = c.Clients-1, c.Names[:min(len(c.Names), int(id))]
	gone := func(other sim.ID) bool { return other == id }
	for i, f := range c.Faults {
		c.Faults[i].A, c.Faults[i].B = slices.DeleteFunc(slices.Clone(f.A), gone), slices.DeleteFunc(slices.Clone(f.B), gone)
	}
	return c
}

// span is a random length of time, of any magnitude up to that of the run.
func (t *teller) span() time.Duration {
	return time.Duration(t.rand.Uint64N(uint64(t.best.Budget.Time>>t.rand.IntN(5)) + 1))
}

// moment is a random time of the run.
func (t *teller) moment() time.Duration {
	return time.Duration(t.rand.Uint64N(uint64(t.best.Budget.Time)))
}

// shake makes a coarse change: to the link, to the seed, or to all faults.
func (t *teller) shake(c *sim.Config) {
	switch t.rand.IntN(5) {
	case 0:
		if c.Link = t.given.Link; t.rand.Bool(0.5) {
			c.Link.Latency = sim.Constant(t.rand.Duration(c.Link.Latency))
		}
		if t.rand.Bool(0.5) {
			c.Link.Loss, c.Link.Duplicate = 0, 0
		}
	case 1:
		c.Seed = 1 + t.rand.Uint64N(1e6)
		c.Faults = nil
		c.Clients, c.Names = t.given.Clients, t.given.Names
		for keep := 1 + t.rand.IntN(3); c.Clients > keep; {
			*c = withoutClient(*c, sim.ID(c.Nodes+c.Clients-1))
		}
		for range t.rand.IntN(4) {
			t.borrow(c)
		}
	case 2:
		c.Seed = 1 + t.rand.Uint64N(1e6)
		t.reschedule(c)
	default:
		t.reschedule(c)
	}
}

// borrow adds one of the given run's crashes, pauses or cuts at another time.
func (t *teller) borrow(c *sim.Config) {
	if len(t.spells) == 0 {
		return
	}
	from := t.span()
	for i, f := range t.spells[t.rand.IntN(len(t.spells))] {
		f.When = sim.When{At: from + time.Duration(i)*2*t.span()}
		c.Faults = append(c.Faults, f)
	}
}

// spellsOf lists each crash, pause and cut with the fault that ends it, if any.
func spellsOf(faults []sim.Fault) (spells [][]sim.Fault) {
	ends := map[sim.FaultKind]sim.FaultKind{sim.FaultCrash: sim.FaultRestart, sim.FaultPause: sim.FaultResume,
		sim.FaultPartition: sim.FaultHeal, sim.FaultOneWay: sim.FaultHeal}
	for i, f := range faults {
		if end, begins := ends[f.Kind]; begins {
			spell := []sim.Fault{f}
			if k := slices.IndexFunc(faults[i:], func(g sim.Fault) bool { return g.Kind == end && g.Node == f.Node }); k >= 0 {
				spell = append(spell, faults[i+k])
			}
			spells = append(spells, spell)
		}
	}
	return spells
}

// mostDown is how many servers the faults keep down at once.
func mostDown(c sim.Config) (most int) {
	faults := slices.DeleteFunc(slices.Clone(c.Faults), func(f sim.Fault) bool {
		return f.Kind != sim.FaultCrash && f.Kind != sim.FaultRestart || int(f.Node) >= c.Nodes
	})
	slices.SortStableFunc(faults, func(a, b sim.Fault) int { return cmp.Compare(a.At, b.At) })
	down := map[sim.ID]bool{}
	for _, f := range faults {
		if down[f.Node] = true; f.Kind == sim.FaultRestart {
			delete(down, f.Node)
		}
		most = max(most, len(down))
	}
	return most
}

// reschedule skips a stretch of time, adds, moves or drops a fault, or hurries or
// drops a client.
func (t *teller) reschedule(c *sim.Config) {
	i := t.rand.IntN(max(len(c.Faults), 1))
	switch pick := t.rand.IntN(12); {
	case pick > 9:
		t.borrow(c)
	case pick > 7 && c.Clients > 0: // a sim.Client may think, or wait, for any time
		c.Faults = append(c.Faults, sim.Fire(t.moment(), sim.ID(c.Nodes+t.rand.IntN(c.Clients)), []string{"think", "retry"}[pick%2]))
	case pick == 0 && c.Clients > 0:
		*c = withoutClient(*c, sim.ID(c.Nodes+t.rand.IntN(c.Clients)))
	case pick < 4 || len(c.Faults) == 0:
		from, length := t.moment()*time.Duration(min(t.rand.IntN(3), 1)), t.span()
		retime(c, func(at time.Duration) time.Duration { return at - min(max(at-from, 0), length)/16*15 })
	case pick == 4 || int(c.Faults[i].Node) >= c.Nodes && c.Faults[i].Kind == sim.FaultCrash:
		c.Faults = slices.Delete(c.Faults, i, i+1)
	case pick == 5:
		c.Faults[i].When = sim.When{At: t.moment()}
	default:
		c.Faults[i].When = sim.When{At: max(c.Faults[i].At+t.span()/2-t.span(), 0)}
	}
}

// nudge makes a fine change: to a fault, or to the fate of one message.
func (t *teller) nudge(c *sim.Config) {
	if t.sent == nil {
		t.sent = t.messages()
	}
	pick := t.rand.IntN(8)
	if pick < 3 || len(t.sent) == 0 || len(c.Links) > 0 {
		t.reschedule(c)
		return
	}
	d := sim.Decision{Message: t.sent[t.rand.IntN(len(t.sent))]}
	if pick == 3 && len(c.Decisions) > 0 {
		d = c.Decisions[t.rand.IntN(len(c.Decisions))]
	} else if pick < 6 || t.given.Link.Loss == 0 {
		d.Delays = []time.Duration{t.rand.Duration(t.given.Link.Latency)}
	}
	c.Decisions = slices.DeleteFunc(c.Decisions, func(old sim.Decision) bool { return old.Message == d.Message })
	if pick != 3 {
		c.Decisions = append(c.Decisions, d)
	}
}

// messages lists what the best run sends over the network.
func (t *teller) messages() (sent []sim.MessageName) {
	t.run(t.best, func(w *sim.World) sim.Stop {
		w.Watch(func(e sim.Event) []sim.Fault {
			if e.Kind == sim.EventSend && e.Node != sim.Outside && e.Node != e.Peer {
				sent = append(sent, e.Message)
			}
			return nil
		})
		return w.Run(t.best.Budget.Time)
	})
	return sent
}
