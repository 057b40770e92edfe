package locking

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/sim"
)

var consent = exercise.Check{
	Name: "consent", Points: 20, Runs: 20, Run: judgeConsent,
	Expect: "Consents accepts a proposal only if the votes that it cites are valid. In addition, the validator must be unlocked or locked on that value, or a quorum must have prevoted the value in the round of the lock or later.",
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
		{"a quorum in the round of the lock", true, Case{"red", lock, Propose{now, "blue", lock, quorum(r, lock, "blue")}}},
		{"a quorum before the lock", false, Case{"red", lock, Propose{now, "blue", earlier, quorum(r, earlier, "blue")}}},
	}
	claimed := []int{1, earlier, lock, later}[seed%4]
	two := quorum(r, claimed, "blue")[:2:2]
	for _, votes := range [][]Vote{nil, two, append(two, two[0]), quorum(r, claimed-1, "blue"), quorum(r, claimed+1, "blue"), quorum(r, claimed, "red")} {
		p := Propose{now, "blue", claimed, votes}
		for _, c := range []Case{{"", 0, p}, {"red", lock, p}, {"blue", lock, p}} {
			list = append(list, question{"too few votes", false, c})
		}
	}
	for _, q := range list {
		if exercise.Call[bool](s, "Consents", q.Case) != q.right {
			return exercise.Outcome{Symptom: q.about, Message: fmt.Sprintf("Consents(%+v) returned %v, which is wrong in this case: %s.", q.Case, !q.right, q.about)}
		}
	}
	return exercise.Outcome{Passed: true}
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
