package experiment

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/register"
	"github.com/faultline-go/faultline/pkg/sim"
)

var majority = &Experiment{
	Name:  "majority",
	About: "Each server is randomly up or down; a client writes to an atomic register and then reads it.",
	Runs:  1000,
	Params: []Param{
		{Name: "n", Kind: Integer, Default: 3, Min: 1, Max: 100, About: "How many servers there are."},
		{Name: "p", Default: .9, Max: 1, About: "The probability that a server is up, independently of the others."},
		{Name: "byzantine", Kind: Integer, Max: 99,
			About: "How many servers may lie; here they just stay silent. A quorum then needs more than (n + byzantine)/2 servers, so that any two quorums share an honest one."},
		{Name: "trials", Kind: Integer, Default: 100, Min: 1, Max: 100_000, About: "How many trials one run makes."},
	},
	Metrics: []Metric{
		{Name: "available", share: true, About: "The share of trials in which both operations were answered."},
		{Name: "up", share: true, About: "The share of the servers that were up."},
		{Name: "quorum", Unit: "servers", About: "How many servers an operation needs."},
	},
	Perform: performMajority,
}

func performMajority(t *Trial) error {
	n, byzantine, trials := t.Int("n"), t.Int("byzantine"), t.Int("trials")
	if byzantine >= n {
		return fmt.Errorf("%d of %d servers may lie: set byzantine to less than n", byzantine, n)
	}
	quorum := (n+byzantine)/2 + 1
	answered, up := 0, 0
	for r := t.Rand(); trials > 0; trials-- {
		faults := make([]sim.Fault, 0, n)
		for id := range sim.ID(n) {
			if id < sim.ID(byzantine) || !r.Bool(t.Number("p")) {
				faults = append(faults, sim.Crash(0, id))
			}
		}
		up += n - len(faults)
		if reachesQuorum(t, faults, n, quorum) {
			answered++
		}
	}
	t.Measure("available", float64(answered)/float64(t.Int("trials")))
	t.Measure("up", float64(up)/float64(n*t.Int("trials")))
	t.Measure("quorum", float64(quorum))
	return nil
}

// reachesQuorum says whether a write and then a read are answered.
func reachesQuorum(t *Trial, faults []sim.Fault, n, quorum int) bool {
	client, coordinator := sim.ID(n), sim.ID(n+1)
	w := Must(t.World(sim.Config{Nodes: n, Clients: 2, Faults: faults, Link: sim.Link{Latency: sim.Constant(time.Millisecond)}}, func(id sim.ID) sim.Node {
		switch id {
		case client:
			return register.NewLoop(register.Plan{Server: coordinator, Writes: .5, Values: 1, Operations: 2})
		case coordinator:
			return &register.Atomic{Server: register.Server{Remote: true, Replica: register.Replica{Volatile: true}}, Enough: quorum}
		}
		return &register.Replica{Volatile: true}
	}))
	must(w.Run(time.Second).Err)
	history := register.History(w.Outputs())
	return len(history) == 2 && !history[1].Pending
}
