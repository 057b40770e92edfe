package script

import (
	"fmt"
	"math"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise/coin"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Invalid is a block that breaks exactly one rule.
type Invalid struct {
	Block   coin.Block
	Symptom string
	Flaw    string // a clause that follows "a block"
}

// Invalid returns one block for each way of breaking a rule. They all extend the chain, in
// whose state Ann and Ben must have at least 30 coins. They name Mallory as their miner.
func (c Chain) Invalid(r *sim.Rand) (list []Invalid) {
	s := c.State()
	difficulty := coin.MinDifficulty + 1
	draft := func(payments ...coin.Payment) coin.Block {
		b := c.Draft(r, difficulty, payments...)
		b.Miner = coin.Mallory
		return b
	}
	add := func(b coin.Block, symptom, flaw string) { list = append(list, Invalid{b, symptom, flaw}) }
	ann := func(amount, earlier int) coin.Payment {
		return Pay("Ann", coin.Shop, amount, 2, s[coin.Ann].Sequence+earlier)
	}
	first, second, ben := ann(3, 0), ann(4, 1), Pay("Ben", coin.Ann, 10, 1, s[coin.Ben].Sequence)

	add(Search(Rooted(draft(first)), difficulty-1, difficulty-1), "work", "whose hash has one zero bit fewer than its difficulty")
	for _, stated := range []int{coin.MinDifficulty - 1, 0, -1, -253, 64 + r.IntN(4), 1<<8 + 3, Pow2(32) + 3, math.MinInt, math.MaxInt} {
		b := draft()
		b.Difficulty = stated
		add(Search(Rooted(b), coin.MinDifficulty, 20), "difficulty", fmt.Sprintf("that states the difficulty %d", stated))
	}
	for _, extra := range []int{1, -1} {
		for _, b := range []coin.Block{draft(), draft(first, ben)} {
			b.Reward += extra
			add(Seal(b), "reward", fmt.Sprintf("that claims a reward of %d instead of %d", b.Reward, b.Reward-extra))
		}
	}

	for _, unclaimed := range []int{first.Fee + ben.Fee, first.Fee, coin.Subsidy} {
		b := draft(first, ben)
		b.Reward -= unclaimed
		add(Seal(b), "reward", fmt.Sprintf("that claims a reward of %d instead of %d", b.Reward, b.Reward+unclaimed))
	}

	b := Seal(draft(first, ben))
	b.Payments = []coin.Payment{ben, first}
	add(b, "root", "whose payments were reordered after it was mined")
	b = Seal(c.Draft(r, difficulty))
	b.Miner = coin.Mallory
	add(b, "root", "whose miner was replaced after it was mined")

	for i := range 2 {
		add(Seal(draft(slices.Insert([]coin.Payment{first}, i, Theft(coin.Ben, s))...)), "forged", "with valid work and a forged payment")
	}
	add(Seal(draft(first, ben, first)), "twice", "that contains one payment twice")
	add(Seal(draft(second, first)), "order", "in which a sender's payments are in the wrong order")
	add(Seal(draft(first, ann(s[coin.Ann].Balance-6, 1), ben)), "overdraft", "in which Ann overdraws her account before Ben pays her")
	add(Seal(draft(Pay("Mallory", coin.Shop, s[coin.Mallory].Balance+1, 0, s[coin.Mallory].Sequence))), "early reward", "whose miner spends its reward in that same block")
	add(Seal(draft(first, Pay("Mallory", coin.Shop, s[coin.Mallory].Balance+1, 0, s[coin.Mallory].Sequence))), "early reward", "whose miner spends a fee in that same block")
	b = Seal(draft(first, ben))
	b.Payments = b.Payments[:1]
	b.Reward -= ben.Fee
	add(b, "root", "from which a payment and its fee were removed after it was mined")
	add(Seal(draft(first, ben, Pay("Ann", coin.Shop, 0, 0, first.Sequence+1))), "last payment", "whose last payment is of no coins")
	add(Seal(draft(Series("Ann", s[coin.Ann].Sequence, coin.MaxPayments+1)...)), "size", fmt.Sprintf("with %d payments", coin.MaxPayments+1))
	return list
}

// Series returns consecutive payments of one coin to the shop, without fees.
func Series(from string, sequence, count int) (payments []coin.Payment) {
	for i := range count {
		payments = append(payments, Pay(from, coin.Shop, 1, 0, sequence+i))
	}
	return payments
}
