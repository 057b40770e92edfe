package experiment

import (
	"math"
	"strings"
	"testing"
)

// TestStalenessFollowsTheFormula: each of k writes misses the read's quorum
// with chance C(n−w, r)/C(n, r) (PBS, equation 1).
func TestStalenessFollowsTheFormula(t *testing.T) {
	for _, c := range []struct {
		n, r, w, k int
		misses     float64
	}{{5, 2, 2, 1, .3}, {5, 2, 2, 3, .3}, {10, 3, 1, 2, .7}, {3, 2, 2, 1, 0}, {1, 1, 1, 1, 0}} {
		r := run(t, "quorum-staleness", Set{"n": c.n, "r": c.r, "w": c.w, "k": c.k}, 200)
		check(t, r, "within_k", 1-math.Pow(c.misses, float64(c.k)), .05)
	}
}

// TestWARS: quorums that meet are never stale, one server is its own quorum,
// and with time all reads are fresh.
func TestWARS(t *testing.T) {
	for _, set := range []Set{
		{"n": 3, "r": 2, "w": 2}, {"n": 5, "r": 1, "w": 5}, {"n": 5, "r": 5, "w": 1}, {"n": 1}, {"n": 3, "t": "30ms", "w_mean": 1},
	} {
		set["model"], set["delays"] = "wars", "exponential"
		check(t, run(t, "quorum-staleness", set, 50), "within_k", 1, .01)
	}
	// One of one: the write waits for W + A, and the read for R + S.
	r := run(t, "quorum-staleness", Set{"n": 1, "model": "wars", "delays": "exponential", "w_mean": 4, "a_mean": 3, "r_mean": 2, "s_mean": 1}, 300)
	check(t, r, "write_latency", 7, .03)
	check(t, r, "read_latency", 3, .03)
}

func TestMajorityFollowsTheBinomialLaw(t *testing.T) {
	for _, c := range []struct {
		set  Set
		want float64
	}{
		{Set{"n": 1, "p": .5}, .5}, {Set{"n": 4, "p": .5}, 5. / 16}, {Set{"n": 5, "p": .5}, .5},
		{Set{"n": 7, "p": .8, "byzantine": 2}, math.Pow(.8, 5)}, {Set{"n": 5, "p": 1}, 1}, {Set{"n": 3, "p": 1, "byzantine": 1}, 0},
	} {
		check(t, run(t, "majority", c.set, 50), "available", c.want, .2)
	}
}

func TestRepairFollowsTheFormula(t *testing.T) {
	for _, c := range []struct {
		set  Set
		want float64
	}{
		{Set{"copies": 1, "failure_rate": .5}, 2}, {Set{"copies": 2, "failure_rate": .01, "repair_rate": .1}, (.03 + .1) / (2 * .0001)},
		{Set{"copies": 2, "failure_rate": .01, "repair_rate": 0}, 150},
	} {
		check(t, run(t, "repair", c.set, 3000), "time_to_loss", c.want, .1)
	}
}

func TestCAPTellsTheTwoApart(t *testing.T) {
	cp, ap := run(t, "cap", Set{"split": 4}, 20), run(t, "cap", Set{"mode": "ap", "split": 4}, 20)
	if cp.Mean("linearizable") != 1 || ap.Mean("linearizable") != 0 || ap.Mean("availability") != 1 || math.Abs(cp.Mean("availability")-.8) > .05 {
		t.Errorf("CP %g and %g, AP %g and %g", cp.Mean("linearizable"), cp.Mean("availability"), ap.Mean("linearizable"), ap.Mean("availability"))
	}
	// Half and half: no side has a majority.
	if even := run(t, "cap", Set{"nodes": 4, "split": 2}, 20); even.Mean("availability") != 0 || even.Mean("unexpected") != 0 {
		t.Errorf("of an even split, %g is available", even.Mean("availability"))
	}
	if whole := run(t, "cap", Set{"mode": "ap", "partition_share": 0}, 20); whole.Mean("availability_all") != 1 || whole.Mean("converged") != 1 {
		t.Error("without a partition, something is not answered, or copies differ")
	}
}

func TestRegistersRefuse(t *testing.T) {
	for want, c := range map[string]struct {
		name string
		set  Set
	}{
		"split is 5 of 5": {"cap", Set{"split": 5}},
		"writer is 7":     {"cap", Set{"writer": 7}},
		"r is 4":          {"quorum-staleness", Set{"r": 4}},
		"3 of 3 servers":  {"majority", Set{"byzantine": 3}},
		"budget spent":    {"repair", Set{"most_failures": 5, "failure_rate": .001, "repair_rate": 100}},
	} {
		if _, err := Run(c.name, c.set, 3); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s %v: %v", c.name, c.set, err)
		}
	}
}
