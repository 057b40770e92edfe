package tour

import (
	"fmt"
	"html"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/lesson/tour/internal/scorecard"
	"github.com/faultline-go/faultline/pkg/nb"
)

func cautiousVote(quorum int) scorecard.Design {
	sell := func(confirmations int, cutOff, repeated bool) bool {
		return confirmations > 0 && !cutOff && !repeated
	}
	return scorecard.Design{Quorum: quorum, Sell: sell, MembersOnly: true}
}

var eagerMining = scorecard.Design{
	Mining: true,
	Sell:   func(confirmations int, _, repeated bool) bool { return confirmations > 0 && !repeated },
}

func scoreOf(t *testing.T, d scorecard.Design) scorecard.Card {
	t.Helper()
	card, err := scorecard.Score(d)
	if err != nil {
		t.Fatal(err)
	}
	return card
}

const yourChainCell cell = "your-chain"

// releasedCell is the cell of the releases that did not offer voting among members.
var releasedCell = newCell(func() {
	design := Design{Mining: nb.Choice("agreement by", "voting", "mining") == "mining"}
	wait := 1
	if design.Mining {
		wait = nb.Choice("confirmations", 6, 3, 1, 0)
	} else {
		design.Quorum = nb.Choice("quorum, out of 7", 4, 5, 7)
	}
	keepSelling := nb.Choice("in a partition", "stop", "keep selling") == "keep selling"
	design.Sell = func(confirmations int, cutOff, repeated bool) bool {
		if repeated || cutOff && !keepSelling {
			return false
		}
		return cutOff && !design.Mining || confirmations >= wait
	}
	design.Play()
})

func (c cell) scorecard(t *testing.T, values controls) (scene scorecardScene) {
	t.Helper()
	records := c.records(t, live.Input{Values: values})
	var forms map[string]string
	decode(t, records[len(records)-1], &forms)
	decode(t, forms[live.SceneMIME], &scene)
	return scene
}

func TestEachGoalOfYourChainNeedsAnotherDesign(t *testing.T) {
	for i, values := range []controls{
		{"who may vote": "members only", "quorum, out of 7": "5"},
		{"who may vote": "members only", "quorum, out of 7": "5", "in a partition": "keep selling"},
		{"agreement by": "mining"},
		nil, // the default design reaches no goal
	} {
		for k, goal := range yourChainCell.scorecard(t, values).Goals {
			if goal.Reached != (i == k) {
				t.Errorf("%v: %+v", values, goal)
			}
		}
	}
}

func TestTheCellAndItsReleasedVersionGetTheRecordedCard(t *testing.T) {
	mining := controls{"agreement by": "mining", "confirmations": "1", "in a partition": "keep selling"}
	open := cautiousVote(4)
	open.MembersOnly = false
	for _, c := range []cell{yourChainCell, releasedCell} {
		for d, values := range map[*scorecard.Design]controls{&eagerMining: mining, &open: nil} {
			got, want := c.scorecard(t, values).Scorecard, scoreOf(t, *d)
			if want.IsRough || got.still() != showCard(want).still() {
				t.Errorf("%s with %v: %s %s", c, values, got.summary(), got.Note)
			}
		}
	}
}

func TestARareEventIsNotRoundedAway(t *testing.T) {
	for part, want := range map[int]string{0: "0%", 1: "<1%", 127: "13%", 999: ">99%", 1000: "100%"} {
		if got := showShare(part, 1000).Text; got != want {
			t.Errorf("%d in 1000 is shown as %s, want %s", part, got, want)
		}
	}
}

func TestAReplayShowsWhatTheScorecardCounts(t *testing.T) {
	for _, d := range []scorecard.Design{cautiousVote(4), eagerMining} {
		card := scoreOf(t, d)
		still := showCard(card).still()
		for _, row := range card.Rows {
			replay, err := replayDay(d, row.Name, row.Example)
			if err != nil {
				t.Fatal(err)
			}
			end := replay.Moments[len(replay.Moments)-1]
			bikesOf := func(customer string) int {
				isOther := func(a nb.Actor) bool { return a.Kind != "bike" || a.Beside != customer }
				return len(slices.DeleteFunc(slices.Clone(end.Cast), isOther))
			}
			_, day, err := scorecard.Replay(d, row.Name, row.Example)
			if err != nil {
				t.Fatal(err)
			}
			paid := bikesOf(alice) - len(day.Thefts)
			if bikesOf(carol) != 2-len(day.Refusals) || paid < 0 || paid > 1 {
				t.Errorf("%s: Alice has %d bikes and Carol %d, but %s",
					row.Name, bikesOf(alice), bikesOf(carol), end.Caption)
			}
			if row.Robbed > 0 && len(day.Thefts) == 0 {
				t.Errorf("%s: the replay shows none of the %d thefts", row.Name, row.Robbed)
			}
			if len(end.Chains[0].Blocks) == 0 {
				t.Errorf("%s: the replay draws no block", row.Name)
			}
			share := html.EscapeString(showTally(row.Tally).Stolen.Text)
			cells := fmt.Sprintf(`>%s</td><td style="text-align:left">%s<`, row.Name, share)
			if !strings.Contains(still, cells) {
				t.Errorf("the still picture lacks %s", cells)
			}
		}
	}
}

func TestAReplayMarksTheSecondPaymentAsRefused(t *testing.T) {
	replay, err := replayDay(cautiousVote(7), "The lying computer", 1)
	if err != nil {
		t.Fatal(err)
	}
	for _, chain := range replay.Moments[len(replay.Moments)-1].Chains {
		b := chain.Blocks
		if b[0].Text != "pay\nBob" || b[1].Text != "refused:\npay Dave" || b[len(b)-1].By != bob {
			t.Errorf("%s does not give the coin to Bob alone: %+v", chain.Name, b)
		}
	}
}

func TestAReplayDrawsBothSidesOfAFork(t *testing.T) {
	for _, c := range []struct {
		design       scorecard.Design
		trick, rival string
		isDropped    bool
	}{
		{cautiousVote(4), "The lying computer", dave, false},
		{cautiousVote(4), "The secret chain", alice, false},
		{eagerMining, "The broken cable", dave, false},
		{eagerMining, "The secret chain", alice, true},
	} {
		rows := scoreOf(t, c.design).Rows
		row := rows[slices.IndexFunc(rows, func(r scorecard.Row) bool { return r.Name == c.trick })]
		replay, err := replayDay(c.design, c.trick, row.Example)
		if err != nil {
			t.Fatal(err)
		}
		pays := func(chain nb.Chain, payee string) bool {
			return slices.ContainsFunc(chain.Blocks, func(b nb.Block) bool { return b.Text == "pay\n"+payee })
		}
		isForked := func(m dayMoment) bool {
			return pays(m.Chains[0], bob) && pays(m.Chains[1], c.rival) ||
				pays(m.Chains[1], bob) && pays(m.Chains[0], c.rival)
		}
		if !slices.ContainsFunc(replay.Moments, isForked) {
			t.Errorf("%s: no moment shows one chain that pays Bob, and one that pays %s", c.trick, c.rival)
		}
		if first := replay.Moments[len(replay.Moments)-1].Chains[0]; (first.Blocks[0].State == "dropped") != c.isDropped {
			t.Errorf("%s ends with %+v", c.trick, first)
		}
	}
}
