package synod

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/internal/backtrack"
	"github.com/faultline-go/faultline/pkg/exercise/internal/largecase"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	ms              = time.Millisecond
	ann, ben sim.ID = Acceptors, Acceptors + 1 // the proposers
)

// In these runs, a crash loses at least the last write that has not been synced, unless it sets Kept.
var repertoire = play.Repertoire{
	Config: sim.Config{
		Nodes: Acceptors + 2, Names: []string{"A1", "A2", "A3", "A4", "A5", "Ann", "Ben"},
		Link:   sim.Link{Latency: sim.Constant(ms)},
		Disk:   sim.DiskLaw{Torn: 1},
		Budget: sim.Budget{Events: 50_000},
	},
	Runs: 12,
	Scenarios: []play.Scenario{
		{Name: "promise", Points: 10, Play: alsoHigh(promise), Expect: "An acceptor promises a number that is higher than all its earlier promises, and refuses a lower one."},
		{Name: "accept", Points: 15, Play: alsoHigh(accept), Expect: "An acceptor accepts the number that it has promised, and none below a number that it has promised or accepted. Each later Promise reports the proposal that it accepted most recently."},
		{Name: "memory", Points: 15, Play: alsoHigh(memory), Expect: "An acceptor that crashes and restarts remembers everything that it has told a proposer."},
		{Name: "majority", Points: 15, Play: majority, Expect: "A proposer sends Accept when three acceptors have promised its current number, and outputs Chosen when three have accepted it; it does neither any sooner, and nothing afterwards."},
		{Name: "highest", Points: 15, Play: highest, Expect: "A proposer proposes the value with the highest Before among its promises, and its own value only if no promise reports one. After a Refuse, its next number exceeds the reported promise."},
		{Name: "numbers", Points: 10, Play: numbers, Expect: "A proposer's numbers increase, even after a crash, and exceed any number reported in a Refuse; no two proposers share a number."},
		{Name: "patience", Points: 10, Play: patience, Expect: "A proposer that gets no answers keeps retrying, each time after 100 to 1000 ms, and two proposers that start together do not keep retrying at the same moments."},
		{Name: "together", Points: 10, Play: together, Expect: "Two proposers that run one after the other learn the same value from five acceptors, even if the only acceptor that hears from both crashes in between. After that, they stop sending."},
	},
}

// alsoHigh plays a script with low proposal numbers. In one run of twelve, it plays the
// script again with numbers that do not fit into 32 bits.
func alsoHigh(script func(s *play.Stage, base uint64) *play.Problem) func(*play.Stage) *play.Problem {
	return func(s *play.Stage) *play.Problem {
		if script(s, 0); largecase.In(s.Config.Seed, 12) && !s.Failed() && script(s, 1<<40) != nil {
			s.Problem.Kind = "high numbers"
		}
		return s.Problem
	}
}

// expect is Stage.Expect for A1, which may also give one of the other answers. In place of a
// Refuse, it may stay silent or leave out Promised.
func expect(s *play.Stage, from sim.ID, message, want any, kind, reason string, others ...any) {
	for _, answer := range append([]any{want}, others...) {
		if m, ok := answer.(Refuse); ok {
			others = append(others, nil, Refuse{N: m.N})
		}
	}
	var got any
	s.Expect(from, message, func(answer any) bool {
		got = answer
		return answer == want || slices.Contains(others, answer)
	}, kind, reason)
	if s.Problem == nil || got == nil {
		return
	}
	s.Problem.Kind = cmp.Or(kind, fmt.Sprintf("%T for %T", got, want))
	s.Problem.Message += fmt.Sprintf(" Expected reply: %s.", sim.Show(want))
	earlier := backtrack.Before(s.Events(), s.Problem.Cause.Step)
	switch kind {
	case "lapsed", "stale", "amnesia":
		s.Problem.Blame(0, backtrack.Sent[Accepted](earlier, 0))
	case "torn":
		s.Problem.Blame(0, backtrack.Received[Accept](earlier, 0))
	case "relapse":
		s.Problem.Blame(0, backtrack.Last(earlier, binding).Step)
	}
}

