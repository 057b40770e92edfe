package tour

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/nb"
	"github.com/faultline-go/faultline/pkg/sim"
)

// In this scene, Dave's computer is cut off from the two on Bob's island.

const (
	capComputers        = 3
	capCarolID   sim.ID = capComputers + 1
	biteAt              = 20 * time.Millisecond
	carolBuys           = "Let Carol buy a bike"
)

var (
	capAnswers    = whichOfTwo{"Only Bob's", "Only Dave's", "Both shops", "Neither shop"}
	carolPaysDave = Payment{From: carol, To: dave, Coin: 2}
)

// capScene holds the reader's choice.
type capScene struct{ partitioned bool }

func playCAP(newNode func(sim.ID) sim.Node) {
	const ms = time.Millisecond
	s := capScene{partitioned: nb.Choice(sharkLabel, "bites the cable", "sleeps") != "sleeps"}
	c := sim.Config{Nodes: capComputers, Clients: 2, Link: linkOf(100)}
	far := linkOf(180)
	c.Links = append(bothWays(seoulID, tokyoID, far), bothWays(seoulID, berlinID, far)...)
	if s.partitioned {
		bobsSide := sim.Group{tokyoID, berlinID}
		c.Faults = []sim.Fault{sim.Partition(biteAt, bobsSide, sim.Group{seoulID})}
	}
	newAlice := func() sim.Node {
		return lesson.Sender{
			{At: 100 * ms, To: tokyoID, Message: alicePaysBob},
			{At: 100 * ms, To: seoulID, Message: alicePaysDave, Note: "Alice pays both shops."},
		}
	}
	newCarol := func() sim.Node { return honestCustomer{} }
	nb.Scene(c, withPeople(capComputers, newNode, newAlice, newCarol), nb.SceneOptions{
		Title: "Two of three computers are a majority.",
		Question: "A sale needs a majority. The shark bites the cable, and Alice pays both " +
			"shops with one coin. Which shop gives her a bike?",
		Answers:  capAnswers.all(),
		Cast:     s.cast(),
		Backdrop: sea,
		Label:    capLabel,
		Timer:    "give up",
		Duration: 3 * time.Second,
		Requests: []nb.Request{
			{Label: carolBuys, To: sim.Group{capCarolID}, Message: carolPaysDave},
		},
		View: s.view,
		End:  s.end,
	})
}

func (s capScene) cast() []nb.Actor {
	berlin := computer(berlinID, west, 1)
	berlin.Column = 1
	shark := nb.Actor{Kind: "shark", Key: "shark", Row: 2, Column: 2, Control: sharkLabel}
	if !s.partitioned {
		shark.Says = "zzz"
	}
	shops := twoShops(2)
	for i, a := range shops {
		if a.Kind == "shop" { // in a row, it can wrap, which leaves room for the shark on a phone
			shops[i].Beside, shops[i].Row, shops[i].Column = "", 2, 1
			shops[i].In = map[string]string{bob: west, dave: east}[a.Beside]
		}
	}
	return append([]nb.Actor{
		computer(tokyoID, west, 1), computer(seoulID, east, 1), berlin,
		person(alice, middle, 1), person(carol, middle, 1), island(middle, 1), shark,
		{Kind: "line", From: cities[berlinID], To: cities[tokyoID]},
		{Kind: "line", Key: "cable", From: cities[tokyoID], To: cities[seoulID]},
	}, shops...)
}

// honestCustomer is Carol, who pays at Dave's shop when she is told to.
type honestCustomer struct{ lesson.Idle }

func (honestCustomer) Receive(env sim.Env, from sim.ID, payment any) {
	if from == sim.Outside {
		env.Note("Carol pays Dave with a coin of her own.")
		env.Output(payment)
		env.Send(seoulID, payment)
	}
}

func capLabel(message any) string {
	switch message.(type) {
	case Accepted:
		return "yes"
	case Refused:
		return "no"
	}
	return paymentLabel(message)
}

