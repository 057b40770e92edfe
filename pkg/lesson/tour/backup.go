package tour

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/nb"
	"github.com/faultline-go/faultline/pkg/sim"
)

// In this scene, Tokyo fails between two copies of its ledger.

const (
	backupBobID sim.ID = 2
	stormLabel         = "the storm arrives"
	damageLabel        = "the storm breaks"
)

var (
	backupAnswers = whichOfTwo{"Only Carol's", "Only Alice's", "Both of them", "Neither one"}
	carolsOrder   = Payment{From: carol, To: bob, Coin: 2}
)

// backupScene holds the reader's choices.
type backupScene struct {
	storm    time.Duration
	cutCable bool
}

func playBackup(newNode func(sim.ID) sim.Node) {
	const ms = time.Millisecond
	s := backupScene{storm: nb.Slider(stormLabel, 200*ms, 2600*ms, 1800*ms)}
	s.cutCable = nb.Choice(damageLabel, "Tokyo", "the cable") == "the cable"
	c := sim.Config{Nodes: 2, Clients: 1, Link: linkOf(130)}
	c.Requests = []sim.Request{
		arrival(310*ms, backupBobID, carolsOrder), arrival(1310*ms, backupBobID, alicePaysBob),
	}
	c.Faults = []sim.Fault{sim.Crash(s.storm, tokyoID)}
	if s.cutCable {
		c.Faults = []sim.Fault{sim.Partition(s.storm, sim.Group{tokyoID}, sim.Group{seoulID})}
	}
	cast := []nb.Actor{
		computer(tokyoID, north, 1), computer(seoulID, east, 1), person(bob, west, 1),
		person(carol, west, 1), person(alice, west, 1),
		island(north, 2), island(east, 2), island(west, 3),
		{Kind: "cloud", Key: "storm", Row: 1, Drag: true, Control: stormLabel},
	}
	newBob := func() sim.Node { return &clerk{} }
	nb.Scene(c, withPeople(2, newNode, newBob), nb.SceneOptions{
		Title: "Tokyo copies its ledger to Seoul every second.",
		Question: "Tokyo says “paid” at once, to Carol after 0.3 seconds and to Alice after 1.3. " +
			"After 1.8, lightning hits it. Whose payment is in Seoul's ledger?",
		Answers:  backupAnswers.all(),
		Cast:     append(cast, shop(bob)...),
		Backdrop: sea,
		Label:    backupLabel,
		Duration: 3900 * ms,
		View:     s.view,
		End:      s.end,
	})
}

// backupLabel labels the messages between the computers as the cell prints them.
func backupLabel(message any) string {
	if label := paymentLabel(message); label != "" {
		return label
	}
	return fmt.Sprint(message)
}

func backupSales(w *sim.World) []Payment {
	return acceptedBy(w, backupBobID, carolsOrder, alicePaysBob)
}

// uncopied returns those of the payments that are not in Seoul's ledger.
func uncopied(w *sim.World, payments []Payment) []Payment {
	copied := ledgerOf(w, seoulID)
	return slices.DeleteFunc(payments, func(p Payment) bool { return slices.Contains(copied, p) })
}

func isPrimary(w *sim.World, id sim.ID) bool { return w.Up(id) && w.Status(id) == "primary" }

func (s backupScene) view(w *sim.World, v *nb.View) {
	actor(v, "storm").Name = fmt.Sprintf("at %.3g s", s.storm.Seconds())
	var lost []Payment
	if isPrimary(w, seoulID) {
		lost = uncopied(w, backupSales(w))
	}
	for _, id := range []sim.ID{tokyoID, seoulID} {
		if isPrimary(w, id) {
			actor(v, cities[id]).Mood = "leader"
		}
		ledger := nb.Chain{Name: cities[id] + "'s ledger", Unlinked: true}
		for _, p := range ledgerOf(w, id) {
			block := nb.Block{Text: p.String()}
			if slices.Contains(lost, p) {
				block.State = "bad"
			}
			ledger.Blocks = append(ledger.Blocks, block)
		}
		v.Chains = append(v.Chains, ledger)
	}
	for _, p := range lost {
		actor(v, p.From).Coins = 1
		actor(v, bob).Mood = "sad"
	}
	deliverBikes(v, backupSales(w))
	if !w.Up(tokyoID) {
		v.Cast = append(v.Cast, nb.Actor{Kind: "bolt", Key: "bolt", Beside: cities[tokyoID]})
	}
	narrate(w, v, backupCaption)
}

func backupCaption(e sim.Event) string {
	accepted, isAccepted := e.Value.(Accepted)
	payment, isPayment := e.Value.(Payment)
	switch {
	case e.Kind == sim.EventCrash:
		return "Lightning hits Tokyo."
	case isPayment && e.Kind == sim.EventDeliver && e.Peer == sim.Outside:
		return payment.String() + "."
	case isAccepted && e.Kind == sim.EventOutput && e.Node == backupBobID:
		return fmt.Sprintf("Tokyo says “paid”, and %s gets a bike.", accepted.Payment.From)
	case e.Kind == sim.EventSend && e.Node == tokyoID && e.Peer == seoulID:
		return "Tokyo sends Seoul a copy of its ledger."
	case e.Kind == sim.EventStatus && e.Node == seoulID && e.Text == "primary":
		return "Seoul hears no more from Tokyo, and takes over."
	}
	return ""
}

func (s backupScene) end(w *sim.World) nb.Outcome {
	copied, sold := ledgerOf(w, seoulID), len(backupSales(w))
	lost, behind := uncopied(w, backupSales(w)), len(uncopied(w, ledgerOf(w, tokyoID)))
	twoPrimaries := isPrimary(w, tokyoID) && isPrimary(w, seoulID)
	hasCarols := slices.Contains(copied, carolsOrder)
	hasAlices := slices.Contains(copied, alicePaysBob)
	o := nb.Outcome{
		Answer: backupAnswers.of(hasCarols, hasAlices),
		Good:   len(lost) == 0 && !twoPrimaries,
		Goals: []nb.Goal{
			{
				Text:    "Drag the storm to a moment at which Bob sells, and loses nothing.",
				Reached: sold > 0 && behind == 0 && !s.cutCable,
			},
			{
				Text:    "Drag it back, and save Bob by changing when Tokyo says “paid”.",
				Reached: behind > 0 && len(lost) == 0 && !s.cutCable,
			},
			{Text: "Let the storm break the cable. Who is in charge now?", Reached: twoPrimaries},
		},
	}
	switch {
	case twoPrimaries:
		o.Text = "Both computers believe that they are the primary."
		o.Why = "Seoul cannot tell a broken cable from a crash. Alice could now pay at each."
	case len(lost) > 0:
		o.Text = fmt.Sprintf("%s has a bike, and the payment is gone.", lost[0].From)
		o.Why = "Tokyo said “paid” while it had the only record, and crashed before the next copy."
	case behind > 0:
		o.Text = "A payment is lost, but Bob has kept that bike."
		o.Why = "Tokyo says “paid” only when two computers have the payment. Customers wait longer."
	case sold == 0:
		o.Text = "Bob sells nothing, and loses nothing."
		o.Why = "No “paid” has reached him."
	default:
		o.Text = "Seoul has every payment that Tokyo confirmed."
		o.Why = "No sale fell between the last copy and the storm. But Bob cannot pick the moment."
	}
	return o
}
