package generals

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	begin = 100 * time.Millisecond // when orders come; rounds begin then
	march = 600 * time.Millisecond
	dawn  = begin + Rounds*Round
	grace = 300 * time.Millisecond // after dawn, for the decisions
)

var repertoire = play.Repertoire{
	Config: sim.Config{Nodes: 2, Names: []string{"A", "B"}, Link: sim.Link{Latency: sim.Constant(march)}, Budget: sim.Budget{Events: 5000}},
	Runs:   6,
	Scenarios: []play.Scenario{
		{Name: "calm", Points: 20, Play: calm, Expect: "When no messenger is caught, the generals attack if both want to, whatever the key is, and stay if neither wants to."},
		{Name: "late-start", Points: 15, Play: lateStart, Expect: "If messengers are caught only in the first rounds, both generals still attack, provided that enough rounds remain for their levels to reach the key."},
		{Name: "losses", Points: 25, Play: losses, Expect: "No matter which messengers are caught, the generals disagree for at most one of the five keys. A general attacks if his level reaches the key."},
		{Name: "wishes", Points: 10, Play: wishes, Expect: "Unless both generals want to attack, both stay, no matter which messengers are caught."},
	},
}

// night is one run of two Generals; A comes first.
type night struct {
	wants  [2]bool
	key    int
	caught capture
}

// capture lists the rounds in which A's messengers are caught, and B's.
type capture [2][]int

var (
	both   = [2]bool{true, true}
	names  = []string{"A", "B"}
	rounds = []int{1, 2, 3, 4, 5}
)

// play runs the night and says who attacks. Each general must decide once. There are
// no more nights after a problem.
func (n night) play(s *play.Stage) (attacks [2]bool) {
	if s.Problem != nil {
		return attacks
	}
	s.Config.Requests, s.Config.Faults = nil, nil
	s.RequestAt(begin, 0, Orders{n.wants[0], n.key})
	s.RequestAt(begin, 1, Orders{Attack: n.wants[1]})
	for from, caught := range n.caught {
		link := sim.Link{Latency: sim.Constant(march)}
		for round := range Rounds {
			if slices.Contains(caught, round+1) != (link.Loss > 0) {
				link.Loss = 1 - link.Loss
				s.AddFaults(sim.SetLink(begin/2+time.Duration(round)*Round, sim.Group{sim.ID(from)}, sim.Group{sim.ID(1 - from)}, link))
			}
		}
	}
	s.Open(nil, func(sim.ID) string { return "General" })
	s.Run(dawn + grace + Round) // one more round shows a timer that was left running
	decisions, steps := [2]int{}, [2]uint64{play.LastStep, play.LastStep}
	at := [2]time.Duration{dawn, dawn}
	for out, d := range play.Outputs[Decision](s) {
		if out.At <= dawn+grace || decisions[out.Node] > 0 {
			if decisions[out.Node]++; decisions[out.Node] == 2 {
				steps[out.Node], at[out.Node] = out.Step, out.At
			}
		}
		attacks[out.Node] = d.Attack
	}
	for g, times := range decisions {
		if times != 1 {
			p := play.Wrong(at[g], fmt.Sprintf("%d decisions", min(times, 2)), "general %s must output exactly one Decision, by the end of round %d. Yours: %d.", names[g], Rounds, times)
			s.Report(p.Blame(sim.ID(g), steps[g]))
		}
	}
	return attacks
}

// expect wants the generals to do that. kind is the symptom of anything else.
func (n night) expect(s *play.Stage, want [2]bool, kind string) {
	if attacks := n.play(s); attacks != want {
		n.fail(s, kind, fmt.Sprintf("%s with key %d, although %s.", outcomes[attacks], n.key, n.reason(want == both)))
	}
}

// attack expects both to attack with every key up to the highest.
func attack(s *play.Stage, c capture, highest int) {
	for key := 1; key <= highest; key++ {
		kind := "with low keys only"
		switch key {
		case 1:
			kind = "never"
		case highest:
			kind = "not with the highest key"
		}
		night{both, key, c}.expect(s, both, kind)
	}
}

