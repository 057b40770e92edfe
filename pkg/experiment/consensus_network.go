package experiment

import (
	"time"

	"github.com/faultline-go/faultline/pkg/internal/library/protocols"
	"github.com/faultline-go/faultline/pkg/sim"
)

// network holds the delays between the servers of consensus-latency.
type network struct {
	delay   sim.Law // added to the delay between their regions
	regions regions
}

func regionsOf(t *Trial) regions { return Must(parseRegions(t.Choice("regions"))) }

func networkOf(t *Trial) network { return network{delayOf(t), regionsOf(t)} }

// meanDelay estimates the mean delay of a message to two significant digits.
func (n network) meanDelay() time.Duration {
	samples := time.Duration(1 << 14)
	if n.delay.Kind == sim.Constant(0).Kind {
		samples = 1
	}
	var mean time.Duration
	random, unit := sim.NewRand(1), time.Duration(1)
	for i := range samples {
		mean += (random.Duration(n.delay) - mean) / (i + 1)
	}
	mean = min(mean, 100*time.Hour) + n.regions.mean() // a heavy tail must not overflow a timeout
	for mean/unit >= 100 {
		unit *= 10
	}
	return mean.Round(unit)
}

// connect sets the links of a Config. Clients are in the region of server 0, and their
// messages take clientDelay on top of the table's delay.
func (n network) connect(c *sim.Config, loss float64, clientDelay time.Duration) {
	toClient := func(from, to int) sim.Link {
		return sim.Link{Latency: sim.Constant(clientDelay + n.regions.between(from, to))}
	}
	add := func(from, to sim.ID, link sim.Link) {
		c.Links = append(c.Links, sim.LinkRule{From: from, To: to, Link: link})
	}
	if len(n.regions) == 0 {
		c.Link = sim.Link{Latency: n.delay, Loss: loss}
		for id := c.Nodes; id < c.Nodes+c.Clients; id++ {
			add(sim.ID(id), sim.Any, toClient(0, 0))
			add(sim.Any, sim.ID(id), toClient(0, 0))
		}
		return
	}
	for id := range c.Nodes { // the rules below leave only the clients to these
		add(sim.Any, sim.ID(id), toClient(0, id))
		add(sim.ID(id), sim.Any, toClient(id, 0))
	}
	for from := range c.Nodes {
		for to := range c.Nodes {
			if from != to {
				add(sim.ID(from), sim.ID(to), sim.Link{Latency: n.delay.Plus(n.regions.between(from, to)), Loss: loss})
			}
		}
	}
}

// nearest returns the shortest of the table's delays from the clients to a server.
func (n network) nearest(servers int) time.Duration {
	shortest := n.regions.between(0, 0)
	for id := range servers {
		shortest = min(shortest, n.regions.between(0, id))
	}
	return shortest
}

// pace holds the times from which the timeouts of a run are derived.
type pace struct {
	step  time.Duration // the mean message delay, or a client's delay or the processing time if that is longer
	block time.Duration // zero unless the servers mine
	epoch time.Duration // zero unless they run Casper
}

func paceOf(t *Trial) pace {
	p := pace{step: max(networkOf(t).meanDelay(), t.Time("client_delay"), t.Time("service"))}
	switch protocols.Find(t.Choice("algorithm")).Family {
	case protocols.ProofOfWork:
		p.block = t.Time("interval")
	case protocols.ProofOfStake:
		p.epoch = 4 * t.Time("timeout") / 3
	}
	return p
}

func (p pace) timeout() time.Duration { return min(30*p.step, time.Hour) }

func (p pace) retry() time.Duration {
	if p.block > 0 {
		return min(max(6*p.block, p.step, time.Millisecond), time.Hour)
	}
	return min(max(20*p.step, p.epoch/2), time.Hour)
}

func (p pace) limit(timeout time.Duration) time.Duration {
	return min(max(3000*p.step, 100*timeout, 100*p.block, 75*p.epoch), 1_000_000*time.Second)
}
