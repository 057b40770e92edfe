package trial

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Weather is a fault model: it sets limits on what may go wrong. Each run uses its seed to
// draw faults within these limits.
type Weather struct {
	// Loss, Duplicate and Reorder are upper limits for the corresponding probabilities of a
	// link.
	Loss, Duplicate, Reorder float64
	// Crashes, Pauses and Cuts are the largest numbers of these faults in a run. A cut is a
	// one-way or two-way partition. All of them end before Calm.
	Crashes, Pauses, Cuts int
	// Torn is the upper limit for the probability that a crash tears a write.
	Torn float64
	// Drift is the largest drift of a clock.
	Drift sim.Rate
	// Most limits how many servers are down at the same time. Zero means no limit.
	Most int
	// Steps, SlowNodes, SlowDisks and Flaps are the largest numbers of these faults in a run.
	// In a step, a clock jumps by up to a second in either direction, and gets a new rate
	// within Drift. Slow nodes, slow disks and flapping links between two servers all recover
	// before Calm. If SlowNodes is not 0, sim.Config.AnyOrder is set.
	Steps, SlowNodes, SlowDisks, Flaps int
	// Lie is the upper limit for the probability that a Sync makes nothing durable. No
	// protocol that needs stable storage survives this fault.
	Lie float64
}

// strikes returns how many faults a tactic may inject.
func (w Weather) strikes() int { return w.Crashes + w.Pauses + w.Cuts }

// Storm includes every fault that an asynchronous protocol with stable storage must
// survive: loss, duplication, reordering, one-way partitions, pauses, clock drift, and
// crashes with torn writes. All servers may be down at the same time.
var Storm = Weather{
	Loss: 0.2, Duplicate: 0.1, Reorder: 0.2, Crashes: 5, Pauses: 3, Cuts: 3, Torn: 1, Drift: 500 * sim.PPM,
}

// Hurricane is a Storm with clock jumps, temporarily slow processes and disks, and
// flapping links. A protocol that does not rely on its clocks must survive these too.
var Hurricane = func() Weather {
	w := Storm
	w.Steps, w.SlowNodes, w.SlowDisks, w.Flaps = 3, 3, 3, 3
	return w
}()

// Fair has no faults: the network only delays messages.
var Fair = Weather{Most: 1}

// Calm is the virtual time by which all faults have ended. From then on, every process is
// up and links only delay messages.
const Calm = 4 * time.Second

// fastest and slowest bound the mean that a run gives to latency.
const fastest, slowest = 2 * time.Millisecond, 13 * time.Millisecond

func latency(mean time.Duration) sim.Law { return sim.Exponential(mean).Plus(time.Millisecond) }

// Config returns a world configuration, for any protocol, with faults drawn from this
// Weather and the seed. It panics if there are no servers, or if one of the Weather's
// counts is negative.
func (w Weather) Config(seed uint64, servers, clients int) sim.Config {
	return w.config(seed, servers, clients, window)
}

func (w Weather) config(seed uint64, servers, clients int, outages timing) sim.Config {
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
	w.crashes(&c, r, outages)
	w.pauses(&c, r, outages)
	w.cuts(&c, r, outages)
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
	c := storm.config(&s, seed)
	c.Workload = s.label(c.Workload, seed)
	return c, Calm
}
