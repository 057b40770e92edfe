package papers

import (
	"fmt"
	"math"

	"github.com/faultline-go/faultline/pkg/experiment"
)

// bftMessages counts the messages per decision with a correct leader, to see
// whether they grow linearly or quadratically with the number of servers.
func bftMessages() *Row {
	row := &Row{ID: "bft-messages", Source: Arithmetic, Paper: "Yin et al. 2019; Abraham 2019", Place: "a correct leader after GST: basic HotStuff 8(n−1) messages, chained 2(n−1) per node; Tendermint (n−1)(2n+1)"}
	var sizes []any
	for n := 4; n <= 100; n++ {
		sizes = append(sizes, n)
	}
	every := []experiment.Axis{{Param: "nodes", Values: sizes}}
	for _, c := range []struct {
		name, protocol string
		rounds         float64
	}{{"basic HotStuff", "basic", 8}, {"chained HotStuff", "chained", 2}} {
		law := func(n float64) float64 { return c.rounds * (n - 1) }
		row.sweep("hotstuff", experiment.Set{"protocol": c.protocol, "commands": 2}, every, 1, 2,
			Figure{Name: "messages, " + c.name + ", n = 4", Published: law(4), Of: point(0, farthest("messages", law(4))), Judge: exactly},
			Figure{Name: fmt.Sprintf("farthest from %g(n−1) for n = 4…100, %s", c.rounds, c.name), Of: strayed(law), Judge: exactly},
			Figure{Name: "slope of messages against n − 1, both as logarithms, " + c.name, Published: 1, Source: Theorem, Of: slope("messages"), Judge: within(1e-9, "exact except for rounding")})
	}
	// The proposal goes to all other servers, and every server sends two votes to
	// every other.
	row.sweep("tendermint", experiment.Set{"commands": 2}, every, 1, 2,
		Figure{Name: "messages, Tendermint, n = 4", Published: 27, Of: point(0, farthest("messages", 27)), Judge: exactly},
		Figure{Name: "farthest from (n−1)(2n+1) for n = 4…100, Tendermint", Of: strayed(func(n float64) float64 { return (n - 1) * (2*n + 1) }), Judge: exactly},
		Figure{Name: "slope of messages against n − 1 from n = 50 to 100, both as logarithms, Tendermint", Published: 2, Source: Theorem, Of: tail(50, slope("messages")), Judge: within(.03, "±.03: it tends to 2")})
	return row
}

// strayed finds the largest difference between the number of messages and a
// formula, over all runs of all points.
func strayed(law func(nodes float64) float64) func(experiment.Results) Estimate {
	return func(rs experiment.Results) Estimate {
		worst := 0.0
		for _, r := range rs {
			samples := r.Samples("messages")
			for _, x := range samples {
				worst = max(worst, math.Abs(x-law(r.Param("nodes").Number)))
			}
			if len(samples) == 0 {
				worst = math.Inf(1)
			}
		}
		return count(worst, rs)
	}
}

// tail restricts an estimate to the points with at least the given number of
// nodes.
func tail(nodes float64, of func(experiment.Results) Estimate) func(experiment.Results) Estimate {
	return func(rs experiment.Results) Estimate {
		for rs[0].Param("nodes").Number < nodes {
			rs = rs[1:]
		}
		return of(rs)
	}
}

// point is an estimate at one point of a sweep.
func point(i int, of func(experiment.Results) Estimate) func(experiment.Results) Estimate {
	return func(rs experiment.Results) Estimate { return of(rs[i : i+1]) }
}

// slope is the log-log slope of a metric against the number of other servers,
// between the first and the last point of a sweep over nodes: 1 for linear
// growth, 2 for quadratic.
func slope(metric string) func(experiment.Results) Estimate {
	return func(rs experiment.Results) Estimate {
		first, last := rs[0], rs[len(rs)-1]
		others := func(r *experiment.Result) float64 { return r.Param("nodes").Number - 1 }
		return count(math.Log(last.Mean(metric)/first.Mean(metric))/math.Log(others(last)/others(first)), rs)
	}
}
