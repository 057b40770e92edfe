package tour

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/scorecard"
	"github.com/faultline-go/faultline/pkg/nb"
)

func cautiousVote(quorum int) scorecard.Design {
	sell := func(confirmations int, cutOff, repeated bool) bool {
		return confirmations > 0 && !cutOff && !repeated
	}
	return scorecard.Design{Quorum: quorum, Sell: sell}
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

func TestEachGoalOfYourChainNeedsAnotherDesign(t *testing.T) {
	// The default design comes last, and reaches no goal.
	designs := []scorecard.Design{cautiousVote(7), eagerMining, cautiousVote(5), cautiousVote(4)}
	for i, d := range designs {
		for k, goal := range yourChainGoals(scoreOf(t, d).Total) {
			if goal.Reached != (i == k) {
				t.Errorf("design %d: %+v", i, goal)
			}
		}
	}
}

func TestAReplayShowsWhatTheScorecardCounts(t *testing.T) {
	for _, d := range []scorecard.Design{cautiousVote(4), eagerMining} {
		card := scoreOf(t, d)
		still := showCard(card).still()
		for _, row := range card.Rows {
			replay, err := replayDay(d, row)
			if err != nil {
				t.Fatal(err)
			}
			end := replay.Moments[len(replay.Moments)-1]
			bikesOf := func(customer string) int {
				isOther := func(a nb.Actor) bool { return a.Kind != "bike" || a.Beside != customer }
				return len(slices.DeleteFunc(slices.Clone(end.Cast), isOther))
			}
			paid := bikesOf(alice) - row.Worst.Stolen
			if bikesOf(carol) != 2-row.Worst.TurnedAway || paid < 0 || paid > 1 {
				t.Errorf("%s: Alice has %d bikes and Carol %d, but %s",
					row.Name, bikesOf(alice), bikesOf(carol), end.Caption)
			}
			if row.Stolen > 0 && row.Worst.Stolen == 0 {
				t.Errorf("%s: the replay shows none of the %d thefts", row.Name, row.Stolen)
			}
			cells := fmt.Sprintf(`>%s</td><td style="text-align:left">%d<`, row.Name, row.Stolen)
			if !strings.Contains(still, cells) {
				t.Errorf("the still picture lacks %s", cells)
			}
		}
	}
}

func TestTheReplayOfTheSecretChainShowsBothChains(t *testing.T) {
	for strength, d := range map[string]scorecard.Design{"votes": cautiousVote(4), "hash": eagerMining} {
		row, err := scorecard.Try(d, "The secret chain", scorecard.Days)
		if err != nil {
			t.Fatal(err)
		}
		replay, err := replayDay(d, row)
		if err != nil {
			t.Fatal(err)
		}
		if !strings.Contains(row.Story, strength) || strings.Contains(row.Story, ", or ") {
			t.Errorf("the story should speak only of %s: %s", strength, row.Story)
		}
		chains := replay.Moments[len(replay.Moments)-1].Chains
		for i, payee := range []string{bob, alice} {
			pays := func(b nb.Block) bool { return b.Text == "pay\n"+payee }
			if !slices.ContainsFunc(chains[i].Blocks, pays) {
				t.Errorf("%s: no block pays %s in %+v", strength, payee, chains[i])
			}
		}
		if row.Stolen > 0 && chains[0].Blocks[0].State != "dropped" {
			t.Errorf("Alice steals a bike, but the public chain stands: %+v", chains)
		}
	}
}
