package paxos_test

import (
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/paxos"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

// service is a store on n replicas.
func service(n int, reads bool, c paxos.Config) trial.Service {
	return trial.Service{Servers: n, New: func(sim.ID) sim.Node {
		return consensus.NewServer(&consensus.Store{}, reads, func(app consensus.ReadApplication) consensus.Log { return paxos.New(c, app) })
	}}
}

// TestStorm tries the log in 10 000 storms: with three and five replicas, with
// reads through the log and past it, with and without snapshots, windows and
// batches. Agreement, validity, integrity and linearizability must hold in all
// of it; termination once it is calm, when delays are around 15 ms and below
// 150 ms, so that the timeout of 150 to 300 ms leaves a leader time for both
// phases.
func TestStorm(t *testing.T) {
	runs := 10_000
	if !sample.All() {
		runs = 1000
	}
	t.Log("termination is demanded from when it is calm: delays then are 1 ms + Exp(2…13 ms), nothing is lost or cut, all replicas are up")
	kinds := []trial.Service{
		service(3, true, paxos.Config{Snapshot: 3}),
		service(3, false, paxos.Config{}),
		service(5, true, paxos.Config{Window: 1, Batch: 4, Snapshot: 5}),
		service(4, true, paxos.Config{Snapshot: 1}),
	}
	start := time.Now()
	result, err := explore.Seeds(t.Context(), explore.Options{First: sample.Seed(t), Runs: runs, All: true}, func(seed uint64) error {
		r, err := trial.Run(kinds[seed%4], seed)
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

// TestManyLeaders makes leaders come and go: timeouts of 20 ms are below a
// round trip. Nothing is promised then but safety.
func TestManyLeaders(t *testing.T) {
	runs := 3000
	if !sample.All() {
		runs = 300
	}
	hectic := service(3, true, paxos.Config{Timeout: 20 * time.Millisecond, Snapshot: 4})
	hectic.Clients, hectic.Operations = 6, 6
	hectic.Weather = trial.Storm
	hectic.Weather.Loss, hectic.Weather.Cuts, hectic.Weather.Pauses = 0.4, 10, 6
	five := hectic
	five.Servers = 5
	result, err := explore.Seeds(t.Context(), explore.Options{First: sample.Seed(t), Runs: runs, All: true}, func(seed uint64) error {
		s := hectic
		if seed%2 == 0 {
			s = five
		}
		r, err := trial.Run(s, seed)
		if err == nil && r.Violated() != nil && r.Violated().Property != "termination" {
			err = r.Err()
		}
		return err
	})
	if err != nil || len(result.Failures) > 0 {
		t.Error(result, err)
	}
}
