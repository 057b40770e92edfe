package scorecard

import (
	"math"
	"reflect"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus/nakamoto"
	"github.com/faultline-go/faultline/pkg/internal/sample"
)

// choices are the positions of the controls in the tour's cell.
type choices struct {
	mining       bool
	quorum, wait int
	keepSelling  bool
}

// design has the rule of the tour's cell.
func (c choices) design() Design {
	sell := func(confirmations int, cutOff, repeated bool) bool {
		switch {
		case repeated, cutOff && !c.keepSelling:
			return false
		case cutOff && !c.mining:
			return true
		}
		return confirmations >= c.wait
	}
	return Design{Mining: c.mining, Quorum: c.quorum, Sell: sell}
}

// offered returns all designs that the controls can make.
func offered() (all []choices) {
	for _, keepSelling := range []bool{false, true} {
		for _, quorum := range []int{4, 5, 7} {
			all = append(all, choices{quorum: quorum, wait: 1, keepSelling: keepSelling})
		}
		for _, wait := range []int{0, 1, 3, 6} {
			all = append(all, choices{mining: true, wait: wait, keepSelling: keepSelling})
		}
	}
	return all
}

var allCards = sync.OnceValues(func() (map[choices]Card, error) {
	cards := map[choices]Card{}
	for _, c := range offered() {
		card, err := Score(c.design())
		if err != nil {
			return nil, err
		}
		cards[c] = card
	}
	return cards, nil
})

func cardsFor(t *testing.T) map[choices]Card {
	t.Helper()
	cards, err := allCards()
	if err != nil {
		t.Fatal(err)
	}
	return cards
}

func try(t *testing.T, d Design, trick string, days int) Row {
	t.Helper()
	row, err := Try(d, trick, days)
	if err != nil {
		t.Fatal(err)
	}
	return row
}

// The tour's text after the scene makes these claims.
func TestNoDesignWinsEverything(t *testing.T) {
	cards := cardsFor(t)
	for c, card := range cards {
		if card.Total.Stolen == 0 && card.Total.TurnedAway == 0 {
			t.Errorf("%+v loses neither a bike nor a customer", c)
		}
		isBeaten := false
		for other, rival := range cards {
			a, b := card.Total, rival.Total
			isBeaten = isBeaten || b.Stolen < a.Stolen || b.TurnedAway < a.TurnedAway
			if a.Stolen == 0 && other != c && b.TurnedAway >= a.TurnedAway {
				t.Errorf("%+v loses no bike, but %+v turns away as many customers", c, other)
			}
		}
		if !isBeaten {
			t.Errorf("%+v is the best design in every column", c)
		}
		for _, row := range card.Rows {
			if visits := row.TurnedAway + len(row.Waits); visits != 2*Days || row.Cause == "" {
				t.Errorf("%+v, %s: %d visits, and the cause %q", c, row.Name, visits, row.Cause)
			}
		}
	}
}

// predictVoting returns the bikes stolen and the customers turned away on each day, from the
// sizes of the groups alone.
func predictVoting(c choices, trick string) (stolen, turnedAway int) {
	// split predicts a day on which the shops reach so many computers.
	split := func(bob, dave int) (stolen, turnedAway int) {
		for _, reach := range []int{bob, dave} {
			if reach < c.quorum {
				turnedAway++
			}
		}
		if c.keepSelling {
			return min(turnedAway, 1), 0
		}
		return 0, turnedAway
	}
	when := func(happens bool, n int) int {
		if happens {
			return n
		}
		return 0
	}
	switch trick {
	case "The crash":
		return split(4, 4)
	case "The broken cable":
		return split(2, 5)
	case "The lying computer": // two quorums may have only Oslo in common
		return when(2*c.quorum-Computers <= 1, 1), 0
	case "A hundred names":
		return when(c.quorum*(Computers+aliases) <= aliases*Computers, 1), 2
	case "The secret chain": // Oslo does not vote with the others
		return 0, when(c.quorum == Computers, 2)
	case "March 2013, retold": // the new version decides alone, and leaves Dave behind
		return 0, when(c.quorum <= 4, 1)
	}
	return 0, 0
}

func TestVotingFollowsTheSizesOfItsQuorums(t *testing.T) {
	for c, card := range cardsFor(t) {
		if c.mining {
			continue
		}
		for _, row := range card.Rows {
			stolen, turnedAway := predictVoting(c, row.Name)
			if row.Stolen != Days*stolen || row.TurnedAway != Days*turnedAway {
				t.Errorf("%+v, %s: %d stolen and %d turned away, want %d and %d",
					c, row.Name, row.Stolen, row.TurnedAway, Days*stolen, Days*turnedAway)
			}
		}
		if wait := card.Rows[0].Wait(); wait > time.Second {
			t.Errorf("%+v: a vote without faults takes %v", c, wait)
		}
	}
}

