package explore_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/sim"
)

func ticking(run func(*sim.World) error) explore.System {
	return explore.System{
		Config: func(seed uint64) sim.Config { return sim.Config{Nodes: 3, Seed: seed} },
		New:    func(sim.ID) sim.Node { return ticker{} },
		Run:    run, Crashes: 1, Calm: time.Second,
	}
}

func TestASearchCountsItsFaultsAndNamesTheMissingOnes(t *testing.T) {
	s := ticking(func(w *sim.World) error { return w.Run(time.Second).Err })
	s.Pauses, s.Cuts = 1, 1 // these nodes send nothing, so no partition has an effect
	s.Tactics = []explore.Tactic{{}}
	found, err := explore.Search(t.Context(), explore.Options{Runs: 20}, s)
	for _, want := range []string{"\nfaults: crashes 20, pauses ", "\nrequested, but in no run: partitions\n", "\nno effect: System.Tactics"} {
		if err != nil || !strings.Contains(found.String(), want) {
			t.Errorf("%v (%v) lacks %q", found, err, want)
		}
	}
}

func TestFaultsFallOverTheWholeRun(t *testing.T) {
	for _, aim := range []bool{false, true} {
		var quarters [4]int
		s := ticking(func(w *sim.World) error {
			stop := w.Run(time.Second)
			if faults := w.Trace().Faults; len(faults) > 0 {
				quarters[4*faults[0].At/time.Second]++
			}
			return stop.Err
		})
		if _, err := explore.Search(t.Context(), explore.Options{Runs: 400, Aim: aim}, s); err != nil || min(quarters[0], quarters[1], quarters[2], quarters[3]) < 12 {
			t.Errorf("with Aim %v, the crashes fall into the quarters of a run as %v (%v)", aim, quarters, err)
		}
	}
}

func TestAPrintedSeedRepeatsItsRun(t *testing.T) {
	s := ticking(func(w *sim.World) error {
		if w.Run(700 * time.Millisecond); !w.Up(2) {
			return fmt.Errorf("n2 is down in the run %x", w.Checksum())
		}
		return nil
	})
	found, _ := explore.Search(t.Context(), explore.Options{Runs: 500}, s)
	seed := found.Failures[0].Seed
	again, _ := explore.Search(t.Context(), explore.Options{First: seed, Runs: 1}, s)
	if text := fmt.Sprintf("with seed %d: %v", seed, found.Failures[0].Err); seed == 1 || !strings.HasSuffix(again.Result.String(), text) {
		t.Errorf("%v, but then %v", found.Result, again.Result)
	}
	aimed, _ := explore.Search(t.Context(), explore.Options{Runs: 500, Aim: true}, s)
	if len(aimed.Failures) == 0 || strings.Contains(aimed.Result.String()+aimed.String(), "seed") {
		t.Errorf("an aimed search gives %v", aimed.Result)
	}
}

func TestRunGetsNodesThatHaveStarted(t *testing.T) {
	s := ticking(func(w *sim.World) error {
		if w.Now() != 0 || !w.Started(0) || !w.Started(2) {
			return errors.New("this is not the first state of an exhaustive search")
		}
		return nil
	})
	if found, err := explore.Search(t.Context(), explore.Options{Runs: 10, Aim: true}, s); err != nil || len(found.Failures) > 0 {
		t.Error(found, err)
	}
}
