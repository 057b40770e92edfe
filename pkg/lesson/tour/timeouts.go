package tour

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/nb"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	delayControl    = "seconds that a round needs"
	watchingControl = "Alice's delay"
	growthControl   = "the timeout" // the cell makes this one
	roundTimer      = "round"
	longestNeed     = 11 // seconds
	// stormLength leaves time for six rounds, if the timeouts are 2 s, 4 s, and so on.
	stormLength = 42*time.Second + time.Second/2
	// chaseLength leaves time for five, after which the delay would outgrow its row of blocks.
	chaseLength = 30*time.Second + time.Second/2
	// equalRounds is how many rounds are shown if all of them have the same timeout.
	equalRounds = 5
)

var (
	validators     = sim.Group{0, 1, 2, 3}
	timeoutAnswers = []string{
		"All four accept it", "Only some accept it", "No computer accepts it",
	}
)

// storm is Alice's hold on the network. A round needs two messages, a proposal and a vote.
type storm struct {
	need time.Duration
	// isWatching means that she makes every round need one second more than its timeout.
	isWatching bool
}

// round is an attempt to decide, as Tokyo's timer shows it.
type round struct{ start, timeout time.Duration }

func playTimeouts(newNode func(sim.ID) sim.Node) {
	s := storm{
		need:       time.Duration(nb.Slider(delayControl, 1, longestNeed, 5)) * time.Second,
		isWatching: nb.Choice(watchingControl, "is steady", "follows the timeout") != "is steady",
	}
	c, limit := stormConfig(s.need), stormLength
	failed := failedRounds(newNode)
	if s.isWatching {
		limit = chaseLength
		for _, r := range failed {
			link := linkFor(s.needIn(r))
			justBefore := max(r.start-1, 0)
			c.Faults = append(c.Faults, sim.SetLink(justBefore, validators, validators, link))
		}
	}
	if len(failed) > equalRounds && !grows(failed) {
		last := failed[equalRounds-1]
		limit = last.start + last.timeout*3/4
	}
	isOver := func(w *sim.World) bool { return acceptances(w) == len(validators) }
	var rounds []round
	nb.Scene(c, newNode, nb.SceneOptions{
		Title: "Carol pays for a bike, and Alice slows down every message.",
		Question: "All four computers are honest, and no message is lost. Each leader in turn " +
			"gets two seconds. What happens to Carol's payment?",
		Answers:  timeoutAnswers,
		Cast:     s.cast(),
		Backdrop: sea,
		Timer:    roundTimer,
		Duration: rehearse(c, newNode, limit, isOver).Now() + time.Millisecond,
		Label:    typeLabel,
		View: func(w *sim.World, v *nb.View) {
			rounds = noteRound(w, rounds)
			s.view(w, v, rounds)
		},
		End: func(w *sim.World) nb.Outcome { return s.judge(w, rounds) },
	})
}

func linkFor(need time.Duration) sim.Link { return sim.Link{Latency: sim.Constant(need / 2)} }

func stormConfig(need time.Duration) sim.Config {
	c := sim.Config{Nodes: len(validators), Link: linkFor(need)}
	for _, id := range validators {
		c.Requests = append(c.Requests, arrival(time.Second, id, Payment{From: carol, To: bob}))
	}
	return c
}

// noteRound adds a round to the list if Tokyo has just set its timer anew.
func noteRound(w *sim.World, rounds []round) []round {
	for _, timer := range w.Timers(0) {
		endsThen := func(r round) bool { return r.start+r.timeout == timer.Due }
		if timer.Name == roundTimer && !slices.ContainsFunc(rounds, endsThen) {
			rounds = append(rounds, round{w.Now(), timer.Due - w.Now()})
		}
	}
	return rounds
}

// failedRounds returns the rounds that the nodes go through while no message arrives.
func failedRounds(newNode func(sim.ID) sim.Node) (rounds []round) {
	rehearse(stormConfig(time.Hour), newNode, chaseLength, func(w *sim.World) bool {
		rounds = noteRound(w, rounds)
		return false
	})
	return rounds
}

// grows reports whether the last round has a longer timeout than the first.
func grows(rounds []round) bool {
	return len(rounds) > 1 && rounds[len(rounds)-1].timeout > rounds[0].timeout
}

func (s storm) needIn(r round) time.Duration {
	if s.isWatching {
		return r.timeout + time.Second
	}
	return s.need
}

// acceptances counts the computers that have accepted a payment.
func acceptances(w *sim.World) (n int) {
	for _, id := range validators {
		n += min(len(ledgerOf(w, id)), 1)
	}
	return n
}