// binding reports whether an event is a reply that raises A1's promise.
func binding(e sim.Event) bool {
	switch e.Value.(type) {
	case Promise, Accepted:
		return e.Kind == sim.EventSend && e.Node == 0
	}
	return false
}

// acceptAhead has A1 accept a number above its promise. It may insist on a Prepare first.
func acceptAhead(s *play.Stage, from sim.ID, m Accept) {
	if s.Ask(from, m) != (Accepted{m.N}) {
		s.Ask(from, Prepare{m.N})
		expect(s, from, m, Accepted{m.N}, "", "it has promised no higher number")
	}
}

// promise asks A1 for promises.
func promise(s *play.Stage, base uint64) *play.Problem {
	s.Talk("Acceptor", &play.Cast{})
	t := base + 5 + s.Rand.Uint64N(50)
	high := t + 5 + s.Rand.Uint64N(20)
	reason := fmt.Sprintf("%d is the highest number that it has promised", high)
	expect(s, ann, Prepare{t}, Promise{N: t}, "", "it has promised nothing yet")
	expect(s, ben, Prepare{high}, Promise{N: high}, "", fmt.Sprintf("%d is the highest number that it has promised", t))
	expect(s, ann, Prepare{t + 2}, Refuse{t + 2, high}, "", reason)
	expect(s, ben, Prepare{high - 1}, Refuse{high - 1, high}, "", reason)
	expect(s, ann, Prepare{high + 4}, Promise{N: high + 4}, "", reason)
	expect(s, ben, Prepare{high + 2}, Refuse{high + 2, high + 4}, "", fmt.Sprintf("it has promised %d", high+4))
	expect(s, ann, Prepare{high + 4}, Promise{N: high + 4}, "repeated", "it has promised exactly that number, and no higher one", Refuse{high + 4, high + 4})
	return s.Problem
}

// accept has A1 accept three values, one after the other, and checks what its promises report.
func accept(s *play.Stage, base uint64) *play.Problem {
	s.Talk("Acceptor", &play.Cast{})
	t := base + 5 + s.Rand.Uint64N(50)
	u := t + 4 + s.Rand.Uint64N(5)
	v := u + 10 + s.Rand.Uint64N(5)
	expect(s, ann, Prepare{t}, Promise{N: t}, "", "it has promised nothing yet")
	expect(s, ann, Accept{t, "red"}, Accepted{t}, "", "it has promised exactly that number")
	expect(s, ben, Prepare{u}, Promise{u, t, "red"}, "", fmt.Sprintf("it has accepted red with number %d", t))
	expect(s, ann, Accept{t + 1, "red"}, Refuse{t + 1, u}, "", fmt.Sprintf("it has promised %d", u))
	expect(s, ben, Accept{u, "blue"}, Accepted{u}, "", "it has promised exactly that number")
	expect(s, ann, Prepare{u + 3}, Promise{u + 3, u, "blue"}, "stale", fmt.Sprintf("it has accepted blue with number %d, after red", u))
	acceptAhead(s, ben, Accept{v, "green"})
	reason := fmt.Sprintf("it has accepted green with number %d", v)
	expect(s, ann, Prepare{v - 2}, Refuse{v - 2, v}, "lapsed", reason)
	expect(s, ann, Accept{u + 3, "blue"}, Refuse{u + 3, v}, "lapsed", reason)
	expect(s, ben, Prepare{v + 7}, Promise{v + 7, v, "green"}, "stale", reason)
	expect(s, ben, Accept{v, "green"}, Refuse{v, v + 7}, "", fmt.Sprintf("it has promised %d since it accepted that proposal", v+7))
	w := v + 9
	expect(s, ann, Prepare{w}, Promise{w, v, "green"}, "stale", reason)
	for range 2 { // the same value under a new number, and the network repeats it
		expect(s, ann, Accept{w, "green"}, Accepted{w}, "", "it has promised exactly that number")
	}
	expect(s, ann, Prepare{w}, Promise{w, w, "green"}, "", fmt.Sprintf("it has accepted green again with number %d, and promised no higher number", w), Refuse{w, w})
	return s.Problem
}

