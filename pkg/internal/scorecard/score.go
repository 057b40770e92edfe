package scorecard

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus/nakamoto"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Days is how often each trick is tried, each time with another seed.
const Days = 10

// Card is the result of all tricks.
type Card struct {
	Rows  []Row
	Total Tally
	// Resembles completes the sentence "This design resembles …".
	Resembles string
}

// Row is the result of one trick.
type Row struct {
	Trick
	Tally
	// Cause explains the numbers.
	Cause string
	// Worst is the first of the days with the most thefts, and then the most customers turned away.
	Worst Day
}

// Tally counts what has happened on some days.
type Tally struct {
	// Stolen is the number of bikes for which a shop has no coin in the end.
	Stolen int
	// TurnedAway counts the visits on which Carol got no bike, and Waits has the time of each other one.
	TurnedAway int
	Waits      []time.Duration
}

// Wait returns the median time until Carol gets a bike, or zero if she never does.
func (t Tally) Wait() time.Duration {
	if len(t.Waits) == 0 {
		return 0
	}
	return slices.Sorted(slices.Values(t.Waits))[len(t.Waits)/2]
}

func (t *Tally) add(other Tally) {
	t.Stolen += other.Stolen
	t.TurnedAway += other.TurnedAway
	t.Waits = append(t.Waits, other.Waits...)
}

// Day is the result of one run.
type Day struct {
	Number int // from 1
	Tally
	Events []Event
	// Branches has each change of the public and the secret chain, if the trick has them.
	Branches []Branch

	thefts, refusals []string // the cause of each
}

// Event is a report of a till.
type Event struct {
	At   time.Duration
	Kind Kind
	// Shop is Bob or Dave, and Customer is Alice or Carol. For Recorded, Payee is who has
	// Alice's coin according to that shop's ledger, or "" if it is unspent.
	Shop, Customer, Payee string
	Confirmations, Reach  int
	IsRepeated            bool
}

// Score runs every trick against a design. The same design always gets the same card.
func Score(d Design) (Card, error) {
	var card Card
	for _, trick := range tricks {
		row, err := Try(d, trick.Name, Days)
		if err != nil {
			return Card{}, err
		}
		card.Rows = append(card.Rows, row)
		card.Total.add(row.Tally)
	}
	card.Resembles = d.resembles()
	return card, nil
}

// Try runs the trick with this name against a design, on so many days.
func Try(d Design, name string, days int) (Row, error) {
	if err := d.check(); err != nil {
		return Row{}, err
	}
	index := slices.IndexFunc(tricks, func(t Trick) bool { return t.Name == name })
	if index < 0 {
		return Row{}, fmt.Errorf("there is no trick %q: run the cell again", name)
	}
	trick := tricks[index]
	row := Row{Trick: trick}
	row.Story = trick.storyFor(d)
	var thefts, refusals []string
	for number := 1; number <= days; number++ {
		seed := uint64(number*len(tricks) + index) // no two tricks share their luck
		outputs, err := day{d, trick, seed}.run()
		if err != nil {
			return Row{}, err
		}
		result := judge(d, outputs)
		result.Number = number
		row.add(result.Tally)
		thefts, refusals = append(thefts, result.thefts...), append(refusals, result.refusals...)
		worse := cmp.Or(result.Stolen-row.Worst.Stolen, result.TurnedAway-row.Worst.TurnedAway)
		if number == 1 || worse > 0 {
			row.Worst = result
		}
	}
	row.Cause = strings.TrimSpace(commonest(thefts) + " " + commonest(refusals))
	row.Cause = cmp.Or(row.Cause, trick.Defence)
	return row, nil
}

// commonest returns the first of the most frequent texts, or "" if there are none.
func commonest(texts []string) (best string) {
	counts := map[string]int{}
	for _, text := range texts {
		counts[text]++
		if counts[text] > counts[best] {
			best = text
		}
	}
	return best
}

var owners = map[nakamoto.Account]string{
	bobsAccount: "Bob", davesAccount: "Dave", alicesAccount: "Alice",
	alicesCoin: "Alice", carolsFirstCoin: "Carol", carolsSecondCoin: "Carol",
}

// judge counts one day from the tills' reports.
func judge(d Design, outputs []sim.Out) (result Day) {
	var sales []report                       // to Alice
	ledgers := map[sim.ID]nakamoto.Account{} // who has her coin in the end, by the shop's computer
	for _, out := range outputs {
		if branch, ok := out.Value.(Branch); ok {
			branch.At = out.At
			result.Branches = append(result.Branches, branch)
		}
		r, ok := out.Value.(report)
		if !ok {
			continue
		}
		result.Events = append(result.Events, eventOf(out, r))
		switch {
		case r.kind == Recorded:
			ledgers[out.Node] = r.payment.To
		case isAlicesSale(r):
			sales = append(sales, r)
		case r.payment.From == alicesCoin:
		case r.kind == Sold:
			result.Waits = append(result.Waits, r.waited)
		case r.kind == Left:
			result.refusals = append(result.refusals, whyTurnedAway(d, r))
		}
	}
	// Her coin pays for one bike at most, and for none whose shop's ledger gives it to somebody else.
	paid := slices.IndexFunc(sales, func(r report) bool {
		owner := ledgers[shopOf(r.payment)]
		return owner == 0 || owner == r.payment.To
	})
	for i, sale := range sales {
		if i != paid {
			result.thefts = append(result.thefts, whyStolen(d, sale, sales))
		}
	}
	result.Stolen, result.TurnedAway = len(result.thefts), len(result.refusals)
	return result
}

func eventOf(out sim.Out, r report) Event {
	shop := "Bob"
	if out.Node == Paris {
		shop = "Dave"
	}
	return Event{
		At: out.At, Kind: r.kind, Shop: shop, Customer: owners[r.payment.From], Payee: owners[r.payment.To],
		Confirmations: r.confirmations, Reach: r.reach, IsRepeated: r.isRepeated,
	}
}

func whyStolen(d Design, sale report, sales []report) string {
	// Of two sales for one coin, the hastier one is to blame.
	if i := slices.IndexFunc(sales, func(r report) bool { return r.confirmations == 0 }); i >= 0 && !sale.isRepeated {
		sale = sales[i]
	}
	switch {
	case sale.isRepeated:
		return "Bob handed over a second bike for a payment that he had already accepted."
	case sale.confirmations == 0 && sale.isCutOff:
		return "A shop that was cut off sold on trust, and Alice spent the coin elsewhere too."
	case sale.confirmations == 0:
		return "A shop sold before the payment was in the ledger, and Alice spent the coin elsewhere too."
	case d.Mining:
		return "A shop sold on one branch of the chain, and a longer branch replaced it."
	}
	return "Each of her two payments got a quorum, so the shops have different ledgers."
}

func whyTurnedAway(d Design, r report) string {
	switch {
	case r.isCutOff && !d.Sell(mostConfirmations, true, false):
		return fmt.Sprintf("A shop reached only %d of the %d computers, so it stopped selling.", r.reach, Computers)
	case !d.Sell(mostConfirmations, r.isCutOff, false), !d.Mining && r.confirmations > 0:
		return "The shops' rule did not accept Carol's confirmed payment."
	case d.Mining:
		return "Blocks came too slowly to confirm Carol's payment in time."
	}
	return "Too few votes for Carol's payment reached the shop to make a quorum."
}
