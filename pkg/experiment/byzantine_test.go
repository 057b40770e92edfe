package experiment

import (
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/consensus/generals"
)

// TestGeneralsByEveryTreason: for one commander's order OM(m) needs 3m + 1
// generals, and SM(m) only m + 2.
func TestGeneralsByEveryTreason(t *testing.T) {
	for _, c := range []struct {
		set    Set
		broken float64
	}{
		{Set{"nodes": 3}, 1}, {Set{"nodes": 4}, 0}, {Set{"nodes": 5}, 0}, {Set{"nodes": 4, "m": 0}, 1},
		{Set{"nodes": 3, "commander": "traitor"}, 0}, {Set{"nodes": 6, "traitors": 2}, 1},
		{Set{"nodes": 3, "algorithm": "sm"}, 0}, {Set{"nodes": 4, "traitors": 2, "algorithm": "dolev-strong"}, 0}, {Set{"nodes": 4, "traitors": 2, "algorithm": "sm", "m": 1}, 1},
	} {
		c.set["treason"] = "every"
		if r := run(t, "generals", c.set, 1); r.Mean("broken") != c.broken {
			t.Errorf("%v", r)
		}
	}
}

// TestGeneralsByChance breaks what every treason can break, now and then, and
// nothing else.
func TestGeneralsByChance(t *testing.T) {
	if r := run(t, "generals", Set{"nodes": 7, "traitors": 2}, 1000); r.Mean("broken") != 0 || r.Mean("rounds") != 3 {
		t.Errorf("%v", r)
	}
	r := run(t, "generals", Set{"nodes": 7, "traitors": 2, "m": 1}, 1000)
	if r.Mean("disagree") == 0 || r.Mean("disagree") > r.Mean("broken") || r.Mean("disobey") > r.Mean("broken") {
		t.Errorf("%v", r)
	}
	for _, n := range []int{4, 7, 10} {
		m := (n - 1) / 3
		r := run(t, "generals", Set{"nodes": n, "traitors": 0, "m": m}, 1)
		if want := generals.OralMessages(n, m); r.Mean("messages") != want {
			t.Errorf("%v, want %g messages", r, want)
		}
	}
}

// TestSignedOrders: f + 1 rounds, and no more than two orders passed on by Dolev
// and Strong.
func TestSignedOrders(t *testing.T) {
	for f := 1; f <= 3; f++ {
		for _, treason := range []string{"late", "every"} {
			set := Set{"nodes": f + 2, "traitors": f, "treason": treason}
			if r := run(t, "signed", set, 1); r.Mean("broken") != 0 {
				t.Errorf("%v", r)
			}
			set["rounds"] = f
			if r := run(t, "signed", set, 1); r.Mean("disagree") != 1 {
				t.Errorf("%v", r)
			}
		}
	}
	for algorithm, passed := range map[string]float64{"sm": 10, "dolev-strong": 2} {
		r := run(t, "signed", Set{"algorithm": algorithm, "nodes": 7, "traitors": 1, "treason": "many"}, 1)
		if r.Mean("messages") != passed*6*5 || r.Mean("broken") != 0 {
			t.Errorf("%v, want %g messages", r, passed*6*5)
		}
	}
}

// TestQuorumsForkOrWait: two of three quorums do one or the other.
func TestQuorumsForkOrWait(t *testing.T) {
	for f := 1; f <= 3; f++ {
		for _, c := range []struct{ n, quorum, fork, decided int }{{3 * f, 2 * f, 1, 1}, {3 * f, 2*f + 1, 0, 0}, {3*f + 1, 2*f + 1, 0, 1}} {
			set := Set{"nodes": c.n, "traitors": f, "quorum": c.quorum}
			fork := run(t, "quorums", set, 100).Mean("fork")
			set["attack"] = "silent"
			decided := run(t, "quorums", set, 100).Mean("decided")
			if fork != float64(c.fork) || decided != float64(c.decided) {
				t.Errorf("%v: fork %g, decided %g", set, fork, decided)
			}
		}
	}
}

func TestGeneralsRefuse(t *testing.T) {
	for want, ask := range map[string]func() (*Result, error){
		"OM(5) among 30 generals takes":              func() (*Result, error) { return Run("generals", Set{"nodes": 30, "m": 5}, 1) },
		"general 4 is named as a traitor, but there": func() (*Result, error) { return Run("generals", Set{"traitors": 5, "commander": "traitor"}, 1) },
		"3 of 4 generals are traitors: leave two":    func() (*Result, error) { return Run("signed", Set{"traitors": 3}, 1) },
		"4 of 4 generals are traitors: leave a":      func() (*Result, error) { return Run("quorums", Set{"traitors": 4}, 1) },
		"have more than 1048576 strategies in OM(4):": func() (*Result, error) {
			return Run("generals", Set{"nodes": 13, "traitors": 4, "treason": "every"}, 1)
		},
	} {
		if _, err := ask(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want %q", err, want)
		}
	}
}
