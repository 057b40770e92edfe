package papers

import "github.com/faultline-go/faultline/pkg/experiment"

// everyPair covers every way to split five servers in two and, for each split,
// every pair of a server that receives the write and a server that receives the
// read.
var everyPair = []experiment.Axis{
	{Param: "split", Values: upTo(4)[1:]}, {Param: "writer", Values: upTo(4)}, {Param: "reader", Values: upTo(4)},
}

// pairsApart is how many of them are on opposite sides: 2·s·(5 − s) for each
// size s of a side.
const pairsApart = 8 + 12 + 12 + 8

func capTheorem() *Row {
	row := &Row{ID: "cap", Source: Theorem, Paper: "Gilbert & Lynch 2002", Place: "Theorem 1, for both CP and AP; 5 servers split 3 / 2"}
	broken := func(r *experiment.Result) bool { return r.Metric("linearizable").Min < 1 }
	row.run("cap", experiment.Set{"mode": "cp"}, 100, 2000,
		average("availability", .6, standardErrors, "CP: availability while split").from(Arithmetic),
		never("unexpected", "CP: requests answered without a majority, or unanswered with one"),
		Figure{Name: "CP: histories that are not linearizable", Of: runsWithout("linearizable"), Judge: exactly})
	row.run("cap", experiment.Set{"mode": "ap"}, 100, 2000, exact("availability", 1, "AP: availability while split"))
	row.sweep("cap", experiment.Set{"mode": "ap", "clients": "pair", "duration": 4}, everyPair, 1, 20,
		Figure{Name: "AP: splits with a history that is not linearizable, of 4", Published: 4, Of: valuesWith("split", broken), Judge: exactly},
		Figure{Name: "AP: write and read on opposite sides, not linearizable", Published: pairsApart, Of: pointsWithout("linearizable"), Judge: exactly},
		Figure{Name: "AP: copies that differ after the network is whole again", Of: runsWithout("converged"), Judge: exactly})
	row.sweep("cap", experiment.Set{"mode": "cp", "clients": "pair", "duration": 4}, everyPair, 1, 20,
		Figure{Name: "CP: not linearizable, of the same writes and reads", Of: runsWithout("linearizable"), Judge: exactly})
	return row
}

// runsWithout counts the runs, of all points, in which something does not hold.
func runsWithout(metric string) func(experiment.Results) Estimate {
	return runs(metric, func(x float64) bool { return x != 1 })
}

// pointsWithout counts the points at which a yes-or-no metric is 0 in some run.
func pointsWithout(metric string) func(experiment.Results) Estimate {
	return func(rs experiment.Results) Estimate {
		n := 0
		for _, r := range rs {
			if r.Metric(metric).Min < 1 {
				n++
			}
		}
		return count(float64(n), rs)
	}
}

// valuesWith counts the values of a parameter for which some point satisfies a
// condition.
func valuesWith(param string, is func(*experiment.Result) bool) func(experiment.Results) Estimate {
	return func(rs experiment.Results) Estimate {
		values := map[float64]bool{}
		for _, r := range rs {
			if is(r) {
				values[r.Param(param).Number] = true
			}
		}
		return count(float64(len(values)), rs)
	}
}

func majority() *Row {
	row := &Row{ID: "majority", Source: Arithmetic, Paper: "Majority availability", Place: "a quorum of the n independent servers is up"}
	for _, c := range []struct {
		n, byzantine int
		available    float64
		name         string
	}{{3, 0, .972, ""}, {5, 0, .99144, ""}, {4, 1, .729, ", 1 of them Byzantine"}} {
		row.run("majority", experiment.Set{"n": c.n, "byzantine": c.byzantine, "p": .9, "trials": operations}, 300, 10_000,
			average("available", c.available, proportion(operations), "available, n = %d, p = 0.9%s", c.n, c.name).sharp(.02))
	}
	return row
}

// kStale is equation 2: each of k writes misses the read's quorum at random.
func kStale() *Row {
	row := &Row{ID: "k-stale", Source: Theorem, Paper: "PBS, Bailis et al. 2012", Place: "§3.1, eq. 2: (N, R, W) = (3, 1, 1)"}
	for i, within := range []float64{1. / 3, 5. / 9, 19. / 27} {
		row.run("quorum-staleness", experiment.Set{"n": 3, "r": 1, "w": 1, "model": "fixed", "k": i + 1, "trials": operations}, 500, 1000,
			average("within_k", within, proportion(operations), "reads within %d versions", i+1).sharp(.03))
	}
	return row
}

func tVisible() *Row {
	row := &Row{ID: "t-visible", Source: Measured, Paper: "PBS, Bailis et al. 2012", Place: "§5.5, simulation of the WARS model, N = 3, R = W = 1, fits of Table 3"}
	for _, c := range []struct {
		delays     string
		consistent float64
	}{{"ssd", .974}, {"disk", .439}} {
		row.run("quorum-staleness", experiment.Set{"n": 3, "r": 1, "w": 1, "k": 1, "t": 0, "model": "wars", "delays": c.delays, "trials": operations}, 1000, 10_000,
			average("within_k", c.consistent, distance(.003), "consistent at t = 0, %s", c.delays).sharp(.02))
	}
	return row
}

// repair is a Markov chain with three states: two copies, one, none.
func repair() *Row {
	row := &Row{ID: "repair", Source: Arithmetic, Paper: "Copies with repair", Place: "mean time to data loss (3λ + μ) / 2λ²"}
	row.run("repair", experiment.Set{"copies": 2, "failure_rate": .001, "repair_rate": .1}, 4000, 20_000,
		average("time_to_loss", 51_500, percent(3), "time to data loss (h)").sharp(.07))
	row.run("repair", experiment.Set{"copies": 3, "failure_rate": .1, "repair_rate": 0}, 4000, 20_000,
		average("time_to_loss", (1+1/2.+1/3.)/.1, percent(3), "three copies, never repaired (h)").sharp(.07))
	return row
}
