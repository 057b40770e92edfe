package generals

import (
	"fmt"
	"math/bits"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/internal/largecase"
	"github.com/faultline-go/faultline/pkg/sim"
)

// ends says whether each general attacks if only the first arrive messages get through.
func (p Plan) ends(arrive int) (a, b bool) { return p.A[arrive/2], p.B[(arrive+1)/2] }

// thresholdPlan is the plan in which a general attacks once it has received at least
// a messages (for A) or b messages (for B).
func thresholdPlan(messages, a, b int) Plan {
	p := Plan{Messages: messages}
	for i := range messages/2 + 1 {
		p.A = append(p.A, i >= a)
	}
	for i := range (messages+1)/2 + 1 {
		p.B = append(p.B, i >= b)
	}
	return p
}

// fullPlan is Gray's plan: a general attacks only if all messages to it arrive.
func fullPlan(messages int) Plan { return thresholdPlan(messages, messages/2, (messages+1)/2) }

// sparePlan is a plan that only one messenger in the middle of the chain defeats:
// what comes after it changes nothing.
func sparePlan(r *sim.Rand) Plan {
	messages := 5 + r.IntN(8)
	b := 2 + r.IntN((messages+1)/2-2) // below the most that can come to B
	return thresholdPlan(messages, b-r.IntN(2), b)
}

// numberedPlan is one of all plans that keep what Plan promises. They are numbered
// from 1, the shortest first.
func numberedPlan(number uint) Plan {
	p := fullPlan(bits.Len(number))
	for _, free := range [][]bool{p.A[:len(p.A)-1], p.B[1 : len(p.B)-1]} {
		for i := range free {
			free[i], number = number%2 == 1, number/2
		}
	}
	return p
}

func randomPlan(r *sim.Rand) Plan { return numberedPlan(uint(1 + r.IntN(1<<(1+r.IntN(24))))) }

func judgeChain(s exercise.Submission, seed uint64, _ bool) exercise.Outcome {
	return judgeCatch(s, fullPlan(3+int(seed%10)))
}

func judgePlans(s exercise.Submission, seed uint64, _ bool) exercise.Outcome {
	r := sim.NewRand(seed)
	if o := judgeCatch(s, sparePlan(r)); !o.Passed {
		return o
	}
	for n := uint(1 + seed%16); n < 1<<7; n += 16 { // 16 runs try all plans of up to 7 messages
		if o := judgeCatch(s, numberedPlan(n)); !o.Passed {
			o.Symptom = "short plan"
			return o
		}
	}
	if largecase.In(seed, 16) {
		const messages = 300
		for _, needed := range []int{2, messages/2 - 2} { // only a messenger near the start, or near the end, is suitable
			if o := judgeCatch(s, thresholdPlan(messages, needed, needed)); !o.Passed {
				o.Symptom = "long plan"
				o.Message = fmt.Sprintf("Catch found no suitable messenger in a plan with %d messages, in which each general attacks once he has received %d.", messages, needed)
				return o
			}
		}
	}
	return judgeCatch(s, randomPlan(r))
}

func judgeCatch(s exercise.Submission, p Plan) exercise.Outcome {
	n := exercise.Call[int](s, "Catch", p)
	if n < 1 || n > p.Messages {
		return exercise.Outcome{Symptom: "none", Message: fmt.Sprintf("Catch returned %d, but the messengers are numbered from 1 to %d.%s", n, p.Messages, p.ifShort())}
	}
	a, b := p.ends(n - 1)
	if a != b {
		return exercise.Outcome{Passed: true}
	}
	do := "both stay"
	if a {
		do = "both attack"
	}
	symptom := do
	if a, b := p.ends(n); a != b {
		symptom = "one early"
	}
	return exercise.Outcome{Symptom: symptom, Message: fmt.Sprintf("Catch chose messenger %d of %d, but then %s. A receives %d and B %d of the messages, and p.A[%[4]d] and p.B[%[5]d] are both %[6]t.", n, p.Messages, do, (n-1)/2, n/2, a)}
}

// ifShort returns a sentence that shows a short plan, after a space, or "" for a long one.
func (p Plan) ifShort() string {
	if p.Messages > 8 {
		return ""
	}
	return fmt.Sprintf(" In this plan, p.A is %v and p.B is %v.", p.A, p.B)
}

// String formats the plan compactly, in a Go-like form.
func (p Plan) String() string {
	return fmt.Sprintf("Plan{Messages: %d, A: %v, B: %v}", p.Messages, p.A, p.B)
}
