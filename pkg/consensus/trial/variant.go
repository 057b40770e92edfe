package trial

import (
	"time"

	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/sim"
)

// variant is the faults, the network, the clients and the length of a run in a Search.
type variant struct {
	explore.Tactic
	network
	pace
	length
}

// usersVariant returns a run with the clients and the length of a storm, in which a tactic
// injects the crashes, pauses and cuts.
func usersVariant(t explore.Tactic) variant {
	return variant{Tactic: t, network: network{latency: fastest, loss: 0.5, duplicate: 0.5}, length: storm.length}
}

// network replaces the links that a storm draws, and leaves out its crashes, pauses,
// cuts and the time that a sync takes. The zero network is the storm.
type network struct {
	latency         time.Duration // the mean
	loss, duplicate float64       // shares of the Weather's chances
	holdBack        time.Duration // the most that a reordered message is late; zero: as in a storm
	punctual        bool          // no message is held back
}

// config is the world of a seed.
func (n network) config(s *Service, seed uint64) sim.Config {
	w, aimed := s.Weather, n != network{}
	if aimed {
		w.Crashes, w.Pauses, w.Cuts = 0, 0, 0
	}
	outages := window
	if s.longOutages {
		outages = longWindow
	}
	c := w.config(seed, s.nodes(), s.Clients, outages)
	s.scale.stretchFaults(&c)
	if aimed {
		c.Link = sim.Link{Latency: latency(n.latency), Loss: n.loss * w.Loss, Duplicate: n.duplicate * w.Duplicate, Reorder: w.Reorder}
	}
	if aimed && w.SlowDisks == 0 { // a slow spell ends with the law that was drawn
		c.Disk.Sync = sim.Law{}
	}
	if n.punctual {
		c.Link.Reorder = 0
	}
	if n.holdBack > 0 && w.Reorder > 0 {
		c.Link.HoldBack = sim.Uniform(0, n.holdBack)
	}
	if s.Adjust != nil {
		s.Adjust(&c, seed)
	}
	return c
}