func capSales(w *sim.World) []Payment {
	return append(acceptedBy(w, tokyoID, alicePaysBob),
		acceptedBy(w, seoulID, alicePaysDave, carolPaysDave)...)
}

func (s capScene) view(w *sim.World, v *nb.View) {
	hasCarolPaid := hasOutput(w, capCarolID, carolPaysDave)
	atDaves := alicePaysDave
	if hasCarolPaid {
		atDaves = carolPaysDave
	}
	isServing := false
	for _, p := range []Payment{alicePaysBob, atDaves} {
		id := computerOfShop[p.To]
		node := actor(v, cities[id])
		node.Needs = capComputers/2 + 1
		for _, e := range eventsWith[Accepted](w, sim.EventDeliver) {
			if e.Node == id && e.Value == (Accepted{p}) {
				node.Votes++
			}
		}
		switch {
		case hasOutput(w, id, Accepted{p}):
			actor(v, p.To).Mood = "happy"
		case hasOutput(w, id, Refused{p}):
			actor(v, p.To).Says = "No bike!"
			if p.From == carol {
				actor(v, carol).Mood = "sad"
			}
		default:
			isServing = true
		}
	}
	if s.partitioned && w.Now() >= biteAt {
		actor(v, "cable").Small = true
		actor(v, "shark").Says = "Snap!"
	}
	actor(v, carol).Control = carolBuys
	if hasCarolPaid || isServing {
		v.Requests = nil
	}
	if sales := capSales(w); len(sales) > 1 && sales[1] == alicePaysDave {
		actor(v, alice).Mood = "lying"
	}
	deliverBikes(v, capSales(w))
	narrate(w, v, capCaption)
}

func capCaption(e sim.Event) string {
	switch value := e.Value.(type) {
	case Payment:
		if e.Kind == sim.EventSend && e.Node < capComputers {
			return "A shop's computer asks the others for their votes."
		}
	case Accepted:
		if p := value.Payment; e.Kind == sim.EventOutput {
			return fmt.Sprintf("%s accepts, and %s gets a bike.", cities[e.Node], p.From)
		}
	case Refused:
		if e.Kind == sim.EventOutput {
			return fmt.Sprintf("%s refuses %s's payment.", cities[e.Node], value.Payment.From)
		}
	}
	return ""
}

func (s capScene) end(w *sim.World) nb.Outcome {
	sales := capSales(w)
	fromBob, fromDave := slices.Contains(sales, alicePaysBob), slices.Contains(sales, alicePaysDave)
	served := slices.Contains(sales, carolPaysDave)
	turnedAway := hasOutput(w, capCarolID, carolPaysDave) && !served
	oneBike := fromBob != fromDave
	o := nb.Outcome{
		Answer: capAnswers.of(fromBob, fromDave),
		Good:   oneBike && !turnedAway,
		Goals: []nb.Goal{
			{Text: "Click Carol, who is honest. What does the rule cost her?", Reached: turnedAway},
			{Text: "Let Seoul keep selling. What does it cost Bob?", Reached: fromBob && fromDave},
			{
				Text:    "Stop Alice and serve Carol in one run. You may touch the shark.",
				Reached: oneBike && served,
			},
		},
	}
	switch {
	case fromBob && fromDave:
		o.Text = "Alice has two bikes for one coin."
		o.Why = "Seoul serves everybody, but cannot know what Bob's island has sold."
	case !oneBike:
		o.Text = "Neither shop sells Alice a bike."
		o.Why = "No computer has accepted her payment."
	case turnedAway:
		o.Text = "Carol has a good coin, and is turned away."
		o.Why = "Seoul cannot tell her coin from one that was spent on the other island."
	case served:
		o.Text = "Alice and Carol each get the bike that they paid for."
		o.Why = "As long as the computers can talk, Bob has to give up nothing."
	case s.partitioned:
		o.Text = "Alice gets one bike, and has paid for it."
		o.Why = "Only one side of a broken cable can have a majority."
	default:
		o.Text = "Alice gets one bike, and has paid for it."
		o.Why = "Each computer votes once for a coin, so only one payment can win a majority."
	}
	return o
}
