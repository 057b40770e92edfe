package scorecard

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus/nakamoto"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Day is the result of one run.
type Day struct {
	// Thefts has the cause of each bike for which a shop has no coin when the day ends.
	Thefts []string
	// Refusals has the cause of each visit on which Carol got no bike, and Waits the time of each other one.
	Refusals []string
	Waits    []time.Duration
	Events   []Event
	// Branches has each change of the chains, if the day comes from [Replay].
	Branches []Branch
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
			result.Refusals = append(result.Refusals, whyTurnedAway(d, r))
		}
	}
	// Her coin pays for one bike at most, and for none whose shop's ledger gives it to somebody else.
	paid := slices.IndexFunc(sales, func(r report) bool {
		owner := ledgers[shopOf(r.payment)]
		return owner == 0 || owner == r.payment.To
	})
	for i, sale := range sales {
		if i != paid {
			result.Thefts = append(result.Thefts, whyStolen(d, sale, sales))
		}
	}
	return result
}

func eventOf(out sim.Out, r report) Event {
	shop := "Bob"
	if out.Node == paris {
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
