package experiment

import "github.com/faultline-go/faultline/pkg/clock"

var logicalClocks = &Experiment{
	Name: "logical-clocks",
	About: "Processes send each other messages at random and stamp every event with a Lamport clock (1978) and a vector clock (Fidge, Mattern 1988); " +
		"the timestamps of every pair of events are compared with the true happened-before relation.",
	Runs:   200,
	Params: graphParams,
	Metrics: []Metric{
		{Name: "pairs", Unit: "pairs", About: "How many pairs of events there are."},
		{Name: "concurrent", share: true, About: "The share of pairs in which neither event happened before the other."},
		{Name: "lamport_violations", Unit: "pairs", About: "How many pairs there are in which e happened before f but C(e) is not less than C(f)."},
		{Name: "vector_violations", Unit: "pairs", About: "How many pairs break the rule that VC(e) < VC(f) if and only if e happened before f."},
		{Name: "clock_violations", Unit: "pairs", About: "How many pairs there are in which e happened before f but does not have an earlier time on the physical clocks."},
		{Name: "total_violations", Unit: "pairs", About: "How many pairs are left unordered, or put in the wrong order, by sorting on (Lamport timestamp, process)."},
		{Name: "lamport_ordered", share: true, About: "The share of concurrent pairs whose Lamport timestamps differ, as if one event had come first."},
		{Name: "ties", share: true, About: "The share of concurrent pairs with equal Lamport timestamps, which can only be ordered by breaking the tie by process."},
	},
	Perform: performLogicalClocks,
}

func performLogicalClocks(t *Trial) error {
	events, past, _ := scribes(t)
	count := map[string]float64{}
	for i, e := range events {
		for _, f := range events[i+1:] {
			judgePair(count, e, f, past.Order(e.index, f.index))
		}
	}
	n := float64(len(events))
	t.Measure("pairs", n*(n-1)/2)
	for _, name := range []string{"lamport_violations", "vector_violations", "clock_violations", "total_violations"} {
		t.Measure(name, count[name])
	}
	if n < 2 {
		return nil
	}
	t.Measure("concurrent", count["concurrent"]/(n*(n-1)/2))
	if count["concurrent"] > 0 {
		t.Measure("lamport_ordered", count["lamport_ordered"]/count["concurrent"])
		t.Measure("ties", count["ties"]/count["concurrent"])
	}
	return nil
}

// judgePair counts the ways in which the stamps of e and f contradict their true
// order; f is the later event in the trace.
func judgePair(count map[string]float64, e, f stamped, truth clock.Order) {
	add := func(name string, is bool) {
		if is {
			count[name]++
		}
	}
	before := truth == clock.Before
	add("vector_violations", e.Vector.Compare(f.Vector) != truth)
	add("lamport_violations", before && e.Lamport.Time >= f.Lamport.Time)
	add("clock_violations", before && e.Clock >= f.Clock)
	total := e.Lamport.Compare(f.Lamport)
	add("total_violations", total == 0 || before && total > 0)
	if truth == clock.Concurrent {
		count["concurrent"]++
		add("lamport_ordered", e.Lamport.Time != f.Lamport.Time)
		add("ties", e.Lamport.Time == f.Lamport.Time)
	}
}
