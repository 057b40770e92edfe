package papers

import "github.com/faultline-go/faultline/pkg/experiment"

// reachAll expects the mean of the maximum of N geometric random variables, Σ
// 1−(1−pᵗ)ᴺ over t ≥ 0.
func reachAll() *Row {
	row := &Row{ID: "reach-all", Source: Arithmetic, Paper: "Reliable send to N receivers", Place: "the maximum of N geometric random variables"}
	for _, c := range []struct{ receivers, loss, rounds float64 }{{5, .1, 1.46407}, {5, .3, 2.39294}} {
		row.run("reach-all", experiment.Set{"receivers": c.receivers, "loss": c.loss}, 20_000, 100_000,
			average("rounds", c.rounds, standardErrors, "mean rounds, N = %g, p = %g", c.receivers, c.loss).sharp(.02))
	}
	return row
}

// demers compares with means of the paper's own simulations, which are rounded
// to two digits and have errors of their own.
func demers() *Row {
	row := &Row{ID: "demers", Source: Measured, Paper: "Demers et al. 1987", Place: "Table 1: push, feedback, counter"}
	for i, c := range []struct{ residue, messages, last float64 }{{.18, 1.7, 16.8}, {.037, 3.3, 16.9}, {.011, 4.5, 17.4}} {
		k := i + 1
		row.run("gossip", experiment.Set{"n": 1000, "style": "push", "feedback": "feedback", "forget": "counter", "k": k}, 2000, 10_000,
			average("residue", c.residue, share(5), "residue, k = %d", k),
			average("messages", c.messages, share(3), "messages per site, k = %d", k),
			average("t_last", c.last, within(.2, "±0.2"), "t_last (cycles), k = %d", k))
	}
	return row
}

// rumor's figures solve s = e^(−(k+1)(1−s)).
func rumor() *Row {
	row := &Row{ID: "rumor", Source: Theorem, Paper: "Demers et al. 1987", Place: "§1.4: s = e^−(k+1)(1−s), push, feedback, coin"}
	for i, residue := range []float64{.203188, .059520} {
		row.run("gossip", experiment.Set{"n": 10_000, "form": "contacts", "forget": "coin", "k": i + 1}, 1000, 2000,
			average("residue", residue, share(1), "residue, k = %d", i+1))
	}
	return row
}

func pushRounds() *Row {
	row := &Row{ID: "push-rounds", Source: Arithmetic, Paper: "Push to everyone", Place: "log₂ n + ln n gives the growth (Pittel 1987), not the exact value"}
	for _, c := range []struct{ n, rounds float64 }{{10, 6.05}, {1000, 17.99}} {
		row.run("gossip", experiment.Set{"n": c.n, "forget": "never"}, 2000, 10_000,
			average("rounds", c.rounds, within(.1, "±0.1"), "mean rounds, n = %g", c.n))
	}
	return row
}
