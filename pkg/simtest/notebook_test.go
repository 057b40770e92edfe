package simtest_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/library/claim"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
	"github.com/faultline-go/faultline/pkg/simtest/testdata/redlock"
)

func TestOnePropertyServesASearchAndACluster(t *testing.T) {
	spec := election(false)
	spec.Faults.Crashes = 2
	outcome, err := claim.Search(spec)
	if err != nil || outcome.Prepare == nil {
		t.Fatalf("%+v, %v", outcome, err)
	}
	var view cluster.Spec
	outcome.Prepare(&view)
	w, err := sim.New(view.Config, view.NewNode)
	if err != nil {
		t.Fatal(err)
	}
	check := simtest.OnWorld(spec.Invariant)
	stop := w.RunUntil(func(w *sim.World) bool { return check(w) != nil })
	if stop.Why != sim.Met || w.Now() != view.Failure.At {
		t.Errorf("the debugger opens at %v, but the cluster ends at %v with %v", view.Failure.At, w.Now(), stop)
	}
	recording, err := cluster.Record(view)
	if err != nil {
		t.Fatal(err)
	}
	if step := recording.Frames[recording.Open].Step; step != w.Steps() {
		t.Errorf("the debugger opens at step %d, but the property is violated at step %d", step, w.Steps())
	}
}

// BenchmarkSearch compares a search that passes with one that fails and shrinks.
func BenchmarkSearch(b *testing.B) {
	for _, fenced := range []bool{true, false} {
		b.Run(fmt.Sprint("passes=", fenced), func(b *testing.B) {
			spec := redlock.Spec(redlock.Options{TTL: time.Second, Fenced: fenced}, simtest.Faults{Pauses: 2})
			for b.Loop() {
				if r, err := simtest.Search(b.Context(), spec); err != nil || (r.Err == nil) != fenced {
					b.Fatal(r, err)
				}
			}
		})
	}
}

func TestOnlyATestAdvisesOnTheDuration(t *testing.T) {
	spec := election(true)
	spec.Runs = 20
	outcome, err := claim.Search(spec)
	details := fmt.Sprint(outcome.Details)
	if err != nil || !strings.Contains(details, "The longest outage lasted") || strings.Contains(details, "Spec.") {
		t.Errorf("the notebook says %s (%v)", details, err)
	}
	says(t, expect(t, spec, ""), `longest outage lasted \S+ \(raise Spec.Duration`)
}