// memory crashes A1 after it has promised or accepted, or while it does.
func memory(s *play.Stage, base uint64) *play.Problem {
	s.Talk("Acceptor", &play.Cast{})
	t := base + 5 + s.Rand.Uint64N(50)
	message, accepts, reason := any(Prepare{t}), s.Config.Seed%4 >= 2, fmt.Sprintf("before its crash it had promised %d", t)
	ahead := s.Config.Seed%8 == 2
	if accepts {
		promised := t
		if ahead {
			promised -= 2 // to accept t is to promise it
		}
		expect(s, ann, Prepare{promised}, Promise{N: promised}, "", "it has promised nothing yet")
		message, reason = Accept{t, "red"}, fmt.Sprintf("before its crash it had agreed to number %d", t)
	}
	if s.Config.Seed%2 == 1 {
		s.Apply(sim.CrashAfter(0, 0, 1+int(s.Config.Seed/4%3)))
	}
	said := true
	if ahead {
		acceptAhead(s, ann, Accept{t, "red"})
	} else {
		said = s.Ask(ann, message) != nil
	}
	s.Reboot(0)
	if !said && !accepts { // it may have promised t, or nothing
		expect(s, ben, Accept{t - 1, "blue"}, Refuse{t - 1, t}, "relapse", fmt.Sprintf("it has promised either %d or nothing", t), Accepted{t - 1})
		return s.Problem
	}
	expect(s, ben, Accept{t - 1, "blue"}, Refuse{t - 1, t}, "relapse", reason)
	expect(s, ben, Prepare{t - 1}, Refuse{t - 1, t}, "relapse", reason)
	switch red, nothing := (Promise{t + 3, t, "red"}), (Promise{N: t + 3}); {
	case !accepts:
		expect(s, ben, Prepare{t + 3}, nothing, "amnesia", "it has accepted nothing")
	case said:
		expect(s, ben, Prepare{t + 3}, red, "amnesia", "before its crash it had accepted red")
	default:
		expect(s, ben, Prepare{t + 3}, red, "amnesia", "it has accepted either red or nothing", nothing)
	}
	expect(s, ann, Accept{t + 1, "blue"}, Refuse{t + 1, t + 3}, "relapse", fmt.Sprintf("it has promised %d", t+3))
	crashAgain(s, t+3)
	return s.Problem
}

// crashAgain has A1 accept red under n, which it has promised, and then promise a
// higher number. It crashes after each. Finally it crashes while it accepts blue, and its
// disk keeps all writes up to that point.
func crashAgain(s *play.Stage, n uint64) {
	if s.Problem != nil {
		return
	}
	reason := fmt.Sprintf("before its crash it had accepted red with number %d", n)
	expect(s, ben, Accept{n, "red"}, Accepted{n}, "", "it has promised exactly that number")
	s.Reboot(0)
	expect(s, ann, Prepare{n + 2}, Promise{n + 2, n, "red"}, "amnesia", reason)
	s.Reboot(0)
	expect(s, ben, Prepare{n + 1}, Refuse{n + 1, n + 2}, "relapse", fmt.Sprintf("before its crash it had promised %d", n+2))
	expect(s, ben, Prepare{n + 3}, Promise{n + 3, n, "red"}, "amnesia", reason)
	effects := 1 + int(s.Config.Seed%6)
	s.Apply(sim.Fault{Kind: sim.FaultCrash, Effects: effects, Kept: &effects})
	s.Ask(ben, Accept{n + 3, "blue"})
	s.Reboot(0)
	reason = fmt.Sprintf("it had accepted red with number %d, and then crashed while it saved blue with number %d", n, n+3)
	expect(s, ann, Prepare{n + 4}, Promise{n + 4, n, "red"}, "torn", reason, Promise{n + 4, n + 3, "blue"})
}
