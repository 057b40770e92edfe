package tour

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/consensus/nakamoto"
	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/nb"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	tillControl     = "the till"
	distanceControl = "distance"
	tillComputers   = 4
	lineLength      = 4
	latencyRuns     = 15
	typicalWait     = 10 // a seed with which six blocks take about an hour
	electionLimit   = 45 * time.Second
	betweenArrivals = 2 * time.Second
	longestWait     = 5 * time.Hour
)

// tillNames lists the algorithms in the order of the cell's IDs, which gives four to each.
var tillNames = []string{"Paxos", "Raft", "PBFT", "Tendermint", "Nakamoto"}

var distances = []struct {
	name  string
	delay time.Duration
}{
	{"next door", time.Millisecond},
	{"overseas", 50 * time.Millisecond},
	{"by satellite", 300 * time.Millisecond},
	{"on the Moon", 1300 * time.Millisecond},
}

// checkoutLine is a line of customers at a till that runs one algorithm.
type checkoutLine struct {
	till      string
	distance  int
	customers int
	seed      uint64
	opening   time.Duration
	newNode   func(sim.ID) sim.Node
}

func playLatency(newNode func(sim.ID) sim.Node) {
	l := checkoutLine{
		till:      nb.Choice(tillControl, "Nakamoto", "Paxos", "Raft", "PBFT", "Tendermint"),
		distance:  nb.Slider(distanceControl, 0, len(distances)-1, 1),
		customers: lineLength,
		newNode:   newNode,
	}.opened(typicalWait)
	var shown *sim.World
	nb.Scene(l.config(), l.node, nb.SceneOptions{
		Title:    "Four customers come to the shop, whose till runs " + l.till + ".",
		Chart:    l.chart,
		Cast:     l.cast(),
		Backdrop: sea,
		Duration: l.rehearse().Now() + 1,
		Label: func(message any) string {
			if shown == nil || l.waiting(shown) == 0 || l.till == "Nakamoto" {
				return "" // only the messages that a customer waits for are drawn
			}
			return " "
		},
		View: func(w *sim.World, v *nb.View) {
			shown = w
			l.view(w, v)
		},
		End: l.judge,
	})
}

func (l checkoutLine) node(id sim.ID) sim.Node {
	return l.newNode(id + sim.ID(tillComputers*slices.Index(tillNames, l.till)))
}

// opened returns the line for a seed. If the algorithm elects a leader, the shop opens after that.
func (l checkoutLine) opened(seed uint64) checkoutLine {
	l.seed, l.opening = seed, time.Second
	empty := l
	empty.customers = 0
	if w := rehearse(empty.config(), l.node, electionLimit, hasLeader); hasLeader(w) {
		l.opening = w.Now() + 4*distances[l.distance].delay
	}
	return l
}

func hasLeader(w *sim.World) bool {
	for id := range sim.ID(tillComputers) {
		if isLeader(w.Status(id)) {
			return true
		}
	}
	return false
}

func isLeader(status string) bool { return status == "leader" || status == "primary" }

func (l checkoutLine) arrivalOf(customer int) time.Duration {
	return l.opening + time.Duration(customer)*betweenArrivals
}

func (l checkoutLine) config() sim.Config {
	link := sim.Link{Latency: sim.Constant(distances[l.distance].delay)}
	c := sim.Config{Nodes: tillComputers, Seed: l.seed, Link: link}
	for customer := range l.customers {
		payment := Payment{From: "a customer", To: bob, Coin: customer, Number: customer}
		for id := range sim.ID(tillComputers) {
			c.Requests = append(c.Requests, arrival(l.arrivalOf(customer), id, payment))
		}
	}
	return c
}

func (l checkoutLine) rehearse() *sim.World {
	return rehearse(l.config(), l.node, longestWait, func(w *sim.World) bool {
		return w.Now() >= l.arrivalOf(l.customers-1) && l.waiting(w) == 0
	})
}

// waitOf returns how long a customer has waited for the first computer to accept the payment.
func (l checkoutLine) waitOf(w *sim.World, customer int) (wait time.Duration, isServed bool) {
	for _, out := range w.Outputs() {
		if accepted, ok := out.Value.(Accepted); ok && accepted.Payment.Number == customer {
			return out.At - l.arrivalOf(customer), true
		}
	}
	return w.Now() - l.arrivalOf(customer), false
}

// waiting counts the customers who have arrived and have not been served.
func (l checkoutLine) waiting(w *sim.World) (n int) {
	for customer := range l.customers {
		if wait, isServed := l.waitOf(w, customer); wait >= 0 && !isServed {
			n++
		}
	}
	return n
}

// medianWait returns the seconds that a single customer typically waits.
func (l checkoutLine) medianWait() float64 {
	l.customers = 1
	var seconds []float64
	for seed := range uint64(latencyRuns) {
		line := l.opened(seed + 1)
		wait, isServed := line.waitOf(line.rehearse(), 0)
		if !isServed {
			wait = longestWait
		}
		seconds = append(seconds, wait.Seconds())
	}
	return lesson.Quantile(seconds, 0.5)
}

