// Package twogenerals is the coordinated attack: two generals who can talk only
// through messengers that may be caught must attack together or not at all
// (Gray 1978; Akkoyunlu, Ekanadham and Huber 1975).
//
// A [Protocol] is any plan with a fixed number of rounds. [Defeat] tries every way
// to catch messengers and returns a battle in which the plan fails. [Reason] proves
// that there is one, by a [Chain] of battles in which one general cannot tell each
// battle from the next. [RandomAttack] is the randomised protocol of Varghese and
// Lynch (1996), which fails with probability at most 1/r, and [Worst] finds the
// pattern of losses that is worst for it.
//
//	plan := twogenerals.Acknowledged(3)
//	battle, err := twogenerals.Defeat(plan)
//	fmt.Println(battle) // who wanted what, which messengers are caught, who attacks
package twogenerals

import "fmt"

// General is one of the two.
type General int

// The two generals; A is the one who has a random number, if a protocol uses
// one.
const (
	A General = iota
	B
)

// Other is the other general.
func (g General) Other() General { return 1 - g }

func (g General) String() string { return [...]string{"A", "B"}[g] }

// Facts are what a general has seen with its own eyes. They are also what a
// messenger carries: whoever has the other's facts and its own can work out
// everything else, since a protocol is deterministic. So a messenger that says
// all its sender knows need say no more.
type Facts struct {
	// Wants is the general's input: whether it wants to attack.
	Wants bool
	// Key is A's random number, 1 … Protocol.Keys; 0 for B, and in protocols
	// that use none.
	Key int
	// Came says for each round so far, the first at 0, whether a messenger came.
	Came []bool
}

// Count is how many messengers have come.
func (f Facts) Count() int {
	n := 0
	for _, came := range f.Came {
		if came {
			n++
		}
	}
	return n
}

// View is all that a general knows at some moment: its own facts, and the
// other's as the last messenger told them.
type View struct {
	Me  General
	Own Facts
	// Heard says whether a messenger has come at all; if not, Other is empty.
	Heard bool
	// Other are the other general's facts when the messenger that came last
	// left.
	Other Facts
}

// Round is the round that begins, from 1; after the last round it is one more
// than there are.
func (v View) Round() int { return len(v.Own.Came) + 1 }

// Came says whether a messenger came in that round, from 1.
func (v View) Came(round int) bool {
	return 1 <= round && round <= len(v.Own.Came) && v.Own.Came[round-1]
}

// Key is A's random number as far as this general knows it; else 0.
func (v View) Key() int { return max(v.Own.Key, v.Other.Key) }

// String describes the view in words: "A wants true, came in [2], …".
func (v View) String() string {
	text := fmt.Sprintf("%v wants %v, came in %v", v.Me, v.Own.Wants, roundsOf(v.Own.Came))
	if v.Heard {
		text += fmt.Sprintf(", %v told: wants %v, came in %v", v.Me.Other(), v.Other.Wants, roundsOf(v.Other.Came))
	}
	if key := v.Key(); key > 0 {
		text += fmt.Sprintf(", key %d", key)
	}
	return text
}

func roundsOf(came []bool) []int {
	rounds := []int{}
	for i, is := range came {
		if is {
			rounds = append(rounds, i+1)
		}
	}
	return rounds
}

// Protocol is a plan for both generals. Both functions must depend on the view
// alone; they may not change it.
type Protocol struct {
	// Name says in a few words what the plan is.
	Name string
	// Rounds is how many rounds there are, 1 … MaxRounds. In each, a general
	// may send one messenger, who arrives before the round is over or never.
	Rounds int
	// Keys is how many values A's random number has, each as likely as the
	// others. Zero: the protocol is deterministic.
	Keys int
	// Send says whether a messenger leaves in round v.Round(). Nil: one
	// leaves in every round, from both.
	Send func(v View) bool
	// Attack is the decision after the last round.
	Attack func(v View) bool
}

// MaxRounds is how many rounds a protocol may have.
const MaxRounds = 31

// Check says what is missing; nil if nothing is.
func (p Protocol) Check() error {
	switch {
	case p.Rounds < 1 || p.Rounds > MaxRounds:
		return fmt.Errorf("the plan has %d rounds: set Rounds to 1 … %d", p.Rounds, MaxRounds)
	case p.Attack == nil:
		return fmt.Errorf("the plan has no Attack: give it a function that says when a general attacks")
	case p.Keys < 0:
		return fmt.Errorf("the plan has %d keys: set Keys to the number of keys, or to 0 for none", p.Keys)
	}
	return nil
}

func (p Protocol) sends(v View) bool { return p.Send == nil || p.Send(v) }
