package chain_test

import (
	"flag"
	"fmt"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/replica/chain"
	"github.com/faultline-go/faultline/pkg/replica/view"
	"github.com/faultline-go/faultline/pkg/sim"
)

var storms = flag.Int("storms", 10_000, "how many seeds of mixed faults the storm test tries")

// service is a key-value store over a chain of n servers, and its master.
func service(n int) trial.Service {
	c := chain.Config{Views: view.Config{Replicas: n, Shape: view.Chain}}
	return trial.Service{Servers: n, Others: 1, New: func(id sim.ID) sim.Node {
		if id == c.Views.Master() {
			return view.NewMaster(c.Views)
		}
		return consensus.NewServer(&consensus.Store{}, true, func(app consensus.ReadApplication) consensus.Log {
			return chain.New(c, app)
		})
	}}
}

// TestStorms expects every property to hold, whatever goes wrong, the master's
// crashes included. Termination assumes that from 4 s on all servers and the
// master are up and nothing is lost.
func TestStorms(t *testing.T) {
	runs := *storms
	if !sample.All() {
		runs /= 20
	}
	began := time.Now()
	result, err := explore.Seeds(t.Context(), explore.Options{First: sample.Seed(t), Runs: runs}, func(seed uint64) error {
		n := 2 + int(seed%3)
		r, err := trial.Run(service(n), seed)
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
	t.Log(result, time.Since(began))
}
