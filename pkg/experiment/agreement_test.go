package experiment_test

import (
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/experiment"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// TestFloodByChance: one round more than processes crash is enough, one less is
// not, also where there are too many schedules to try them all.
func TestFloodByChance(t *testing.T) {
	for rounds, broken := range map[int]bool{4: false, 1: true} {
		r, err := experiment.Run("flood", experiment.Set{"nodes": 6, "crashes": 3, "rounds": rounds}, 3000)
		if err != nil || (r.Mean("disagree") > 0) != broken {
			t.Errorf("%d rounds: %v, %v", rounds, r, err)
		}
	}
}

// TestFloodWaitsForNobody: without crashes, messages that take longer than a
// round make processes disagree.
func TestFloodWaitsForNobody(t *testing.T) {
	for delay, late := range map[int]bool{99: false, 350: true} {
		r, err := experiment.Run("flood", experiment.Set{"crashes": 0, "rounds": 2, "delay": delay}, 200)
		if err != nil || (r.Mean("disagree") > 0) != late {
			t.Errorf("%d ms: %v, %v", delay, r, err)
		}
	}
}

// TestBenOrAgreesWhoeverOrders: with and without crashes, against everybody.
func TestBenOrAgreesWhoeverOrders(t *testing.T) {
	for _, set := range []experiment.Set{
		{"nodes": 5, "crashes": 2}, {"nodes": 5, "crashes": 2, "adversary": "split"}, {"nodes": 4, "crashes": 1, "adversary": "flp"}, {"inputs": "equal"},
	} {
		runs := sample.Size(800)
		if set["adversary"] == "flp" {
			runs = sample.Size(80) // it looks far ahead
		}
		r, err := experiment.Run("ben-or", set, runs)
		if err != nil {
			t.Fatal(err)
		}
		if equal := set["inputs"] == "equal"; r.Mean("disagree") != 0 || r.Mean("last") > r.Mean("first")+1 || equal != (r.Mean("last") == 1) {
			t.Errorf("%v: %v", set, r)
		}
	}
}

// TestFLPNeedsToKnowTheCoins: the same adversary holds a protocol back for ever
// if its coins are written down, and a few rounds if they are not.
func TestFLPNeedsToKnowTheCoins(t *testing.T) {
	for coins, undecided := range map[string]float64{"known": 1, "secret": 0} {
		r, err := experiment.Run("flp", experiment.Set{"steps": 600, "coins": coins, "fair": 50}, sample.Size(80))
		if err != nil || r.Mean("undecided") != undecided || r.Mean("disagree") != 0 || r.Metric("waited").Max > 20 {
			t.Errorf("%s coins: %v, %v", coins, r, err)
		}
	}
}

func TestAgreementRefuses(t *testing.T) {
	for want, try := range map[string]struct {
		name string
		set  experiment.Set
	}{
		"try fewer":                     {"flood", experiment.Set{"nodes": 8, "crashes": 4, "schedules": "every"}},
		"faults below half of nodes":    {"ben-or", experiment.Set{"nodes": 4, "faults": 2}},
		"crashes no larger than faults": {"ben-or", experiment.Set{"crashes": 2}},
		"the schedule is unfa":          {"flp", experiment.Set{"fair": 10}},
	} {
		if _, err := experiment.Run(try.name, try.set, 3); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("want an error with %q, got %v", want, err)
		}
	}
}
