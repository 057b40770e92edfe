package flood_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/consensus/flood"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

// TestRounds is Lynch 1996, §6.2.1 (f + 1 rounds solve the problem), and
// §6.7 for this protocol (f rounds do not, if f ≤ n − 2), with every crash
// schedule.
func TestRounds(t *testing.T) {
	settings := []flood.Setting{{3, 1, 2}, {4, 1, 2}, {5, 1, 2}, {4, 2, 3}}
	if !sample.All() {
		settings = settings[:3]
	}
	for _, s := range settings {
		enough, err := flood.Search(s)
		if err != nil || enough.First != nil || float64(enough.Tried) != s.Runs() {
			t.Errorf("%+v: %v %v", s, enough, err)
		}
		s.Rounds--
		few, err := flood.Search(s)
		if err != nil || few.First == nil || few.Verdict.Property != check.Agreement {
			t.Errorf("%+v: %v %v", s, few, err)
		}
	}
}

// TestSchedulesAreAll: k of n crash, each in one of r rounds, after telling one
// of 2^(n−1) sets; and no two schedules are the same.
func TestSchedulesAreAll(t *testing.T) {
	for _, c := range []struct{ n, f, r, want int }{
		{3, 0, 2, 1}, {3, 1, 2, 1 + 3*8}, {3, 2, 3, 1 + 3*12 + 3*144}, {4, 2, 3, 1 + 4*24 + 6*576}, {2, 5, 1, 1 + 2*2 + 4},
	} {
		seen := map[string]bool{}
		for s := range flood.Schedules(c.n, c.f, c.r) {
			seen[s.String()] = true
		}
		if len(seen) != c.want {
			t.Errorf("%+v: %d schedules", c, len(seen))
		}
	}
}

// TestACrashTellsWhomItSays counts the messages that leave a crashing process
// in each schedule.
func TestACrashTellsWhomItSays(t *testing.T) {
	for s := range flood.Schedules(4, 1, 3) {
		run := flood.Run{Inputs: []int{0, 1, 2, 3}, Rounds: 3, Schedule: s}
		c := run.Config()
		c.Record = sim.Everything
		w, err := sim.New(c, run.Node)
		if err != nil {
			t.Fatal(err)
		}
		w.Run(run.Length())
		for _, c := range s {
			told := sim.Group{}
			for _, e := range w.Trace().Events {
				if e.Kind == sim.EventDeliver && e.Peer == c.Process && e.At/flood.Round == time.Duration(c.Round-1) {
					told = append(told, e.Node)
				}
			}
			if fmt.Sprint(told) != fmt.Sprint(c.Reached) || w.Up(c.Process) {
				t.Errorf("%v: told %v, up %v", s, told, w.Up(c.Process))
			}
		}
	}
}

// TestALateMessageBreaksAgreement: where a message takes longer than a round,
// the protocol does not wait, and goes wrong although nobody crashes.
func TestALateMessageBreaksAgreement(t *testing.T) {
	run := flood.Run{Inputs: []int{0, 1, 1}, Rounds: 2}
	c := run.Schedule.Config(3)
	c.Timing = sim.Timing{}
	slow := sim.Link{Latency: sim.Constant(3 * flood.Round)}
	c.Links = []sim.LinkRule{{From: 0, To: 1, Link: slow}, {From: 0, To: 2, Link: slow}}
	w, err := sim.New(c, run.Node)
	if err != nil {
		t.Fatal(err)
	}
	w.Run(run.Length())
	if v := run.Verdicts(w)[0]; v.Property != check.Agreement || v.Outcome != check.Violated {
		t.Error(v)
	}
}

// TestDraw: by lot, too, f + 1 rounds are enough, with more processes than can be
// searched.
func TestDraw(t *testing.T) {
	broken := 0
	for seed := range uint64(6000) {
		s := flood.Setting{Processes: 7, Crashes: 4, Rounds: 5 - 4*int(seed%2)}
		run := s.Draw(sim.NewRand(seed))
		verdicts, err := run.Play()
		if err != nil {
			t.Fatal(err)
		}
		for _, v := range verdicts {
			if !v.Passed() && s.Rounds == 5 {
				t.Errorf("seed %d: %v: %v", seed, run, v)
			} else if !v.Passed() {
				broken++
			}
		}
	}
	if broken == 0 {
		t.Error("one round is enough")
	}
	if _, err := flood.Search(flood.Setting{Processes: 7, Crashes: 4, Rounds: 5}); err == nil {
		t.Error("it searches for ever")
	}
}

func ExampleSearch() {
	for rounds := 1; rounds <= 2; rounds++ {
		result, _ := flood.Search(flood.Setting{Processes: 3, Crashes: 1, Rounds: rounds})
		fmt.Println(result)
	}
	// Output:
	// 6 of 104 runs go wrong. The first: inputs [0 1 1], rounds 1, and process 0 crashes in round 1 after telling {1}. Process 1 decided on {Value:0} and process 2 on {Value:1}.
	// 200 runs, all of which reach consensus
}
