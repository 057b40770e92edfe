package wallet

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/coin"
	"github.com/faultline-go/faultline/pkg/exercise/coin/internal/script"
	"github.com/faultline-go/faultline/pkg/exercise/internal/turns"
	"github.com/faultline-go/faultline/pkg/sim"
)

// The sizes of the large cases. The notebook states them.
const (
	deepest  = 300 // blocks in a branch, and proofs in a report
	payments = 70  // of the wallet's owner
)

func pay(s *session) {
	order := coin.Pay{To: coin.Shop, Amount: 2 + s.Rand.IntN(9), Fee: 1}
	s.pays(order, "fields", "the first Pay message")
	s.pays(order, "sequence", "a second Pay message with the same contents")
	s.pays(coin.Pay{To: s.address, Amount: 1}, "sequence", "a Pay message to its own address")
	s.pays(coin.Pay{To: coin.Eve, Amount: 1, Fee: 3}, "sequence", "a fourth Pay message")
}

func confirm(s *session) {
	first, second := s.income(0), s.income(2)
	other := script.Pay("Eve", coin.Shop, 1, 0, 1)
	s.follows(nil, "empty", "a report without blocks")
	chain := s.add(nil)
	s.follows(chain, "empty", "a report without payments")
	chain = s.add(chain, first)
	s.follows(chain, "first", "a report with a payment to its owner in the last block")
	s.follows(chain, "repeated", "the same report again")
	chain = chain.Add(s.Rand, 6)
	s.follows(chain, "deeper", "a report with one more block")
	own := s.buys()
	self := s.pays(coin.Pay{To: s.address, Amount: 1}, "sequence", "a Pay message to its own address")
	chain = s.add(chain, other, own, second, self).Grow(s.Rand, 2)
	s.follows(chain, "several", "a report with three more blocks, and several payments from and to its owner")
	s.tells(s.honest(chain[:2]), chain, "old", "a report from a peer that is behind")
	s.tells(coin.Report{}, chain, "old", "an empty report")
	if s.Large() {
		for i := 3; i < payments-2; i += coin.MaxPayments {
			var more []coin.Payment
			for j := i; j < min(i+coin.MaxPayments, payments-2); j++ {
				more = append(more, s.income(j))
			}
			chain = s.add(chain, more...)
		}
		s.follows(chain, "many", "a report with many payments")
		chain = chain.Grow(s.Rand, deepest-len(chain))
		s.tells(coin.Report{Headers: chain.Headers()}, chain, "long", "a report of a long chain, without the proofs that it has already seen")
	}
}

