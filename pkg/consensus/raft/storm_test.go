package raft_test

import (
	"flag"
	"fmt"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/raft"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

var storms = flag.Int("storms", 10_000, "how many seeds of mixed faults the storm tests try")

// service is a key-value store over n servers of Raft.
func service(n int, c raft.Config) trial.Service {
	return trial.Service{Servers: n, New: func(sim.ID) sim.Node {
		return consensus.NewServer(&consensus.Store{}, true, func(app consensus.ReadApplication) consensus.Log {
			return raft.New(c, app)
		})
	}}
}

// settings are those that the storms are spread over, so that every feature
// meets every fault.
var settings = []struct {
	name    string
	servers int
	config  raft.Config
}{
	{"as in Figure 2", 3, raft.Config{}},
	{"pre-vote, snapshots", 3, raft.Config{PreVote: true, SnapshotEvery: 3}},
	{"leases", 3, raft.Config{Lease: 120 * time.Millisecond, SnapshotEvery: 5}},
	{"five servers, one entry at a time", 5, raft.Config{Batch: 1, SnapshotEvery: 2}},
	{"two servers", 2, raft.Config{PreVote: true, Disregard: true}},
	{"changing members", 5, raft.Config{Members: []sim.ID{0, 1, 2}, PreVote: true, Disregard: true, SnapshotEvery: 4}},
	{"changing one member at a time", 5, raft.Config{Members: []sim.ID{0, 1, 2}, SingleServer: true, PreVote: true, Disregard: true, SnapshotEvery: 4}},
}

// changing asks, while it storms, for random sets of members, and afterwards
// for all of them, so that every server can be expected to catch up.
func changing(c *sim.Config, seed uint64) {
	r := sim.NewRand(^seed)
	ask := func(at time.Duration, members []sim.ID) {
		for id := range sim.ID(c.Nodes) {
			c.Requests = append(c.Requests, sim.Request{When: sim.When{At: at}, To: id, Message: raft.Reconfigure{Servers: members}})
		}
	}
	for at := 300 * time.Millisecond; at < 4*time.Second; at += time.Duration(1+r.IntN(800)) * time.Millisecond {
		var members []sim.ID
		for len(members) == 0 {
			for id := range sim.ID(c.Nodes) {
				if r.IntN(2) == 0 {
					members = append(members, id)
				}
			}
		}
		ask(at, members)
	}
	for at := 4 * time.Second; at < 12*time.Second; at += 200 * time.Millisecond {
		ask(at, []sim.ID{0, 1, 2, 3, 4}[:c.Nodes])
	}
}

// TestStorms expects every property to hold, whatever goes wrong. Termination
// assumes that from 4 s on nothing is lost and that delays, with a mean of at
// most 14 ms, stay well below the election timeout of at least 150 ms
// (§5.6: broadcastTime ≪ electionTimeout ≪ MTBF).
func TestStorms(t *testing.T) {
	runs := *storms
	if !sample.All() {
		runs /= 20
	}
	began := time.Now()
	result, err := explore.Seeds(t.Context(), explore.Options{First: sample.Seed(t), Runs: runs}, func(seed uint64) error {
		s := settings[seed%uint64(len(settings))]
		under := service(s.servers, s.config)
		if s.config.Members != nil {
			under.Adjust = changing
		}
		r, err := trial.Run(under, seed)
		if err == nil {
			err = r.Err()
		}
		if err != nil {
			err = fmt.Errorf("%s: %w", s.name, err)
		}
		return err
	})
	if err != nil {
		t.Error(err)
	}
	if len(result.Failures) > 0 {
		t.Fatal(result)
	}
	t.Log(result, time.Since(began))
}