func (s storm) cast() []nb.Actor {
	delayer := person(alice, "", 1)
	delayer.Control = watchingControl
	cloud := nb.Actor{Kind: "cloud", Name: "delay", Row: 1, Control: delayControl, Drag: true}
	if s.isWatching {
		delayer.Says = "I watch the clock"
		cloud.Mood = "lying"
	}
	cast := []nb.Actor{
		computer(0, west, 1), computer(1, west, 1), computer(2, west, 1), computer(3, west, 1),
		delayer, cloud, island(west, 2),
	}
	clock := nb.Actor{Kind: "clock", Name: "timeout", Small: true, In: west, Row: 2}
	return slices.Concat(cast, shopRow(bob, west, 2), []nb.Actor{person(carol, west, 2), clock})
}

// secondsRow draws a time as a row with a block for each second.
func secondsRow(name string, d time.Duration, by string) nb.Chain {
	const longest = 12
	row := nb.Chain{Name: fmt.Sprintf("%s %g s", name, d.Seconds()), Unlinked: true}
	for range min(max(d/time.Second, 1), longest) {
		row.Blocks = append(row.Blocks, nb.Block{By: by})
	}
	return row
}

// firstSender returns the computer that has opened a round, which is its leader.
func firstSender(w *sim.World, start time.Duration) (sim.ID, bool) {
	for _, e := range w.EventsFrom(0) {
		if e.Kind == sim.EventSend && e.At >= start && e.Node != sim.Outside {
			return e.Node, true
		}
	}
	return 0, false
}

func (s storm) view(w *sim.World, v *nb.View, rounds []round) {
	actor(v, "timeout").Control = growthControl
	if len(rounds) == 0 {
		v.Chains = []nb.Chain{secondsRow("A round needs", s.need, alice), {Name: "They wait"}}
		return
	}
	now := rounds[len(rounds)-1]
	actor(v, "timeout").Hand = now.timeout.Seconds()
	v.Chains = []nb.Chain{
		secondsRow("A round needs", s.needIn(now), alice),
		secondsRow(fmt.Sprintf("In round %d, they wait", len(rounds)), now.timeout, bob),
	}
	v.Caption = "Round 1: a leader proposes Carol's payment."
	if len(rounds) > 1 {
		v.Caption = fmt.Sprintf("Time is up! Round %d begins, with the next leader.", len(rounds))
		actor(v, carol).Mood = "slow"
	}
	if leader, ok := firstSender(w, now.start); ok {
		v.Cast[leader].Mood = "leader"
	}
	for _, id := range validators {
		if len(ledgerOf(w, id)) > 0 {
			v.Cast[id].Mood = "happy"
		}
	}
	if len(ledgerOf(w, 0)) > 0 {
		handOver(v, bob, carol)
		actor(v, carol).Mood = "happy"
	}
}

func (s storm) judge(w *sim.World, rounds []round) nb.Outcome {
	isSold := len(ledgerOf(w, 0)) > 0
	isGrowing := grows(rounds)
	o := nb.Outcome{Answer: timeoutAnswers[2], Good: isSold}
	if n := acceptances(w); n == len(validators) {
		o.Answer = timeoutAnswers[0]
	} else if n > 0 {
		o.Answer = timeoutAnswers[1]
	}
	o.Text = fmt.Sprintf("After %s, Carol is still waiting.", wording.Count(len(rounds), "round"))
	switch {
	case isSold && len(rounds) <= 1:
		o.Text = "Carol gets her bike in the first round."
		o.Why = "The votes arrive before the time is up."
	case isSold:
		o.Text = fmt.Sprintf("Carol gets her bike in round %d.", len(rounds))
		o.Why = "At last, the computers have waited as long as a round needs."
		if s.need == longestNeed*time.Second {
			o.Why = "A timeout that keeps growing overtakes any steady delay, however long."
		}
	case isGrowing && s.isWatching:
		o.Why = "A delay without any limit can stay ahead forever. But nobody has decided wrongly."
	case isGrowing:
		o.Why = "The timeout grows, but no round has succeeded yet."
	default:
		o.Why = "Every proposal arrives too late, so every round fails in the same way."
	}
	o.Goals = []nb.Goal{
		{Text: "Click the clock, and get Carol her bike.", Reached: isSold && isGrowing},
		{
			Text:    "Drag the cloud all the way. Can a steady delay stop the sale?",
			Reached: isSold && !s.isWatching && s.need == longestNeed*time.Second,
		},
		{
			Text:    "Click Alice, and stop the sale although the timeout grows.",
			Reached: !isSold && isGrowing && s.isWatching,
		},
	}
	return o
}
