package synod

import (
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise/internal/backtrack"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// attempt is one of Ann's attempts. All other processes follow a script.
type attempt struct {
	*play.Dialogue
	n        uint64
	proposal Accept // her latest, which she may repeat
}

// startAttempt gives Ann a value, blue, and waits for her first attempt. The acceptors
// are in random order.
func startAttempt(s *play.Stage) (a *attempt, acceptors []sim.ID) {
	a = &attempt{Dialogue: s.Alone(ann, "Proposer")}
	s.Request(ann, Propose{"blue"})
	a.awaitNext()
	return a, slices.DeleteFunc(a.Others, func(id sim.ID) bool { return id == ben })
}

// awaitNext waits for the next attempt.
func (a *attempt) awaitNext() {
	before := len(prepares(a.Stage, ann))
	if !a.Within(1100*ms, func() bool { return len(prepares(a.Stage, ann)) > before }) {
		wrong := play.Wrong(a.Now(), "idle", "Ann sent no Prepare for more than a second, although she has a value and nothing is chosen yet.")
		a.Report(wrong.Blame(ann, backtrack.Sent[Prepare](a.Events(), ann)))
		return
	}
	a.n = prepares(a.Stage, ann)[before].n
	a.Said() // her Prepare
}

// expect gives Ann 2 ms, and wants that to be what she has sent or output since the
// last time; nil: nothing. kind is the symptom of something else.
func (a *attempt) expect(want any, kind, reason string) {
	a.Run(2 * ms)
	var said any
	step := play.LastStep
	for _, e := range a.Said() {
		if e.Value != a.proposal || e.Value == want {
			said, step = e.Value, e.Step
			break
		}
	}
	if said == want {
		if m, ok := said.(Accept); ok {
			a.proposal = m
		}
		return
	}
	text := fmt.Sprintf("Ann reacted with %s, although %s.", sim.Show(said), reason)
	if want != nil {
		text += fmt.Sprintf(" Expected reaction: %s.", sim.Show(want))
	}
	switch m := said.(type) {
	case nil:
		kind, text = "waits", fmt.Sprintf("Ann did not react with %s, although %s.", sim.Show(want), reason)
	case Prepare:
		kind, text = "hasty", "Ann began a new attempt before she had waited 100 ms for the replies to her last one."
		step = backtrack.Sent[Prepare](backtrack.Before(a.Events(), step), ann)
	case Accept:
		if want != nil {
			kind = "asks for " + m.Value
		}
	}
	a.Report(play.Wrong(a.Now(), kind, "%s", text).Blame(ann, step))
}

// majority has Ann wait for the third promise, and then for the third Accepted. What
// comes before these must not count. With every third seed an earlier attempt comes
// to nothing, and answers to it come late.
func majority(s *play.Stage) *play.Problem {
	a, acceptors := startAttempt(s)
	first, third := a.n, Promise{N: a.n}
	outdated := s.Config.Seed%3 == 2
	if outdated {
		a.Tell(Promise{N: first}, acceptors[:3]...)
		a.expect(Accept{first, "blue"}, "untrue", "three of five acceptors have promised")
		a.Tell(Accepted{first}, acceptors[3:]...)
		a.awaitNext()
		third = Promise{a.n, first, "blue"}
	}
	for _, phase := range []struct {
		verb                             string
		answer, third, fourth, old, want any
		late                             []sim.ID // the senders of old; three of Accepted would prove a choice
	}{
		{"promised", Promise{N: a.n}, third, Promise{a.n, a.n - 1, "red"}, Promise{N: first}, Accept{a.n, "blue"}, acceptors[2:]},
		{"accepted", Accepted{a.n}, Accepted{a.n}, Accepted{a.n}, Accepted{first}, Chosen{"blue"}, acceptors[3:]},
	} {
		reason := fmt.Sprintf("only two of five acceptors have %s number %d", phase.verb, a.n)
		a.Tell(phase.answer, acceptors[:2]...)
		a.expect(nil, "half", reason)
		if outdated {
			a.Tell(phase.old, phase.late...)
		} else {
			a.Tell(phase.answer, acceptors[0], acceptors[0])
		}
		a.Run(25 * ms)
		a.expect(nil, fmt.Sprintf("outdated: %v", outdated), reason)
		a.Tell(phase.third, acceptors[2])
		a.expect(phase.want, "untrue", fmt.Sprintf("three of five acceptors have %s number %d", phase.verb, a.n))
		if _, chosen := phase.want.(Chosen); chosen {
			a.proposal = Accept{} // she may no longer repeat it
			a.Tell(phase.answer, acceptors[:3]...)
			a.expect(nil, "copies", "she had already done so, and only duplicates have arrived since")
		}
		a.Tell(phase.fourth, acceptors[3])
		a.expect(nil, "again", "she had already acted on the first three replies")
	}
	a.Tell(Promise{a.n, a.n - 1, "red"}, acceptors[3:]...) // a duplicate, and the slow fifth promise
	a.Tell(Promise{N: a.n}, acceptors[0])
	a.expect(nil, "late promise", "she had already output Chosen, and only late replies have arrived since")
	a.Tell(Refuse{a.n, a.n + 1}, acceptors[4])
	before := len(prepares(s, ann))
	if s.Run(1100 * ms); len(prepares(s, ann)) > before {
		wrong := play.Wrong(s.Now(), "restless", "Ann began another attempt after she had output Chosen.")
		s.Report(wrong.Blame(ann, learnedIn(s, ann)))
	}
	a.expect(nil, "resends", "she had already output Chosen")
	return s.Problem
}

// highest has three acceptors report two values, one, or none. Two refusals
// first make Ann's number high enough, and with some seeds that attempt fails.
func highest(s *play.Stage) *play.Problem {
	a, acceptors := startAttempt(s)
	refusal := Refuse{a.n, a.n + 1}
	if a.n <= 1000 {
		a.Tell(Refuse{a.n, 1000}, acceptors[0])
		a.Run(ms)
		a.Tell(refusal, acceptors[1])
		if a.awaitNext(); a.n <= 1000 {
			wrong := play.Wrong(s.Now(), "below", "Ann was refused because 1000 had been promised, but her next number, %d, is not higher.", a.n)
			s.Report(wrong.Blame(ann, backtrack.Received[Refuse](a.Events(), ann)))
		}
	}
	turn := s.Config.Seed % 10
	low := 3 + s.Rand.Uint64N(100)
	high := low + 1 + s.Rand.Uint64N(100)
	switch turn {
	case 0, 1, 2, 4:
		a.Tell(Promise{a.n, 900, "green"}, acceptors[4])
		a.Tell(refusal, acceptors[1]) // a late duplicate
		a.awaitNext()
	case 9:
		high = a.overtake(acceptors)
	}
	red, green, none := Promise{a.n, low, "red"}, Promise{a.n, high, "green"}, Promise{N: a.n}
	told := [][]Promise{
		{red, green, none}, {green, none, red}, {none, green, red}, {none, none, none}, {none, none, {a.n, 1, "green"}},
		{red, red, green},                               // the commonest value is not the latest
		{red, {a.n, high, "blue"}, none},                // the latest is her own wish
		{{a.n, 21, "red"}, {a.n, 22, "green"}, none},    // two proposers in one round
		{{a.n, 1, "green"}, {a.n, low, "green"}, green}, // under three numbers: not chosen yet
		{none, green, none},
	}[turn]
	value := "green"
	if turn == 3 || turn == 6 {
		value = "blue"
	}
	a.promise(told, acceptors, value)
	if turn == 5 || turn == 7 { // her Accept is lost, and the next attempt finds the same
		a.awaitNext()
		a.promise(told, acceptors, value)
	}
	asked := a.asked(acceptors) // the last of these need not have promised
	asked = asked[max(0, len(asked)-Majority):]
	if turn == 8 {
		a.acceptLate(asked, value)
		return s.Problem
	}
	a.Tell(Accepted{a.n}, asked...)
	a.expect(Chosen{value}, "untrue", "three of five acceptors have accepted "+value)
	return s.Problem
}

// acceptLate delays three Accepted until Ann's next attempt. She may ignore them, or output their value.
func (a *attempt) acceptLate(acceptors []sim.ID, value string) {
	n := a.n
	a.awaitNext()
	a.Tell(Accepted{n}, acceptors...)
	a.Run(2 * ms)
	for _, m := range play.Outputs[Chosen](a.Stage) {
		if m.Value != value {
			wrong := play.Wrong(a.Now(), "late", "Ann output %s after late replies to number %d, although she had proposed %s under that number.", sim.Show(m), n, value)
			a.Report(wrong.Blame(ann, learnedIn(a.Stage, ann)))
		}
	}
}

// promise gives Ann three promises for this attempt. She must ask to accept the value.
func (a *attempt) promise(told []Promise, acceptors []sim.ID, value string) {
	for i := range told {
		told[i].N = a.n
	}
	a.Tell(told[0], acceptors[0])
	a.Run(ms)
	a.Tell(told[1], acceptors[1])
	a.expect(nil, "half", "only two of five acceptors have promised")
	a.Tell(told[2], acceptors[2])
	a.expect(Accept{a.n, value}, "untrue", fmt.Sprintf("her promises report %s, %s and %s", reported(told[0]), reported(told[1]), reported(told[2])))
}

func reported(m Promise) string {
	if m.Before == 0 {
		return "nothing"
	}
	return fmt.Sprintf("%s (Before %d)", m.Value, m.Before)
}

// overtake lets Ann ask to accept blue, refuses that for a rival's number, which it
// returns, and waits for her next attempt.
func (a *attempt) overtake(acceptors []sim.ID) (rival uint64) {
	rival = a.n + 5000
	a.Tell(Promise{N: a.n}, acceptors[:3]...)
	a.expect(Accept{a.n, "blue"}, "untrue", "three of five acceptors have promised")
	a.Tell(Refuse{a.n, rival}, acceptors[1])
	if a.awaitNext(); a.n <= rival {
		wrong := play.Wrong(a.Now(), "below", "Ann's Accept was refused because %d had been promised, but her next number, %d, is not higher.", rival, a.n)
		a.Report(wrong.Blame(ann, backtrack.Received[Refuse](a.Events(), ann)))
	}
	return rival
}

// asked are those of the acceptors to which Ann has sent this attempt's Accept.
func (a *attempt) asked(acceptors []sim.ID) []sim.ID {
	return slices.DeleteFunc(slices.Clone(acceptors), func(id sim.ID) bool {
		return !slices.ContainsFunc(a.Events(), func(e sim.Event) bool {
			m, ok := e.Value.(Accept)
			return ok && e.Kind == sim.EventSend && e.Peer == id && m.N == a.n
		})
	})
}