func lies(s *session) {
	paid, wanted := s.income(0), s.income(1)
	lazy := s.add(nil, paid)
	lazy[0] = script.Search(lazy[0], 0, 0)
	s.tells(s.honest(lazy), nil, "work", "a first report whose only header has no work")
	chain := s.add(s.add(nil, paid))
	s.follows(chain, "honest", "an honest report")

	for place := range 3 {
		for _, lie := range []struct {
			symptom, what string
			header        func(coin.Block) coin.Block
		}{
			{"work", "one zero bit fewer than its difficulty", func(b coin.Block) coin.Block { return script.Search(b, b.Difficulty-1, b.Difficulty-1) }},
			{"link", "the wrong Previous", func(b coin.Block) coin.Block { b.Previous = chain.Tip(); return script.Seal(b) }},
			{"minimum", "a difficulty below the minimum", func(b coin.Block) coin.Block { b.Difficulty = coin.MinDifficulty - 1; return script.Seal(b) }},
			{"minimum", "a negative difficulty", func(b coin.Block) coin.Block { b.Difficulty = -1; return b }},
			{"work", "a huge difficulty", func(b coin.Block) coin.Block { b.Difficulty = 60 + s.Rand.IntN(9); return b }},
			{"work", "a huge difficulty", func(b coin.Block) coin.Block { b.Difficulty += script.Pow2(32); return script.Search(b, 5, 64) }},
		} {
			fork := s.Rand.IntN(len(chain))
			fake := chain[:fork]
			for i := range 3 {
				if fake = fake.Add(s.Rand, 5, s.income(fork+i)); i == place {
					fake[fork+i] = lie.header(fake[fork+i])
				}
			}
			s.tells(s.honest(fake), chain, lie.symptom, "a report in which one header has "+lie.what)
		}
	}
	first, last, heavy := chain[0].Header, chain[1].Header, chain.Add(s.Rand, 6).Last().Header
	for _, headers := range [][]coin.Header{
		{last}, {last, last, last}, {first, last, last}, {first, first, last}, {first, last, first, last}, {last, first},
		{heavy}, {last, heavy}, {first, heavy}, {first, first, heavy}, {first, last, heavy, heavy}, {{}, last, heavy},
	} {
		s.tells(coin.Report{Headers: headers}, chain, "link", "a report whose genuine headers do not form a chain, because some are missing, repeated or out of order")
	}
	fake := chain.Grow(s.Rand, 2)
	fake[2] = script.Search(fake[2], 0, 0)
	fake = s.add(fake[:3])
	s.tells(s.honest(fake), chain, "work", "a report that extends its chain by a header without work, and then a valid one")

	neighbour := script.Pay("Eve", coin.Shop, 1, 0, 2)
	chain = s.add(s.add(chain, wanted, neighbour, s.income(3)))
	report := s.honest(chain)
	genuine := report.Proofs[1]
	s.tells(coin.Report{Headers: report.Headers, Proofs: report.Proofs[2:]}, chain, "withheld", "a report of a better chain that withholds some proofs", wanted)

	forgeries := slices.Repeat([]coin.Proof{genuine}, 6)
	forgeries[0].Payment.Amount++
	forgeries[1].Block = chain.Tip()
	forgeries[2].Path = genuine.Path[:1]
	forgeries[3].Path = append(slices.Clip(genuine.Path), coin.Step{Sibling: coin.Genesis})
	forgeries[4].Path, forgeries[4].Block = nil, coin.Genesis
	forgeries[5].Payment = paid
	for _, forged := range forgeries {
		s.tells(coin.Report{Headers: report.Headers, Proofs: []coin.Proof{forged}}, chain, "forged", "a report with a forged proof", wanted)
	}
	s.tells(coin.Report{Headers: report.Headers, Proofs: chain.Proofs(coin.Shop)}, chain, "stranger", "a genuine proof of a payment between other people", wanted)
	side := s.add(nil, wanted)
	s.tells(s.honest(side), chain, "side branch", "a genuine proof from a branch with less work", wanted)

	flood := forgeries[:5]
	if s.Large() {
		flood = slices.Repeat([]coin.Proof{forgeries[4]}, deepest-2)
	}
	report.Proofs = slices.Concat(flood, []coin.Proof{genuine, forgeries[1]})
	report.Headers = [][]coin.Header{report.Headers, fake.Headers(), nil, side.Headers()}[s.Config.Seed%4]
	s.tells(report, chain, "hidden", "a genuine proof among forgeries, in a report that does not change its chain")
	report.Proofs = []coin.Proof{genuine, genuine}
	s.tells(report, chain, "repeated", "a report that has a known proof twice")
}

