package ledger

import (
	"fmt"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/coin"
	"github.com/faultline-go/faultline/pkg/exercise/coin/internal/script"
	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/sim"
)

// session is one run of a check. The first wrong result ends it with a panic.
type session struct {
	exercise.Submission
	*sim.Rand
	large bool
}

func newCheck(name string, points int, expect string, run func(*session)) exercise.Check {
	return exercise.Check{Name: name, Points: points, Expect: expect, Runs: 4, Run: func(s exercise.Submission, seed uint64, _ bool) exercise.Outcome {
		run(&session{s, sim.NewRand(seed), script.Large(seed)})
		return exercise.Outcome{Passed: true}
	}}
}

func fail(symptom, format string, args ...any) {
	panic(exercise.Failure{Symptom: symptom, Message: fmt.Sprintf(format, args...)})
}

func (s *session) between(least, most int) int { return script.Between(s.Rand, least, most) }

// call calls a method. The input is a phrase such as "a forged payment".
func (s *session) call(c Call, input string) Reply {
	r := s.serve(c, input)
	if r.Changed {
		fail("changes its argument", "%s changed one of its arguments when it was given %s. The caller still needs the original.", c.Method, input)
	}
	return r
}

// serve rewords the failures of Serve, so that they name the method that the student wrote.
func (s *session) serve(c Call, input string) Reply {
	defer func() {
		r := recover()
		failure, ok := r.(exercise.Failure)
		what := strings.Replace(strings.TrimPrefix(failure.Message, "Serve "), wording.PanickedIn+"Serve", wording.Panicked, 1)
		switch {
		case r == nil:
			return
		case !ok:
			panic(r)
		case strings.HasPrefix(what, wording.Panicked):
			failure.Message = fmt.Sprintf("%s was given %s, and %s", c.Method, input, what)
			failure.Symptom = "panic"
		}
		panic(failure)
	}()
	return exercise.Call[Reply](s.Submission, "Serve", c)
}

// accepts makes a call of Pay or Apply that must lead to the given state.
func (s *session) accepts(c Call, want coin.State, symptom, input string) {
	r := s.call(c, input)
	if !r.OK {
		fail("refuses "+symptom, "%s refused %s, although it is valid.%s", c.Method, input, details(c))
	}
	if wrong := script.Difference(r.State, want); wrong != "" {
		fail("state after "+symptom, "after %s accepted %s, %s.%s", c.Method, input, wrong, details(c))
	}
}

// refuses makes a call of Pay or Apply that must return false.
func (s *session) refuses(c Call, symptom, input string) {
	if s.call(c, input).OK {
		fail("accepts "+symptom, "%s accepted %s.%s", c.Method, input, details(c))
	}
}

// details shows the payment of a call of Pay.
func details(c Call) string {
	if c.Method != "Pay" {
		return ""
	}
	from := c.State[c.Payment.From]
	return fmt.Sprintf(" Payment: %v. Sender's balance: %d, sequence: %d.", c.Payment, from.Balance, from.Sequence)
}
