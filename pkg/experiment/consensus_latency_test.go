package experiment_test

import (
	"math"
	"testing"

	"github.com/faultline-go/faultline/pkg/experiment"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// latencies runs consensus-latency with the default of 5 ms a message between
// servers and half a millisecond to and from clients.
func latencies(t *testing.T, runs int, set experiment.Set) *experiment.Result {
	t.Helper()
	r, err := experiment.Run("consensus-latency", set, runs)
	if err != nil {
		t.Fatal(set, err)
	}
	return r
}

func near(t *testing.T, what any, got, want, tolerance float64) {
	t.Helper()
	if !(math.Abs(got-want) <= tolerance) {
		t.Errorf("%v: %v, want %v ± %v", what, got, want, tolerance)
	}
}

// TestWhatACommitCosts expects, where nobody fails and heartbeats are rare, the
// delays and messages that one counts on paper: two delays and n − 1 messages
// each way with a leader, who is asked; none and n − 1 from a sequencer; two
// and n(n−1) in the order of timestamps; with a token that goes around, as
// many messages as with a leader.
func TestWhatACommitCosts(t *testing.T) {
	const delay, client = 5, 0.5
	for n := 2.0; n <= 7; n++ {
		for algorithm, c := range map[string]struct{ delays, messages float64 }{
			"raft": {2, 2 * (n - 1)}, "paxos": {2, 2 * (n - 1)}, "sequencer": {0, n - 1}, "lamport": {2, n * (n - 1)}, "token": {-1, 2 * (n - 1)},
		} {
			r := latencies(t, 2, experiment.Set{"algorithm": algorithm, "nodes": n, "timeout": 20_000, "limit": 1000, "operations": 400})
			near(t, algorithm, r.Mean("messages"), c.messages, 0.03*c.messages)
			if algorithm == "lamport" && n == 2 {
				c.delays = -1
			}
			if c.delays >= 0 {
				near(t, algorithm, r.Mean("commit"), c.delays*delay, 1e-6)
				near(t, algorithm, r.Mean("latency"), c.delays*delay+2*client, 1e-6)
				near(t, algorithm, r.Mean("throughput"), 1000/(c.delays*delay+2*client), 1e-6)
			}
		}
	}
}

// waitForMajority is the mean, by integration, of the time until so many of
// others have answered, if each way there and each way back takes an
// exponential time with mean 1.
func waitForMajority(need, others int) (mean float64) {
	const step = 0.001
	for at := step / 2; at < 40; at += step {
		answered := 1 - math.Exp(-at)*(1+at) // Erlang's law with two phases
		for k := range need {
			mean += step * choose(others, k) * math.Pow(answered, float64(k)) * math.Pow(1-answered, float64(others-k))
		}
	}
	return mean
}

func choose(n, k int) float64 {
	x := 1.0
	for i := range k {
		x *= float64(n-i) / float64(i+1)
	}
	return x
}

// TestACommitWaitsForTheMajority expects Paxos to wait for the fastest half of
// the other servers, however the delays scatter.
func TestACommitWaitsForTheMajority(t *testing.T) {
	for n := 3; n <= 7; n += 2 {
		r := latencies(t, 5, experiment.Set{"algorithm": "paxos", "nodes": n, "law": "exponential", "least": 0, "mean": 5,
			"timeout": 20_000, "retry": 10_000, "limit": 1000, "operations": 2000})
		want := 5 * waitForMajority(n/2, n-1)
		near(t, n, r.Mean("commit"), want, 0.03*want)
	}
}

// TestTheLeaderIsTheBottleneck expects Raft's leader, whom each commit brings a
// request and an answer of every other server, to answer as many requests as
// its processor can, and more if they share an entry.
func TestTheLeaderIsTheBottleneck(t *testing.T) {
	for _, n := range []int{3, 5} {
		set := experiment.Set{"nodes": n, "clients": 60, "service": 1, "timeout": 20_000, "retry": 20_000, "limit": 1000, "operations": 2000}
		alone := latencies(t, 2, set).Mean("throughput")
		near(t, n, alone, 1000/float64(n), 0.03*1000/float64(n))
		set["batch"] = 20
		near(t, n, latencies(t, 2, set).Mean("throughput"), 20*1000/float64(20+n-1), 0.1*1000)
	}
}

// TestAChainTakesItsTime expects a command to be committed after as many blocks
// as it must lie deep, whatever the delays are; each block and each command to
// pass each link once or twice; and more than half of the power to take back
// what was committed.
func TestAChainTakesItsTime(t *testing.T) {
	set := func(faulty, depth int) experiment.Set {
		return experiment.Set{"algorithm": "nakamoto", "faulty": faulty, "depth": depth, "interval": 300, "limit": 1000, "operations": 1000}
	}
	for _, depth := range []int{1, 6} {
		r := latencies(t, 2, set(0, depth))
		blocks := float64(depth)
		near(t, depth, r.Mean("commit"), 300*blocks, 4*300*math.Sqrt(blocks/2000))
		near(t, depth, r.Mean("messages"), 16*(blocks+1), 0.1*16*(blocks+1))
	}
	for faulty, forked := range map[int]float64{0: 0, 1: 0, 3: 1} {
		s := set(faulty, 24)
		s["operations"] = 50
		near(t, faulty, latencies(t, 2, s).Mean("forked"), forked, 0)
	}
}

// TestFaultyServers expects a majority to be enough, and less never to be.
func TestFaultyServers(t *testing.T) {
	for _, algorithm := range []string{"raft", "paxos", "by-consensus"} {
		for faulty := range 4 {
			r := latencies(t, 2, experiment.Set{"algorithm": algorithm, "faulty": faulty, "operations": 20})
			if stalled := r.Mean("stalled") == 1; stalled != (faulty > 2) {
				t.Errorf("%s, %d of 5 servers are down: stalled %v", algorithm, faulty, stalled)
			}
		}
	}
	if _, err := experiment.Run("consensus-latency", experiment.Set{"faulty": 5}, 1); err == nil {
		t.Error("all servers may be faulty")
	}
}

// TestDowntime expects those who can agree on another leader to go on after
// about an election timeout, and the others never to.
func TestDowntime(t *testing.T) {
	sample.Slow(t)
	for algorithm, dies := range map[string]float64{"raft": 0, "paxos": 0, "by-consensus": 0, "sequencer": 1, "token": 1, "lamport": 1} {
		r := latencies(t, 10, experiment.Set{"algorithm": algorithm, "crash": "leader", "operations": 20, "clients": 5, "limit": 4})
		near(t, algorithm, r.Mean("dead"), dies, 0)
	}
	for _, timeout := range []float64{150, 600} {
		r := latencies(t, 100, experiment.Set{"crash": "leader", "operations": 20, "clients": 10, "timeout": timeout})
		// The least of four timeouts between one and two, votes, an entry, and
		// whatever clients wait until they ask again.
		if got, least := r.Mean("downtime"), timeout*6/5; got < least-10 || got > least+100+0.1*timeout {
			t.Errorf("timeouts from %v ms on: nothing moves for %v ms", timeout, got)
		}
	}
}
