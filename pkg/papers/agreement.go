package papers

import "github.com/faultline-go/faultline/pkg/experiment"

// floodSet tries every schedule of crashes and every input.
func floodSet() *Row {
	row := &Row{ID: "flood", Source: Theorem, Paper: "Lynch 1996", Place: "§6.2.1 and §6.7: f + 1 rounds are enough, but f are not"}
	for _, c := range []struct{ n, f int }{{3, 1}, {4, 1}, {4, 2}} {
		tried := func(rounds int) experiment.Set {
			return experiment.Set{"nodes": c.n, "crashes": c.f, "rounds": rounds, "schedules": "every"}
		}
		row.run("flood", tried(c.f), 1, 1,
			exact("disagree", 1, "a schedule that makes two disagree exists, n = %d, f = %d, %d rounds", c.n, c.f, c.f))
		row.run("flood", tried(c.f+1), 1, 1,
			average("disagreeing", 0, exactly, "schedules that make two disagree, n = %d, f = %d, %d rounds", c.n, c.f, c.f+1))
	}
	return row
}

// flp runs the adversary for a given number of events. Each seed gives a
// different protocol.
func flp() *Row {
	row := &Row{ID: "flp", Source: Theorem, Paper: "Fischer, Lynch and Paterson 1985", Place: "Theorem 1: no process ever decides, although every message arrives"}
	for _, c := range []struct{ steps, quick, full int }{{10, 20, 200}, {100, 20, 200}, {1000, 10, 100}, {10_000, 1, 10}} {
		row.run("flp", experiment.Set{"steps": c.steps, "fair": 50}, c.quick, c.full,
			exact("undecided", 1, "undecided after %d events", c.steps),
			never("disagree", "disagreements, %d events and later", c.steps))
	}
	return row
}

// randomised is Ben-Or's protocol, in which each process hears from a random n −
// f processes. Against an adversary that keeps all processes undecided, all n
// coins must show the same side.
func randomised() *Row {
	row := &Row{ID: "ben-or", Source: Arithmetic, Paper: "Ben-Or 1983", Place: "protocol A, f = (n−1)/2, alternating inputs"}
	for _, c := range []struct {
		n             int
		chance, split float64
	}{{3, 2.361, 5}, {5, 3.709, 17}} {
		row.run("ben-or", experiment.Set{"nodes": c.n}, 6000, 40_000,
			average("first", c.chance, standardErrors, "round of the first decision, n = %d", c.n))
		row.run("ben-or", experiment.Set{"nodes": c.n, "adversary": "split"}, 3000, 20_000,
			average("first", c.split, standardErrors, "the same against one who reads, 1 + 2^(n−1), n = %d", c.n).sharp(.08))
	}
	return row
}
