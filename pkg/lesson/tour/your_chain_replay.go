package tour

import (
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/scorecard"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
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
	var asked struct{ Trick string }
	if err := json.Unmarshal(question, &asked); err != nil {
		return fmt.Errorf("the request to watch a trick cannot be read: %w", err)
	}
	row, err := scorecard.Try(d, asked.Trick, scorecard.Days)
	if err != nil {
		return err
	}
	replay, err := replayDay(d, row)
	if err == nil {
		live.Answer(replay)
	}
	return err
}

// replayDay returns the day on which a trick did the most harm.
func replayDay(d scorecard.Design, row scorecard.Row) (replay dayReplay, err error) {
	day, v := row.Worst, &nb.View{Cast: castOfTrick(row.Trick)}
	var casts [][]nb.Actor
	add := func(time, caption string) {
		casts = append(casts, slices.Clone(v.Cast))
		moment := dayMoment{time, caption, casts[len(casts)-1], v.Chains}
		replay.Moments = append(replay.Moments, moment)
	}
	v.Chains = chainsAt(row, 0)
	add(fmt.Sprintf("Day %d, the worst of %d:", day.Number, scorecard.Days), row.Story)
	// Only miners go back to the old version.
	isTroubled := row.Ending != "" && (d.Mining || row.Plan != scorecard.Upgrade)
	for _, e := range day.Events {
		if isTroubled && e.At >= row.Lasts {
			isTroubled = false
			endTrouble(v)
			add(after(row.Lasts), row.Ending)
		}
		v.Chains = chainsAt(row, e.At)
		add(after(e.At), showTillEvent(v, d, e))
	}
	if day.Stolen > 0 {
		actor(v, alice).Mood = "happy"
	}
	add("In the end:", fmt.Sprintf("Alice has stolen %s, and Carol has bought %s.",
		[]string{"no bike", "one bike", "two bikes"}[day.Stolen],
		[]string{"both of hers", "only one of her two", "none"}[day.TurnedAway]))
	replay.Layouts, err = live.Staging.LayOut(casts)
	return replay, err
}

// chainsAt returns the public and the secret chain at a time of the worst day, if the trick has them.
func chainsAt(row scorecard.Row, now time.Duration) []nb.Chain {
	if row.Plan != scorecard.SecretChain {
		return nil
	}
	isReplaced := slices.ContainsFunc(row.Worst.Events, func(e scorecard.Event) bool {
		return e.At <= now && e.Kind == scorecard.Recorded && e.Shop == bob && e.Payee == alice
	})
	// The front end expects a list of blocks, and nil would become null.
	public := nb.Chain{Name: "The public chain", Blocks: []nb.Block{}}
	secret := nb.Chain{Name: "Alice's secret chain", Blocks: []nb.Block{}}
	for _, branch := range row.Worst.Branches {
		if branch.At > now {
			break
		}
		var chain Chain
		for _, payee := range branch.Payees {
			chain = append(chain, Block{Payment: Payment{To: payee}})
		}
		if branch.IsSecret {
			secret.Blocks = chain.drawn(false)
		} else {
			public.Blocks = chain.drawn(isReplaced)
		}
	}
	return []nb.Chain{public, secret}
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
	case id == scorecard.Oslo:
		c.Says = map[scorecard.Plan]string{
			scorecard.Backdate:    "1 h behind",
			scorecard.Lie:         "lies",
			scorecard.Names:       "+100 names",
			scorecard.SecretChain: "in secret",
		}[t.Plan]
		if c.Says != "" {
			c.Mood = "lying"
		}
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
		return "after " + counted(e.Confirmations, "confirmation")
	}
	return "because a quorum has voted for her payment"
}
