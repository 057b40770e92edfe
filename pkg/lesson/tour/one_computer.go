package tour

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/nb"
	"github.com/faultline-go/faultline/pkg/sim"
)

// In this scene, both shops ask Tokyo. The reader then makes Tokyo fail in three ways, which
// look the same from Bob's shop.

// tokyoState is an option of the control on Tokyo.
type tokyoState string

const (
	tokyoWorks   tokyoState = "works"
	tokyoCrashed tokyoState = "has crashed"
	tokyoSlow    tokyoState = "is slow"
	tokyoCutOff  tokyoState = "is cut off"
)

// The shopkeepers and Alice are the processes after Tokyo.
const (
	askingBob sim.ID = iota + 1
	askingDave
	askingAlice
)

var (
	alicePaysBob  = Payment{From: alice, To: bob, Coin: 1}
	alicePaysDave = Payment{From: alice, To: dave, Coin: 1}
)

func playOneComputer(newNode func(sim.ID) sim.Node) {
	state := nb.Choice("Tokyo", tokyoWorks, tokyoCrashed, tokyoSlow, tokyoCutOff)
	c := sim.Config{Nodes: 1, Clients: 3, Link: linkOf(100), Faults: state.faults()}
	c.Links = bothWays(askingDave, tokyoID, linkOf(150))
	newClerk := func() sim.Node { return &clerk{patience: 500 * time.Millisecond} }
	newAlice := func() sim.Node {
		const at = 40 * time.Millisecond
		return lesson.Sender{
			{At: at, To: askingBob, Message: alicePaysBob},
			{At: at, To: askingDave, Message: alicePaysDave, Note: "Alice pays both shops."},
		}
	}
	cast := []nb.Actor{
		computer(tokyoID, north, 1), person(bob, west, 1), person(dave, east, 1),
		person(alice, middle, 1),
		island(north, 1), island(west, 2), island(east, 2), island(middle, 3),
	}
	for _, keeper := range []string{bob, dave} {
		cable := nb.Actor{Kind: "line", From: keeper, To: cities[tokyoID]}
		cable.Small = state == tokyoCutOff
		cast = append(cast, cable)
	}
	if state == tokyoCutOff {
		cast = append(cast, nb.Actor{Kind: "scissors", Beside: cities[tokyoID]})
	}
	cast[tokyoID].Control = "Tokyo"
	nb.Scene(c, withPeople(1, newNode, newClerk, newClerk, newAlice), nb.SceneOptions{
		Title: "Both shops now ask Tokyo before they hand over a bike.",
		Question: "Alice sends her one coin to both shops at the same moment. " +
			"Dave's cable is a little slower. Who hands over a bike?",
		Answers:  sellerAnswers.all(),
		Cast:     slices.Concat(cast, shop(bob), shop(dave)),
		Backdrop: sea,
		Label:    paymentLabel,
		Timer:    "patience",
		Duration: 2 * time.Second,
		View:     state.view,
		End:      state.end,
	})
}

func (s tokyoState) faults() []sim.Fault {
	const at = time.Millisecond
	switch s {
	case tokyoCrashed:
		return []sim.Fault{sim.Crash(at, tokyoID)}
	case tokyoSlow:
		return []sim.Fault{sim.Pause(at, tokyoID), sim.Resume(800*time.Millisecond, tokyoID)}
	case tokyoCutOff:
		return []sim.Fault{sim.Partition(at, sim.Group{tokyoID}, sim.Group{askingBob, askingDave})}
	}
	return nil
}

func oneComputerSales(w *sim.World) []Payment {
	return append(acceptedBy(w, askingBob, alicePaysBob),
		acceptedBy(w, askingDave, alicePaysDave)...)
}

func (s tokyoState) view(w *sim.World, v *nb.View) {
	tokyo, ledger := actor(v, cities[tokyoID]), ledgerOf(w, tokyoID)
	if s == tokyoSlow {
		tokyo.Mood = "slow"
	}
	if len(ledger) > 0 {
		tokyo.Says = ledger[len(ledger)-1].To + "'s coin"
	} else {
		actor(v, alice).Coins = 1
	}
	for i, p := range []Payment{alicePaysBob, alicePaysDave} {
		id, keeper := askingBob+sim.ID(i), actor(v, p.To)
		switch {
		case hasOutput(w, id, Accepted{p}):
			keeper.Coins, keeper.Mood = 1, "happy"
		case hasOutput(w, id, Refused{p}):
			keeper.Says = "No bike!"
		case hasOutput(w, id, gaveUp{}):
			keeper.Says, keeper.Mood = "No answer…", "sad"
		}
	}
	deliverBikes(v, oneComputerSales(w))
	narrate(w, v, oneComputerCaption)
}

func oneComputerCaption(e sim.Event) string {
	switch value := e.Value.(type) {
	case Payment:
		if e.Kind == sim.EventSend && e.Peer == tokyoID {
			return "Each shop asks Tokyo, and waits."
		}
	case Accepted:
		if e.Kind == sim.EventOutput && e.Node == tokyoID {
			return fmt.Sprintf("Tokyo gives the coin to %s.", value.Payment.To)
		}
	case Refused:
		if e.Kind == sim.EventOutput && e.Node == tokyoID {
			return fmt.Sprintf("Tokyo refuses the payment to %s.", value.Payment.To)
		}
	case gaveUp:
		return "The shops hear nothing, and give up."
	}
	return ""
}

func (s tokyoState) end(w *sim.World) nb.Outcome {
	sales := oneComputerSales(w)
	bikes, silence := len(sales), hasOutput(w, askingBob, gaveUp{})
	o := nb.Outcome{
		Answer: sellerAnswers.of(
			slices.Contains(sales, alicePaysBob), slices.Contains(sales, alicePaysDave)),
		Good: bikes == 1,
		Goals: []nb.Goal{
			{Text: "Click Tokyo to crash it. What does Bob notice?"},
			{Text: "Click it again, so that it is only slow. Can Bob tell the difference?"},
			{Text: "Click it once more, to cut its cables. Can he tell now?"},
		},
	}
	for i, failure := range []tokyoState{tokyoCrashed, tokyoSlow, tokyoCutOff} {
		o.Goals[i].Reached = silence && s == failure
	}
	switch {
	case bikes == 2:
		o.Text = "Alice has two bikes for one coin."
		o.Why = "Tokyo has told both shops that they are paid."
	case bikes == 1:
		o.Text = "Alice gets one bike, and has paid for it."
		o.Why = "One computer handles one payment at a time, so one of the two always comes first."
	case !silence:
		o.Text = "Neither shop sells a bike."
		o.Why = "Tokyo has refused the payments."
	default:
		o.Text = "Bob hears nothing, and sells nothing."
		o.Why = s.explainSilence(len(ledgerOf(w, tokyoID)) > 0)
	}
	return o
}

func (s tokyoState) explainSilence(coinMoved bool) string {
	switch {
	case s == tokyoCrashed:
		return "You can see the smoke, but Bob cannot. One broken computer has closed both shops."
	case s == tokyoCutOff:
		return "Tokyo is healthy, but Bob hears the same silence as after a crash."
	case coinMoved:
		return "To Bob, this looks like a crash. Yet Tokyo did move the coin, after he gave up."
	}
	return "Tokyo has not answered in time."
}
