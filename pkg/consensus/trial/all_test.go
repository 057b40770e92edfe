package trial_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/sim"
)

// adder is a counter on a disk, with the bug that it names.
type adder struct{ bug string }

type sums struct {
	Total int64
	Op    [4]uint64 // by client
	Last  [4]int64
}

func (adder) Start(sim.Env)         {}
func (adder) Timer(sim.Env, string) {}
func (a adder) Receive(env sim.Env, client sim.ID, message any) {
	var s sums
	env.Disk().Get("sums", &s)
	r := message.(consensus.Request)
	if r.Op > s.Op[client] || a.bug == "no sessions" {
		if add, is := r.Command.(consensus.Add); is {
			s.Total += add.Amount
		}
		s.Op[client], s.Last[client] = r.Op, s.Total
		env.Disk().Put("sums", s)
	}
	switch a.bug {
	case "silent":
		return
	case "panics":
		panic("out of order")
	case "invents":
		env.Output(consensus.Delivered{Entry: consensus.Entry{Index: 1, Command: consensus.Proposal{Client: client, Op: r.Op + 1, Command: r.Command}}})
	}
	if a.bug != "no sync" {
		env.Disk().Sync()
	}
	env.Send(client, consensus.Reply{Op: s.Op[client], Answer: consensus.Value{Value: s.Last[client]}})
}

func adding(bug string) trial.Service {
	return trial.Service{Servers: 1, Clients: 2, Operations: 2, New: func(sim.ID) sim.Node { return adder{bug} },
		Command: func(int, uint64) any { return consensus.Add{Key: "x", Amount: 1} }}
}

func TestAnExhaustiveSearchFindsRunsThatReplay(t *testing.T) {
	replicas := adding("")
	replicas.Servers, replicas.Operations, replicas.Weather = 2, 1, trial.Fair
	for _, c := range []struct {
		service trial.Service
		bounds  trial.Bounds
		faults  explore.Space
		want    string
	}{
		{adding("no sessions"), trial.Bounds{Clients: 1, Operations: 2}, explore.Space{Duplicates: 1}, "linearizability: violated"},
		{adding("no sync"), trial.Bounds{Clients: 1, Operations: 2}, explore.Space{Crashes: 1}, "linearizability: violated"},
		{adding("invents"), trial.Bounds{Clients: 1, Operations: 1}, explore.Space{}, "validity: violated"},
		{adding("panics"), trial.Bounds{Clients: 1, Operations: 1}, explore.Space{}, "out of order"},
		{replicas, trial.Bounds{Clients: 2, Operations: 1}, explore.Space{Timers: 1}, "linearizability: violated"},
	} {
		v, err := trial.SearchWithin(t, c.service, c.bounds, c.faults)
		if err != nil || v.Outcome != explore.Broken || !strings.Contains(v.Err.Error(), c.want) {
			t.Errorf("%v, %v; want %s", v, err, c.want)
			continue
		}
		data, err := sim.EncodeSchedule(v.Schedule)
		if err != nil {
			t.Fatal(err)
		}
		saved, _ := sim.DecodeSchedule(data)
		r, err := trial.Replay(c.service, saved)
		if first, _, _ := strings.Cut(v.Err.Error(), "\n"); !strings.Contains(fmt.Sprint(r.Err(), err), first) {
			t.Errorf("found %v, replayed %v, %v", v.Err, r.Err(), err)
		}
	}
}

func TestAnExhaustiveSearchHoldsOnlyIfAClientGetsAnAnswer(t *testing.T) {
	bounds, faults := trial.Bounds{Clients: 2, Operations: 1}, explore.Space{Timers: 1, Duplicates: 1, Crashes: 1}
	for bug, want := range map[string]explore.Outcome{"": explore.Holds, "silent": explore.Vacuous} {
		if v, err := trial.SearchWithin(t, adding(bug), bounds, faults); err != nil || v.Outcome != want {
			t.Errorf("with the bug %q: %v, %v", bug, v, err)
		}
	}
}

