package consensus_test

import (
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/raft"
	"github.com/faultline-go/faultline/pkg/sim"
)

func putX(op uint64) any {
	return consensus.Request{Op: op, Command: consensus.Put{Key: "x", Value: int64(op)}}
}

// raftWith returns a world with five Raft servers and the client.
func raftWith(t *testing.T, client sim.Node) *sim.World {
	t.Helper()
	link := sim.Link{Latency: sim.Uniform(10*time.Millisecond, 30*time.Millisecond)}
	w, err := sim.New(sim.Config{Nodes: 5, Clients: 1, Seed: 1, Link: link}, func(id sim.ID) sim.Node {
		if id == 5 {
			return client
		}
		return consensus.NewServer(&consensus.Store{}, false, func(app consensus.ReadApplication) consensus.Log {
			return raft.New(raft.Config{}, app)
		})
	})
	if err != nil {
		t.Fatal(err)
	}
	return w
}

func openClient(arrivals sim.Law) sim.Node {
	return &sim.OpenClient{Operations: 20, Arrivals: arrivals, Request: putX, Answer: consensus.Answered, Timeout: time.Second, Next: true}
}

func TestClientsThatCannotWorkAreRefused(t *testing.T) {
	for advice, client := range map[string]sim.Node{
		"use several sim.Client": openClient(sim.Exponential(20 * time.Millisecond)),
		"QuorumClient.Need is 0": &consensus.QuorumClient{Client: &sim.Client{Operations: 1, Request: putX, Answer: consensus.Answered}},
	} {
		if stop := raftWith(t, client).Run(time.Minute); stop.Err == nil || !strings.Contains(stop.Err.Error(), advice) {
			t.Errorf("got %v, want %q", stop.Err, advice)
		}
	}
}

func TestAnOpenClientWithoutOverlapsIsServed(t *testing.T) {
	w := raftWith(t, openClient(sim.Constant(2*time.Second)))
	stop := w.Run(time.Minute)
	if load := sim.Measure(sim.Operations(w.Outputs()), 0, time.Minute); stop.Err != nil || load.Returned != 20 {
		t.Errorf("%d of 20 operations were answered: %v", load.Returned, stop.Err)
	}
}

func TestAPartitionThatIsAppliedEarlyLastsUntilItsHeal(t *testing.T) {
	w := raftWith(t, &sim.Client{Operations: 1000, Request: putX, Answer: consensus.Answered, Timeout: time.Second, Next: true})
	w.Run(5 * time.Second)
	for _, f := range []sim.Fault{
		sim.Partition(10*time.Second, sim.Group{0, 1}, sim.Group{2, 3, 4}),
		sim.Partition(10*time.Second, sim.Group{2}, sim.Group{3, 4}),
		sim.Heal(20 * time.Second),
	} {
		if err := w.Apply(f); err != nil {
			t.Fatal(err)
		}
	}
	w.Run(25 * time.Second)
	for second, served := range map[time.Duration]bool{6: true, 11: false, 16: false, 26: true} {
		load := sim.Measure(sim.Operations(w.Outputs()), second*time.Second, (second+4)*time.Second)
		if load.Throughput > 0 != served {
			t.Errorf("the throughput from second %d on is %v", second, load.Throughput)
		}
	}
}
