package papers

import (
	"strings"

	"github.com/faultline-go/faultline/pkg/experiment"
)

// chainReplication checks the outages that the paper prints. The paper shows
// latency and throughput only as curves, so we work these out from its
// processing times: the throughput is one divided by the busiest server's work
// per operation.
func chainReplication() *Row {
	row := &Row{ID: "chain", Source: Arithmetic, Paper: "van Renesse and Schneider 2004", Place: "sections 4 and 5: latency, throughput, outage at failover"}
	row.run("chain", experiment.Set{"updates": 1, "clients": 1, "seconds": 10}, 2, 2, exact("update_latency", 94, "update (ms), three servers"))
	row.run("chain", experiment.Set{"updates": 0, "clients": 1, "seconds": 10}, 2, 2, exact("query_latency", 7, "query (ms), three servers"))
	for _, c := range []struct {
		protocol   string
		throughput float64
	}{{"chain", 173.9}, {"primary-backup", 137.9}} {
		row.run("chain", experiment.Set{"protocol": c.protocol, "updates": .05, "clients": 25}, 20, 400,
			average("throughput", c.throughput, percent(1), "throughput (1/s), 5 %% updates, %s", c.protocol))
	}
	early := "our new tail answers waiting updates at once, before the clients learn that it is the tail"
	for _, c := range []struct {
		fails, metric string
		messages      float64
		differs       string
	}{{"head", "update_outage", 2, ""}, {"middle", "update_outage", 4, ""}, {"tail", "update_outage", 2, early}, {"tail", "query_outage", 2, ""}, {"primary", "update_outage", 5, ""}, {"primary", "query_outage", 5, ""}, {"backup", "update_outage", 1, ""}} {
		row.run("chain-failover", experiment.Set{"fails": c.fails}, 1, 1,
			exact(c.metric, c.messages, "%s outage after the failure of %s (messages)", strings.TrimSuffix(c.metric, "_outage"), c.fails).from(Theorem).differing(c.differs))
	}
	return row
}
