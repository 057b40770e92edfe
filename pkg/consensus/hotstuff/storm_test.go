package hotstuff_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/hotstuff"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

func server(c hotstuff.Config) sim.Node {
	return consensus.NewServer(&consensus.Store{}, false, func(app consensus.ReadApplication) consensus.Log { return hotstuff.New(c, app) })
}

const clients = 3

// attackers are what the last replica of n may be.
var attackers = []struct {
	name string
	node func(c hotstuff.Config, n int) sim.Node
}{
	{"nobody", nil},
	{"equivocator", func(c hotstuff.Config, n int) sim.Node {
		return hotstuff.Equivocator(server(c), server(c), sim.ID(n-1), n, clients)
	}},
	{"silent", func(c hotstuff.Config, _ int) sim.Node { return sim.SilenceAll(server(c)) }},
	{"withholder", func(c hotstuff.Config, _ int) sim.Node { return hotstuff.Withholder(server(c)) }},
	{"forker", func(c hotstuff.Config, _ int) sim.Node { return hotstuff.Forker(server(c)) }},
	{"forger", func(c hotstuff.Config, _ int) sim.Node { return hotstuff.Forger(server(c)) }},
}

// service is a store on n replicas, the last f of which may be attackers, and
// which clients believe if f + 1 give the same answer.
func service(n, f, attacker int, c hotstuff.Config) trial.Service {
	s := trial.Service{Servers: n, Replies: f + 1, Clients: clients, Operations: 2}
	lies := attackers[attacker].node
	for id := n - f; id < n && lies != nil; id++ {
		s.Faulty = append(s.Faulty, sim.ID(id))
	}
	s.New = func(id sim.ID) sim.Node {
		if int(id) >= n-f && lies != nil {
			return lies(c, n)
		}
		return server(c)
	}
	return s
}

// TestStorm tries the store in 10 000 storms of lost, late and doubled messages,
// partitions, pauses and crashes, with one liar of four replicas or two of
// seven, basic and chained. Agreement, validity, integrity and linearizability
// must hold in all of it; termination once it is calm: delays are around 15 ms
// then, and a view has at least half a second.
func TestStorm(t *testing.T) {
	runs := 10_000
	if !sample.All() {
		runs = 1000
	}
	start := time.Now()
	result, err := explore.Seeds(t.Context(), explore.Options{First: sample.Seed(t), Runs: runs, All: true}, func(seed uint64) error {
		i := int(seed) % len(attackers)
		c := hotstuff.Config{Chained: seed/uint64(len(attackers))%2 == 1}
		n, f := 4, 1
		if seed%50 == 0 {
			n, f = 7, 2
		}
		r, err := trial.Run(service(n, f, i, c), seed)
		if err == nil {
			err = r.Err()
		}
		if err != nil {
			err = fmt.Errorf("%s, chained %v: %w", attackers[i].name, c.Chained, err)
		}
		return err
	})
	if err != nil || len(result.Failures) > 0 {
		t.Error(result, err)
	}
	t.Log(result, time.Since(start)/time.Duration(runs))
}

// TestTerminationAfterGST: under partial synchrony (Dwork, Lynch and Stockmeyer
// 1988) the network does what it likes for four seconds and then delivers within
// 50 ms, which replicas do not know. Whatever one of four does, all clients have
// their answers then, and all correct replicas every entry.
func TestTerminationAfterGST(t *testing.T) {
	sample.Slow(t)
	result, err := explore.Seeds(t.Context(), explore.Options{Runs: 300, All: true}, func(seed uint64) error {
		s := service(4, 1, int(seed)%len(attackers), hotstuff.Config{Chained: seed/6%2 == 0, Timeout: 40 * time.Millisecond})
		s.Weather = trial.Weather{Loss: 1, Reorder: 1, Cuts: 10}
		s.Adjust = func(c *sim.Config, _ uint64) {
			c.Timing = sim.Timing{Model: sim.PartiallySynchronous, GST: 4 * time.Second, Bound: 50 * time.Millisecond}
		}
		r, err := trial.Run(s, seed)
		if err == nil {
			err = r.Err()
		}
		return err
	})
	if err != nil || len(result.Failures) > 0 {
		t.Error(result, err)
	}
}
