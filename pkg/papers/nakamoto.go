package papers

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/experiment"
)

// tries is how often a double spend is tried in one run.
const tries = 100_000

// whitePaper checks the values of the paper's own formula, which is only an
// approximation: see doubleSpend.
func whitePaper() *Row {
	row := &Row{ID: "whitepaper", Source: Theorem, Paper: "Nakamoto 2008", Place: "§11, Poisson formula, q = 0.1; and the depth for a risk below 0.1 %"}
	for z, chance := range []float64{.2045873, .0509779, .0131722, .0034552, .0009137, .0002428} {
		row.run("whitepaper", experiment.Set{"q": .1, "z": z + 1, "trials": 1}, 1, 1,
			average("formula", chance, within(1e-7, "±1e-7"), "the attacker succeeds, z = %d", z+1))
	}
	for _, c := range []struct{ q, z float64 }{{.1, 5}, {.15, 8}, {.2, 11}, {.25, 15}, {.3, 24}, {.35, 41}, {.4, 89}, {.45, 340}} {
		row.run("whitepaper", experiment.Set{"q": c.q, "trials": 1}, 1, 1, exact("depth", c.z, "z for P < 0.1 %%, q = %g", c.q))
	}
	row.run("whitepaper", experiment.Set{"q": .1, "z": 2, "trials": tries}, 5, 10,
		average("simulated", .0509779, proportion(tries), "played as the paper assumes, z = 2"))
	return row
}

func doubleSpend() *Row {
	row := &Row{ID: "double-spend", Source: Theorem, Paper: "Rosenfeld 2014", Place: "§5, q = 0.1; a tie wins, nothing is mined before the payment"}
	for z, chance := range []float64{.2, .056, .01712, .005456} {
		row.run("double-spend", experiment.Set{"q": .1, "z": z + 1, "rule": "tie", "trials": tries}, 12, 30,
			average("succeeds", chance, proportion(tries), "the money is spent twice, z = %d", z+1))
	}
	return row
}

func ruin() *Row {
	row := &Row{ID: "ruin", Source: Arithmetic, Paper: "Gambler's ruin", Place: "(q/p)^z, q = 0.3"}
	for z, chance := range []float64{.428571, .183673} {
		row.run("ruin", experiment.Set{"q": .3, "z": z + 1, "trials": tries / 10}, 10, 100,
			average("catches", chance, proportion(tries/10), "catches up with %d blocks", z+1))
	}
	return row
}

// selfish checks the pool's share at points of the paper's figure, and at the
// thresholds, where selfish mining neither gains nor loses. With γ = 1 it pays
// for a pool of any size.
func selfish() *Row {
	row := &Row{ID: "selfish", Source: Theorem, Paper: "Eyal and Sirer 2014", Place: "equation 8, and the thresholds (1−γ)/(3−2γ)"}
	for _, c := range []struct{ alpha, gamma, share float64 }{
		{.25, 0, .195122}, {.3, 0, .273126}, {.4, 0, .483721}, {1. / 3, 0, 1. / 3}, {.25, .5, .25}, {.05, 1, .052387},
	} {
		row.run("selfish", experiment.Set{"alpha": c.alpha, "gamma": c.gamma, "blocks": 100_000}, 20, 100,
			average("share", c.share, distance(.001), "the pool's share of the chain, α = %.3g, γ = %g", c.alpha, c.gamma))
	}
	return row
}

// uniformly sets up very many small miners, with the same delay, in seconds,
// from each to all the others.
func uniformly(interval, delay float64) experiment.Set {
	return experiment.Set{"topology": "uniform", "law": "constant", "least": 1000 * delay, "interval": interval, "blocks": 50_000}
}

// forks checks the model's prediction for the delay that its authors measured.
func forks() *Row {
	row := &Row{ID: "forks", Source: Theorem, Paper: "Decker and Wattenhofer 2013", Place: "§4: one block every 633.68 s, an effective delay of 11.37 s"}
	row.run("forks", uniformly(633.68, 11.37), 10, 40, average("forked", .017797, distance(.0005), "heights with a fork"))
	return row
}

// stale distinguishes heights with a fork from stale blocks; their shares differ
// when delays are long.
func stale() *Row {
	row := &Row{ID: "stale", Source: Arithmetic, Paper: "Uniform delay D", Place: "many small miners, x = λD: 1 − e^−x, x/(1+x) and 1/(1+x)"}
	for _, c := range []struct{ delay, forked, stale float64 }{{12.6, .020781, .020568}, {120, .18127, .16667}} {
		x := fmt.Sprintf("x = %.3g", c.delay/600)
		row.run("forks", uniformly(600, c.delay), 10, 40,
			average("forked", c.forked, distance(.0005), "heights with a fork, %s", x),
			average("stale", c.stale, distance(.0005), "stale blocks, %s", x),
			average("growth", 1/(1+c.delay/600), distance(.0005), "growth of the chain, %s", x))
	}
	return row
}

func poisson() *Row {
	const blocks = 10_000
	row := &Row{ID: "poisson", Source: Arithmetic, Paper: "Block arrivals", Place: "exponential waits with a mean of 600 s: e^−6 of them exceed an hour"}
	row.run("block-times", experiment.Set{"interval": 600, "miners": 2, "blocks": blocks, "limit": 3600}, 50, 600,
		average("wait", 600, standardErrors, "wait for a block (s)"),
		average("long", .002479, proportion(blocks), "waits of more than an hour").sharp(.12))
	return row
}
