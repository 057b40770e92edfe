package tour

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/nb"
	"github.com/faultline-go/faultline/pkg/sim"
)

// In this scene, two clocks drift apart until a later payment gets the earlier timestamp.

const (
	driftPPM    = 50
	alicesPause = 6 * time.Second // between her two payments
	sunLabel    = "hours since the clocks were set"
	tamperLabel = "Seoul's clock"
)

// timestampScene holds the reader's choices.
type timestampScene struct {
	hours    int
	tampered bool
}

func playTimestamps(newNode func(sim.ID) sim.Node) {
	s := timestampScene{hours: nb.Slider(sunLabel, 0, 24, 24)}
	s.tampered = nb.Choice(tamperLabel, "is left alone", "is turned back") == "is turned back"
	c := sim.Config{Nodes: 2, Clients: 1, Link: linkOf(1000), Clocks: driftingClocks()}
	if s.tampered {
		c.Clocks[seoulID].Clock.Offset = -10 * time.Second
	}
	cast := []nb.Actor{
		computer(tokyoID, west, 1), computer(seoulID, east, 1), person(alice, middle, 1),
		island(middle, 2),
		{Kind: "sun", Key: "sun", Row: 1, Small: true, Drag: true, Control: sunLabel},
		{Kind: "clock", Key: "Tokyo's clock", Beside: cities[tokyoID]},
		{Kind: "clock", Key: "Seoul's clock", Beside: cities[seoulID], Control: tamperLabel},
	}
	newAlice := func() sim.Node { return patientCheat{wait: time.Duration(s.hours) * time.Hour} }
	nb.Scene(c, withPeople(2, newNode, newAlice), nb.SceneOptions{
		Title:    "The clocks have just been set. Alice picks her moment.",
		Chart:    driftChart,
		Cast:     append(cast, twoShops(3)...),
		Backdrop: sea,
		Messages: "coin",
		Label:    paymentLabel,
		Duration: 25 * time.Hour,
		View:     s.view,
		End:      s.end,
	})
}

func driftingClocks() []sim.ClockRule {
	return []sim.ClockRule{
		{Node: tokyoID, Clock: sim.Drift(driftPPM * sim.PPM)},
		{Node: seoulID, Clock: sim.Drift(-driftPPM * sim.PPM)},
	}
}

func driftChart() (nb.GuessOptions, []chart.Series) {
	c := sim.Config{Nodes: 2, Clocks: driftingClocks()}
	w := lesson.Run(c, 0, lesson.Nodes(lesson.Idle{}, lesson.Idle{}))
	var apart chart.Series
	for ; w.Now() <= 24*time.Hour; w.Run(2 * time.Hour) {
		apart.Add(w.Now().Hours(), (w.ClockOf(tokyoID) - w.ClockOf(seoulID)).Seconds())
	}
	return nb.GuessOptions{
		Question: "Tokyo's clock gains 50 millionths of a second each second, and Seoul's " +
			"loses as much. How far apart are they after one day?",
		At:     24,
		X:      chart.Axis{Label: sunLabel},
		Y:      chart.Axis{Label: "difference between the clocks", Max: 12},
		Format: func(y float64) string { return fmt.Sprintf("%.2g s", y) },
		Text:   fmt.Sprintf("After one day, they are %.1f seconds apart.", slices.Max(apart.Y)),
		Why:    "A day has 86,400 seconds, so tiny errors add up. Is that enough for Alice?",
	}, []chart.Series{apart}
}

// patientCheat is Alice, who lets some hours pass before she pays both shops.
type patientCheat struct {
	lesson.Idle
	wait time.Duration
}

func (a patientCheat) Start(env sim.Env) { env.SetTimer("wait", time.Second) }

func (a patientCheat) Timer(env sim.Env, name string) {
	switch left := a.wait - env.Now(); {
	case name == "again":
		env.Note("%.0f seconds later, she pays Dave with the same coin.", alicesPause.Seconds())
		env.Send(seoulID, Payment{From: alice, To: dave, Coin: 1})
	case left > 0:
		env.Note("The hours pass, and the clocks drift apart.")
		env.SetTimer("wait", min(left, 6*time.Hour))
	default:
		env.Note("Alice pays Bob.")
		env.Send(tokyoID, Payment{From: alice, To: bob, Coin: 1})
		env.SetTimer("again", alicesPause)
	}
}

// stampedPayment is a payment as the computer of its shop has judged it.
type stampedPayment struct {
	Payment
	at   time.Duration // the true time
	sold bool
}

