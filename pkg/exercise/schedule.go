package exercise

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Scheduling is an adversary that asks a submission's function which message
// arrives next, at every step. It is what a Schedule exercise is made of: the
// student writes no protocol, but the schedule of one. The function gets what
// view makes of the messages under way, and returns an index among them; it
// ends the run if there is no such message. The check owns the world, and its
// Timing.Fair says how long a message may be kept.
func Scheduling[View any](s Submission, function string, view func([]sim.Pending) View) sim.Adversary {
	return func(pending []sim.Pending) int {
		next := Call[int](s, function, view(pending))
		if next < 0 || next >= len(pending) {
			panic(Failure{Message: fmt.Sprintf("%s returned %d, but %d messages are in flight, numbered from 0.", function, next, len(pending)),
				Hint: "Return the index of a message in the list, not a process or a round.", Symptom: "no such message"})
		}
		return next
	}
}
