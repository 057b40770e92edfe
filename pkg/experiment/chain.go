package experiment

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/replica/chain"
	"github.com/faultline-go/faultline/pkg/replica/primarybackup"
	"github.com/faultline-go/faultline/pkg/replica/view"
	"github.com/faultline-go/faultline/pkg/sim"
)

var chainReplication = &Experiment{
	Name:  "chain",
	About: "Clients in a closed loop update and query a store that is replicated by a chain, or by a primary and its backups; no server fails (van Renesse and Schneider 2004, section 5).",
	Runs:  10,
	Params: []Param{
		{Name: "protocol", Kind: Choice, Choices: []string{"chain", "primary-backup"}, About: "How the store is replicated."},
		{Name: "length", Kind: Integer, Default: 3, Min: 1, Max: 50, About: "How many servers there are: the paper's t."},
		{Name: "updates", Default: 0.05, Max: 1, About: "The share of updates among the operations."},
		{Name: "clients", Kind: Integer, Default: 25, Min: 1, Max: 1000, About: "How many clients there are; each sends its next request as soon as it has an answer."},
		{Name: "link", Unit: "ms", Default: 1, Max: hour, About: "How long a message takes."},
		{Name: "query", Unit: "ms", Default: 5, Max: hour, About: "The processing time of a query at a server."},
		{Name: "update", Unit: "ms", Default: 50, Max: hour, About: "The processing time of an update at the head or the primary."},
		{Name: "apply", Unit: "ms", Default: 20, Max: hour, About: "The time that every other server needs to apply the result of an update."},
		{Name: "seconds", Unit: "s", Default: 100, Min: 0.1, Max: 10_000, About: "How long the measurement lasts; it follows a warm-up that is a tenth as long."},
	},
	Metrics: []Metric{
		{Name: "throughput", Unit: "1/s", About: "Answers per second, over all clients."},
		{Name: "update_latency", Unit: "ms", About: "The mean time from the start of an update to its answer."},
		{Name: "query_latency", Unit: "ms", About: "The mean time from the start of a query to its answer."},
	},
	Perform: performChain,
}

func performChain(t *Trial) error {
	span := t.Time("seconds")
	c := view.Config{Replicas: t.Int("length"), Static: true}
	w := Must(t.World(sim.Config{
		Nodes: c.Replicas, Clients: t.Int("clients"), Link: sim.Link{Latency: sim.Constant(t.Time("link"))},
		Budget: sim.Budget{Events: 100_000_000},
	}, replicated(t, t.Choice("protocol"), c)))
	if stop := w.Run(span/10 + span); stop.Why != sim.TimeUp {
		return fmt.Errorf("the run ended at %v: %v", w.Now(), stop.Why)
	}
	var count, sum [2]float64 // of queries and of updates
	for _, o := range sim.Operations(w.Outputs()) {
		if o.Pending || o.Returned <= span/10 {
			continue
		}
		kind := 0
		if _, update := o.Input.(consensus.Request).Command.(consensus.Put); update {
			kind = 1
		}
		count[kind]++
		sum[kind] += ms(o.Latency())
	}
	t.Measure("throughput", (count[0]+count[1])/span.Seconds())
	t.Measure("query_latency", sum[0]/count[0])
	t.Measure("update_latency", sum[1]/count[1])
	return nil
}

// replicated makes the servers and clients of a run without failures.
func replicated(t *Trial, protocol string, c view.Config) func(sim.ID) sim.Node {
	if protocol == "primary-backup" {
		c.Shape = view.Star
	}
	update, apply, query := t.Time("update"), t.Time("apply"), t.Time("query")
	return func(id sim.ID) sim.Node {
		if int(id) >= c.Replicas {
			return &view.Client{Views: c, Updates: t.Number("updates"), Begin: time.Duration(t.Seed % 1000)}
		}
		return store(c, update, apply, query)
	}
}

// store makes a key-value server for the view's shape (chain or star), with the
// given processing times.
func store(c view.Config, update, apply, query time.Duration) sim.Node {
	return consensus.NewServer(&consensus.Store{}, true, func(app consensus.ReadApplication) consensus.Log {
		if c.Shape == view.Star {
			return primarybackup.New(primarybackup.Config{Views: c, Update: update, Apply: apply, Query: query}, app)
		}
		return chain.New(chain.Config{Views: c, Update: update, Apply: apply, Query: query}, app)
	})
}