// stampedPayments returns the first verdict of each shop's computer on the payment to that shop.
func stampedPayments(w *sim.World) []stampedPayment {
	var stamped []stampedPayment
	for _, out := range w.Outputs() {
		next := stampedPayment{at: out.At}
		switch verdict := out.Value.(type) {
		case Accepted:
			next.Payment, next.sold = verdict.Payment, true
		case Refused:
			next.Payment = verdict.Payment
		}
		id, isShop := computerOfShop[next.To]
		isSame := func(p stampedPayment) bool { return p.To == next.To }
		if isShop && id == out.Node && !slices.ContainsFunc(stamped, isSame) {
			stamped = append(stamped, next)
		}
	}
	return stamped
}

func (s timestampScene) view(w *sim.World, v *nb.View) {
	actor(v, "sun").Name = wording.Count(min(int(w.Now().Hours()), s.hours), "hour")
	for _, id := range []sim.ID{tokyoID, seoulID} {
		ahead := math.Round(10*(w.ClockOf(id)-w.Now()).Seconds()) / 10
		clock := actor(v, cities[id]+"'s clock")
		clock.Hand, clock.Says = ahead, clockError(ahead)
	}
	stamped := stampedPayments(w)
	if len(stamped) == 0 {
		actor(v, alice).Coins = 1
	}
	for _, p := range stamped {
		keeper := actor(v, p.To)
		switch {
		case slices.Contains(ledgerOf(w, computerOfShop[p.To]), p.Payment):
			keeper.Coins, keeper.Mood = 1, "happy"
		case p.sold:
			keeper.Mood = "sad"
			actor(v, alice).Mood = "lying"
		}
		if p.sold {
			handOver(v, p.To, alice)
		}
	}
	v.Chains = twoOrders(stamped)
	narrate(w, v, timestampCaption)
}

func clockError(seconds float64) string {
	switch {
	case seconds > 0:
		return fmt.Sprintf("%.1f s fast", seconds)
	case seconds < 0:
		return fmt.Sprintf("%.1f s slow", -seconds)
	}
	return "correct"
}

// twoOrders lists the payments by true time and by timestamp. The first is made at noon.
func twoOrders(stamped []stampedPayment) []nb.Chain {
	rowBy := func(name string, timeOf func(stampedPayment) time.Duration) nb.Chain {
		row := nb.Chain{Name: name, Unlinked: true}
		byTime := func(a, b stampedPayment) int { return cmp.Compare(timeOf(a), timeOf(b)) }
		for _, p := range slices.SortedStableFunc(slices.Values(stamped), byTime) {
			shown := time.Time{}.Add(12*time.Hour + timeOf(p) - stamped[0].at)
			text := shown.Round(100 * time.Millisecond).Format("15:04:05.0")
			row.Blocks = append(row.Blocks, nb.Block{Text: "pay " + p.To + "\n" + text})
		}
		return row
	}
	return []nb.Chain{
		rowBy("when Alice really paid", func(p stampedPayment) time.Duration { return p.at }),
		rowBy("by the timestamps", func(p stampedPayment) time.Duration { return p.Time }),
	}
}

func timestampCaption(e sim.Event) string {
	if e.Kind != sim.EventOutput {
		return ""
	}
	switch out := e.Value.(type) {
	case Accepted:
		return fmt.Sprintf("%s gives the coin to %s.", cities[e.Node], out.Payment.To)
	case Refused:
		return fmt.Sprintf("%s refuses the payment to %s.", cities[e.Node], out.Payment.To)
	}
	return ""
}

func (s timestampScene) end(w *sim.World) nb.Outcome {
	stamped := stampedPayments(w)
	bikes := 0
	for _, p := range stamped {
		if p.sold {
			bikes++
		}
	}
	drift := 2 * driftPPM * time.Duration(s.hours) * time.Hour / 1e6
	o := nb.Outcome{
		Good: bikes == 1,
		Goals: []nb.Goal{
			{Text: "Drag the sun back, until Alice's trick fails.", Reached: bikes == 1},
			{
				Text:    "Leave the sun there, and rob Bob all the same. Try a clock.",
				Reached: bikes == 2 && s.tampered && drift < alicesPause,
			},
		},
	}
	switch {
	case bikes == 0:
		o.Text = "Neither shop sells a bike."
		o.Why = "A shopkeeper waits for his computer to accept the payment."
	case bikes == 1:
		o.Text = "Alice gets one bike for her coin."
		o.Why = "The second payment is refused. A quicker cheat would need less drift."
	case s.tampered:
		o.Text = "Alice has two bikes for one coin again."
		o.Why = "Setting the clocks often limits their drift, but does not stop a cheat."
	case drift < alicesPause:
		o.Text = "Alice has two bikes for one coin again."
		o.Why = "The timestamps are in the right order, but both shops have accepted the coin."
	default:
		o.Text = "Alice has two bikes for one coin again."
		o.Why = fmt.Sprintf("The clocks are %.1f s apart, and her payments only %.0f s. "+
			"Compare the two orders.", drift.Seconds(), alicesPause.Seconds())
	}
	return o
}
