package tour

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus/raft"
	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/nb"
	"github.com/faultline-go/faultline/pkg/sim"
)

// In this scene, five computers run Raft while customers keep coming, and the leader crashes.

const (
	raftComputers = 5
	raftMajority  = raftComputers/2 + 1
	raftBobID     = sim.ID(raftComputers)
	customerEvery = 300 * time.Millisecond
	lightningAt   = 1150 * time.Millisecond
)

func playRaft(newNode func(sim.ID) sim.Node) {
	sim.Messages(Payment{}) // a node that restarts reads its log from disk
	c := sim.Config{Nodes: raftComputers, Clients: 1, Seed: 7, Link: linkOf(40)}
	nodes := withPeople(raftComputers, newNode, func() sim.Node { return &busyShop{} })
	if leader, ok := raftLeader(lesson.Run(c, lightningAt, nodes)); ok {
		c.Faults = []sim.Fault{sim.Crash(lightningAt, leader)}
	}
	nb.Scene(c, nodes, nb.SceneOptions{
		Title: "Five nodes each record a coin for every sale. A ring is a node's patience.",
		Question: "One node will lead. Then lightning hits it, and nobody is there to appoint " +
			"another. What happens to the payments?",
		Answers:  []string{"They stop for good", "They pause", "They flow on"},
		Cast:     raftCast(),
		Backdrop: sea,
		Label:    raftLabel,
		Timer:    "election",
		Duration: 2390 * time.Millisecond,
		Crash:    sim.Group{0, 1, 2, 3, 4},
		View:     viewRaft,
		End:      endRaft,
	})
}

// raftCast puts the computers in a ring, above Bob's island.
func raftCast() []nb.Actor {
	cast := []nb.Actor{
		computer(0, north, 1), computer(1, north, 2), computer(2, north, 2),
		computer(3, north, 3), computer(4, north, 3), person(bob, west, 1), person(carol, west, 1),
		island(north, 1), island(west, 2),
		{Kind: "sign", Key: "count", In: north, Row: 2, Column: 2, Small: true},
	}
	return append(cast, shop(bob)...)
}

// busyShop is Bob with a new customer in every period. He does not know who leads, so he
// offers every open payment to all computers. He outputs each payment, and then its acceptance.
type busyShop struct {
	customers int
	open      []Payment
}

func (b *busyShop) Start(env sim.Env) { env.SetTimer("customer", 2*customerEvery) }

func (b *busyShop) Timer(env sim.Env, _ string) {
	b.customers++
	payment := Payment{From: carol, To: bob, Coin: b.customers, Number: b.customers}
	env.Output(payment)
	b.open = append(b.open, payment)
	for _, p := range b.open {
		sim.Broadcast(env, p)
	}
	env.SetTimer("customer", customerEvery)
}

func (b *busyShop) Receive(env sim.Env, _ sim.ID, message any) {
	if answer, ok := message.(Accepted); ok {
		if i := slices.Index(b.open, answer.Payment); i >= 0 {
			b.open = slices.Delete(b.open, i, i+1)
			env.Output(answer)
		}
	}
}

// raftLabel draws the election, and of the rest only what carries a payment.
func raftLabel(message any) string {
	switch m := message.(type) {
	case raft.RequestVote:
		return "vote for me"
	case raft.RequestVoteReply:
		if m.VoteGranted {
			return "yes"
		}
		return "no"
	case raft.AppendEntries:
		if slices.ContainsFunc(m.Entries, func(e raft.Entry) bool { return e.Command != nil }) {
			return "$"
		}
	}
	return ""
}

// raftLeader returns the computer that was elected last, if it still runs and leads.
func raftLeader(w *sim.World) (sim.ID, bool) {
	for _, out := range slices.Backward(w.Outputs()) {
		if _, ok := out.Value.(raft.Elected); ok {
			return out.Node, w.Up(out.Node) && w.Status(out.Node) == raft.Leader.String()
		}
	}
	return 0, false
}

// raftTally is the state of Bob's business.
type raftTally struct {
	running, sold, waiting int
	// changes counts the crashes and restarts, and changed is the time of the latest.
	changes int
	changed time.Duration
	// longestLine is the most customers who have waited at one time since the first crash.
	longestLine int
	// recovered means that a customer who came after the latest change has been served.
	recovered bool
	// hasStalled means that a customer has come while no majority was running.
	hasStalled bool
}

