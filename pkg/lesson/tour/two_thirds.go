package tour

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/nb"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	traitorsControl = "Alice's computers"
	trickControl    = "Alice's trick"
	votesTwice      = "vote for both"
	staysSilent     = "stay silent"
)

// election is a vote among honest computers, which have the first IDs, and Alice's. The first
// half of the honest ones stand on Bob's island. The customer has the last ID.
type election struct {
	computers, traitors int
	// isSilent means that Carol pays, and that Alice's computers do not vote. Otherwise Alice
	// pays both shops, and her computers tell each island what it wants to hear.
	isSilent bool
	newNode  func(sim.ID) sim.Node
}

func playTwoThirds(newNode func(sim.ID) sim.Node) {
	e := election{
		computers: nb.Slider("computers", 4, len(cities), 4),
		traitors:  nb.Choice(traitorsControl, 1, 2),
		isSilent:  nb.Choice(trickControl, votesTwice, staysSilent) == staysSilent,
		newNode:   newNode,
	}
	nb.Scene(e.config(), e.node, nb.SceneOptions{
		Title: e.title(),
		Question: "A sale needs three of the four votes, and Alice's computer votes for both " +
			"payments. Who hands over a bike?",
		Answers:  sellerAnswers.all(),
		Cast:     e.cast(),
		Backdrop: sea,
		Duration: time.Minute,
		Label:    voteLabel,
		View:     e.view,
		End:      e.judge,
	})
}

func (e election) title() string {
	const share = "runs %d of the %d computers."
	if e.isSilent {
		return fmt.Sprintf("Carol wants a bike, and Alice "+share, e.traitors, e.computers)
	}
	return fmt.Sprintf("Alice pays both shops with one coin, and "+share, e.traitors, e.computers)
}

func (e election) honest() sim.ID { return sim.ID(e.computers - e.traitors) }

// tillOf returns the computer on whose word a shopkeeper hands over a bike.
func (e election) tillOf(keeper string) sim.ID {
	if keeper == bob {
		return 0
	}
	return (e.honest() + 1) / 2
}

// paymentAt returns the payment that the customer sends to an honest computer.
func (e election) paymentAt(id sim.ID) Payment {
	switch {
	case e.isSilent:
		return Payment{From: carol, To: bob, Coin: 2}
	case id < e.tillOf(dave):
		return Payment{From: alice, To: bob, Coin: 1}
	}
	return Payment{From: alice, To: dave, Coin: 1}
}

func (e election) config() sim.Config {
	return sim.Config{Nodes: e.computers, Clients: 1, Link: linkOf(1000)}
}

func (e election) node(id sim.ID) sim.Node {
	if id < e.honest() {
		return e.newNode(id)
	}
	var script lesson.Sender
	for to := range e.honest() {
		payment := e.paymentAt(to)
		if int(id) == e.computers {
			script = append(script, lesson.Sender{{At: time.Second, To: to, Message: payment}}...)
		} else if !e.isSilent {
			vote := Vote{Payment: payment, By: id}
			script = append(script, lesson.Sender{{At: 4 * time.Second, To: to, Message: vote}}...)
		}
	}
	return script
}

func (e election) customer() string { return e.paymentAt(0).From }

func (e election) cast() []nb.Actor {
	var cast []nb.Actor
	for id := range sim.ID(e.computers) {
		switch {
		case id < e.tillOf(dave):
			cast = append(cast, computer(id, west, 1))
		case id < e.honest():
			cast = append(cast, computer(id, east, 1))
		default:
			traitor := computer(id, middle, 1)
			traitor.Mood, traitor.Control = "lying", trickControl
			cast = append(cast, traitor)
		}
	}
	if e.isSilent {
		cast = append(cast, person(carol, west, 3))
	}
	owner := person(alice, middle, 1)
	owner.Control = traitorsControl
	cast = append(cast, owner, island(middle, 1), island(west, 2), island(east, 2))
	return slices.Concat(cast, shopRow(bob, west, 2), shopRow(dave, east, 2))
}

// sellers returns the shopkeepers whose computers have accepted a payment to them.
func (e election) sellers(w *sim.World) []string {
	return slices.DeleteFunc([]string{bob, dave}, func(keeper string) bool {
		isTheirs := func(p Payment) bool { return p.To == keeper }
		return !slices.ContainsFunc(ledgerOf(w, e.tillOf(keeper)), isTheirs)
	})
}