func waitText(seconds float64) string {
	switch {
	case seconds >= longestWait.Seconds():
		return "over 5 h"
	case seconds >= 90*60:
		return fmt.Sprintf("%.1f h", seconds/3600)
	case seconds >= 90:
		return fmt.Sprintf("%.0f min", seconds/60)
	case seconds >= 0.01:
		return fmt.Sprintf("%.2g s", seconds)
	}
	return fmt.Sprintf("%.3f s", seconds)
}

func (l checkoutLine) chart() (nb.GuessOptions, []chart.Series) {
	var waits chart.Series
	for i, name := range tillNames {
		l.till = name
		waits.Add(float64(i), l.medianWait())
	}
	textOf := func(name string) string { return waitText(waits.Y[slices.Index(tillNames, name)]) }
	delay := waitText(distances[l.distance].delay.Seconds())
	return nb.GuessOptions{
		Question: "The table calls Tendermint “medium”, and both Nakamoto and PBFT “slow”. " +
			"How long does a customer wait with PBFT?",
		At:     float64(slices.Index(tillNames, "PBFT")),
		Names:  tillNames,
		Format: waitText,
		Y: chart.Axis{
			Label: fmt.Sprintf("a customer's wait (median of %d runs)", latencyRuns),
			Log:   true, Min: 0.001, Max: longestWait.Seconds(),
			Marks: []chart.Mark{
				{At: 0.01, Label: "0.01 s"}, {At: 1, Label: "1 s"},
				{At: 60, Label: "1 min"}, {At: 3600, Label: "1 hour"},
			},
		},
		Text: fmt.Sprintf("PBFT takes %s, and Nakamoto takes %s.",
			textOf("PBFT"), textOf("Nakamoto")),
		Why: "Voting waits for a few messages of " + delay +
			" each. Mining waits for luck, once for each confirmation.",
	}, []chart.Series{waits}
}

func (l checkoutLine) cast() []nb.Actor {
	place := distances[l.distance]
	cast := []nb.Actor{
		computer(0, east, 1), computer(1, east, 1), computer(2, east, 1), computer(3, east, 1),
		island(west, 1), island(east, 2),
		{Kind: "sign", Key: "till", Says: "Till: " + l.till, Row: 3, Control: tillControl},
		{
			Kind: "cloud", Key: "distance", Small: true, Row: 3,
			Control: distanceControl, Drag: true,
			Name: fmt.Sprintf("%s: %s", place.name, waitText(place.delay.Seconds())),
		},
	}
	return append(cast, shopRow(bob, west, 1)...)
}

func (l checkoutLine) view(w *sim.World, v *nb.View) {
	for customer := range l.customers {
		wait, isServed := l.waitOf(w, customer)
		shopper := nb.Actor{Kind: "person", Key: fmt.Sprint("customer ", customer), In: west}
		shopper.Mood, shopper.Says = "slow", "…"
		if wait < 0 {
			shopper.Mood, shopper.Says = "", ""
		} else if isServed {
			shopper.Mood = "happy"
		}
		if isServed || wait >= 90*time.Second {
			shopper.Says = waitText(wait.Seconds())
		}
		v.Cast = append(v.Cast, shopper)
	}
	for id := range tillComputers {
		if isLeader(v.Cast[id].Says) {
			v.Cast[id].Mood = "leader"
		}
		v.Cast[id].Says = ""
	}
	if l.waiting(w) > 0 {
		v.Caption = "They pay two seconds apart, and wait for the computers to accept."
	}
	mined := nb.Chain{Name: "Blocks found since the shop opened"}
	for _, out := range w.Outputs() {
		if _, ok := out.Value.(nakamoto.Found); ok && out.At >= l.opening {
			mined.Blocks = append(mined.Blocks, nb.Block{Text: fmt.Sprint(len(mined.Blocks) + 1)})
		}
	}
	if l.till == "Nakamoto" {
		v.Chains = []nb.Chain{mined}
	}
}

func (l checkoutLine) judge(w *sim.World) nb.Outcome {
	var longest time.Duration
	unserved := 0
	for customer := range l.customers {
		wait, isServed := l.waitOf(w, customer)
		longest = max(longest, wait)
		if !isServed {
			unserved++
		}
	}
	o := nb.Outcome{Good: unserved == 0 && longest < time.Minute}
	o.Text = fmt.Sprintf("With %s, the longest wait is %s.", l.till, waitText(longest.Seconds()))
	if unserved > 0 {
		o.Text = fmt.Sprintf("With %s, %d of %d customers are not served.",
			l.till, unserved, l.customers)
	}
	survivesLies := false
	switch l.till {
	case "Nakamoto":
		o.Why = "One block holds all their payments, so they wait together for the blocks after it."
	case "Paxos", "Raft":
		o.Why = "The leader sends the payment out, and hears back. But everybody has to trust it."
	default:
		survivesLies = true
		o.Why = "Guarding against liars takes more votes: three messages in a row, not two."
	}
	isQuick := o.Good && longest < time.Second
	o.Goals = []nb.Goal{
		{Text: "Click the till, and serve everybody within a second.", Reached: isQuick},
		{
			Text:    "Find a till that is that quick, and that withstands a liar.",
			Reached: isQuick && survivesLies,
		},
		{
			Text:    "Drag the cloud, until even a vote takes over a second.",
			Reached: o.Good && !isQuick,
		},
	}
	return o
}
