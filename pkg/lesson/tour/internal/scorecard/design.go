// Package scorecard tries a reader's design of a blockchain against all the tricks of the tour.
// The computers run package tendermint or package nakamoto in the simulator, and every number
// is counted from what the shops' tills output. Start with [Score].
package scorecard

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus/nakamoto"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Design is a chain of seven computers, and the rule of the shops. See tour.Design.
type Design struct {
	Mining bool
	Quorum int
	Sell   func(confirmations int, cutOff, repeated bool) bool

	MembersOnly bool
}

// The computers. Bob's shop uses Tokyo, Dave's shop uses Paris, and Oslo belongs to Alice.
const (
	tokyo sim.ID = iota
	seoul
	berlin
	paris
	lagos
	lima
	Oslo
	Computers = 7
)

// The accounts. A customer's account holds one coin, so only one payment from it can be valid.
const (
	alicesCoin nakamoto.Account = 1000 + iota
	carolsFirstCoin
	carolsSecondCoin
	bobsAccount
	davesAccount
	alicesAccount
)

var coins = []nakamoto.Balance{
	{Account: alicesCoin, Amount: 1},
	{Account: carolsFirstCoin, Amount: 1},
	{Account: carolsSecondCoin, Amount: 1},
}

func payment(coin, to nakamoto.Account) nakamoto.Payment {
	return nakamoto.Payment{From: coin, To: to, Amount: 1}
}

const (
	blockInterval = 10 * time.Minute
	// mostConfirmations is more than a chain produces while any customer waits.
	mostConfirmations = 100
)

func (d Design) check() error {
	switch {
	case d.Sell == nil:
		return errors.New("the design has no rule: set Sell to a function that says when a shop sells")
	case !d.Mining && (d.Quorum < 1 || d.Quorum > Computers):
		return fmt.Errorf("the Quorum is %d: choose from 1 to %d votes, or set Mining", d.Quorum, Computers)
	case d.Mining && d.MembersOnly:
		return errors.New("anybody may mine: set either Mining or MembersOnly")
	}
	return nil
}

// needs returns how many computers a shop must reach, so that it does not count as cut off.
func (d Design) needs() int {
	if d.Mining {
		return Computers/2 + 1
	}
	return d.Quorum
}

// answers returns whether a shop sells, for each number of confirmations that a payment can have.
func (d Design) answers(cutOff, repeated bool) (sells []bool) {
	most := 1 // a decision is final
	if d.Mining {
		most = mostConfirmations
	}
	for confirmations := range most + 1 {
		sells = append(sells, d.Sell(confirmations, cutOff, repeated))
	}
	return sells
}

// wait returns the fewest confirmations with which a shop sells, if there are any.
func (d Design) wait(cutOff bool) (confirmations int, sells bool) {
	if fewest := slices.Index(d.answers(cutOff, false), true); fewest >= 0 {
		return fewest, true
	}
	return mostConfirmations, false
}

// resembles names the real system that is closest to the design. It tries the rule,
// so it follows a reader's edits.
func (d Design) resembles() string {
	wait, sells := d.wait(false)
	_, sellsCutOff := d.wait(true)
	switch {
	case !sells:
		return "no real system, because its shops never sell."
	case wait == 0:
		return "a café that accepts a payment without waiting for any confirmation."
	case d.Mining && wait >= 6 && !sellsCutOff:
		return "a cautious Bitcoin exchange, which suspends deposits when the network is in trouble."
	case d.Mining && wait >= 6:
		return "Bitcoin, where six confirmations are customary for large payments."
	case d.Mining:
		return "Bitcoin, as it is used for small payments."
	case !d.MembersOnly:
		return "no real system, because a vote means nothing if anybody can invent voters."
	case sellsCutOff && d.Sell(0, true, false):
		return "a card network, whose terminals can accept payments while they are offline."
	case d.Quorum == Computers:
		return "two-phase commit between databases, which needs every participant's vote."
	case 3*d.Quorum > 2*Computers:
		return "Cosmos, which runs Tendermint among known validators, and weighs their votes by stake."
	case 2*d.Quorum > Computers:
		return "a company's database. With a simple majority, Tendermint must trust its members, as Raft does."
	}
	return "no real blockchain, because two of its quorums need not have a computer in common."
}
