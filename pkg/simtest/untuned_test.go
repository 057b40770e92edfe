package simtest_test

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
	"github.com/faultline-go/faultline/pkg/simtest/testdata/chained"
	"github.com/faultline-go/faultline/pkg/simtest/testdata/lock"
	"github.com/faultline-go/faultline/pkg/simtest/testdata/raftreads"
)

// The lock's bug needs one worker to miss a deadline, and no crash. With -v, the test prints the stories.
func TestALockStoryHasNoBystander(t *testing.T) {
	sample.Slow(t)
	for seed := range uint64(sample.Size(13)) {
		spec := lock.Spec(true)
		spec.Seed = seed
		result := expect(t, spec, "takes the lock while")
		story, _, _ := strings.Cut(result.String(), "The invariant is violated")
		t.Log(story)
		outages := slices.DeleteFunc(slices.Clone(result.Schedule.Faults), func(f sim.Fault) bool { return !isOutage(f) })
		if len(outages) > 1 || strings.Contains(story, "crashes") || strings.Contains(story, "loses") {
			t.Errorf("seed %d: the run has %v, or needless losses", seed, outages)
		}
	}
}

func isOutage(f sim.Fault) bool {
	return slices.Contains([]sim.FaultKind{sim.FaultCrash, sim.FaultPause, sim.FaultPartition, sim.FaultOneWay}, f.Kind)
}

func TestAShrunkRunPassesWithoutAnyOfItsOutages(t *testing.T) {
	sample.Slow(t)
	tried := 0
	for i := range uint64(40 + sample.Size(200)) {
		seed := sample.Seed(t)*1000 + i
		spec := babblers(seed)
		if spec.Invariant == nil || spec.Exhaustive != nil {
			continue
		}
		result, err := simtest.Search(t.Context(), spec)
		if err != nil {
			t.Fatal(err)
		}
		for k, f := range result.Schedule.Faults {
			if !isOutage(f) {
				continue
			}
			c := result.Schedule
			c.Faults = slices.Delete(slices.Clone(c.Faults), k, k+1)
			w, err := sim.New(c, result.New)
			if err != nil {
				t.Fatal(err)
			}
			tried++
			if w.RunUntil(func(w *sim.World) bool { return simtest.OnWorld(spec.Invariant)(w) != nil }).Why == sim.Met {
				t.Errorf("seed %d: the run also fails without %v", seed, f)
			}
		}
	}
	if tried < 10 {
		t.Errorf("the runs have only %d outages", tried)
	}
}

func TestASafetyArgumentFindsWhatClientsMiss(t *testing.T) {
	sample.Slow(t)
	for _, c := range []struct {
		mode      raftreads.Mode
		invariant func(simtest.State) error
	}{{raftreads.Lease, raftreads.OneLease}, {raftreads.Index, raftreads.FreshRound}} {
		spec := raftreads.Spec(c.mode, false)
		spec.Invariant = c.invariant
		expect(t, spec, "")
		spec.New = raftreads.Spec(c.mode, true).New
		for spec.Seed = range uint64(5) {
			if fails, err := simtest.FindsFailure(t.Context(), spec); !fails {
				t.Errorf("mode %d, seed %d: the bug is missed (%v)", c.mode, spec.Seed, err)
			}
		}
	}
}

func TestAWrapperStagesOneLateKindOfMessage(t *testing.T) {
	expect(t, chained.WithLateVotes(false), "")
	if fails, err := simtest.FindsFailure(t.Context(), chained.WithLateVotes(true)); !fails {
		t.Errorf("late votes do not fork the chain (%v)", err)
	}
}

func TestAPropertyCanReadTheTime(t *testing.T) {
	spec := simtest.Spec{
		Nodes: 1, New: func(sim.ID) sim.Node { return announcer{} },
		Invariant: func(s simtest.State) error {
			return lesson.If(simtest.Now(s) == time.Second, errors.New("it is late"), nil)
		},
	}
	expect(t, spec, "it is late")
	spec.Exhaustive = &simtest.Bounds{}
	expect(t, spec, "")
}

// stamper broadcasts the time of day, and answers every client.
type stamper struct{ lesson.Idle }

type stamp struct{ At time.Time }

func (stamper) Start(env sim.Env) { sim.Broadcast(env, stamp{time.Now()}) }

func (stamper) Receive(env sim.Env, from sim.ID, message any) {
	if r, is := message.(consensus.Request); is {
		env.Send(from, consensus.Reply{Op: r.Op, Answer: "done"})
	} else {
		env.Output(message)
	}
}

func TestTwoMistakesNameTheirFix(t *testing.T) {
	spec := simtest.Spec{Nodes: 2, New: func(sim.ID) sim.Node { return stamper{} }, Invariant: func(simtest.State) error { return nil }}
	_, err := simtest.Search(t.Context(), spec)
	if err == nil || !strings.Contains(err.Error(), "env.Now") || strings.Contains(err.Error(), "share") || strings.Contains(err.Error(), "capital") {
		t.Errorf("the time of day in a message gives: %v", err)
	}
	spec.Nodes = 1
	spec.Clients = &simtest.Clients{Command: func(int, uint64) any { return question{} }}
	expect(t, spec, "Clients.Model")
}
