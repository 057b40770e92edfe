package generals

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

var repertoire = play.Repertoire{
	Config: sim.Config{Nodes: 2, Names: []string{"A", "B"}, Budget: sim.Budget{Events: 5000}},
	Runs:   6,
	Rules:  rules,
	Scenarios: []play.Scenario{
		{Name: "calm", Points: 20, Play: scene(calm), Expect: "When no messenger is caught, the generals attack if both want to, whatever the key is, and stay if neither wants to."},
		{Name: "late-start", Points: 15, Play: scene(lateStart), Expect: "If messengers are caught only in the first rounds, both generals still attack, provided that enough rounds remain for their levels to reach the key."},
		{Name: "losses", Points: 25, Play: scene(losses), Expect: "No matter which messengers are caught, the generals disagree for at most one of the five keys. A general attacks if his level reaches the key."},
		{Name: "wishes", Points: 10, Play: scene(wishes), Expect: "Unless both generals want to attack, both stay, no matter which messengers are caught."},
	},
}

// campaign is a series of nights that begin at the same time, and whose messengers are equally fast.
type campaign struct {
	*play.Stage
	begin time.Duration
}

// scene draws when the orders arrive, and how long a messenger takes. It leaves a general
// a tenth of the round in which to send him.
func scene(fight func(campaign)) func(*play.Stage) *play.Problem {
	return func(s *play.Stage) *play.Problem {
		s.Config.Link.Latency = sim.Constant(s.Between(Round/10, Round*89/100).Round(time.Millisecond))
		fight(campaign{s, s.Between(Round/10, 3*Round).Round(time.Millisecond)})
		return s.Problem
	}
}

// play runs a night, applies the rules, and says who attacks. There are no more nights after a problem.
func (c campaign) play(n night) (attacks [2]bool) {
	if c.Trial != nil && c.Failed() {
		return attacks
	}
	c.Config.Requests, c.Config.Faults = nil, nil
	c.RequestAt(c.begin, 0, Orders{n.wants[0], n.key})
	c.RequestAt(c.begin, 1, Orders{Attack: n.wants[1]})
	for from, caught := range n.caught {
		link := c.Config.Link
		for round := range Rounds {
			if slices.Contains(caught, round+1) != (link.Loss > 0) {
				link.Loss = 1 - link.Loss
				at := c.begin + time.Duration(round)*Round - Round/20
				c.AddFaults(sim.SetLink(at, sim.Group{sim.ID(from)}, sim.Group{sim.ID(1 - from)}, link))
			}
		}
	}
	c.Open(nil, func(sim.ID) string { return "General" })
	c.Run(dawn(c.Stage) + grace + Round) // one more round shows a timer that was left running
	c.ApplyRules()
	return attackers(c.Stage)
}

// attack plays the nights in which both want to attack, with every key up to the highest.
func (c campaign) attack(caught capture, highest int) {
	for key := 1; key <= highest; key++ {
		c.play(night{both, key, caught})
	}
}

// stay plays the nights in which one general wants to attack, or neither.
func (c campaign) stay(key int, caught capture) {
	for _, wants := range [][2]bool{{}, {true, false}, {false, true}} {
		c.play(night{wants, key, caught})
	}
}

func calm(c campaign) {
	c.attack(capture{}, Rounds)
	c.play(night{key: 1 + int(c.Config.Seed%Rounds)}) // one who does not want to is left to wishes
}

// lateStart catches both generals' messengers in the first rounds, and then one
// general's. Each round that is left takes both of them one level higher.
func lateStart(c campaign) {
	first := rounds[:1+c.Config.Seed%2]
	one := capture{}
	one[c.Config.Seed/2%2] = first
	c.attack(capture{first, first}, Rounds-len(first))
	c.attack(one, Rounds-len(first))
	c.attack(capture{rounds[:Rounds-1], rounds[:Rounds-1]}, 1)
}

// losses catches one general's messengers from some round on, and then random ones. Finally,
// the key is exactly one general's level.
func losses(c campaign) {
	c.play(night{both, Rounds, capture{}})
	late := rounds[1+c.Config.Seed%2:]
	c.allKeys("A's late", capture{late, nil})
	c.allKeys("A's", capture{rounds, nil})
	c.allKeys("B's late", capture{nil, late})
	c.allKeys("any", randomLosses(c.Rand))
	for range 6 {
		caught := randomLosses(c.Rand)
		for g := range names {
			if level := caught.level(g, Rounds); level > 0 {
				c.play(night{both, level, caught})
			}
		}
	}
}

// allKeys expects the same losses to split the generals with at most one key. This demand
// compares five runs, so it cannot be a rule. The losses' name becomes part of the symptom.
func (c campaign) allKeys(name string, caught capture) {
	var keys []string // with which one general attacks alone
	var kind string
	var split night // one in which a general departs from the notebook's rules
	for key := 1; key <= Rounds; key++ {
		n := night{both, key, caught}
		if attacks := c.play(n); attacks[0] != attacks[1] {
			keys, kind = append(keys, fmt.Sprint(key)), fmt.Sprint(name, attacks)
			if attacks != [2]bool{n.attacks(0), n.attacks(1)} {
				split = n
			}
		}
	}
	if len(keys) > 1 && !c.Failed() {
		c.play(split)
		c.Report(split.explain(c.Stage, kind, "the same losses made a general attack alone with %d keys (%s), but only one is allowed.",
			len(keys), strings.Join(keys, ", ")))
	}
}

func wishes(c campaign) {
	c.attack(capture{}, 1)
	caught := randomLosses(c.Rand)
	c.stay(1, caught)
	c.stay(1, []capture{{rounds, nil}, {nil, rounds}, {rounds[1:], rounds[1:]}}[c.Config.Seed%3])
	c.stay(2+int(c.Config.Seed%(Rounds-1)), caught)
}

// randomLosses catches each messenger with a probability of 1/3.
func randomLosses(r *sim.Rand) (c capture) {
	for from := range c {
		c[from] = slices.DeleteFunc(slices.Clone(rounds), func(int) bool { return r.IntN(3) > 0 })
	}
	return c
}
