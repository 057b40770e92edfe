package scorecard

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus/nakamoto"
)

// choices are the positions of the controls in the tour's cell.
type choices struct {
	mining               bool
	quorum, wait         int
	keepSelling, members bool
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
	return Design{Mining: c.mining, Quorum: c.quorum, Sell: sell, MembersOnly: c.members}
}

// offered returns all designs that the controls can make.
func offered() (all []choices) {
	for _, keepSelling := range []bool{false, true} {
		for _, quorum := range []int{4, 5, 7} {
			all = append(all, choices{quorum: quorum, wait: 1, keepSelling: keepSelling})
			all = append(all, choices{quorum: quorum, wait: 1, keepSelling: keepSelling, members: true})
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
		if card.IsRough {
			return nil, fmt.Errorf("%+v has no current record: %s", c, howToUpdate)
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

func rowIn(card Card, trick string) Row {
	return card.Rows[slices.IndexFunc(card.Rows, func(r Row) bool { return r.Name == trick })]
}

func replay(t *testing.T, d Design, trick string) Day {
	t.Helper()
	_, result, err := Replay(d, trick, 1)
	if err != nil {
		t.Fatal(err)
	}
	return result
}

// The tour's text after the scene makes this claim.
func TestNoDesignWinsEverything(t *testing.T) {
	for c, card := range cardsFor(t) {
		if card.Total.Robbed == 0 && card.Total.TurnedAway == 0 {
			t.Errorf("%+v loses neither a bike nor a customer", c)
		}
		for _, row := range card.Rows {
			if row.Days != c.design().days() || row.Visits != 2*row.Days {
				t.Errorf("%+v, %s: %+v", c, row.Name, row.Tally)
			}
			isStalled := !c.mining && row.Plan == Lie && row.Wait > row.Lasts
			if isHarmless := row.Robbed+row.TurnedAway == 0 && !isStalled; isHarmless != (row.Cause == row.Defence) {
				t.Errorf("%+v, %s: %+v has the cause %q", c, row.Name, row.Tally, row.Cause)
			}
		}
	}
}

func TestEveryTrickRobsSomeDesign(t *testing.T) {
	robbed := map[string]int{}
	for _, card := range cardsFor(t) {
		for _, row := range card.Rows {
			robbed[row.Name] += row.Robbed
		}
	}
	for trick, days := range robbed {
		if days == 0 {
			t.Errorf("%s never costs a bike", trick)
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
		if c.members {
			return 0, 0
		}
		return when(c.quorum*(Computers+aliases) <= aliases*Computers, 1), 2
	case "The secret chain": // the conspirators do not vote with the others
		return 0, when(c.quorum > Computers-len(conspirators), 2)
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
			if row.Robbed != row.Days*stolen || row.TurnedAway != row.Days*turnedAway {
				t.Errorf("%+v, %s: %d stolen and %d turned away, want %d and %d",
					c, row.Name, row.Robbed, row.TurnedAway, row.Days*stolen, row.Days*turnedAway)
			}
		}
		if wait := card.Rows[0].Wait; wait > time.Second {
			t.Errorf("%+v: a vote without faults takes %v", c, wait)
		}
	}
}

func TestMiningTradesTimeForRisk(t *testing.T) {
	cards := cardsFor(t)
	for _, keepSelling := range []bool{false, true} {
		before := Tally{Robbed: math.MaxInt}
		for _, wait := range []int{0, 1, 3, 6} {
			c := choices{mining: true, wait: wait, keepSelling: keepSelling}
			total := cards[c].Total
			if total.Robbed == 0 || total.Robbed >= before.Robbed || total.Wait <= before.Wait {
				t.Errorf("%+v: %d stolen in %v, after %d in %v", c, total.Robbed, total.Wait, before.Robbed, before.Wait)
			}
			before = total
			for _, row := range cards[c].Rows {
				// Without a long separation or a secret chain, one block nearly always settles the matter.
				isCalm := row.Lasts < blockInterval
				if isCalm && (wait == 0 && row.Robbed < row.Days*99/100 || wait > 0 && row.Robbed > row.Days/50) {
					t.Errorf("%+v, %s: %d stolen", c, row.Name, row.Robbed)
				}
				if row.Cuts && (row.Robbed > row.Days/20) != keepSelling { // the smaller side rarely outmines the other
					t.Errorf("%+v: %d stolen during the partition", c, row.Robbed)
				}
			}
		}
	}
}

func TestMiningMatchesTheFormulas(t *testing.T) {
	for _, wait := range []int{1, 3, 6} {
		card := cardsFor(t)[choices{mining: true, wait: wait}]
		row := rowIn(card, "The secret chain")
		want := nakamoto.DoubleSpend(float64(len(conspirators))/Computers, wait, nakamoto.Tie)
		got := float64(row.Robbed) / float64(row.Days)
		if math.Abs(got-want) > 3*math.Sqrt(want*(1-want)/float64(row.Days)) {
			t.Errorf("with %d confirmations, %.3f of the secret chains win, want %.3f", wait, got, want)
		}
		t.Log(wait, got, want)
		// The median of an Erlang distribution is about a third of an interval below its mean.
		median := time.Duration(wait)*blockInterval - blockInterval/3
		if got := rowIn(card, "The double spend").Wait; (got - median).Abs() > median/6 {
			t.Errorf("%d confirmations take %v, want %v", wait, got, median)
		}
		median = median * Computers / 4
		if got := rowIn(card, "The crash").Wait; wait < 6 && (got-median).Abs() > median/6 { // six often outlast Carol
			t.Errorf("%d confirmations by four miners take %v, want %v", wait, got, median)
		}
	}
}

func TestTheRuleDecidesTheScore(t *testing.T) {
	forgetful := Design{Quorum: 5, Sell: func(confirmations int, cutOff, _ bool) bool { return confirmations > 0 && !cutOff }}
	card, err := Score(forgetful)
	if err != nil {
		t.Fatal(err)
	}
	if row := rowIn(card, "The repeated payment"); row.Robbed != row.Days || !strings.Contains(row.Cause, "second bike") {
		t.Errorf("a shop that accepts repeated payments has %+v: %s", row.Tally, row.Cause)
	}
	for _, mining := range []bool{false, true} {
		closed := Design{Mining: mining, Quorum: 5, Sell: func(int, bool, bool) bool { return false }}
		day := replay(t, closed, "The double spend")
		if len(day.Thefts) != 0 || len(day.Refusals) != 2 || !strings.Contains(day.Refusals[0], "rule") {
			t.Errorf("shops that never sell: %q, %q", day.Thefts, day.Refusals)
		}
	}
}

func TestEveryQuorumCanBeScored(t *testing.T) {
	for quorum := 1; quorum <= Computers; quorum++ {
		d := choices{quorum: quorum, wait: 1}.design()
		for _, trick := range d.tricks() {
			replay(t, d, trick.Name)
		}
	}
}

func TestDesignsResembleRealSystems(t *testing.T) {
	for c, want := range map[choices]string{
		{quorum: 5, wait: 1}:                                   "invent voters",
		{members: true, quorum: 3, wait: 1}:                    "no real blockchain",
		{members: true, quorum: 4, wait: 1}:                    "Raft",
		{members: true, quorum: 5, wait: 1}:                    "Cosmos",
		{members: true, quorum: 5, wait: 2}:                    "never sell",
		{members: true, quorum: 7, wait: 1}:                    "two-phase commit",
		{members: true, quorum: 5, wait: 1, keepSelling: true}: "card network",
		{mining: true}:                                         "café",
		{mining: true, wait: 1}:                                "small payments",
		{mining: true, wait: 6}:                                "exchange",
		{mining: true, wait: 6, keepSelling: true}:             "six confirmations",
	} {
		if got := c.design().resembles(); !strings.Contains(got, want) {
			t.Errorf("%+v resembles %s", c, got)
		}
	}
}

func TestABadDesignIsExplained(t *testing.T) {
	for want, d := range map[string]Design{
		"MembersOnly": choices{mining: true, members: true}.design(),
		"no rule":     {Quorum: 4},
		"Quorum is 0": choices{}.design(),
		"Quorum is 8": choices{quorum: 8}.design(),
	} {
		if _, err := Score(d); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}
