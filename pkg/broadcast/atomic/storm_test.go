package atomic_test

import (
	"flag"
	"fmt"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/broadcast/atomic"
	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/paxos"
	"github.com/faultline-go/faultline/pkg/consensus/raft"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

var storms = flag.Int("storms", 3_000, "how many seeds of mixed faults the storm tests try")

// protocol is one of the package, with what it assumes.
type protocol struct {
	name, assumes string
	newLog        func(c atomic.Config, app consensus.ReadApplication) consensus.Log
	weather       trial.Weather
	servers       []int
}

// protocols are all. Only Lamport's cannot stand crashes.
var protocols = []protocol{
	{"sequencer", "process 0 is up in the end, with its disk",
		func(c atomic.Config, app consensus.ReadApplication) consensus.Log { return atomic.NewSequencer(c, app) }, trial.Storm, []int{1, 3, 5}},
	{"token", "every process is up in the end, with its disk",
		func(c atomic.Config, app consensus.ReadApplication) consensus.Log { return atomic.NewToken(c, app) }, trial.Storm, []int{1, 3, 4}},
	{"lamport", "nobody crashes",
		func(c atomic.Config, app consensus.ReadApplication) consensus.Log { return atomic.NewLamport(c, app) }, calmNodes(), []int{1, 3, 5}},
	{"consensus over raft", "a majority is up in the end, with its disks, and messages come in time", func(c atomic.Config, app consensus.ReadApplication) consensus.Log {
		return atomic.NewByConsensus(c, app, func(app consensus.ReadApplication) consensus.Log {
			return raft.New(raft.Config{SnapshotEvery: 5}, app)
		})
	}, trial.Storm, []int{3}},
	{"consensus over paxos", "the same", func(c atomic.Config, app consensus.ReadApplication) consensus.Log {
		return atomic.NewByConsensus(c, app, func(app consensus.ReadApplication) consensus.Log {
			return paxos.New(paxos.Config{Snapshot: 5}, app)
		})
	}, trial.Storm, []int{3, 4}},
}

// calmNodes is a storm of the network, the clocks and pauses.
func calmNodes() trial.Weather {
	w := trial.Storm
	w.Crashes = 0
	return w
}

// service is a key-value store replicated by the protocol; it is judged as
// every log is, and by the properties of atomic broadcast.
func (p protocol) service(n int, c atomic.Config) trial.Service {
	return trial.Service{Servers: n, Weather: p.weather, Also: atomic.Verdicts, New: func(sim.ID) sim.Node {
		return consensus.NewServer(&consensus.Store{}, false, func(app consensus.ReadApplication) consensus.Log {
			return p.newLog(c, app)
		})
	}}
}

// TestStorms expects the broadcasts' properties, and those of the state machine
// above, to hold in every storm that the protocol says it survives.
func TestStorms(t *testing.T) {
	for _, p := range protocols {
		t.Run(p.name, func(t *testing.T) {
			runs := *storms
			if !sample.All() {
				runs /= 20
			}
			began := time.Now()
			result, err := explore.Seeds(t.Context(), explore.Options{First: sample.Seed(t), Runs: runs}, func(seed uint64) error {
				n := p.servers[seed%uint64(len(p.servers))]
				r, err := trial.Run(p.service(n, atomic.Config{}), seed)
				if err == nil {
					err = r.Err()
				}
				if err != nil {
					err = fmt.Errorf("%d servers: %w", n, err)
				}
				return err
			})
			if err != nil || len(result.Failures) > 0 {
				t.Error(result, err)
			}
			t.Log("assuming that", p.assumes+":", result, time.Since(began))
		})
	}
}