// ballotBox shows the votes for a shop's payment that have reached its computer.
func (e election) ballotBox(w *sim.World, keeper string) nb.Chain {
	box := nb.Chain{Name: "Votes for paying " + keeper, Unlinked: true}
	for _, event := range w.EventsFrom(0) {
		vote, ok := event.Value.(Vote)
		if !ok || event.Kind != sim.EventDeliver || event.Node != e.tillOf(keeper) {
			continue
		}
		block := nb.Block{Text: cities[event.Peer], By: keeper}
		if event.Peer >= e.honest() {
			block.By = alice
		}
		if vote.Payment.To == keeper && !slices.Contains(box.Blocks, block) {
			box.Blocks = append(box.Blocks, block)
		}
	}
	if slices.Contains(e.sellers(w), keeper) {
		box.Name += ": enough"
	} else if len(box.Blocks) > 0 {
		box.Name += ": too few"
	}
	return box
}

func (e election) view(w *sim.World, v *nb.View) {
	v.Chains = []nb.Chain{e.ballotBox(w, bob)}
	if !e.isSilent {
		v.Chains = append(v.Chains, e.ballotBox(w, dave))
	}
	sellers := e.sellers(w)
	for _, keeper := range sellers {
		handOver(v, keeper, e.customer())
		actor(v, keeper).Mood = "happy"
		if len(sellers) > 1 {
			actor(v, keeper).Mood = "sad"
		}
	}
	for id := e.honest(); int(id) < e.computers && e.isSilent; id++ {
		v.Cast[id].Says = "no vote"
	}
	switch now := w.Now(); {
	case now >= 4*time.Second && !e.isSilent:
		v.Caption = "Alice votes for Bob on his island, and for Dave on the other."
	case now >= 2*time.Second:
		v.Caption = "Each honest computer votes for the first payment that it sees."
	case now > 0 && e.isSilent:
		v.Caption = "Carol pays for a bike."
	case now > 0:
		v.Caption = "Alice sends the same coin to both islands."
	}
}

// withstandsBothTricks reports whether Alice can neither rob the shops nor stop Carol's sale.
func (e election) withstandsBothTricks() bool {
	sales := func(isSilent bool) int {
		e.isSilent = isSilent
		return len(e.sellers(rehearse(e.config(), e.node, time.Minute, never)))
	}
	return sales(false) < 2 && sales(true) == 1
}

func (e election) judge(w *sim.World) nb.Outcome {
	sellers := e.sellers(w)
	bikes := len(sellers)
	isSound := e.withstandsBothTricks()
	answer := sellerAnswers.of(slices.Contains(sellers, bob), slices.Contains(sellers, dave))
	o := nb.Outcome{Answer: answer, Good: bikes < 2}
	switch {
	case e.isSilent && bikes == 0:
		o.Good = false
		o.Text = "Carol's payment never gets enough votes."
		o.Why = "The honest computers cannot fill a quorum alone, so silence closes the shop."
	case e.isSilent:
		o.Text = "Carol gets her bike."
		o.Why = "The honest computers fill a quorum without Alice."
	case bikes == 2:
		o.Text = "Alice gets two bikes for one coin."
		o.Why = "Only her own computers are in both rows, and they are happy to vote twice."
	case bikes == 1:
		o.Text = "Alice gets one bike, and has paid for it."
		o.Why = "For a second bike, she would need an honest computer to vote twice."
	default:
		o.Text = "Neither payment gets enough votes, so Alice gets no bike."
		o.Why = "The honest votes are split, and hers do not make up the difference."
	}
	if isSound && e.traitors > 1 {
		o.Why = fmt.Sprintf("With %d of %d computers, she can neither rob nor stop the shop.",
			e.traitors, e.computers)
	}
	o.Goals = []nb.Goal{
		{Text: "Click Alice to give her another computer, and rob the shops.", Reached: bikes == 2},
		{
			Text:    "Is it safer to demand all votes? Do so, and click her computer to mute it.",
			Reached: e.isSilent && bikes == 0,
		},
		{
			Text:    "Leave her two computers. Find a number and a rule that beat both tricks.",
			Reached: isSound && e.traitors > 1,
		},
	}
	return o
}
