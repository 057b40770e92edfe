package papers

import "github.com/faultline-go/faultline/pkg/experiment"

// operations is how many operations, or messages, one run makes.
const operations = 100

// retransmit's full size exceeds the 1e5 operations needed to check the sends,
// because duplicates are rarer: at 1e5 their standard error alone is 1 %.
func retransmit() *Row {
	row := &Row{ID: "retransmit", Source: Arithmetic, Paper: "Resend until acknowledged", Place: "sends 1/(1−p)², duplicates p/(1−p)"}
	for _, c := range []struct{ p, sends, duplicates float64 }{{.1, 1.2346, .1 / .9}, {.3, 2.0408, .3 / .7}} {
		row.run("retransmit", experiment.Set{"loss": c.p, "ack_loss": c.p, "operations": operations}, 1000, 20_000,
			average("sends", c.sends, percent(1), "sends per operation, p = %g", c.p),
			average("duplicates", c.duplicates, percent(1), "duplicates per operation, p = %g", c.p))
	}
	return row
}

// exactlyOnce tries losses and crashes at random, then every loss pattern of
// the first messages together with a crash after each of the first effects.
func exactlyOnce() *Row {
	row := &Row{ID: "exactly-once", Source: Arithmetic, Paper: "At least once, and deduplication", Place: "1 effect per operation; 1/(1−p) without a table"}
	row.sweep("retransmit", experiment.Set{"table": "disk", "crashes": 20, "operations": operations},
		[]experiment.Axis{{Param: "loss", Values: []any{0, .1, .3, .6}}}, 50, 1000,
		exact("effects", 1, "effects, table on disk, losses and crashes"),
		never("not_once", "operations not once, table on disk, losses and crashes"))
	row.sweep("retransmit", experiment.Set{"table": "disk", "operations": 3},
		[]experiment.Axis{{Param: "pattern", Values: upTo(1<<6 - 1)}, {Param: "crash_after", Values: upTo(16)}}, 2, 20,
		never("not_once", "operations not once, every loss pattern × crash"))
	for _, p := range []float64{.1, .3} {
		row.run("retransmit", experiment.Set{"table": "none", "loss": p, "ack_loss": p, "operations": operations}, 200, 1000,
			average("effects", 1/(1-p), standardErrors, "effects per operation, no table, p = %g", p).sharp(.025))
	}
	return row
}

func redundancy() *Row {
	row := &Row{ID: "redundancy", Source: Arithmetic, Paper: "k copies", Place: "delivered 1−pᵏ"}
	for i, delivered := range []float64{.7, .91, .973} {
		row.run("redundancy", experiment.Set{"loss": .3, "copies": i + 1, "messages": operations}, 500, 10_000,
			average("delivered", delivered, proportion(operations), "delivered, %d of them, p = 0.3", i+1).sharp(.02))
	}
	return row
}

// upTo lists 0 … n.
func upTo(n int) []any {
	values := make([]any, n+1)
	for i := range values {
		values[i] = i
	}
	return values
}
