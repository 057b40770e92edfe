package scorecard

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
)

// Card is the result of all tricks.
type Card struct {
	Rows  []Row
	Total Tally
	// Resembles completes the sentence "This design resembles …".
	Resembles string
	// IsRough is set if the design has no record, so that it was tried on fewer days.
	IsRough bool
}

// Row is the result of one trick.
type Row struct {
	Trick
	Tally
	// Cause explains the numbers.
	Cause string
	// Example is the number of a day with a typical theft, or else with a typical refusal, or else 1.
	Example int
}

// Tally counts what has happened on some days.
type Tally struct {
	// Robbed is the number of the Days on which a bike was stolen.
	Days, Robbed int
	// TurnedAway is the number of Carol's Visits on which she got no bike.
	Visits, TurnedAway int
	// Wait is the median time until she gets a bike, or zero if she never does.
	Wait time.Duration
}

func tallyOf(days []Day) Tally {
	t := Tally{Days: len(days)}
	var waits []time.Duration
	for _, day := range days {
		t.Robbed += min(len(day.Thefts), 1)
		t.TurnedAway += len(day.Refusals)
		waits = append(waits, day.Waits...)
	}
	t.Visits = t.TurnedAway + len(waits)
	if len(waits) > 0 {
		slices.Sort(waits)
		t.Wait = waits[len(waits)/2]
	}
	return t
}

// days returns how often each trick is tried for a record. Mining needs many days, because it is
// a lottery. In a vote, chance decides only the delays.
func (d Design) days() int {
	if d.Mining {
		return 1000
	}
	return 100
}

// roughDays returns how often each trick is tried while a reader waits.
func (d Design) roughDays() int { return d.days() / 10 }

// Score returns the card of a design. The same design always gets the same card.
func Score(d Design) (Card, error) {
	if err := d.check(); err != nil {
		return Card{}, err
	}
	records, err := readRecords()
	if err != nil {
		return Card{}, err
	}
	return d.score(records[d.key()])
}

// score uses a record if the protocols still behave as it says, and otherwise makes a rough one.
func (d Design) score(r record) (Card, error) {
	if len(r.Rows) == len(d.tricks()) {
		if card, digest, err := d.explain(r); err != nil || digest == r.Digest {
			return card, err
		}
	}
	r, err := d.measure(d.roughDays())
	if err != nil {
		return Card{}, err
	}
	card, _, err := d.explain(r)
	card.IsRough = true
	return card, err
}

// explain runs a record's typical days again. It returns the card with their causes, and a digest of their events.
func (d Design) explain(r record) (card Card, digest string, err error) {
	card = Card{Total: r.Total, Resembles: d.resembles()}
	var events []Event
	for i, trick := range d.tricks() {
		row := r.Rows[i]
		example := cmp.Or(row.TheftDay, row.RefusalDay, 1)
		var theft, refusal string
		for _, number := range slices.Compact([]int{example, cmp.Or(row.RefusalDay, example)}) {
			result, err := day{Design: d, Trick: trick, number: number}.run()
			if err != nil {
				return Card{}, "", err
			}
			theft, refusal = cmp.Or(theft, cmp.Or(result.Thefts...)), cmp.Or(result.Refusals...)
			events = append(events, result.Events...)
		}
		cause := strings.TrimSpace(cmp.Or(theft, trick.Defence) + " " + cmp.Or(refusal, d.whySlow(trick, row.Wait)))
		card.Rows = append(card.Rows, Row{trick, row.Tally, cause, example})
	}
	return card, digestOf(events), nil
}

// whySlow explains a wait that outlasts the lying computer's hold on the messages, or returns "".
// Each of Oslo's twins hears only its own group, and learns the other votes through gossip.
func (d Design) whySlow(trick Trick, wait time.Duration) string {
	if d.Mining || d.Quorum < Computers || trick.Plan != Lie || wait <= trick.Lasts {
		return ""
	}
	return fmt.Sprintf("But this quorum needs Oslo, which stalls each vote until the computers "+
		"resend theirs. Here they do so every %.0f minutes.", gossipInterval.Minutes())
}

// Replay runs one day of the trick with this name, and also follows the chains.
func Replay(d Design, name string, number int) (Trick, Day, error) {
	if err := d.check(); err != nil {
		return Trick{}, Day{}, err
	}
	for _, trick := range d.tricks() {
		if trick.Name == name {
			result, err := day{Design: d, Trick: trick, number: number, isWatched: true}.run()
			return trick, result, err
		}
	}
	return Trick{}, Day{}, fmt.Errorf("there is no trick %q: run the cell again", name)
}
