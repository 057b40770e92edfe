package papers

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/experiment"
)

// phi gives the detector the true distribution of the gaps; a detector that
// estimates the deviation from a window is wrong more often. A run has 10 000
// gaps.
func phi() *Row {
	row := &Row{ID: "phi", Source: Theorem, Paper: "Hayashibara et al. 2004", Place: "P(φ > Φ) = 10^−Φ"}
	for _, c := range []struct {
		threshold, chance, deadline float64
		quick, full                 int
	}{{1, .1, 1128.2, 30, 100}, {2, .01, 1232.6, 100, 200}} {
		row.run("phi", experiment.Set{"mean": 1000, "sd": 100, "threshold": c.threshold, "window": 0, "beats": 10_001}, c.quick, c.full,
			average("suspected", c.chance, proportion(10_000), "gaps with φ > %g", c.threshold),
			Figure{Name: fmt.Sprintf("silence at φ = %g (ms)", c.threshold), Published: c.deadline, Of: farthest("deadline", c.deadline), Judge: within(.05, "to a tenth of a ms")})
	}
	return row
}

// nfds checks the share of time that the detector is wrong as well as its
// accuracy, for which ±3 % would be meaningless. Mistakes are counted when they
// begin, at the S-transitions.
func nfds() *Row {
	row := &Row{ID: "nfd-s", Source: Theorem, Paper: "Chen, Toueg, Aguilera 2002", Place: "quality of service of NFD-S"}
	row.run("nfd-s", experiment.Set{"eta": 1, "loss": .01, "delay_mean": .02, "delta": .5, "beats": 30_000}, 40, 100,
		average("recurrence", 101.01, percent(3), "mistake recurrence (s)"),
		average("duration", .5301, percent(3), "mistake duration (s)"),
		average("accuracy", .994752, standardErrors, "query accuracy").sharp(.001),
		average("wrong", 1-.994752, percent(3), "share of time wrong"))
	return row
}

func swim() *Row {
	row := &Row{ID: "swim", Source: Theorem, Paper: "Das, Gupta, Motivala 2002", Place: "section 3.1, first detection"}
	for _, c := range []struct {
		nodes   int
		periods float64
	}{{10, 1.53008}, {100, 1.57732}} {
		row.run("swim", experiment.Set{"nodes": c.nodes, "probe": "random", "until": "probe"}, 5000, 40_000,
			average("first_probe", c.periods, distance(.02), "periods to the first probe, %d members", c.nodes))
	}
	return row
}
