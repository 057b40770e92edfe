package papers

import (
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/experiment"
)

// ntp checks a constant asymmetry, which no filter removes, and exponential
// delays, where the filter picks the quickest of k exchanges. The mean error is
// then a quarter of the mean of the smallest of k sums of two delays, which is ∫
// ((1+s)e^(−s))ᵏ ds times the mean delay.
func ntp() *Row {
	row := &Row{ID: "ntp", Source: Arithmetic, Paper: "RFC 5905", Place: "section 8, offset; section 10, the clock filter"}
	for _, samples := range []int{1, 8} {
		row.run("ntp", experiment.Set{"law": "constant", "least": 0, "out": 40, "back": 10, "samples": samples, "work": 7}, 10, 100,
			exact("bias", 15, "bias with ways of 40 and 10 ms, of %d samples (ms)", samples).from(Theorem))
	}
	for _, c := range []struct {
		samples int
		wrong   float64
	}{{1, 10}, {2, 6.25}, {8, 2.65314}} {
		row.run("ntp", experiment.Set{"law": "exponential", "mean": 20, "least": 5, "samples": c.samples, "rounds": 50}, 600, 5000,
			average("error", c.wrong, standardErrors, "error, exponential ways of mean 20 ms, the quickest of %d (ms)", c.samples).sharp(.03))
	}
	return row
}

// syncBound tries every combination of smallest and largest delays. It then runs
// the executions from the proof, which look the same to every node; in at least
// one of them, any algorithm does no better than the bound.
func syncBound() *Row {
	row := &Row{ID: "sync-bound", Source: Theorem, Paper: "Lundelius and Lynch 1984", Place: "best skew of n clocks: u(1 − 1/n)"}
	for _, c := range []struct {
		nodes int
		share float64
	}{{2, .5}, {3, 2. / 3}, {4, .75}} {
		set := experiment.Set{"nodes": c.nodes, "uncertainty": 60}
		corners := []experiment.Axis{{Param: "pattern", Values: upTo(1<<(c.nodes*(c.nodes-1)) - 1)}}
		row.sweep("sync-bound", set, corners, 1, 10, Figure{
			Name: fmt.Sprintf("worst skew over all corner delays, n = %d (u)", c.nodes), Published: c.share, Of: largest("share"), Judge: within(2e-8, "exact to 1 ns"),
		})
		proof := []experiment.Axis{{Param: "algorithm", Values: []any{"average", "first", "midpoint"}}, {Param: "shift", Values: upTo(c.nodes - 1)}}
		row.sweep("sync-bound", set, proof, 10, 100,
			Figure{Name: fmt.Sprintf("algorithms of 3 below the bound in the proof's executions, n = %d", c.nodes), Of: below(c.share), Judge: exactly},
			Figure{Name: fmt.Sprintf("views that differ between those executions, n = %d", c.nodes), Of: told, Judge: exactly})
	}
	return row
}

// below counts the algorithms whose skew stays below a share of u in every
// execution of some run.
func below(share float64) func(experiment.Results) Estimate {
	return func(rs experiment.Results) Estimate {
		worst := map[string][]float64{}
		for _, r := range rs {
			algorithm := r.Param("algorithm").Text
			if worst[algorithm] == nil {
				worst[algorithm] = make([]float64, r.Runs())
			}
			for i, x := range r.Samples("share") {
				worst[algorithm][i] = max(worst[algorithm][i], x)
			}
		}
		better := 0
		for _, runs := range worst {
			if slices.Min(runs) < share-2e-8 {
				better++
			}
		}
		return count(float64(better), rs)
	}
}

// told counts the runs in which some node sees something different from what it
// sees at the first point with the same seed.
func told(rs experiment.Results) Estimate {
	differ := 0
	for _, r := range rs {
		for i, view := range r.Samples("view") {
			if view != rs[0].Samples("view")[i] {
				differ++
			}
		}
	}
	return count(float64(differ), rs)
}

// trueTime expects a mean wait of a little more than twice the mean of the
// saw-tooth, since the uncertainty keeps growing during the wait.
func trueTime() *Row {
	row := &Row{ID: "truetime", Source: Theorem, Paper: "Spanner, OSDI 2012", Place: "sections 3 and 4.1.2"}
	row.run("truetime", experiment.Set{"wait": "yes"}, 400, 4000,
		average("wait", 8.005, within(.05, "±0.05 ms"), "commit wait, uncertainty 1 to 7 ms over 30 s (ms)").from(Arithmetic),
		never("violations", "later transactions with no later time, with commit wait"),
		never("misses", "intervals without the true time"))
	row.run("truetime", experiment.Set{"paxos": 20}, 20, 200,
		Figure{Name: "longest commit with a Paxos round of 20 ms, which the wait overlaps (ms)", Published: 20, Of: largest("latency"), Judge: within(2e-6, "exact to 2 ns")})
	row.run("truetime", experiment.Set{"wait": "no"}, 10, 100,
		Figure{Name: "runs without a violation, without commit wait", Of: without("violations"), Judge: exactly})
	return row
}

// without counts the runs in which a metric is 0.
func without(metric string) func(experiment.Results) Estimate {
	return runs(metric, func(x float64) bool { return x == 0 })
}
