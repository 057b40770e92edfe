package etcdraft_test

import (
	"flag"
	"fmt"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/etcdraft"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

var storms = flag.Int("storms", 3_000, "how many seeds of mixed faults the storm test tries")

// service is a key-value store over n servers of the library.
func service(n int, c etcdraft.Config) trial.Service {
	return trial.Service{Servers: n, New: func(sim.ID) sim.Node {
		return consensus.NewServer(&consensus.Store{}, true, func(app consensus.ReadApplication) consensus.Log {
			return etcdraft.New(c, app)
		})
	}}
}

// settings are those that the storms are spread over.
var settings = []struct {
	name    string
	servers int
	config  etcdraft.Config
}{
	{"as it comes", 3, etcdraft.Config{}},
	{"pre-vote, snapshots", 3, etcdraft.Config{PreVote: true, SnapshotEvery: 3}},
	{"quorum checked", 3, etcdraft.Config{PreVote: true, CheckQuorum: true, SnapshotEvery: 2}},
	{"five servers", 5, etcdraft.Config{SnapshotEvery: 2}},
	{"two servers", 2, etcdraft.Config{CheckQuorum: true}},
}

// TestStorms puts the library under the storms of pkg/consensus/raft: the
// same clients, faults and checks.
func TestStorms(t *testing.T) {
	runs := *storms
	if !sample.All() {
		runs /= 20
	}
	began := time.Now()
	result, err := explore.Seeds(t.Context(), explore.Options{First: sample.Seed(t), Runs: runs}, func(seed uint64) error {
		s := settings[seed%uint64(len(settings))]
		r, err := trial.Run(service(s.servers, s.config), seed)
		if err == nil {
			err = r.Err()
		}
		if err != nil {
			err = fmt.Errorf("%s: %w", s.name, err)
		}
		return err
	})
	if err != nil || len(result.Failures) > 0 {
		t.Error(result, err)
	}
	t.Log(result, time.Since(began))
}