func TestMiningTradesTimeForRisk(t *testing.T) {
	cards := cardsFor(t)
	for _, keepSelling := range []bool{false, true} {
		before := Tally{Stolen: math.MaxInt}
		for _, wait := range []int{0, 1, 3, 6} {
			c := choices{mining: true, wait: wait, keepSelling: keepSelling}
			total := cards[c].Total
			if total.Stolen == 0 || total.Stolen >= before.Stolen || total.Wait() <= before.Wait() {
				t.Errorf("%+v: %d stolen in %v, after %d in %v", c, total.Stolen, total.Wait(), before.Stolen, before.Wait())
			}
			before = total
			for _, row := range cards[c].Rows {
				// Without a long separation or a secret chain, one block settles the matter.
				isCalm := row.Lasts < blockInterval
				paysOnce := row.Plan == Backdate || row.Plan == Repeat
				want := 0
				if wait == 0 && !paysOnce {
					want = Days
				}
				if isCalm && row.Stolen != want {
					t.Errorf("%+v, %s: %d stolen", c, row.Name, row.Stolen)
				}
				if row.Cuts && (row.Stolen > 0) != keepSelling {
					t.Errorf("%+v: %d stolen during the partition", c, row.Stolen)
				}
			}
		}
	}
}

func TestMiningMatchesTheFormulas(t *testing.T) {
	sample.Slow(t)
	const days = 300
	for _, wait := range []int{1, 3, 6} {
		d := choices{mining: true, wait: wait}.design()
		want := nakamoto.DoubleSpend(secretShare/100.0, wait, nakamoto.Tie)
		got := float64(try(t, d, "The secret chain", days).Stolen) / days
		if math.Abs(got-want) > 3*math.Sqrt(want*(1-want)/days) {
			t.Errorf("with %d confirmations, %.3f of the secret chains win, want %.3f", wait, got, want)
		}
		t.Log(wait, got, want)
		// The median of an Erlang distribution is about a third of an interval below its mean.
		median := time.Duration(wait)*blockInterval - blockInterval/3
		if got := try(t, d, "The double spend", days).Wait(); (got - median).Abs() > median/5 {
			t.Errorf("%d confirmations take %v, want %v", wait, got, median)
		}
	}
}

func TestTheRuleDecidesTheScore(t *testing.T) {
	forgetful := Design{Quorum: 5, Sell: func(confirmations int, _, _ bool) bool { return confirmations > 0 }}
	if row := try(t, forgetful, "The repeated payment", 2); row.Stolen != 2 || !strings.Contains(row.Cause, "second bike") {
		t.Errorf("a shop that accepts repeated payments loses %d bikes: %s", row.Stolen, row.Cause)
	}
	for _, mining := range []bool{false, true} {
		closed := Design{Mining: mining, Quorum: 5, Sell: func(int, bool, bool) bool { return false }}
		row := try(t, closed, "The double spend", 2)
		if row.Stolen != 0 || row.TurnedAway != 4 || !strings.Contains(row.Cause, "rule") {
			t.Errorf("shops that never sell: %+v, %s", row.Tally, row.Cause)
		}
	}
}

func TestEveryQuorumCanBeScored(t *testing.T) {
	for quorum := 1; quorum <= Computers; quorum++ {
		for _, trick := range tricks {
			try(t, choices{quorum: quorum, wait: 1}.design(), trick.Name, 1)
		}
	}
}

func TestADesignAlwaysGetsTheSameCard(t *testing.T) {
	for _, c := range []choices{{quorum: 4, wait: 1}, {mining: true, wait: 3}} {
		if again, _ := Score(c.design()); !reflect.DeepEqual(again, cardsFor(t)[c]) {
			t.Errorf("%+v has two different cards", c)
		}
	}
}

func TestDesignsResembleRealSystems(t *testing.T) {
	for c, want := range map[choices]string{
		{quorum: 3, wait: 1}:                       "no real blockchain",
		{quorum: 4, wait: 1}:                       "Raft",
		{quorum: 5, wait: 1}:                       "Tendermint",
		{quorum: 5, wait: 2}:                       "never sell",
		{quorum: 7, wait: 1}:                       "two-phase commit",
		{quorum: 5, wait: 1, keepSelling: true}:    "card network",
		{mining: true}:                             "café",
		{mining: true, wait: 3}:                    "exchange",
		{mining: true, wait: 6, keepSelling: true}: "six confirmations",
	} {
		if got := c.design().resembles(); !strings.Contains(got, want) {
			t.Errorf("%+v resembles %s", c, got)
		}
	}
}

func TestABadDesignIsExplained(t *testing.T) {
	for want, d := range map[string]Design{
		"no rule":     {Quorum: 4},
		"Quorum is 0": choices{}.design(),
		"Quorum is 8": choices{quorum: 8}.design(),
	} {
		if _, err := Score(d); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}
