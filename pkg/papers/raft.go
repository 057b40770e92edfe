package papers

import (
	"fmt"
	"math"

	"github.com/faultline-go/faultline/pkg/experiment"
)

// raftFig16 checks the distribution at the published median: the
// Kolmogorov–Smirnov distance is at least the difference between our share there
// and one half. The medians and means are read off the paper's curves, except
// the median for 150–155 ms, which is printed in the text.
func raftFig16() *Row {
	row := &Row{ID: "raft-fig16", Source: Measured, Paper: "Ongaro and Ousterhout 2014", Place: "figure 16, top, read off its curves; thesis chapter 9"}
	set := func(most float64, logs string) experiment.Set {
		return experiment.Set{"nodes": 5, "timeout_min": 150, "timeout_max": most, "log_lengths": logs, "law": "exponential", "least": 1, "mean": 2.5}
	}
	for _, c := range []struct{ most, median, mean float64 }{{175, 141.0, 163.8}, {200, 146.5, 156.0}, {300, 171.3, 180.7}} {
		timeouts := fmt.Sprintf("150–%g ms", c.most)
		row.run("raft-election", set(c.most, "distinct"), 20_000, 20_000,
			average("time", c.mean, share(7), "time without a leader, mean (ms), %s", timeouts).sharp(.07),
			belowMedian(c.median, timeouts, within(.1, "KS < 0.10")).sharp(.2))
	}
	for _, c := range []struct{ most, median float64 }{{151, 1199}, {155, 287}} {
		row.run("raft-election", set(c.most, "distinct"), 2000, 20_000,
			belowMedian(c.median, fmt.Sprintf("150–%g ms", c.most), within(.1, "KS < 0.10")).sharp(.2).
				differing("with such similar timeouts the result depends on the network delays, which are not published"))
	}
	// Section 9.1: T(1 + 1/(s+1) − 1/4) and a broadcast, for T = 150 ms, s = 4
	// servers that are left, and the 15 ms that their broadcasts took.
	row.run("raft-election", set(300, "equal"), 20_000, 20_000,
		average("time", 150*(1+1/5.-1/4.)+15, share(2.5), "mean (ms), 150–300 ms, all logs equal, no split vote").from(Theorem))
	return row
}

func raftWAN() *Row {
	row := &Row{ID: "raft-wan", Source: Measured, Paper: "Ongaro 2014 (thesis), AvailSim", Place: "section 9.5, a wide-area network"}
	for failed, c := range []struct{ median, mean float64 }{{409.5, 430.0}, {423.3, 468.6}} {
		name := fmt.Sprintf("%d failed", failed)
		row.run("raft-election", experiment.Set{"nodes": 5, "failed": failed, "start": "fresh", "log_lengths": "equal", "timeout_min": 300, "timeout_max": 600,
			"law": "uniform", "least": 30, "most": 40}, 20_000, 50_000,
			average("time", c.mean, share(1), "time to elect, mean (ms), %s", name),
			belowMedian(c.median, name, within(.02, "KS < 0.02")))
	}
	return row
}

// belowMedian is the share of elections that took no longer than the published
// median.
func belowMedian(median float64, name string, judge Judge) Figure {
	return Figure{Name: fmt.Sprintf("share within the published median of %g ms, %s", median, name), Published: .5, Of: shareWithin("time", median), Judge: judge}
}

func raftSplit() *Row {
	row := &Row{ID: "raft-split", Source: Theorem, Paper: "Ongaro 2014 (thesis)", Place: "chapter 9, probability of a split vote in the first term"}
	for _, c := range []struct {
		nodes, alive int
		latency      float64
	}{{5, 4, .1}, {5, 4, .2}, {5, 3, .2}} {
		row.run("raft-split", experiment.Set{"nodes": c.nodes, "failed": c.nodes - c.alive, "latency": c.latency}, 30_000, 300_000,
			average("split", splitVote(c.nodes, c.alive, c.latency), proportion(1),
				"split votes, %d of %d up, latency %g of the range", c.alive, c.nodes, c.latency).sharp(.1))
	}
	return row
}

// splitVote is the thesis's probability of a split vote when s of n servers are
// up: so many of them time out within one latency of the first that it cannot
// win.
func splitVote(n, s int, l float64) float64 {
	sum := 0.0
	for k := s - n/2; k <= s; k++ {
		ways, _ := math.Lgamma(float64(s + 1))
		a, _ := math.Lgamma(float64(k + 1))
		b, _ := math.Lgamma(float64(s - k + 1))
		sum += math.Exp(ways-a-b) * math.Pow(l, float64(k)) * math.Pow(1-l, float64(s-k))
	}
	return sum
}

// shareWithin is the share of runs in which a metric is at most the bound.
func shareWithin(metric string, bound float64) func(experiment.Results) Estimate {
	return func(rs experiment.Results) Estimate {
		samples, inside := rs[0].Samples(metric), 0
		for _, x := range samples {
			if x <= bound {
				inside++
			}
		}
		n := float64(len(samples))
		p := float64(inside) / n
		e := math.Sqrt(p * (1 - p) / n)
		return Estimate{p, e, [2]float64{p - 1.96*e, p + 1.96*e}, len(samples)}
	}
}
