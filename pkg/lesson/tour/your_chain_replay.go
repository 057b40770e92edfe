package tour

import (
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/lesson/tour/internal/scorecard"
	"github.com/faultline-go/faultline/pkg/nb"
	"github.com/faultline-go/faultline/pkg/sim"
)

// This file puts one day of the scorecard on the stage. Its moments are the reports of the tills.

// dayReplay is what the front end gets. The frames of the layouts are the indexes of the moments.
type dayReplay struct {
	Moments []dayMoment `json:"moments"`
	Layouts any         `json:"layouts"`
}

type dayMoment struct {
	Time    string     `json:"time"`
	Caption string     `json:"caption"`
	Cast    []nb.Actor `json:"cast"`
	Chains  []nb.Chain `json:"chains,omitempty"`
}

// answerWithReplay answers a reader who wants to watch a trick, and ends the program.
func answerWithReplay(d scorecard.Design, question json.RawMessage) error {
	asked := struct {
		Trick string
		Day   int
	}{Day: 1} // a card that an earlier release has saved names no day
	if err := json.Unmarshal(question, &asked); err != nil {
		return fmt.Errorf("the request to watch a trick cannot be read: %w", err)
	}
	replay, err := replayDay(d, asked.Trick, asked.Day)
	if err == nil {
		live.Answer(replay)
	}
	return err
}

// replayDay returns the moments of one day of the trick with this name.
func replayDay(d scorecard.Design, name string, number int) (replay dayReplay, err error) {
	trick, day, err := scorecard.Replay(d, name, number)
	if err != nil {
		return replay, err
	}
	v := &nb.View{Cast: castOfTrick(trick), Chains: chainsAt(trick, day, 0)}
	var casts [][]nb.Actor
	add := func(time, caption string) {
		casts = append(casts, slices.Clone(v.Cast))
		moment := dayMoment{time, caption, casts[len(casts)-1], v.Chains}
		replay.Moments = append(replay.Moments, moment)
	}
	add(fmt.Sprintf("Day %d:", number), "The shops open.")
	// Only miners go back to the old version.
	isTroubled := trick.Ending != "" && (d.Mining || trick.Plan != scorecard.Upgrade)
	for _, e := range day.Events {
		if isTroubled && e.At >= trick.Lasts {
			isTroubled = false
			v.Chains = chainsAt(trick, day, trick.Lasts-1)
			add(after(trick.Lasts), fmt.Sprintf("Bob's chain has %s, and Dave's has %d.",
				wording.Count(len(v.Chains[0].Blocks), "block"), len(v.Chains[1].Blocks)))
			endTrouble(v)
			add(after(trick.Lasts), trick.Ending)
		}
		v.Chains = chainsAt(trick, day, e.At)
		add(after(e.At), showTillEvent(v, d, e))
	}
	if len(day.Thefts) > 0 {
		actor(v, alice).Mood = "happy"
	}
	add("In the end:", fmt.Sprintf("Alice has stolen %s, and Carol has bought %s.",
		[]string{"no bike", "one bike", "two bikes"}[len(day.Thefts)],
		[]string{"both of hers", "only one of her two", "none"}[len(day.Refusals)]))
	replay.Layouts, err = nb.LayOut(casts)
	return replay, err
}

// chainsAt returns the two shops' chains at a time of the day, or else the public and the secret one.
func chainsAt(trick scorecard.Trick, day scorecard.Day, now time.Duration) []nb.Chain {
	payees := map[scorecard.View][]string{}
	for _, branch := range day.Branches {
		if branch.At <= now {
			payees[branch.View] = branch.Payees
		}
	}
	draw := func(name string, view scorecard.View, isDropped bool) nb.Chain {
		return nb.Chain{Name: name, Blocks: blocksOf(payees[view], isDropped)}
	}
	if trick.Plan != scorecard.SecretChain {
		return []nb.Chain{
			draw("Bob's chain", scorecard.BobsChain, false),
			draw("Dave's chain", scorecard.DavesChain, false),
		}
	}
	isReplaced := slices.ContainsFunc(day.Events, func(e scorecard.Event) bool {
		return e.At <= now && e.Kind == scorecard.Recorded && e.Shop == bob && e.Payee == alice
	})
	return []nb.Chain{
		draw("The public chain", scorecard.PublicChain, isReplaced),
		draw("Alice's secret chain", scorecard.AlicesChain, false),
	}
}

// blocksOf draws a block for each payee. A vote only orders the payments, so a chain may hold
// several with Alice's coin. The ledger refuses all but the first.
func blocksOf(payees []string, isDropped bool) []nb.Block {
	chain := make(Chain, len(payees))
	first := slices.IndexFunc(payees, func(payee string) bool { return payee != "" })
	if first >= 0 {
		chain[first].Payment.To = payees[first]
	}
	// The front end expects a list of blocks, and nil would become null.
	blocks := append([]nb.Block{}, chain.drawn(isDropped)...)
	for i, payee := range payees {
		if i > first && payee != "" {
			blocks[i].Text = "refused:\npay " + payee
		}
	}
	return blocks
}

