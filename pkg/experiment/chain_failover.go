package experiment

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/replica/view"
	"github.com/faultline-go/faultline/pkg/sim"
)

var chainFailover = &Experiment{
	Name:  "chain-failover",
	About: "A server in a chain fails, or a primary or a backup does: how many message delays do an update and a query wait after the master's decision (van Renesse and Schneider 2004, section 4)?",
	Runs:  1,
	Params: []Param{
		{Name: "fails", Kind: Choice, Choices: []string{"head", "middle", "tail", "primary", "backup"}, About: "Which server fails; this also selects the protocol."},
		{Name: "length", Kind: Integer, Default: 3, Min: 2, Max: 50, About: "How many servers there are."},
		{Name: "link", Unit: "ms", Default: 1, Min: 0.001, Max: 10, About: "How long a message takes."},
	},
	Metrics: []Metric{
		{Name: "update_outage", Unit: "messages", About: "How many message delays pass from the master's decision until the waiting update continues. 0: it did not wait."},
		{Name: "query_outage", Unit: "messages", About: "The same for a query."},
		{Name: "detection", Unit: "ms", About: "The time from the failure to the master's decision; it is not included in the outages."},
	},
	Perform: performChainFailover,
}

// failing is when the server fails: late enough for all processes to be known.
const failing = time.Second

func performChainFailover(t *Trial) error {
	n, link := t.Int("length"), t.Time("link")
	c := view.Config{Replicas: n, Tell: []sim.ID{sim.ID(n + 1), sim.ID(n + 2)}}
	place, begin := 0, failing
	var faults []sim.Fault
	switch fails := t.Choice("fails"); fails {
	case "middle":
		if place = n / 2; n < 3 {
			return fmt.Errorf("a chain of %d servers has no middle: set length to 3 or more", n)
		}
	case "tail":
		place = n - 1
	case "primary", "backup":
		c.Shape = view.Star
		if fails == "primary" {
			// Its update is on its way to all backups but the last.
			begin -= link + link/2
			faults = append(faults, sim.OneWay(begin, sim.Group{0}, sim.Group{sim.ID(n - 1)}))
		} else {
			place = n - 1
		}
	}
	w := Must(t.World(sim.Config{
		Nodes: n + 1, Clients: 2, Link: sim.Link{Latency: sim.Constant(link)},
		Faults: append(faults, sim.Crash(failing, sim.ID(place))),
	}, func(id sim.ID) sim.Node {
		switch {
		case id == c.Master():
			return view.NewMaster(c)
		case int(id) > n+1:
			return &view.Client{Views: c, Operations: 2, Begin: failing, Think: time.Second}
		case int(id) > n:
			return &view.Client{Views: c, Operations: 2, Begin: begin, Think: time.Second, Updates: 1}
		}
		return store(c, 0, 0, 0)
	}))
	if stop := w.Run(3 * time.Second); stop.Why != sim.TimeUp {
		return fmt.Errorf("the run ended at %v: %v", w.Now(), stop.Why)
	}
	measureFailover(t, w.Outputs(), place)
	return nil
}

// measureFailover measures how long the first operations waited. Once its wait
// is over, an operation finishes like an ordinary one. That remaining time is
// the latency of the second operation minus the messages before that point.
func measureFailover(t *Trial, outputs []sim.Out, place int) {
	decided := failing
	for _, out := range outputs {
		if _, ok := out.Value.(view.Changed); ok && decided == failing {
			decided = out.At
		}
	}
	t.Measure("detection", ms(decided-failing))
	link := t.Time("link")
	for _, kind := range []struct {
		metric string
		client sim.ID
	}{{"update_outage", sim.ID(t.Int("length") + 1)}, {"query_outage", sim.ID(t.Int("length") + 2)}} {
		first, second := bothOf(outputs, kind.client)
		rest := link
		if fails := t.Choice("fails"); kind.metric == "update_outage" && (fails == "head" || fails == "middle") {
			rest = second.Latency() - time.Duration(place+1)*link
		}
		t.Measure(kind.metric, max(0, float64(first.Returned-decided-rest)/float64(link)))
	}
}

// bothOf returns a client's two operations.
func bothOf(outputs []sim.Out, client sim.ID) (first, second sim.Operation) {
	for _, o := range sim.Operations(outputs) {
		switch {
		case o.Client == client && o.Pending:
			must(fmt.Errorf("operation %d of client %d was not answered", o.Op, client))
		case o.Client == client && o.Op == 1:
			first = o
		case o.Client == client:
			second = o
		}
	}
	return first, second
}