// TestMembershipBugIsReal plays the published scenario: two leaders each remove a server.
func TestMembershipBugIsReal(t *testing.T) {
	const ms = time.Millisecond
	late := func(client, server sim.ID, delay time.Duration) sim.Decision {
		return sim.Decision{Message: sim.MessageName{From: client, To: server, N: 1}, Delays: []time.Duration{delay}}
	}
	c := sim.Config{Nodes: 4, Clients: 2, Workload: "trial.Service", Link: sim.Link{Latency: sim.Constant(ms)}, Budget: sim.Budget{Time: 60 * ms},
		Timing:    sim.Timing{Model: sim.Asynchronous, Stepwise: true},
		Decisions: []sim.Decision{late(4, 0, 10*ms), late(5, 1, 30*ms), {Message: sim.MessageName{From: 0, To: 1, N: 2}}},
	}
	c.Faults = []sim.Fault{sim.Fire(ms, 0, "tick"), sim.Partition(9*ms, sim.Group{0}, sim.Group{2, 3}), sim.Fire(20*ms, 1, "tick"),
		sim.Heal(28 * ms), sim.Partition(29*ms, sim.Group{0, 2}, sim.Group{1, 3}), sim.Fire(40*ms, 0, "tick")}
	for _, fixed := range []bool{false, true} {
		if r, err := trial.Replay(membership(fixed), c); err != nil || (r.Violated() == nil) != fixed {
			t.Errorf("fixed: %v: %v, %v", fixed, r.Err(), err)
		}
	}
}

func TestWorkloadKeepsItsSeed(t *testing.T) {
	s := adding("no sessions")
	s.Workload = func(seed uint64, _ int, _ uint64) any {
		return consensus.Add{Key: "x", Amount: int64(seed / 40 * seed)}
	}
	usesSeed := func(r trial.Report, seed uint64) bool {
		ops := sim.Operations(r.World.Outputs())
		return len(ops) > 0 && !slices.ContainsFunc(ops, func(o sim.Operation) bool { return o.Input.(consensus.Request).Command != s.Workload(seed, 0, 0) })
	}
	found, err := trial.Search(t.Context(), explore.Options{Runs: 200, Aim: true}, s)
	if err != nil || len(found.Failures) == 0 || found.Failures[0].Seed < 40 {
		t.Fatal(found, err)
	}
	seed := found.Failures[0].Seed
	story, err := trial.Story(s, found.Schedule, "")
	if err != nil || story.Violated() == nil || !usesSeed(story, seed) {
		t.Fatal(story.Err(), err)
	}
	other := story.World.Schedule()
	other.Seed++
	if r, err := trial.Replay(s, other); err != nil || !usesSeed(r, seed) {
		t.Errorf("the commands depend on the seed of the replay: %v", err)
	}
	run, err := trial.Run(s, 77)
	if err != nil || !usesSeed(run, 77) {
		t.Fatal(err)
	}
	if r, err := trial.Replay(s, run.World.Schedule()); err != nil || !usesSeed(r, 77) {
		t.Errorf("Replay has other commands than Run: %v", err)
	}
}

// TestOwnTactics: a server that does not sync fails under a tactic that reboots it, and not under one that pauses it.
func TestOwnTactics(t *testing.T) {
	s, o := adding("no sync"), explore.Options{Runs: 250, Aim: true}
	for strike, fails := range map[explore.Strike]bool{explore.Reboot: true, explore.Pause: false} {
		s.Weather = trial.Weather{Crashes: 1, Pauses: 60}
		s.Tactics = []explore.Tactic{{After: explore.OnAnswer, Chance: 1, Strikes: []explore.Strike{strike}, Length: 100 * time.Millisecond, Rest: time.Second}}
		if found, err := trial.Search(t.Context(), o, s); err != nil || len(found.Failures) > 0 != fails {
			t.Errorf("strike %v: %v, %v", strike, found, err)
		}
	}
	if _, err := trial.Search(t.Context(), explore.Options{Runs: 1}, s); err == nil {
		t.Error("the tactics are ignored without an error")
	}
	s.Tactics[0].Chance = 0
	if _, err := trial.Search(t.Context(), o, s); err == nil || !strings.Contains(err.Error(), "would never strike") {
		t.Errorf("a tactic without a Chance: %v", err)
	}
}
