package trial

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Weather is what may go wrong in a run. Each run draws from it, by its seed.
type Weather struct {
	// Loss, Duplicate and Reorder are the highest chances of a link.
	Loss, Duplicate, Reorder float64
	// Crashes, Pauses and Cuts are how many of each there are at most; what is
	// cut is a one-way or a two-way partition. All end before it is calm.
	Crashes, Pauses, Cuts int
	// Torn is the highest chance that a crash tears the write under way.
	Torn float64
	// Drift is the greatest rate error of a clock.
	Drift sim.Rate
	// Most is how many servers may be down at once. Zero: all of them.
	Most int
	// Steps, SlowNodes, SlowDisks and Flaps are how many of each there are at
	// most. A clock steps by up to a second either way, and runs on at another
	// rate within Drift. A slow node or disk, and a link between two servers that
	// comes and goes, are a spell that ends before it is calm. If there may be
	// slow nodes, sim.Config.AnyOrder is set.
	Steps, SlowNodes, SlowDisks, Flaps int
	// Lie is the highest chance that a disk says that it has synced and has not.
	// No protocol that needs stable storage survives that.
	Lie float64
}

// Storm is everything that an asynchronous protocol with stable storage must
// survive: loss, duplication, reordering, one-way partitions, crashes with
// torn disks (of all servers at once, if it comes to that), pauses, drift.
var Storm = Weather{
	Loss: 0.2, Duplicate: 0.1, Reorder: 0.2, Crashes: 5, Pauses: 3, Cuts: 3, Torn: 1, Drift: 500 * sim.PPM,
}

// Hurricane is a Storm in which, beside that, clocks step, processes and disks
// are slow at times, and links come and go: all that such a protocol must
// survive, if it does not trust its clocks.
var Hurricane = func() Weather {
	w := Storm
	w.Steps, w.SlowNodes, w.SlowDisks, w.Flaps = 3, 3, 3, 3
	return w
}()

// Fair is a network that only delays.
var Fair = Weather{Most: 1}

// Calm is the virtual time at which any weather is over: from then on links
// only delay, and everybody is up.
const Calm = 4 * time.Second

// fastest and slowest bound the mean that a run gives to latency.
const fastest, slowest = 2 * time.Millisecond, 13 * time.Millisecond

func latency(mean time.Duration) sim.Law { return sim.Exponential(mean).Plus(time.Millisecond) }

// Config is a world of that seed in such weather, for any protocol. It panics if
// there are no servers, or if one of the weather's counts is negative.
func (w Weather) Config(seed uint64, servers, clients int) sim.Config {
	if servers < 1 {
		panic(fmt.Sprintf("trial: the argument servers of Weather.Config is %d: use at least 1", servers))
	}
	if err := w.validateCounts(); err != nil {
		panic(err.Error())
	}
	r := sim.NewRand(seed)
	mean := fastest + time.Duration(r.IntN(int((slowest-fastest)/time.Millisecond)+1))*time.Millisecond
	c := sim.Config{
		Nodes: servers, Clients: clients, Seed: seed,
		Link: sim.Link{Latency: latency(mean), Loss: w.Loss * r.Float64(),
			Duplicate: w.Duplicate * r.Float64(), Reorder: w.Reorder * r.Float64()},
		Disk:   sim.DiskLaw{Torn: w.Torn * r.Float64(), Sync: sim.Constant(time.Duration(r.IntN(2000)) * time.Microsecond)},
		Budget: sim.Budget{Events: 400_000},
	}
	if w.Drift > 0 {
		c.Clock = sim.DriftUpTo(w.Drift)
	}
	w.crashes(&c, r)
	w.pauses(&c, r)
	w.cuts(&c, r)
	w.spells(&c, sim.NewRand(sim.NewRand(^seed).Uint64())) // a stream of its own: what is above stays the same
	var all sim.Group
	for id := range sim.ID(servers + clients) {
		all = append(all, id)
	}
	c.Faults = append(c.Faults, sim.Heal(Calm), sim.SetLink(Calm, all, all, sim.Link{Latency: c.Link.Latency}))
	return c
}

// config is the world of a seed, and when it becomes calm.
func (s Service) config(seed uint64) (sim.Config, time.Duration) {
	if s.Once != nil {
		return s.Once.Config(seed), 0
	}
	return storm.config(&s, seed), Calm
}
