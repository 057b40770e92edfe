package nakamoto

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/consensus"
)

// Account identifies a holder of money. A miner's account has the number of its
// node.
type Account int32

// Payment moves money. It is valid in a branch if the payer has enough money there
// and the branch does not include it yet.
type Payment struct {
	From, To Account
	Amount   int64
}

// Balance is what an account holds.
type Balance struct {
	Account Account
	Amount  int64
}

// ledger is the result of the blocks of one branch. It can revert the last ones.
type ledger struct {
	balances map[Account]int64
	holds    map[consensus.Digest]bool // the items in the branch
	reward   int64
	rules    rules
}

func newLedger(c Config) *ledger {
	l := &ledger{balances: map[Account]int64{}, holds: map[consensus.Digest]bool{}, reward: c.Reward, rules: c.Mutant.rules()}
	for _, b := range c.Balances {
		l.balances[b.Account] += b.Amount
	}
	return l
}

// try applies an item, or says why it is not valid here.
func (l *ledger) try(i Item) error {
	if l.rules.includes(l, i.ID) {
		return fmt.Errorf("the item %v is already in the branch", i.ID)
	}
	if p, ok := i.Command.(Payment); ok {
		if held := l.balances[p.From]; !l.rules.canPay(held, p.Amount) {
			return fmt.Errorf("account %d holds %d and cannot pay %d", p.From, held, p.Amount)
		}
		l.balances[p.From] -= p.Amount
		l.balances[p.To] += p.Amount
	}
	l.holds[i.ID] = true
	return nil
}

// includes says whether an item is in the branch: each may be there once.
func (l *ledger) includes(id consensus.Digest) bool { return l.holds[id] }

// canPay says whether a payment is valid for an account with that balance.
func canPay(balance, amount int64) bool { return 0 < amount && amount <= balance }

// revert undoes the branch's last item.
func (l *ledger) revert(i Item) {
	if p, ok := i.Command.(Payment); ok {
		l.rules.refund(l, p)
	}
	l.rules.release(l, i.ID)
}

// refund moves the money of a payment back.
func (l *ledger) refund(p Payment) {
	l.balances[p.From] += p.Amount
	l.balances[p.To] -= p.Amount
}

// release lets a later block include the item again.
func (l *ledger) release(id consensus.Digest) { delete(l.holds, id) }

// apply applies a block: all of it, or nothing and an error.
func (l *ledger) apply(b Block) error {
	for n, i := range b.Items {
		if err := l.try(i); err != nil {
			l.undoItems(b.Items[:n])
			return err
		}
	}
	l.pay(b, l.reward)
	return nil
}

// undo reverts the branch's last block.
func (l *ledger) undo(b Block) {
	l.pay(b, -l.reward)
	l.undoItems(b.Items)
}

func (l *ledger) undoItems(items []Item) {
	for n := len(items) - 1; n >= 0; n-- {
		l.revert(items[n])
	}
}

func (l *ledger) pay(b Block, amount int64) {
	if amount != 0 {
		l.balances[Account(b.Miner)] += amount
	}
}
