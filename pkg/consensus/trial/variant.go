package trial

import (
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// variant is the network, the load and the length of a run in a Search. All but
// the storm leave out the Weather's crashes, pauses and cuts.
type variant struct {
	latency         time.Duration // the mean
	loss, duplicate float64       // shares of the Weather's chances
	hurried         bool          // clients hardly think, and retry soon
	horizon         time.Duration // see monitor; zero: the run lasts until it is calm
}

// storm is the run of Run.
var storm variant

// aimed are the variants in which explore.Search places faults. A good network
// gets much done between two faults; a bad one has mistakes of its own to show.
var aimed = []variant{
	{slowest, 0.2, 1, true, Calm / 4},
	{fastest, 0, 0, true, Calm / 4},
	{fastest, 0, 1, true, Calm / 2},
	{fastest, 0.3, 0, true, Calm / 4},
	{slowest, 1, 1, false, Calm / 2},
	{fastest, 0, 0, true, Calm / 2},
	{slowest, 1, 1, true, Calm / 2},
}

// unaimed are the variants that find what aiming misses. Faults that Adjust adds
// get runs to themselves, since further faults spoil what they were made for.
func (s Service) unaimed(seed uint64) []variant {
	fast, bare := variant{latency: fastest}, s
	bare.Adjust = nil
	if len(fast.config(s, seed, own).Faults) > len(fast.config(bare, seed, own).Faults) {
		return []variant{fast, {latency: slowest}, storm}
	}
	return []variant{storm}
}

func (v variant) monitor() monitor {
	if v.horizon == 0 {
		return monitor{least: Calm, horizon: Calm + grace + settling}
	}
	return monitor{horizon: v.horizon}
}

func (v variant) config(s Service, seed uint64, workload string) sim.Config {
	w := s.Weather
	if v != storm {
		w.Crashes, w.Pauses, w.Cuts = 0, 0, 0
	}
	c := w.Config(seed, s.nodes(), s.Clients)
	if v != storm {
		c.Link = sim.Link{Latency: latency(v.latency), Loss: v.loss * w.Loss, Duplicate: v.duplicate * w.Duplicate, Reorder: w.Reorder}
	}
	if s.Adjust != nil {
		s.Adjust(&c, seed)
	}
	if c.Workload = workload; v.hurried {
		c.Workload += hurried
	}
	return c
}
