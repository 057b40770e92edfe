package experiment_test

import (
	"math"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/experiment"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// TestChainLatencies expects a lone client's update to take the service times
// and messages that lie on its way, for every length: t + 1 messages down the
// chain, four with a primary, whose backups work at the same time.
func TestChainLatencies(t *testing.T) {
	for length := 1; length <= 6; length++ {
		want := map[string]float64{"chain": float64(50 + 20*(length-1) + length + 1), "primary-backup": 50 + 20 + 4}
		if length == 1 {
			want["primary-backup"] = 52
		}
		for protocol, latency := range want {
			r, err := experiment.Run("chain", experiment.Set{"protocol": protocol, "length": length, "updates": 1, "clients": 1, "seconds": 2}, 1)
			if err != nil {
				t.Fatal(err)
			}
			if got := r.Mean("update_latency"); math.Abs(got-latency) > 1e-9 {
				t.Errorf("%s of %d: an update takes %v ms, want %v", protocol, length, got, latency)
			}
		}
	}
}

// TestChainThroughput expects it to be that of the server that has most to do,
// which many clients keep busy: the head, the tail or the primary.
func TestChainThroughput(t *testing.T) {
	sample.Slow(t)
	for _, u := range []float64{0, 0.02, 0.1, 0.25, 0.5, 1} {
		tail := (1-u)*5 + u*20
		for protocol, most := range map[string]float64{"chain": max(tail, u*50), "primary-backup": (1-u)*5 + u*50} {
			r, err := experiment.Run("chain", experiment.Set{"protocol": protocol, "updates": u, "seconds": 200}, 4)
			if err != nil {
				t.Fatal(err)
			}
			if got, want := r.Mean("throughput"), 1000/most; math.Abs(got-want) > 0.03*want {
				t.Errorf("%s with %v of updates: %v/s, want %v", protocol, u, got, want)
			}
		}
	}
}

// TestChainFailoverLengths expects the outages not to depend on how many
// servers there are.
func TestChainFailoverLengths(t *testing.T) {
	for fails, want := range map[string][2]float64{"head": {2, 0}, "middle": {4, 0}, "tail": {1, 2}, "primary": {5, 5}, "backup": {1, 0}} {
		for length := 3; length <= 7; length++ {
			r, err := experiment.Run("chain-failover", experiment.Set{"fails": fails, "length": length, "link": 2}, 1)
			if err != nil {
				t.Fatal(err)
			}
			if got := [2]float64{r.Mean("update_outage"), r.Mean("query_outage")}; got != want {
				t.Errorf("%s of %d fails: updates and queries wait %v messages, want %v", fails, length, got, want)
			}
		}
	}
	if _, err := experiment.Run("chain-failover", experiment.Set{"fails": "middle", "length": 2}, 1); err == nil || !strings.Contains(err.Error(), "no middle") {
		t.Errorf("a middle of two: %v", err)
	}
}
