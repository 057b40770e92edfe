package tour

import (
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/nb"
	"github.com/faultline-go/faultline/pkg/sim"
)

// In this scene, Bob repeats a payment whose answer has been lost.

// cashierID is Bob in the scenes in which the cell makes both him and Tokyo.
const cashierID sim.ID = 1

const (
	carolsCoins = 3
	carolsBikes = 2
)

// bobAndTokyo returns the cast of those scenes. A danger lies between their islands.
func bobAndTokyo(customer string, danger nb.Actor) []nb.Actor {
	return append([]nb.Actor{
		computer(tokyoID, north, 1), person(bob, west, 1), person(customer, middle, 1),
		island(west, 1), danger, island(north, 1), island(middle, 2),
	}, shop(bob)...)
}

func playRetries(newNode func(sim.ID) sim.Node) {
	c := sim.Config{Nodes: 2, Link: linkOf(300)}
	for i := range time.Duration(carolsBikes) {
		at := 100*time.Millisecond + i*2*time.Second
		c.Requests = append(c.Requests, arrival(at, cashierID, Payment{From: carol, To: bob}))
	}
	firstAnswer := sim.MessageName{From: tokyoID, To: cashierID, N: 1}
	c.Decisions = []sim.Decision{{Message: firstAnswer}}
	storm := nb.Actor{Kind: "cloud", Key: "storm", Row: 1}
	nb.Scene(c, newNode, nb.SceneOptions{
		Title:    "Carol buys two bikes. We let the storm take Tokyo's first answer.",
		Chart:    func() (nb.GuessOptions, []chart.Series) { return lossChart(newNode) },
		Cast:     bobAndTokyo(carol, storm),
		Backdrop: sea,
		Label:    retryLabel,
		Timer:    "retry",
		Duration: 10 * time.Second,
		Catch:    true,
		View:     viewRetries,
		End:      endRetries,
	})
}

func lossChart(newNode func(sim.ID) sim.Node) (nb.GuessOptions, []chart.Series) {
	const asked = 50
	var coins chart.Series
	for loss := 0.0; loss <= 60; loss += 10 {
		coins.Add(loss, coinsPerHundred(loss/100, newNode))
	}
	paid := coins.Y[slices.Index(coins.X, asked)]
	o := nb.GuessOptions{
		Question: "100 customers each buy a bike for one coin. Bob repeats each payment until " +
			"Tokyo answers. Half of all messages are lost. How many coins do they pay in all?",
		At:     asked,
		X:      chart.Axis{Label: "messages lost, in percent"},
		Y:      chart.Axis{Label: "coins paid for 100 bikes", Max: 300},
		Format: func(y float64) string { return fmt.Sprintf("%.0f", y) },
		Text:   fmt.Sprintf("On average, they pay %.0f coins for 100 bikes.", paid),
	}
	switch {
	case paid > 100:
		o.Why = "Answers get lost too. Bob then repeats a payment that Tokyo has already made."
	case paid < 100:
		o.Why = "Some payments never enter Tokyo's ledger."
	default:
		o.Why = "Each payment counts once, however often Bob sends it."
	}
	return o, []chart.Series{coins}
}

// coinsPerHundred returns how many payments Tokyo accepts for every hundred customers.
func coinsPerHundred(loss float64, newNode func(sim.ID) sim.Node) float64 {
	const customers = 1000
	c := sim.Config{Nodes: 2, Seed: 1, Link: linkOf(300)}
	c.Link.Loss = loss
	for i := range time.Duration(customers) {
		payment := Payment{From: fmt.Sprint("customer ", int(i)), To: bob}
		c.Requests = append(c.Requests, arrival(i*time.Minute, cashierID, payment))
	}
	w, err := sim.New(c, newNode)
	if err == nil {
		err = w.Run(customers * time.Minute).Err
	}
	if err != nil {
		panic(fmt.Sprintf("tour.Play: with %d customers, the run fails: %v", customers, err))
	}
	return math.Round(100 * float64(len(ledgerOf(w, tokyoID))) / customers)
}

func retryLabel(message any) string {
	if p, ok := message.(Payment); ok && p.Number > 0 {
		return fmt.Sprintf("pay Bob #%d", p.Number)
	}
	return paymentLabel(message)
}

// retrySales returns the bikes that Bob has handed over, which are no more than Carol wants.
func retrySales(w *sim.World) []Payment {
	bikes := min(len(ledgerOf(w, cashierID)), carolsBikes)
	return slices.Repeat([]Payment{{From: carol, To: bob}}, bikes)
}

func viewRetries(w *sim.World, v *nb.View) {
	ledger := nb.Chain{Name: "Tokyo's ledger", Unlinked: true}
	orders := 0
	for _, e := range eventsWith[Payment](w, sim.EventDeliver) {
		if e.Peer == sim.Outside {
			orders++
		}
	}
	for _, p := range ledgerOf(w, tokyoID) {
		block := nb.Block{Text: p.String()}
		if p.Number > 0 {
			block.Text += fmt.Sprintf(" #%d", p.Number)
		}
		ledger.Blocks = append(ledger.Blocks, block)
	}
	paid, customer := len(ledger.Blocks), actor(v, carol)
	customer.Coins = max(carolsCoins-paid, 0)
	if paid > orders {
		customer.Mood = "sad"
	}
	actor(v, bob).Coins = paid
	if len(retrySales(w)) > paid {
		actor(v, bob).Mood = "sad"
	}
	deliverBikes(v, retrySales(w))
	v.Chains = []nb.Chain{ledger}
	narrate(w, v, retryCaption)
}

func retryCaption(e sim.Event) string {
	_, isAccepted := e.Value.(Accepted)
	switch {
	case e.Kind == sim.EventDeliver && e.Peer == sim.Outside:
		return "Carol orders a bike, and Bob tells Tokyo."
	case e.Kind == sim.EventTimer && e.Node == cashierID:
		return "Bob has heard nothing, so he sends the payment again."
	case e.Kind == sim.EventOutput && isAccepted && e.Node == tokyoID:
		return "Tokyo moves a coin from Carol to Bob."
	case e.Kind == sim.EventOutput && isAccepted:
		return "Bob hears “paid”, and hands over the bike."
	}
	return ""
}

func endRetries(w *sim.World) nb.Outcome {
	paid, bikes := len(ledgerOf(w, tokyoID)), len(retrySales(w))
	fair := paid == carolsBikes && bikes == carolsBikes
	caught := len(w.Schedule().Decisions) > 1
	o := nb.Outcome{
		Good: fair,
		Text: fmt.Sprintf("Carol pays %s for %s.", wording.Count(paid, "coin"), wording.Count(bikes, "bike")),
		Goals: []nb.Goal{
			{
				Text:    "Let Tokyo ignore payments that look like an earlier one. Who loses now?",
				Reached: paid < bikes,
			},
			{Text: "Find the rule under which Carol pays the right price.", Reached: fair},
			{
				Text:    "Play again, and click a message to catch it. Does that rule hold?",
				Reached: fair && caught,
			},
		},
	}
	switch {
	case fair:
		o.Why = "A repeat has the same number, and a new purchase has a new one."
	case paid > bikes:
		o.Why = "Bob cannot tell whether his message was lost, or only the answer to it."
	case paid < bikes:
		o.Why = "Her second purchase looks just like a repeat of the first, so Bob is not paid."
	default:
		o.Why = "She wanted two bikes, but not every payment has reached Tokyo's ledger."
	}
	return o
}
