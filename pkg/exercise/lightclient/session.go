package lightclient

import (
	"fmt"
	"reflect"
	"slices"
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
		stage.Config.Names = slices.Insert([]string{"peer 1", "peer 2", "peer 3"}, int(stage.Student), "client")
		script(&session{Dialogue: stage.Alone(stage.Student, "Client")})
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

// output lets the client react, and returns its first output, if any. The rules forbid a second.
func (s *session) output() (sim.Event, bool) {
	s.Run(5 * time.Millisecond)
	for _, e := range s.Said() {
		if e.Kind == sim.EventOutput {
			return e, true
		}
	}
	return sim.Event{}, false
}

// fail notes a problem of the client, and gives the debugger the fork tree.
func (s *session) fail(at time.Duration, symptom, format string, args ...any) {
	if !s.Failed() {
		explain(s.Stage, s.best.tip())
		s.Report(play.Wrong(at, symptom, "the client "+format, args...).Blame(s.Me, play.LastStep))
	}
}

// expect notes a problem unless the client outputs want. The event is a phrase such as "a chain with more work".
func (s *session) expect(want any, symptom, event string) {
	got, ok := s.output()
	right, isAsk := want.(Answer)
	switch yours, isAnswer := got.Value.(Answer); {
	case !ok:
		s.fail(s.Now(), symptom+": silent", "output no %s for %s.", reflect.TypeOf(want).Name(), event)
	case got.Value == want:
	case isAsk && isAnswer:
		if right.Confirmations > 0 && yours.Confirmations > 0 {
			symptom = "miscounted"
		}
		s.fail(got.At, symptom, "gave the wrong Answer for %s. Expected confirmations: %d. Yours: %d.", event, right.Confirmations, yours.Confirmations)
	default:
		s.fail(got.At, symptom, "gave the wrong output for %s. Expected: %s. Yours: %s.", event, sim.Show(want), sim.Show(got.Value))
	}
}

// offers sends a valid chain that is not better than the client's, which the rules forbid it to adopt.
func (s *session) offers(b branch) {
	s.send(b.message())
	if _, isAdopted := s.output(); isAdopted {
		s.ApplyRules() // ends the run, so that the fork tree shows this moment
	}
}

// adopts sends a valid chain that is better than the client's.
func (s *session) adopts(b branch, symptom, event string) {
	s.best = b
	s.send(b.message())
	s.expect(Tip{b.tip()}, symptom, event)
}

// ignores sends an invalid chain.
func (s *session) ignores(b branch, symptom, event string) {
	s.send(b.message())
	if got, ok := s.output(); ok {
		s.fail(got.At, symptom, "output a Tip for %s. Expected: no output.", event)
	}
}

// follows is adopts for checks whose subject is something else.
func (s *session) follows(b branch) {
	s.adopts(b, "follows", "a valid chain with more work than its own")
}

// proves sends proofs.
func (s *session) proves(proofs ...Proof) {
	for _, p := range proofs {
		s.send(p)
	}
	s.output()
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
