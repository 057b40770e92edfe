package lightclient

import (
	"fmt"
	"reflect"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/internal/largecase"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// session is one run of a check: scripted peers talk to the student's client.
type session struct {
	*play.Dialogue
	best     branch // the chain that the client must be following
	payments int    // how many have been made up
}

// scripted turns a script into the play of a scenario.
func scripted(script func(*session)) func(*play.Stage) *play.Problem {
	return func(stage *play.Stage) *play.Problem {
		script(&session{Dialogue: stage.Alone(0, "Client")})
		return stage.Problem
	}
}

// large reports whether this run includes the large cases, as one run of each check does.
func (s *session) large() bool { return largecase.In(s.Config.Seed, 12) }

// between returns a random number from least to most.
func (s *session) between(least, most int) int { return least + s.Rand.IntN(most-least+1) }

// fresh returns payments that differ from all earlier ones.
func (s *session) fresh(n int) (payments []Payment) {
	names := []string{"Ann", "Ben", "Cleo", "Dan", "Eve"}
	for range n {
		s.payments++
		payments = append(payments, Payment{From: names[s.Rand.IntN(len(names))], To: "shop", Amount: s.payments})
	}
	return payments
}

// grow adds valid blocks of the lowest difficulty to a branch. Their hashes have no
// zeros to spare, so that every way of measuring work prefers the longer of two such branches.
func (s *session) grow(b branch, blocks int) branch {
	for range blocks {
		b = s.add(b, s.fresh(1)...)
	}
	return b
}

// add adds one such block with the given payments.
func (s *session) add(b branch, payments ...Payment) branch {
	return b.with(mine(b.next(MinDifficulty, payments...), MinDifficulty, MinDifficulty), payments...)
}

// unmined adds a block whose hash has no leading zeros.
func (s *session) unmined(b branch) branch {
	return b.with(mine(b.next(MinDifficulty, s.fresh(1)...), 0, 0))
}

// send makes a random peer send a message.
func (s *session) send(message any) { s.Tell(message, s.Others[s.Rand.IntN(len(s.Others))]) }

// outputs lets the client react, and returns what it has output.
func (s *session) outputs() (values []any) {
	s.Run(5 * time.Millisecond)
	for _, e := range s.Said() {
		if e.Kind == sim.EventOutput {
			values = append(values, e.Value)
		}
	}
	return values
}

// expect notes a problem unless the client outputs exactly want, or nothing if want is
// nil. The event is a phrase such as "a chain with more work".
func (s *session) expect(want any, symptom, event string) {
	got := s.outputs()
	if s.Failed() || want == nil && len(got) == 0 || want != nil && len(got) == 1 && got[0] == want {
		return
	}
	if right, ok := want.(Answer); ok && len(got) > 0 {
		if answer, ok := got[0].(Answer); ok && right.Confirmations > 0 && answer.Confirmations > 0 {
			symptom = "miscounted"
		}
	}
	if len(got) > 1 {
		symptom = "several outputs"
	} else if len(got) == 0 {
		symptom += ": silent"
	}
	s.explain(want)
	s.Report(play.Wrong(s.Now(), symptom, "the client %s", describe(want, got, event)).Blame(s.Me, play.LastStep))
}

// describe says what the client did about an event, when it should have output want.
func describe(want any, got []any, event string) string {
	if len(got) == 0 {
		return fmt.Sprintf("output no %s for %s.", reflect.TypeOf(want).Name(), event)
	}
	if len(got) > 1 {
		return fmt.Sprintf("output %d values for %s.", len(got), event)
	}
	switch yours := got[0].(type) {
	case Tip:
		if want == nil {
			return fmt.Sprintf("output a Tip for %s. Expected: no output.", event)
		}
	case Answer:
		if right, ok := want.(Answer); ok {
			return fmt.Sprintf("gave the wrong Answer for %s. Expected confirmations: %d. Yours: %d.", event, right.Confirmations, yours.Confirmations)
		}
	}
	expected := "no output"
	if want != nil {
		expected = sim.Show(want)
	}
	return fmt.Sprintf("gave the wrong output for %s. Expected: %s. Yours: %s.", event, expected, sim.Show(got[0]))
}

// adopts sends a chain that the client must adopt.
func (s *session) adopts(b branch, symptom, event string) {
	s.send(b.message())
	s.expect(Tip{b.tip()}, symptom, event)
	s.best = b
}

// ignores sends a chain that the client must not adopt.
func (s *session) ignores(b branch, symptom, event string) {
	s.send(b.message())
	s.expect(nil, symptom, event)
}

// follows sends a longer valid chain, in checks whose subject is something else.
func (s *session) follows(b branch) {
	s.adopts(b, "follows", "a valid chain with more work than its own")
}

// switches sends a chain that has more work but is not longer, and reports whether the
// client adopts it. A refusal is no problem here, because the check "work" charges it.
func (s *session) switches(b branch) bool {
	s.send(b.message())
	if len(s.outputs()) == 0 {
		return false
	}
	s.best = b
	return true
}

// proves sends proofs, which cause no output.
func (s *session) proves(proofs ...Proof) {
	for _, p := range proofs {
		s.send(p)
	}
	s.expect(nil, "answers a proof", "a Proof")
}

// answers asks about a payment. The situation is a clause that describes the payment.
func (s *session) answers(p Payment, confirmations int, symptom, situation string) {
	if s.Failed() {
		return
	}
	s.Request(s.Me, Ask{p})
	s.expect(Answer{confirmations}, symptom, "a payment "+situation)
}

// confirms asks about a payment that has been proved to be in the block with this index in the best chain.
func (s *session) confirms(p Payment, index int, symptom, situation string) {
	s.answers(p, len(s.best)-index, symptom, fmt.Sprintf("that is in block %d of the %d in its chain%s", index+1, len(s.best), situation))
}