// stay expects both to stay if one of them wants to, or neither.
func stay(s *play.Stage, key int, c capture) {
	for _, wants := range [][2]bool{{}, {true, false}, {false, true}} {
		night{wants, key, c}.expect(s, [2]bool{}, "attacks")
	}
}

func calm(s *play.Stage) *play.Problem {
	attack(s, capture{}, Rounds)
	night{key: 1 + int(s.Config.Seed%Rounds)}.expect(s, [2]bool{}, "attacks") // one who does not want to is left to wishes
	return s.Problem
}

// lateStart catches both generals' messengers in the first rounds, and then one
// general's. Each round that is left takes both of them one level higher.
func lateStart(s *play.Stage) *play.Problem {
	first := rounds[:1+s.Config.Seed%2]
	one := capture{}
	one[s.Config.Seed/2%2] = first
	attack(s, capture{first, first}, Rounds-len(first))
	attack(s, one, Rounds-len(first))
	attack(s, capture{rounds[:Rounds-1], rounds[:Rounds-1]}, 1)
	return s.Problem
}

// losses catches one general's messengers from some round on, and then random ones.
func losses(s *play.Stage) *play.Problem {
	night{both, Rounds, capture{}}.expect(s, both, "never")
	late := rounds[1+s.Config.Seed%2:]
	for _, l := range []struct {
		name   string
		caught capture
	}{{"A's late", capture{late, nil}}, {"A's", capture{rounds, nil}}, {"B's late", capture{nil, late}}, {"any", randomLosses(s.Rand)}} {
		var keys []string // with which one general attacks alone
		var kind string
		var split night // one in which a general breaks the rule
		for key := 1; key <= Rounds; key++ {
			n := night{both, key, l.caught}
			if attacks := n.play(s); attacks[0] != attacks[1] {
				keys, kind = append(keys, fmt.Sprint(key)), fmt.Sprint(l.name, attacks)
				if attacks != [2]bool{n.attacks(0), n.attacks(1)} {
					split = n
				}
			}
		}
		if len(keys) > 1 {
			split.play(s)
			split.fail(s, kind, fmt.Sprintf("the same losses made a general attack alone with %d keys (%s), but only one is allowed.", len(keys), strings.Join(keys, ", ")))
		}
	}
	for range 6 {
		reach(s, randomLosses(s.Rand))
	}
	return s.Problem
}

// level is the length of the longest chain of reports, back and forth, that has
// reached a general after so many rounds.
func (c capture) level(general, after int) int {
	for round := after; round > 0; round-- {
		if !slices.Contains(c[1-general], round) {
			return 1 + c.level(1-general, round-1)
		}
	}
	return 0
}

// reach expects each general to attack if the key is its level. Generals that
// report more often may attack with higher keys, too.
func reach(s *play.Stage, c capture) {
	for g, name := range names {
		if n := (night{both, c.level(g, Rounds), c}); n.key > 0 {
			if attacks := n.play(s); !attacks[g] {
				n.fail(s, "low level", fmt.Sprintf("general %s stayed with key %d, although the reports that arrived were enough for that level.", name, n.key))
			}
		}
	}
}

func wishes(s *play.Stage) *play.Problem {
	attack(s, capture{}, 1)
	c := randomLosses(s.Rand)
	stay(s, 1, c)
	stay(s, 1, []capture{{rounds, nil}, {nil, rounds}, {rounds[1:], rounds[1:]}}[s.Config.Seed%3])
	stay(s, 2+int(s.Config.Seed%(Rounds-1)), c)
	return s.Problem
}

// randomLosses catches each messenger with a probability of 1/3.
func randomLosses(r *sim.Rand) (c capture) {
	for from := range c {
		c[from] = slices.DeleteFunc(slices.Clone(rounds), func(int) bool { return r.IntN(3) > 0 })
	}
	return c
}
