package etcdraft_test

import (
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/consensus/etcdraft"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/zoo"
)

// TestLeasesNeedClocks puts the library under the weather of the mutant
// lease-under-drift: with the lease, which its documentation warns about, reads
// are stale; with a round for each read they are not.
func TestLeasesNeedClocks(t *testing.T) {
	sample.Slow(t)
	all := zoo.All()
	mutant := all[slices.IndexFunc(all, func(m zoo.Mutant) bool { return m.Name == "lease-under-drift" })]
	stale := func(lease bool, runs int) explore.Result {
		s := mutant.Service
		s.New = service(3, etcdraft.Config{ElectionMax: 160 * time.Millisecond, CheckQuorum: true, Lease: lease}).New
		result, err := explore.Seeds(t.Context(), explore.Options{Runs: runs}, func(seed uint64) error {
			r, err := trial.Run(s, seed)
			if err != nil {
				return err
			}
			if v := r.Violated(); v != nil && v.Property == "linearizability" && v.Outcome == check.Violated {
				return errors.New(v.Reason)
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
		return result
	}
	if with := stale(true, 3000); len(with.Failures) == 0 {
		t.Error("a lease under drift:", with)
	} else {
		t.Log("a lease under drift:", with)
	}
	if without := stale(false, 1000); len(without.Failures) > 0 {
		t.Error("without a lease:", without)
	}
}