func tallyRaft(w *sim.World) raftTally {
	t := raftTally{running: raftComputers}
	arrived := map[Payment]time.Duration{}
	for _, e := range w.EventsFrom(0) {
		switch {
		case e.Kind == sim.EventCrash:
			t.change(e.At, -1)
		case e.Kind == sim.EventStart && e.At > 0:
			t.change(e.At, 1)
		case e.Kind != sim.EventOutput || e.Node != raftBobID:
		default:
			if answer, ok := e.Value.(Accepted); ok {
				t.sold++
				t.waiting--
				t.recovered = t.recovered || arrived[answer.Payment] > t.changed
			} else {
				arrived[e.Value.(Payment)] = e.At
				t.arrive()
			}
		}
	}
	return t
}

func (t *raftTally) change(at time.Duration, by int) {
	t.running += by
	t.changes++
	t.changed, t.recovered = at, false
}

func (t *raftTally) arrive() {
	t.waiting++
	t.hasStalled = t.hasStalled || t.running < raftMajority
	if t.changes > 0 {
		t.longestLine = max(t.longestLine, t.waiting)
	}
}

func viewRaft(w *sim.World, v *nb.View) {
	t := tallyRaft(w)
	for id := range sim.ID(raftComputers) {
		node := actor(v, cities[id])
		node.Says = ""
		node.Coins = paymentsStored(w, id)
		node.Highlight = w.Up(id) && w.Status(id) == raft.Candidate.String()
	}
	count := actor(v, "count")
	count.Says = fmt.Sprintf("%d running,\n%d needed", t.running, raftMajority)
	actor(v, bob).Says = fmt.Sprint(t.sold, " sold")
	actor(v, carol).Says = fmt.Sprint(t.waiting, " waiting")
	if t.waiting > 1 {
		actor(v, carol).Mood = "sad"
	}
	leader, hasLeader := raftLeader(w)
	switch {
	case w.Now() == 0:
	case t.running < raftMajority:
		count.Mood = "sad"
		v.Caption = "Without a majority, no payment counts."
	case hasLeader:
		v.Caption = cities[leader] + " leads. A payment counts once three nodes have it."
	case t.changes == 0:
		v.Caption = "Whoever loses patience first asks for votes."
	default:
		v.Caption = "Nobody leads. Customers wait until a node loses patience."
	}
	// A line, even an empty one, keeps the stage from drawing all links between the nodes.
	line := nb.Actor{Kind: "line", Key: "line", From: bob, To: bob, By: bob}
	if hasLeader {
		actor(v, cities[leader]).Mood = "leader"
		line.To = cities[leader]
	}
	v.Cast = append(v.Cast, line)
	// After a move of the reader, the run stops as soon as its effect is plain.
	isStuck := t.running < raftMajority && w.Now() > t.changed+3*customerEvery
	v.Waits = t.changes > 1 && (isStuck || t.recovered && t.waiting == 0)
}

// paymentsStored counts the payments that a node has sent as the leader, or has got from one.
func paymentsStored(w *sim.World, id sim.ID) int {
	stored := map[Payment]bool{}
	for _, e := range w.EventsFrom(0) {
		m, ok := e.Value.(raft.AppendEntries)
		if !ok || e.Node != id || e.Kind != sim.EventSend && e.Kind != sim.EventDeliver {
			continue
		}
		for _, entry := range m.Entries {
			if payment, ok := entry.Command.(Payment); ok {
				stored[payment] = true
			}
		}
	}
	return len(stored)
}

func endRaft(w *sim.World) nb.Outcome {
	t := tallyRaft(w)
	o := nb.Outcome{
		Answer: "They pause",
		Good:   t.recovered,
		Text:   fmt.Sprintf("With %d nodes running, Bob is selling again.", t.running),
		Goals: []nb.Goal{
			{
				Text:    "Click the new leader to crash it too. Can three carry on?",
				Reached: t.recovered && t.running == raftMajority,
			},
			{Text: "Stop the payments for good.", Reached: t.hasStalled},
			{Text: "Now revive a node. Is any payment lost?", Reached: t.hasStalled && t.recovered},
		},
	}
	switch {
	case t.running < raftMajority:
		o.Answer = "They stop for good"
		o.Text = fmt.Sprintf("With %d of %d running, sales stop.", t.running, raftComputers)
		o.Why = "Raft would rather stop than guess. Bob keeps every coin that was confirmed."
	case !t.recovered:
		o.Answer = "They stop for good"
		o.Text = "Bob's customers are still waiting."
		o.Why = "A majority is running, but no leader has confirmed their payments so far."
	case t.hasStalled:
		o.Why = "A majority is back, and one of its nodes has every confirmed payment."
	case t.running == raftMajority:
		o.Why = "Three of five are still a majority, so they can elect a leader."
	case t.longestLine <= 1:
		o.Answer = "They flow on"
		o.Why = "No customer had to wait for another."
	default:
		o.Why = "The others noticed the silence, elected a new leader, and caught up."
	}
	return o
}
