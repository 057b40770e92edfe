package papers

import "github.com/faultline-go/faultline/pkg/experiment"

// graphs are random message graphs of several sizes and delay distributions.
var graphs = []experiment.Axis{
	{Param: "nodes", Values: []any{2, 3, 6}},
	{Param: "law", Values: []any{"uniform", "exponential", "pareto"}},
	{Param: "least", Values: []any{1, 10}},
}

func hlc() *Row {
	row := &Row{ID: "hlc", Source: Theorem, Paper: "Kulkarni et al. 2014", Place: "theorems 1 and 3"}
	row.sweep("hlc", experiment.Set{"skew": 50, "common": 3600, "most": 60}, graphs, 10, 200,
		never("lead_violations", "events with l − pt above ε, or below 0"),
		never("order_violations", "pairs e → f without HLC(e) < HLC(f)"))
	row.sweep("hlc", experiment.Set{"skew": 5, "rate_ppm": 20_000, "duration": 1000}, graphs[:1], 20, 400,
		never("lead_violations", "events with l − pt above ε, or below 0, clocks that part"),
		never("order_violations", "pairs e → f without HLC(e) < HLC(f), clocks that part"))
	return row
}

// lamport also shows that the converse does not hold: in every run some
// concurrent events have different numbers.
func lamport() *Row {
	row := &Row{ID: "lamport", Source: Theorem, Paper: "Lamport 1978", Place: "the clock condition, and the total order"}
	row.sweep("logical-clocks", nil, graphs, 10, 200,
		never("lamport_violations", "pairs e → f without C(e) < C(f)"),
		never("total_violations", "pairs without an order, or a wrong one, with ties broken by process"),
		Figure{Name: "runs in which the numbers of all concurrent events agree", Of: without("lamport_ordered"), Judge: exactly})
	return row
}

func vector() *Row {
	row := &Row{ID: "vector", Source: Theorem, Paper: "Fidge 1988, Mattern 1988", Place: "VC(e) < VC(f) if and only if e → f"}
	row.sweep("logical-clocks", nil, graphs, 10, 200,
		never("vector_violations", "pairs that are not as their vectors say"),
		Figure{Name: "runs without concurrent events", Of: without("concurrent"), Judge: exactly})
	return row
}
