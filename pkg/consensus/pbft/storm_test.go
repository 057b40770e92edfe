package pbft_test

import (
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/pbft"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

func server(c pbft.Config) sim.Node {
	return consensus.NewServer(&consensus.Store{}, false, func(app consensus.ReadApplication) consensus.Log { return pbft.New(c, app) })
}

// windy is a storm that nobody crashes in: who does has forgotten what it has
// signed, and is one of those who lie.
var windy = func() trial.Weather {
	w := trial.Storm
	w.Crashes = 0
	return w
}()

// lie makes a server lie in the way of that number: those of the package, and
// those that sim has for any protocol.
func lie(way int, c pbft.Config, n int) sim.Node {
	var low, high sim.Group
	for id := range sim.ID(n) {
		if id%2 == 0 {
			low = append(low, id)
		} else {
			high = append(high, id)
		}
	}
	switch ways := len(pbft.Attacks()); way {
	case ways:
		return sim.Twins(server(c), server(c), append(sim.Group{sim.ID(n), sim.ID(n + 1)}, low...), append(sim.Group{sim.ID(n + 1), sim.ID(n + 2)}, high...))
	case ways + 1:
		return sim.Replay(server(c), 0.2)
	case ways + 2:
		return sim.Silence(server(c), low)
	case ways + 3:
		return sim.Delay(server(c), sim.Uniform(0, 400*time.Millisecond))
	case ways + 4: // it is honest, and forgetful: see crashing
		return server(c)
	}
	return pbft.Traitor(pbft.Attack(way), server(c), low)
}

const ways = 12

// attacked is a store on n replicas of which as many lie as may, each in a way
// that the seed chooses. View 0 is led by one of them.
func attacked(n int, c pbft.Config, seed uint64) trial.Service {
	r := sim.NewRand(^seed)
	s := trial.Service{Servers: n, Weather: windy, Replies: 1 + consensus.Tolerable(n)}
	liars := map[sim.ID]int{}
	for id := range sim.ID(consensus.Tolerable(n)) {
		liars[id] = r.IntN(ways)
		s.Faulty = append(s.Faulty, id)
	}
	s.Adjust = func(c *sim.Config, _ uint64) {
		for _, id := range s.Faulty {
			if liars[id] == ways-1 {
				c.Faults = append(c.Faults, crashing(id, r)...)
			}
		}
	}
	s.New = func(id sim.ID) sim.Node {
		if way, lies := liars[id]; lies {
			return lie(way, c, n)
		}
		return server(c)
	}
	return s
}

// crashing lets a replica forget what it has signed, again and again.
func crashing(id sim.ID, r *sim.Rand) (faults []sim.Fault) {
	for at := 10 * time.Millisecond; at < 4*time.Second; at += time.Second {
		down := at + time.Duration(r.IntN(900))*time.Millisecond
		faults = append(faults, sim.Crash(down, id), sim.Restart(down+time.Millisecond, id))
	}
	return faults
}

// configs are how the replicas of a storm are set up.
var configs = []pbft.Config{
	{Checkpoint: 4},
	{Checkpoint: 1},
	{Checkpoint: 3, Batch: 3, Window: 1},
	{Batch: 2, Linger: 20 * time.Millisecond},
}

// TestStorm tries the log in 10 000 storms in which as many replicas lie as
// may, the first primary among them. Agreement, validity, integrity and
// linearizability must hold in all of it; termination once the network is calm:
// delays are around 15 ms then, and a view has at least 300 ms.
func TestStorm(t *testing.T) {
	runs := 10_000
	if !sample.All() {
		runs = 1000
	}
	start := time.Now()
	result, err := explore.Seeds(t.Context(), explore.Options{First: sample.Seed(t), Runs: runs, All: true}, func(seed uint64) error {
		n := 4
		if seed%50 == 0 {
			n = 7
		}
		r, err := trial.Run(attacked(n, configs[seed%4], seed), seed)
		if err == nil {
			err = r.Err()
		}
		return err
	})
	if err != nil || len(result.Failures) > 0 {
		t.Error(result, err)
	}
	t.Log(result, time.Since(start)/time.Duration(runs))
}
