package tour

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/nb"
	"github.com/faultline-go/faultline/pkg/sim"
)

// In this scene, Alice pays both shops with one coin, faster than their computers can tell
// each other. Then the reader takes her place.

// sellerAnswers are the answers to the question who hands over a bike.
var sellerAnswers = whichOfTwo{"Only Bob", "Only Dave", "Both do", "Neither does"}

// computerOfShop holds the computer that each shopkeeper believes.
var computerOfShop = map[string]sim.ID{bob: tokyoID, dave: seoulID}

func playDoubleSpend(newNode func(sim.ID) sim.Node) {
	const aliceID = 2
	c := sim.Config{Nodes: 2, Clients: 1, Link: linkOf(40)}
	c.Links = bothWays(tokyoID, seoulID, linkOf(200))
	c.Requests = []sim.Request{
		{When: sim.When{At: 5 * time.Millisecond}, To: aliceID, Message: bob},
		{When: sim.When{At: 80 * time.Millisecond}, To: aliceID, Message: dave},
	}
	cast := []nb.Actor{
		computer(tokyoID, west, 1), computer(seoulID, east, 1), person(alice, middle, 1),
		island(middle, 1),
	}
	newAlice := func() sim.Node { return &doubleSpender{} }
	nb.Scene(c, withPeople(2, newNode, newAlice), nb.SceneOptions{
		Title: "Alice has one coin, and promises it to both shops.",
		Question: "Each computer believes the first payment that it hears of. " +
			"Alice pays Bob first. Who hands over a bike?",
		Answers:  sellerAnswers.all(),
		Cast:     append(cast, twoShops(2)...),
		Backdrop: sea,
		Messages: "coin",
		Label:    paymentLabel,
		Duration: time.Second,
		Requests: []nb.Request{
			{Label: "Pay Bob", To: sim.Group{aliceID}, Message: bob},
			{Label: "Pay Dave", To: sim.Group{aliceID}, Message: dave},
		},
		View: viewDoubleSpend,
		End:  endDoubleSpend,
	})
}

// doubleSpender is Alice. She pays the shop that she is told to, and outputs the payment.
// She takes a new coin when that shop has seen her present one.
type doubleSpender struct {
	lesson.Idle
	coin int
	paid []string
}

func (a *doubleSpender) Receive(env sim.Env, from sim.ID, message any) {
	keeper, ok := message.(string)
	if !ok || from != sim.Outside {
		return
	}
	if a.coin == 0 || slices.Contains(a.paid, keeper) {
		a.coin++
		a.paid = nil
	}
	a.paid = append(a.paid, keeper)
	payment := Payment{From: alice, To: keeper, Coin: a.coin}
	env.Output(payment)
	env.Send(computerOfShop[keeper], payment)
}

// latestCoin returns Alice's payments with her latest coin, and those that got her a bike.
func latestCoin(w *sim.World) (payments, sales []Payment) {
	for _, out := range w.Outputs() {
		p, ok := out.Value.(Payment)
		if !ok || out.Node <= seoulID {
			continue
		}
		if len(payments) > 0 && payments[0].Coin != p.Coin {
			payments = nil
		}
		payments = append(payments, p)
	}
	for _, p := range payments {
		sales = append(sales, acceptedBy(w, computerOfShop[p.To], p)...)
	}
	return payments, sales
}

func viewDoubleSpend(w *sim.World, v *nb.View) {
	payments, sales := latestCoin(w)
	actor(v, bob).Control = "Pay Bob"
	actor(v, dave).Control = "Pay Dave"
	if len(payments) == 0 {
		actor(v, alice).Coins = 1
	}
	for _, p := range payments {
		for _, id := range []sim.ID{tokyoID, seoulID} {
			if slices.Contains(ledgerOf(w, id), p) {
				actor(v, cities[id]).Says = p.To + "'s coin"
			}
		}
		if hasOutput(w, computerOfShop[p.To], Refused{p}) {
			actor(v, p.To).Says = "No bike!"
		}
	}
	for i, p := range sales {
		keeper := actor(v, p.To)
		keeper.Coins, keeper.Mood = 1, "happy"
		if len(sales) == 2 && hasOutput(w, computerOfShop[p.To], Refused{sales[1-i]}) {
			keeper.Mood = "sad" // he has learnt of the other sale
		}
	}
	if len(sales) == 2 {
		actor(v, alice).Mood = "lying"
	}
	deliverBikes(v, sales)
	narrate(w, v, func(e sim.Event) string { return doubleSpendCaption(e, payments) })
}

func doubleSpendCaption(e sim.Event, payments []Payment) string {
	if e.Kind != sim.EventOutput {
		return ""
	}
	switch out := e.Value.(type) {
	case Payment:
		if len(payments) == 2 {
			return fmt.Sprintf("%v with the same coin.", out)
		} else if out.Coin > 1 {
			return fmt.Sprintf("%v with a new coin.", out)
		}
		return fmt.Sprintf("%v.", out)
	case Accepted:
		to := out.Payment.To
		if computerOfShop[to] == e.Node {
			return fmt.Sprintf("%s accepts, and %s hands over a bike.", cities[e.Node], to)
		}
		return fmt.Sprintf("%s learns that the coin is %s's.", cities[e.Node], to)
	case Refused:
		to := out.Payment.To
		if computerOfShop[to] == e.Node {
			return fmt.Sprintf("%s refuses the payment.", cities[e.Node])
		}
		return fmt.Sprintf("The news of %s's sale reaches %s too late.", to, cities[e.Node])
	}
	return ""
}

func endDoubleSpend(w *sim.World) nb.Outcome {
	payments, sales := latestCoin(w)
	soldBy := func(keeper string) bool {
		return slices.ContainsFunc(sales, func(p Payment) bool { return p.To == keeper })
	}
	byReader := len(payments) == 2 && payments[0].Coin > 1
	o := nb.Outcome{
		Answer: sellerAnswers.of(soldBy(bob), soldBy(dave)),
		Good:   len(sales) == 1,
		Goals: []nb.Goal{
			{
				Text:    "You are Alice. Click Bob, and then quickly Dave, to get two bikes.",
				Reached: byReader && len(sales) == 2,
			},
			{
				Text:    "Try again, but take your time. When does the second shop refuse?",
				Reached: byReader && len(sales) == 1,
			},
		},
	}
	switch {
	case len(sales) == 2:
		o.Text = "Alice has two bikes for one coin."
		o.Why = "Both computers followed the rule, but each heard of a different payment first."
	case len(sales) == 0:
		o.Text = "Neither shop sells a bike."
		o.Why = "A shopkeeper waits for his computer to accept the payment."
	case len(payments) == 1:
		o.Text = "Alice has bought one bike with one coin."
		o.Why = "The other shop has not seen this coin yet. What if you offer it now?"
	default:
		o.Text = fmt.Sprintf("Only %s sells a bike.", sales[0].To)
		o.Why = "The rule works if the news crosses the sea in time. But Alice picks the moment."
	}
	return o
}