func after(d time.Duration) string { return "After " + roughly(d) + ":" }

const (
	cableKey   = "cable"
	oldVersion = "old"
	newVersion = "new"
)

func castOfTrick(t scorecard.Trick) []nb.Actor {
	cast := []nb.Actor{island(west, 1)}
	if t.Cuts || t.Holds {
		cast = append(cast, nb.Actor{Kind: "link", Key: cableKey, Row: 1, Small: true, Mood: "sad"})
	}
	cast = append(cast,
		island(east, 1), island(middle, 2),
		person(bob, west, 1), person(dave, east, 1),
		person(alice, middle, 1), person(carol, middle, 1),
		nb.Actor{Kind: "shop", Key: "Bob's shop", Beside: bob, By: bob},
		nb.Actor{Kind: "shop", Key: "Dave's shop", Beside: dave, By: dave},
	)
	for id := range sim.ID(scorecard.Computers) {
		cast = append(cast, computerInTrick(id, t))
	}
	return cast
}

func computerInTrick(id sim.ID, t scorecard.Trick) nb.Actor {
	c := computer(id, east, 2)
	c.Small = true
	if t.IsWest(id) {
		c.In = west
	}
	switch {
	case slices.Contains(t.Crashed, id):
		c.Mood = "crashed"
	case t.Plan == scorecard.Upgrade && t.IsWest(id):
		c.Says = newVersion
	case t.Plan == scorecard.Upgrade:
		c.Says = oldVersion
	case t.Conspires(id):
		c.Says, c.Mood = "secret", "lying"
	case id == scorecard.Oslo && t.Plan == scorecard.Lie:
		c.Says, c.Mood = "lies", "lying"
	case id == scorecard.Oslo && t.Plan == scorecard.Names:
		c.Says, c.Mood = "+100 names", "lying"
	}
	return c
}

func endTrouble(v *nb.View) {
	for i, a := range v.Cast {
		switch {
		case a.Key == cableKey:
			v.Cast[i].Mood = ""
		case a.Says == newVersion:
			v.Cast[i].Says = oldVersion
		}
	}
}

// showTillEvent changes the stage, and returns the caption.
func showTillEvent(v *nb.View, d scorecard.Design, e scorecard.Event) string {
	keeper := actor(v, e.Shop)
	for i := range v.Cast {
		v.Cast[i].Highlight = v.Cast[i].Name == e.Shop
	}
	switch e.Kind {
	case scorecard.Arrived:
		if e.IsRepeated {
			return fmt.Sprintf("%s shows %s the same payment again.", e.Customer, e.Shop)
		}
		return fmt.Sprintf("%s pays %s.", e.Customer, e.Shop)
	case scorecard.Sold:
		key := fmt.Sprint("bike ", len(v.Cast))
		v.Cast = append(v.Cast, nb.Actor{Kind: "bike", Key: key, Beside: e.Customer, By: e.Shop})
		return fmt.Sprintf("%s hands %s a bike, %s.", e.Shop, e.Customer, groundsOfSale(d, e))
	case scorecard.Refused:
		if e.IsRepeated {
			return fmt.Sprintf("%s knows this payment, and refuses it.", e.Shop)
		}
		return fmt.Sprintf("%s refuses %s, because her coin is spent.", e.Shop, e.Customer)
	case scorecard.Left:
		actor(v, e.Customer).Mood = "sad"
		return fmt.Sprintf("%s stops waiting at %s's shop.", e.Customer, e.Shop)
	case scorecard.CutOff:
		keeper.Says = "cut off"
		return fmt.Sprintf("%s reaches only %d of the computers.", e.Shop, e.Reach)
	case scorecard.Reconnected:
		keeper.Says = ""
		return fmt.Sprintf("%s reaches enough computers again.", e.Shop)
	}
	keeper.Coins = 0
	switch e.Payee {
	case "":
		return fmt.Sprintf("%s's ledger no longer has Alice's payment.", e.Shop)
	case alice:
		return fmt.Sprintf("%s's ledger says that Alice paid the coin to herself.", e.Shop)
	case e.Shop:
		keeper.Coins = 1
	}
	return fmt.Sprintf("%s's ledger gives Alice's coin to %s.", e.Shop, e.Payee)
}

func groundsOfSale(d scorecard.Design, e scorecard.Event) string {
	switch {
	case e.Confirmations == 0:
		return "although her payment is not in his ledger"
	case d.Mining:
		return "after " + wording.Count(e.Confirmations, "confirmation")
	}
	return "because a quorum has voted for her payment"
}
