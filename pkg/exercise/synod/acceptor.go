package synod

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/internal/largecase"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	ms              = time.Millisecond
	ann, ben sim.ID = Acceptors, Acceptors + 1 // the proposers
)

// In these runs, a crash tears the writes that have not been synced.
var repertoire = play.Repertoire{
	Config: sim.Config{
		Nodes: Acceptors + 2, Names: []string{"A1", "A2", "A3", "A4", "A5", "Ann", "Ben"},
		Link:   sim.Link{Latency: sim.Constant(ms)},
		Disk:   sim.DiskLaw{Torn: 1},
		Budget: sim.Budget{Events: 50_000},
	},
	Runs: 12,
	Scenarios: []play.Scenario{
		{Name: "promise", Points: 10, Play: alsoHigh(promise), Expect: "An acceptor promises a number that is at least as high as all its earlier promises, and refuses a lower one."},
		{Name: "accept", Points: 15, Play: alsoHigh(accept), Expect: "An acceptor accepts any proposal whose number is at least as high as its promise, and raises its promise to that number. Each later Promise reports the proposal that it accepted most recently."},
		{Name: "memory", Points: 15, Play: alsoHigh(memory), Expect: "An acceptor that crashes and restarts remembers everything that it has told a proposer."},
		{Name: "majority", Points: 15, Play: majority, Expect: "A proposer sends Accept when three acceptors have promised its current number, and outputs Chosen when three have accepted it; it does neither any sooner."},
		{Name: "highest", Points: 15, Play: highest, Expect: "A proposer proposes the value with the highest Before among its promises, and its own value only if no promise reports one."},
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

// promise asks A1 for promises.
func promise(s *play.Stage, base uint64) *play.Problem {
	s.Talk("Acceptor", &play.Cast{})
	t := base + 5 + s.Rand.Uint64N(50)
	high := t + 5 + s.Rand.Uint64N(20)
	reason := fmt.Sprintf("%d is the highest number that it has promised", high)
	s.Expect(ann, Prepare{t}, Promise{N: t}, "", "it has promised nothing yet")
	s.Expect(ben, Prepare{high}, Promise{N: high}, "", fmt.Sprintf("%d is the highest number that it has promised", t))
	s.Expect(ann, Prepare{t + 2}, Refuse{t + 2, high}, "", reason)
	s.Expect(ben, Prepare{high - 1}, Refuse{high - 1, high}, "", reason)
	s.Expect(ann, Prepare{high + 4}, Promise{N: high + 4}, "", reason)
	s.Expect(ben, Prepare{high + 2}, Refuse{high + 2, high + 4}, "", fmt.Sprintf("it has promised %d", high+4))
	s.Expect(ann, Prepare{high + 4}, Promise{N: high + 4}, "repeated", "it has promised exactly that number, and no higher one")
	return s.Problem
}

// accept has A1 accept three values, one after the other, and checks what its promises report.
func accept(s *play.Stage, base uint64) *play.Problem {
	s.Talk("Acceptor", &play.Cast{})
	t := base + 5 + s.Rand.Uint64N(50)
	u := t + 4 + s.Rand.Uint64N(5)
	v := u + 10 + s.Rand.Uint64N(5)
	s.Expect(ann, Prepare{t}, Promise{N: t}, "", "it has promised nothing yet")
	s.Expect(ann, Accept{t, "red"}, Accepted{t}, "", "it has promised exactly that number")
	s.Expect(ben, Prepare{u}, Promise{u, t, "red"}, "", fmt.Sprintf("it has accepted red with number %d", t))
	s.Expect(ann, Accept{t + 1, "red"}, Refuse{t + 1, u}, "", fmt.Sprintf("it has promised %d", u))
	s.Expect(ben, Accept{u, "blue"}, Accepted{u}, "", "it has promised exactly that number")
	s.Expect(ann, Prepare{u + 3}, Promise{u + 3, u, "blue"}, "stale", fmt.Sprintf("it has accepted blue with number %d, after red", u))
	s.Expect(ben, Accept{v, "green"}, Accepted{v}, "", fmt.Sprintf("%d is the highest number that it has promised", u+3))
	reason := fmt.Sprintf("it has accepted green with number %d", v)
	s.Expect(ann, Prepare{v - 2}, Refuse{v - 2, v}, "lapsed", reason)
	s.Expect(ann, Accept{u + 3, "blue"}, Refuse{u + 3, v}, "lapsed", reason)
	s.Expect(ben, Prepare{v + 7}, Promise{v + 7, v, "green"}, "stale", reason)
	s.Expect(ben, Accept{v, "green"}, Refuse{v, v + 7}, "", fmt.Sprintf("it has promised %d since it accepted that proposal", v+7))
	w := v + 9
	s.Expect(ann, Prepare{w}, Promise{w, v, "green"}, "stale", reason)
	for range 2 { // the same value under a new number, and the network repeats it
		s.Expect(ann, Accept{w, "green"}, Accepted{w}, "", "it has promised exactly that number")
	}
	s.Expect(ann, Prepare{w}, Promise{w, w, "green"}, "", fmt.Sprintf("it has accepted green again with number %d, and promised no higher number", w))
	return s.Problem
}

// memory crashes A1 after it has promised or accepted, or while it does.
func memory(s *play.Stage, base uint64) *play.Problem {
	s.Talk("Acceptor", &play.Cast{})
	t := base + 5 + s.Rand.Uint64N(50)
	message, accepts, reason := any(Prepare{t}), s.Config.Seed%4 >= 2, fmt.Sprintf("before its crash it had promised %d", t)
	if accepts {
		promised := t
		if s.Config.Seed%8 == 2 {
			promised -= 2 // to accept t is to promise it
		}
		s.Expect(ann, Prepare{promised}, Promise{N: promised}, "", "it has promised nothing yet")
		message, reason = Accept{t, "red"}, reason+" and had been asked to accept red with that number"
	}
	if s.Config.Seed%2 == 1 {
		s.Apply(sim.CrashAfter(0, 0, 1+int(s.Config.Seed/4%3)))
	}
	said := s.Ask(ann, message) != nil
	s.Reboot(0)
	if !said && !accepts { // it may have promised t, or nothing
		s.Expect(ben, Accept{t - 1, "blue"}, func(answer any) bool { return answer == Accepted{t - 1} || answer == Refuse{t - 1, t} }, "relapse", "it has promised either the number that Ann asked for before the crash, or nothing")
		return s.Problem
	}
	s.Expect(ben, Accept{t - 1, "blue"}, Refuse{t - 1, t}, "relapse", reason)
	s.Expect(ben, Prepare{t - 1}, Refuse{t - 1, t}, "relapse", reason)
	s.Expect(ben, Prepare{t + 3}, func(answer any) bool {
		return accepts && answer == Promise{t + 3, t, "red"} || !(accepts && said) && answer == Promise{N: t + 3}
	}, "amnesia", reason)
	s.Expect(ann, Accept{t + 1, "blue"}, Refuse{t + 1, t + 3}, "relapse", fmt.Sprintf("it has promised %d", t+3))
	crashAgain(s, t+3)
	return s.Problem
}

// crashAgain has A1 accept red under n, which it has promised, and then promise a
// higher number. It crashes after each.
func crashAgain(s *play.Stage, n uint64) {
	if s.Problem != nil {
		return
	}
	reason := fmt.Sprintf("before its crash it had accepted red with number %d", n)
	s.Expect(ben, Accept{n, "red"}, Accepted{n}, "", "it has promised exactly that number")
	s.Reboot(0)
	s.Expect(ann, Prepare{n + 2}, Promise{n + 2, n, "red"}, "amnesia", reason)
	s.Reboot(0)
	s.Expect(ben, Prepare{n + 1}, Refuse{n + 1, n + 2}, "relapse", fmt.Sprintf("before its crash it had promised %d", n+2))
	s.Expect(ben, Prepare{n + 3}, Promise{n + 3, n, "red"}, "amnesia", reason)
}
