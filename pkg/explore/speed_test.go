//go:build speed && unix

package explore_test

import (
	"flag"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/internal/system/cputime"
	"github.com/faultline-go/faultline/pkg/internal/testkit/bench"
	"github.com/faultline-go/faultline/pkg/sim"
)

var peer = flag.String("stateright", os.Getenv("FAULTLINE_STATERIGHT"), "the program of testdata/stateright")

// TestStatesSpeed searches Paxos on one core, and prints how many states a second
// of the processor brings, here and in Stateright.
func TestStatesSpeed(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	ours := statesTime(t)
	if *peer != "" {
		bench.Lead(t, "the lead over Stateright", staterightTime(t)/ours, func() float64 { return staterightTime(t) / statesTime(t) })
	}
}

const speedRounds = 5

// statesTime returns the processor seconds of our fastest search.
func statesTime(t *testing.T) float64 {
	best := time.Hour
	for range speedRounds {
		start := cputime.Self()
		v, err := explore.States(t.Context(), sim.Config{Nodes: 5}, duel(false), explore.Space{Holds: agreement})
		if err != nil || v.States != 157_931 {
			t.Fatal(v, err)
		}
		best = min(best, cputime.Self()-start)
	}
	t.Logf("explore.States: %v, %.2g states/s", best, 157_931/best.Seconds())
	return best.Seconds()
}

// staterightTime returns the processor seconds of Stateright's fastest search.
func staterightTime(t *testing.T) float64 {
	theirs := time.Hour
	for range speedRounds {
		run := exec.Command(*peer, "paxos")
		out, err := run.Output()
		if err != nil || !strings.HasPrefix(string(out), "157931 754789 ") {
			t.Fatal(string(out), err)
		}
		theirs = min(theirs, run.ProcessState.UserTime()+run.ProcessState.SystemTime())
	}
	t.Logf("Stateright:     %v, %.2g states/s", theirs, 157_931/theirs.Seconds())
	return theirs.Seconds()
}

// BenchmarkReductions searches Paxos in each way, up to the default bound on states.
func BenchmarkReductions(b *testing.B) {
	for _, m := range []model{synod(3), synod(4), synod(5)} {
		m.space.Holds = agreement
		for way, name := range [ways]string{"full", "symmetric", "reduced", "both"} {
			b.Run(m.name+"/"+name, func(b *testing.B) {
				var v explore.Verdict
				var err error
				start := cputime.Self()
				for b.Loop() {
					if v, err = m.search(b.Context(), way); err != nil {
						b.Fatal(err)
					}
				}
				b.ReportMetric((cputime.Self()-start).Seconds()/float64(b.N), "processor-s/op")
				b.Log(v)
			})
		}
	}
}
