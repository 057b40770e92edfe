package tour

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/nb"
	"github.com/faultline-go/faultline/pkg/sim"
)

// In this scene, Bob and Tokyo confirm each other's messages, and the last one is lost.

const sharkLabel = "the shark"

var twoGeneralsAnswers = whichOfTwo{"Only Bob", "Only Tokyo", "Both of them", "Neither one"}

// generalsScene holds the messages that Bob and Tokyo send if none is lost.
type generalsScene struct {
	plan   []sim.MessageName
	hungry bool
}

func playTwoGenerals(newNode func(sim.ID) sim.Node) {
	const duration = 10 * time.Second
	s := generalsScene{hungry: nb.Choice(sharkLabel, "eats the last message", "sleeps") != "sleeps"}
	c := sim.Config{Nodes: 2, Link: linkOf(300)}
	c.Requests = []sim.Request{arrival(100*time.Millisecond, cashierID, alicePaysBob)}
	for _, e := range lesson.Run(c, duration, newNode).EventsFrom(0) {
		if e.Kind == sim.EventSend && e.Node != sim.Outside {
			s.plan = append(s.plan, e.Message)
		}
	}
	if s.hungry && len(s.plan) > 0 {
		c.Decisions = []sim.Decision{{Message: s.plan[len(s.plan)-1]}}
	}
	shark := nb.Actor{Kind: "shark", Key: "shark", Row: 1, Control: sharkLabel}
	if !s.hungry {
		shark.Says = "zzz"
	}
	nb.Scene(c, newNode, nb.SceneOptions{
		Title: "Bob must hand over the bike if, and only if, Tokyo moves Alice's coin.",
		Question: "The plan has three messages, and the shark eats the last one. " +
			"Who goes ahead with the sale?",
		Answers:  twoGeneralsAnswers.all(),
		Cast:     bobAndTokyo(alice, shark),
		Backdrop: sea,
		Duration: duration,
		Catch:    true,
		View:     s.view,
		End:      s.end,
	})
}

// mail returns how many messages the plan promises a process, and how many it has received.
func (s generalsScene) mail(w *sim.World, id sim.ID) (promised, received int) {
	for _, m := range s.plan {
		if m.To == id {
			promised++
		}
	}
	for _, e := range w.EventsFrom(0) {
		if e.Kind == sim.EventDeliver && e.Node == id && e.Peer != sim.Outside {
			received++
		}
	}
	return promised, received
}

func hasActed(w *sim.World, id sim.ID) bool { return len(ledgerOf(w, id)) > 0 }

func (s generalsScene) view(w *sim.World, v *nb.View) {
	for id, name := range []string{tokyoID: cities[tokyoID], cashierID: bob} {
		promised, received := s.mail(w, sim.ID(id))
		actor(v, name).Says = fmt.Sprintf("got %d of %d", received, promised)
	}
	if hasActed(w, tokyoID) {
		actor(v, bob).Coins = 1
	} else {
		actor(v, alice).Coins = 1
	}
	if hasActed(w, cashierID) {
		handOver(v, bob, alice)
		if !hasActed(w, tokyoID) && len(w.InFlight()) == 0 {
			actor(v, alice).Mood = "lying"
		}
	}
	narrate(w, v, generalsCaption)
}

func generalsCaption(e sim.Event) string {
	switch {
	case e.Kind == sim.EventOutput && e.Node == tokyoID:
		return "Tokyo has all its messages, and moves the coin."
	case e.Kind == sim.EventOutput:
		return "Bob has all his messages, and hands over the bike."
	case e.Kind != sim.EventDeliver:
		return ""
	case e.Peer == sim.Outside:
		return "Bob proposes the sale."
	case e.Node == tokyoID:
		return "Tokyo confirms that it has Bob's message."
	}
	return "Bob confirms that he has Tokyo's confirmation."
}

func (s generalsScene) end(w *sim.World) nb.Outcome {
	bike, coin := hasActed(w, cashierID), hasActed(w, tokyoID)
	o := nb.Outcome{
		Answer: twoGeneralsAnswers.of(bike, coin),
		Good:   bike == coin,
		Goals: []nb.Goal{
			{Text: "Add a message to the plan. Who loses now?", Reached: coin && !bike},
			{Text: "Will six messages be enough?", Reached: len(s.plan) >= 6 && bike != coin},
			{
				Text:    "Click the shark. Then catch a message yourself, so that nobody loses.",
				Reached: !s.hungry && len(s.plan) > 0 && !bike && !coin,
			},
		},
	}
	switch {
	case bike && coin:
		o.Text = "Alice has the bike, and Bob has the coin."
		o.Why = "This time it works, but whoever sent the last message cannot know that."
	case bike:
		o.Text = "Alice has the bike, and keeps her coin."
		o.Why = "Bob cannot know whether his last message has arrived. Should Tokyo confirm it?"
	case coin:
		o.Text = "Alice has paid, and gets no bike."
		o.Why = "Now Tokyo sends the last message. A longer plan only passes the doubt on."
	default:
		o.Text = "There is no sale, and nobody loses anything."
		o.Why = "Both are still waiting. It is the last message that splits them."
	}
	return o
}
