package locking

import (
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/sim"
)

var consent = exercise.Check{
	Name: "consent", Points: 20, Runs: 20, Run: judgeConsent,
	Expect: "A validator consents if it is not locked, or is locked on the proposed value, or if the proposal proves a quorum of prevotes from a later round than the lock.",
}

// judgeConsent calls Consents with proposals that are constructed so that the answer
// is known.
func judgeConsent(s exercise.Submission, seed uint64, _ bool) exercise.Outcome {
	r := sim.NewRand(seed)
	lock := 2 + r.IntN(5)
	now := lock + 2 + r.IntN(5)
	later, earlier := lock+1+r.IntN(now-lock-1), 1+r.IntN(lock-1)
	type question struct {
		about string
		right bool
		Case
	}
	list := []question{
		{"not locked", true, Case{"", 0, Propose{Round: now, Value: "red"}}},
		{"not locked", true, Case{"", 0, Propose{now, "red", earlier, quorum(r, earlier, "red")}}},
		{"locked on this value", true, Case{"red", lock, Propose{Round: now, Value: "red"}}},
		{"locked on this value", true, Case{"red", lock, Propose{now, "red", earlier, quorum(r, earlier, "red")}}},
		{"locked on another value", false, Case{"red", lock - 1, Propose{Round: now, Value: "blue"}}},
		{"a quorum since the lock", true, Case{"red", lock, Propose{now, "blue", later, quorum(r, later, "blue")}}},
		{"locked on this value", true, Case{"red", lock, Propose{now, "red", lock, quorum(r, lock, "red")}}},
		{"a quorum before the lock", false, Case{"red", lock, Propose{now, "blue", earlier, quorum(r, earlier, "blue")}}},
	}
	for _, shown := range []int{earlier, later} {
		split := votes(r, shown, "blue")[:3]
		split[2].Round++
		two := split[:2:2]
		for _, lie := range [][]Vote{nil, two, append(two, two[0]), split, quorum(r, shown, "red"), quorum(r, earlier, "blue")} {
			claimed := []int{shown, 1 + r.IntN(now)}[r.IntN(2)]
			list = append(list, question{"too few votes", false, Case{"red", lock, Propose{now, "blue", claimed, lie}}})
		}
	}
	for _, q := range list {
		if exercise.Call[bool](s, "Consents", q.Case) != q.right {
			return exercise.Outcome{Symptom: q.about, Message: misjudged(q.Case, q.right)}
		}
	}
	return exercise.Outcome{Passed: true}
}

// misjudged describes a case for which Consents has not given the right answer.
func misjudged(c Case, right bool) string {
	p := c.Proposal
	verb, proof, lock := "accepted", "as a new value", "that is not locked"
	if right {
		verb = "refused"
	}
	if Quorum(p.Votes, p.ValidRound, p.Value) {
		proof = fmt.Sprint("with a proven quorum from round ", p.ValidRound)
	} else if p.ValidRound > 0 {
		proof = fmt.Sprintf("with a ValidRound of %d that its Votes do not prove", p.ValidRound)
	}
	if c.LockedRound > 0 {
		lock = fmt.Sprintf("that locked on %s in round %d", c.Locked, c.LockedRound)
	}
	return fmt.Sprintf("for a validator %s, Consents %s %s %s. Expected: %t. Yours: %t.", lock, verb, p.Value, proof, right, !right)
}

// votes returns the votes of all validators, in random order.
func votes(r *sim.Rand, round int, value string) (list []Vote) {
	for _, id := range r.Perm(Validators) {
		list = append(list, Vote{sim.ID(id), round, value})
	}
	return list
}

// quorum is three votes for a value. Somewhere among them is the liar's vote for any round, which
// is for the same value or another.
func quorum(r *sim.Rand, round int, value string) []Vote {
	list := votes(r, round, value)
	stray := Vote{list[3].From, 1 + r.IntN(2*round+4), value + []string{"", "ish"}[r.IntN(2)]}
	return slices.Insert(list[:3], r.IntN(4), stray)
}
