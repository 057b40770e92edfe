package trial_test

import (
	"context"
	"fmt"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/sim"
)

// twice is a service whose store applies each command twice.
var twice = trial.Service{Servers: 1, New: func(sim.ID) sim.Node {
	return consensus.NewServer(&repeating{}, false, func(app consensus.ReadApplication) consensus.Log { return &sole{app: app} })
}}

// Break a service that applies each command twice, and shrink the run.
func ExampleSearch() {
	found, err := trial.Search(context.Background(), explore.Options{Runs: 1000, Aim: true}, twice)
	if err != nil {
		panic(err)
	}
	fmt.Println(found)
	story, err := trial.Story(twice, found.Schedule, "")
	if err != nil {
		panic(err)
	}
	fmt.Println(story.World.Stats().Events, "events:", story.Violated()) // story.World.Trace() can be drawn
	// Output:
	// 1 of 1 runs failed, the first with: linearizability: violated. No order explains client 1's Add{Key:y Amount:1003} (it returned 2006), begun at 789.634ms, answered at 793.198ms.
	// abstract states: 2, crashes: 2, operations answered: 12 of 12, runs stuck: 0
	// faults: crashes 2, reordered messages 2
	// requested, but in no run: pauses, partitions
	// output consensus.Delivered: 20
	// 10 events: linearizability: violated. No order explains client 1's Add{Key:y Amount:1003} (it returned 2006), begun at 38.601ms, answered at 42.583ms.
}

// TestFoundSchedulesReplay: a schedule keeps its faults and its workload in a file.
func TestFoundSchedulesReplay(t *testing.T) {
	for first := range uint64(20) {
		found, err := trial.Search(t.Context(), explore.Options{First: first, Runs: 10, Aim: first%2 == 0}, twice)
		if err != nil || len(found.Failures) == 0 {
			t.Fatal(found, err)
		}
		data, _ := sim.EncodeSchedule(found.Schedule)
		c, err := sim.DecodeSchedule(data)
		if err != nil {
			t.Fatal(err)
		}
		if r, err := trial.Replay(twice, c); err != nil || !strings.Contains(fmt.Sprint(r.Err()), found.Failures[0].Err.Error()) {
			t.Errorf("found %v, replayed %v, %v", found.Result, r.Err(), err)
		}
	}
}

func TestSearchRefusesNegativeWeather(t *testing.T) {
	s := twice
	s.Weather = trial.Weather{Crashes: -1, Cuts: 3}
	if _, err := trial.Search(t.Context(), explore.Options{Runs: 1, Aim: true}, s); err == nil || !strings.Contains(err.Error(), "negative") {
		t.Error(err)
	}
}

// TestAimLeavesRunsToAdjust: some runs have the faults of Adjust and no others, to the end.
func TestAimLeavesRunsToAdjust(t *testing.T) {
	s, alone := service(sole{}), map[uint64]bool{}
	s.Adjust = func(c *sim.Config, _ uint64) { c.Faults = append(c.Faults, sim.Heal(trial.Calm-1)) }
	s.Also = func(w *sim.World) []check.Verdict {
		if c := w.Schedule(); w.Now() >= trial.Calm && c.Link.Loss == 0 && len(c.Faults) == 3 {
			alone[c.Seed] = true // the other two faults begin the calm
		}
		return nil
	}
	if _, err := trial.Search(t.Context(), explore.Options{Runs: 100, Aim: true, All: true}, s); err != nil || len(alone) != 10 {
		t.Errorf("%d such runs of 100, want 10: %v", len(alone), err)
	}
}

func TestStoryOfAPanic(t *testing.T) {
	s := trial.Service{Servers: 1, Others: 2, New: func(sim.ID) sim.Node { return tickets{} }} // it has no room for these clients' IDs
	found, _ := trial.Search(t.Context(), explore.Options{Runs: 10, Aim: true}, s)
	r, err := trial.Story(s, found.Schedule, "")
	if err == nil || !strings.Contains(err.Error(), "out of range") || r.World.Stats().Events > 6 || len(r.World.Trace().Events) == 0 {
		t.Error(err, r.World.Stats())
	}
}

// TestPinnedStormsAreTheSame: rates that become Decisions change no event.
func TestPinnedStormsAreTheSame(t *testing.T) {
	for seed := range uint64(30) {
		s, c := service(sole{}), trial.Hurricane.Config(seed, 1, 3)
		pinned, err := sim.Pin(c, s.Node, trial.Calm)
		before, _ := trial.Replay(s, c)
		after, _ := trial.Replay(s, pinned)
		if err != nil || pinned.Link.Loss > 0 || before.World.Checksum() != after.World.Checksum() {
			t.Errorf("seed %d: %v", seed, err)
		}
	}
}

// TestAimKeepsStorms: whatever the service, some runs are those of Run.
func TestAimKeepsStorms(t *testing.T) {
	plain, lying, scripted := service(sole{}), service(sole{}), service(sole{})
	lying.Faulty = sim.Group{0}
	scripted.Adjust = func(c *sim.Config, _ uint64) { c.Faults = append(c.Faults, sim.Heal(1)) }
	for i, s := range []trial.Service{plain, lying, scripted} {
		worlds, storms := map[uint64]*sim.World{}, 0
		s.Command = trial.Mixed
		watched := s
		watched.Also = func(w *sim.World) []check.Verdict { worlds[w.Schedule().Seed] = w; return nil }
		if _, err := trial.Search(t.Context(), explore.Options{Runs: 10, Aim: true, All: true}, watched); err != nil {
			t.Fatal(err)
		}
		for seed, w := range worlds {
			if r, _ := trial.Run(s, seed); reflect.DeepEqual(r.World.Outputs(), w.Outputs()) {
				storms++
			}
		}
		if want := []int{1, 3, 1}[i]; storms != want {
			t.Errorf("service %d: %d storms in 10 runs, want %d", i, storms, want)
		}
	}
}

// TestLateClientsFinish: a property that needs every client's answers gets them.
func TestLateClientsFinish(t *testing.T) {
	s := service(sole{})
	s.Clients, s.Operations = 8, 2
	s.Also = func(w *sim.World) []check.Verdict {
		if len(sim.Operations(w.Outputs())) < 16 {
			return []check.Verdict{{Property: "termination", Outcome: check.Violated}}
		}
		return nil
	}
	found, err := trial.Search(t.Context(), explore.Options{Runs: 1, Aim: true}, s)
	if err != nil || len(found.Failures) > 0 || found.Reached.Answered != 16 {
		t.Error(found, err)
	}
}

// spinner is busy for ever, and answers nobody.
type spinner struct{}

func (spinner) Start(env sim.Env)             { env.SetTimer("again", time.Millisecond) }
func (spinner) Receive(sim.Env, sim.ID, any)  {}
func (s spinner) Timer(env sim.Env, _ string) { s.Start(env) }

// TestLivelockIsFound: the run with a limit counts as stuck, and the next one fails.
func TestLivelockIsFound(t *testing.T) {
	s := trial.Service{Servers: 2, Faulty: sim.Group{1}, New: func(sim.ID) sim.Node { return spinner{} }}
	found, err := trial.Search(t.Context(), explore.Options{Runs: 10, Aim: true}, s)
	if err != nil || found.Runs != 2 || found.Reached.Stuck != 2 || !strings.Contains(found.String(), "termination: violated") {
		t.Error(found, err)
	}
}