func reorganise(s *session) {
	s.retries("retry", "after it was opened")
	first, second, income := s.buys(), s.buys(), s.income(0)
	s.retries("retry", "after two payments")
	base := s.add(nil, first)
	s.follows(base, "honest", "a report with the first of its payments")
	s.retries("retry confirmed", "after one of two payments was confirmed")
	chain := s.add(base, income, second).Add(s.Rand, coin.MinDifficulty+1)
	s.follows(chain, "honest", "a report with all its payments")
	s.retries("retry confirmed", "after all payments were confirmed")

	s.tells(s.honest(base.Grow(s.Rand, 3)), chain, "tie", "a report of a longer branch with exactly as much work")
	lucky := base.With(script.Search(script.Rooted(base.Draft(s.Rand, coin.MinDifficulty)), 7, 64))
	s.tells(s.honest(lucky), chain, "lucky", "a report of a branch with less work, one of whose hashes happens to have many zeros")
	equal := base.Add(s.Rand, coin.MinDifficulty+1).Add(s.Rand, coin.MinDifficulty+1)
	s.follows(equal, "reverted", "a report of an equally long branch with more work, which lacks two payments")
	s.retries("retry reverted", "after a reorganisation has undone one of its payments")
	s.tells(s.honest(s.add(chain)), equal, "longer", "a report of a longer branch that has no more work")
	chain = chain.Grow(s.Rand, 2)
	s.follows(chain, "back", "a report of its earlier branch, which now has the most work")
	s.retries("retry confirmed", "after its payment was confirmed again")

	moved := s.add(s.add(base.Add(s.Rand, 5), income, second))
	s.follows(moved, "moved", "a report of a shorter branch with more work, which has the same payments in another block")
	same := s.add(s.add(base.Add(s.Rand, 6), second, income))
	s.follows(same, "unchanged", "a report of a branch in which every payment has as many confirmations as before")
	for i, twin := range []coin.Payment{
		script.Pay("Eve", income.To, income.Amount, income.Fee+1, 0), script.Pay("Eve", income.To, income.Amount+1, income.Fee+1, 0),
		script.Pay("Eve", income.To, income.Amount+1, income.Fee+1, 1), script.Pay("shop", income.To, income.Amount+1, income.Fee+1, 1),
	} {
		s.follows(s.add(same[:2], second, twin).Grow(s.Rand, 2+i), "similar", "a reorganisation that replaces a payment with one that differs in a single field")
	}
	bare := script.Chain{}.Add(s.Rand, 7)
	s.tells(coin.Report{Headers: bare.Headers(), Proofs: same.Proofs(s.address)}, bare, "reverted", "a report of a single block with more work than its whole chain, with proofs from the old chain")
	s.retries("retry reverted", "after a reorganisation has undone all its payments")
	chain = s.add(bare, first, second)
	s.follows(chain, "again", "a report in which its payments were mined again")
	third := s.buys()
	if s.Large() {
		chain = chain.Grow(s.Rand, deepest-len(chain)-1)
		s.follows(chain, "long", "a report of a long chain")
		s.follows(s.add(bare, income).Grow(s.Rand, deepest-len(bare)-1), "deep", "a reorganisation that abandons a long chain")
		s.retries("retry reverted", "after a deep reorganisation")
		chain = bare.Add(s.Rand, script.Hardest-1).Add(s.Rand, script.Hardest-1, first)
		s.follows(chain, "hard", "a report of a very short branch with more work than its long chain")
		s.follows(s.add(bare.Add(s.Rand, script.Hardest), income), "hard", "a report of a branch that has slightly more work, most of it in one block")
		return
	}
	s.retries("retry", "after a further payment")
	fourth := s.buys()
	chain = s.add(chain, third, fourth, s.income(0), s.income(1), s.income(2))
	report := s.honest(chain)
	report.Proofs[2].Path = nil
	s.tells(report, chain, "forged", "a report with a false proof for one of its payments", third)
	s.retries("retry unproved", "in which one of its payments has no proof, although a later one has")
	s.follows(chain, "honest", "a report with the missing proof")
	s.follows(s.add(chain, s.income(3)), "honest", "a report with a further payment")
	chain = chain.Add(s.Rand, coin.MinDifficulty+1)
	s.follows(chain, "same height", "a report in which a block with more work replaces its tip")
	s.wander(chain, false)
}

func restart(s *session) {
	s.reboots()
	first := s.pays(coin.Pay{To: coin.Shop, Amount: 3, Fee: 1}, "sequence", "a restart and the first Pay message")
	s.reboots()
	s.retries("forgotten", "after a restart")
	second := s.pays(coin.Pay{To: coin.Eve, Amount: 1}, "reused", "a restart and another Pay message")
	for effects := 1; effects <= 4; effects++ {
		s.interrupts(effects)
	}
	chain := s.add(s.add(nil, first, s.income(0)))
	s.follows(chain, "honest", "a report with one of its payments")
	s.buys()
	for s.Large() && len(s.paid) < payments-1 {
		s.buys()
	}
	s.reboots()
	s.reboots()
	s.retries("forgotten", "after a restart, before any report")
	chain = s.add(chain, second)
	s.follows(chain, "after a restart", "a restart and a report with two of its payments")
	s.pays(coin.Pay{To: coin.Eve, Amount: 2}, "reused", "several restarts and another Pay message")
	s.retries("retry", "after a restart and a report")
	chain = chain[:1].Add(s.Rand, coin.MinDifficulty+2)
	s.follows(chain, "reverted", "a restart and a report of a shorter branch with more work, which lacks a payment")
	s.retries("retry reverted", "after a reorganisation has undone a payment from before a restart")
	s.wander(chain, true)
}

// interrupts crashes the wallet after so many effects of a Pay message. Its unsynced writes survive
// in every other run. The wallet may forget the payment, but only if it has never sent it.
func (s *session) interrupts(effects int) {
	const event = "a crash in the middle of a payment"
	order := coin.Pay{To: coin.Shop, Amount: 1, Fee: 2}
	p, before := script.Pay(s.owner, order.To, order.Amount, order.Fee, len(s.paid)), len(s.Events())
	s.Apply(sim.Fault{Kind: sim.FaultCrash, Node: s.Me, Effects: effects, Kept: new(effects * int(s.Config.Seed%2))})
	s.Reaction(sim.Outside, order)
	s.reboots()
	s.Run(time.Second)
	if slices.ContainsFunc(turns.Only(sim.EventSend, s.EventsFrom(before)), func(e sim.Event) bool { return e.Value == p }) {
		s.paid = append(s.paid, p)
	}
	s.retries("interrupted", "after "+event)
	s.pays(coin.Pay{To: coin.Eve, Amount: 1}, "interrupted", event+", and another Pay message")
}
