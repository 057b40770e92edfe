package locking

import (
	"fmt"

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
	later, earlier := lock+r.IntN(now-lock), 1+r.IntN(lock-1)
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
	claimed := []int{1, earlier, lock, later}[seed%4]
	two := quorum(r, claimed, "blue")[:2:2]
	for _, votes := range [][]Vote{nil, two, append(two, two[0]), quorum(r, claimed-1, "blue"), quorum(r, claimed+1, "blue"), quorum(r, claimed, "red")} {
		p := Propose{now, "blue", claimed, votes}
		list = append(list, question{"too few votes", false, Case{"red", lock, p}})
	}
	for _, q := range list {
		if q.right && q.Locked != q.Proposal.Value && q.Proposal.ValidRound == lock {
			continue // one liar cannot give two values a quorum in the same round
		}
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

// quorum is three votes for a value, and a fourth for another one.
func quorum(r *sim.Rand, round int, value string) []Vote {
	var votes []Vote
	for i, id := range r.Perm(Validators) {
		if i == 3 {
			value += "ish"
		}
		votes = append(votes, Vote{sim.ID(id), round, value})
	}
	return votes
}
