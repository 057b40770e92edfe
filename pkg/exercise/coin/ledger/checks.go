package ledger

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"sync"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/coin"
	"github.com/faultline-go/faultline/pkg/exercise/coin/internal/script"
)

var checks = []exercise.Check{
	newCheck("payments", 20, "Pay applies each payment that its sender can afford and that has the next sequence number, and refuses all others.", payments),
	newCheck("signatures", 15, "Pay accepts a payment only if its sender has signed exactly that payment.", signatures),
	newCheck("root", 10, "Root returns the root of the Merkle tree with the given leaves.", root),
	newCheck("proofs", 15, "Prove returns the path from a leaf up to the root.", proofs),
	newCheck("mine", 15, "Mine returns the job's block with the first of its nonces that gives enough work, and false if none does.", mine),
	newCheck("blocks", 25, "Apply accepts exactly the valid blocks, and returns the state after them.", blocks),
}

// accounts returns a state in which Ann and Ben have coins and may have paid before.
func (s *session) accounts() coin.State {
	state := coin.State{
		coin.Ann: {Balance: s.between(60, 90), Sequence: s.between(1, 5)},
		coin.Ben: {Balance: s.between(40, 90), Sequence: s.between(6, 9)},
		coin.Eve: {Sequence: 3},
	}
	if s.large {
		state[coin.Ann] = coin.Account{Balance: script.Pow2(60) + s.IntN(1000), Sequence: script.Pow2(55) + s.IntN(1000)}
		for i := range 300 {
			state[coin.Address(fmt.Sprint(i))] = coin.Account{Balance: i}
		}
	}
	return state
}

// oddAddresses have no key. Two of them differ from Ben's only in their spelling.
var oddAddresses = []coin.Address{"", "Nobody", " " + coin.Ben, coin.Address(strings.ToUpper(string(coin.Ben)))}

func pay(state coin.State, p coin.Payment) Call { return Call{Method: "Pay", State: state, Payment: p} }

func (s *session) pays(state coin.State, p coin.Payment, symptom, input string) coin.State {
	after, _ := coin.StandIn{}.Pay(state, p)
	s.accepts(pay(state, p), after, symptom, input)
	return after
}

func payments(s *session) {
	state := s.accounts()
	balance, next, fee := state[coin.Ann].Balance, state[coin.Ann].Sequence, s.between(2, 5)
	ann := func(to coin.Address, amount, fee int) coin.Payment { return script.Pay("Ann", to, amount, fee, next) }

	first := ann(coin.Ben, s.between(6, 20), fee)
	after := s.pays(state, first, "ordinary", "an ordinary payment")
	s.pays(after, script.Pay("Ann", coin.Ben, first.Amount, fee, next+1), "second", "a second payment of the same amount")
	s.pays(coin.Opening(), script.Pay("Eve", coin.Shop, 1, 0, 0), "smallest", "a first payment of one coin without a fee, to a new account")
	for _, to := range oddAddresses {
		s.pays(state, ann(to, 2, 9), "any receiver", fmt.Sprintf("a payment whose fee exceeds its amount, to the address %q", string(to)))
	}
	s.pays(state, ann(coin.Ben, 1, balance-1), "everything", "a payment whose fee takes the rest of the balance")
	s.pays(state, ann(coin.Ann, balance-fee, fee), "self", "a payment of the whole balance from Ann to herself")
	emptied := s.pays(state, ann(coin.Shop, balance, 0), "everything", "a payment of the whole balance")
	s.refuses(pay(emptied, script.Pay("Ann", coin.Ben, 1, 0, next+1)), "overdraft", "a payment from an empty account")
	s.pays(state, ann(coin.Ben, balance-fee, fee), "everything", "a payment that spends the whole balance")
	s.pays(state, ann(coin.Eve, balance, 0), "everything", "a payment of the whole balance without a fee")
	s.pays(state, ann(coin.Ann, 7, fee), "self", "a payment from Ann to herself")

	s.refuses(pay(after, first), "replay", "a payment that had already been applied")
	for _, skip := range []int{1, 1 << 8, script.Pow2(32)} {
		s.refuses(pay(state, script.Pay("Ann", coin.Ben, 1, 0, next+skip)), "gap", "a payment that skips a sequence number")
	}
	s.refuses(pay(state, ann(coin.Ben, balance+1, 0)), "overdraft", "a payment of more than the balance")
	s.refuses(pay(state, ann(coin.Ben, balance-fee+1, fee)), "fee overdraft", "a payment whose amount and fee together exceed the balance")
	s.refuses(pay(state, ann(coin.Ann, balance+1, 0)), "self overdraft", "a payment of more than the balance from Ann to herself")
	s.refuses(pay(state, script.Pay("shop", coin.Ben, 1, 0, 0)), "overdraft", "a payment from an account that does not exist")
	s.refuses(pay(state, ann(coin.Ann, balance, 1)), "self overdraft", "a payment from Ann to herself whose amount and fee together exceed the balance")
	s.refuses(pay(state, ann(coin.Ben, 1, balance)), "fee overdraft", "a payment whose fee alone takes the whole balance")
	for _, wrong := range []int{0, -1, -next, math.MinInt + next} {
		s.refuses(pay(state, script.Pay("Ann", coin.Ben, 1, 0, wrong)), "replay", "a payment with a sequence number that is too low")
	}
	s.refuses(pay(coin.Opening(), script.Pay("Ann", coin.Ben, 1, 0, 1)), "gap", "a first payment whose sequence number is not 0")
	for _, to := range []coin.Address{coin.Ben, coin.Ann} {
		for _, fee := range []int{fee, 0} {
			s.refuses(pay(state, ann(to, 0, fee)), "zero", "a payment of no coins")
		}
		for _, negative := range []int{-1, math.MinInt} {
			s.refuses(pay(state, ann(to, negative, fee)), "negative", "a payment of a negative amount")
			s.refuses(pay(state, ann(to, 5, negative)), "negative", "a payment with a negative fee")
		}
		for _, huge := range [][2]int{{math.MaxInt, fee}, {fee, math.MaxInt}, {math.MaxInt, math.MaxInt}, {script.Pow2(62), script.Pow2(62)}} {
			s.refuses(pay(state, ann(to, huge[0], huge[1])), "overflow", "a payment whose amount and fee overflow an int when they are added")
		}
	}
}

func signatures(s *session) {
	state := s.accounts()
	next := state[coin.Ann].Sequence
	state[coin.Ben] = state[coin.Ann]
	genuine := script.Pay("Ann", coin.Shop, s.between(2, 20), s.IntN(3), next)
	after := s.pays(state, genuine, "genuine", "a payment that its sender has signed")

	s.refuses(pay(state, script.Signed("shop", genuine)), "forged", "a payment that its receiver has signed instead of its sender")
	for _, edit := range []struct {
		field string
		make  func(*coin.Payment)
	}{
		{"sender", func(p *coin.Payment) { p.From = coin.Ben }},
		{"receiver", func(p *coin.Payment) { p.To = coin.Eve }},
		{"amount", func(p *coin.Payment) { p.Amount++ }},
		{"fee", func(p *coin.Payment) { p.Fee++ }},
	} {
		p := genuine
		edit.make(&p)
		s.refuses(pay(state, p), "altered", "a payment whose "+edit.field+" was changed after it was signed")
	}
	again := genuine
	again.Sequence++
	s.refuses(pay(after, again), "altered", "a payment whose sequence number was changed after it was signed")

	for _, to := range []coin.Address{coin.Ann, ""} {
		s.refuses(pay(state, script.Signed("Eve", coin.Payment{From: coin.Ann, To: to, Amount: 1, Sequence: next})), "forged", "a payment that Eve has signed in Ann's place")
	}
	signature := string(genuine.Signature)
	for _, text := range []string{"", signature[2:], signature + "00", signature + "zz", strings.ToUpper(signature)} {
		p := genuine
		p.Signature = coin.Signature(text)
		s.refuses(pay(state, p), "malformed signature", fmt.Sprintf("a payment with the malformed signature %q", text))
	}
	key := string(coin.Ann)
	for _, text := range []string{"", key[2:], key + "00", "Ann", strings.ToUpper(key)} {
		p, funded := genuine, state.Clone()
		p.From = coin.Address(text)
		funded[p.From] = state[coin.Ann]
		s.refuses(pay(funded, script.Signed("Ann", p)), "malformed sender", fmt.Sprintf("a payment from %q, which is not a valid address", text))
	}
	s.pays(state, genuine, "genuine again", "the genuine payment again, in the original state and after some forgeries")
}

// trees returns lists of leaves, the shortest first. The later ones have equal leaves, or resemble an earlier list.
func (s *session) trees() (trees [][]coin.Hash) {
	sizes := []int{1, 2, 3, 4, 5, 6, 7, s.between(8, 16), s.between(17, 21)}
	if s.large {
		sizes = append(sizes, 32, 33, 256, s.between(257, 300))
	}
	for _, size := range append(sizes, 4, 7, 4, 6) {
		leaves := make([]coin.Hash, size)
		for i := range leaves {
			leaves[i] = coin.Hash(fmt.Sprintf("%016x", s.Uint64()))
		}
		trees = append(trees, leaves)
	}
	for i, leaves := range trees[len(sizes):] {
		for j, source := range [][]int{{0, 1, 0, 0}, {0, 0, 2, 3, 4, 5, 5}, {0, 1, 0, 1}, {0, 0, 0, 0, 0, 0}}[i] {
			leaves[j] = leaves[source]
		}
	}
	for i := range 5 { // these differ from an earlier tree in one leaf
		trees = append(trees, slices.Clone(trees[4]))
		trees[len(trees)-1][i] = trees[0][0]
	}
	return trees
}

func root(s *session) {
	for _, leaves := range s.trees() {
		input := fmt.Sprintf("a tree of size %d", len(leaves))
		if got, want := s.call(Call{Method: "Root", Leaves: leaves}, input).Root, script.NewTree(leaves).Root; got != want {
			fail(fmt.Sprint("size ", min(len(leaves), 8)), "Root returned the wrong hash for %s. Expected: %q. Yours: %q.", input, want, got)
		}
	}
}

func proofs(s *session) {
	for _, leaves := range s.trees() {
		for i, want := range script.NewTree(leaves).Paths {
			if len(leaves) > 7 && i < len(leaves)-2 && s.IntN(len(leaves)) > 4 {
				continue
			}
			input := fmt.Sprintf("the index %d in a tree of size %d", i, len(leaves))
			got := s.call(Call{Method: "Prove", Leaves: leaves, Index: i}, input).Path
			if len(got) != len(want) {
				fail("length", "Prove returned a path of the wrong length for %s. Expected: %d. Yours: %d.", input, len(want), len(got))
			}
			for level := range want {
				const wrongStep = "Prove got step %d wrong for %s. Expected %s: %v. Yours: %v."
				if yours, right := got[level], want[level]; yours.Sibling != right.Sibling {
					fail("sibling", wrongStep, level+1, input, "Sibling", right.Sibling, yours.Sibling)
				} else if yours.Left != right.Left {
					fail("side", wrongStep, level+1, input, "Left", right.Left, yours.Left)
				}
			}
		}
	}
}

func mine(s *session) {
	paid := []coin.Payment{script.Pay("Ben", coin.Ann, 9, s.between(1, 3), 0), script.Pay("Ann", coin.Shop, 105, 4, 0), script.Pay("Eve", coin.Shop, 5, 0, 0)}
	lists := [][]coin.Payment{nil, paid[:1], paid}
	if s.large {
		lists = append(lists, script.Series("Ann", 0, coin.MaxPayments), hugePayments(s))
	}
	for _, payments := range lists {
		draft := script.Rooted(script.Chain{}.Grow(s.Rand, s.IntN(2)).Draft(s.Rand, s.between(coin.MinDifficulty, 6), payments...))
		draft.Miner = append(oddAddresses, coin.Ann, coin.Ben)[s.IntN(6)]
		draft = script.Rooted(draft)
		if len(payments) == 1 {
			draft.Nonce = 0
		}
		want := script.Search(draft, draft.Difficulty, 64)
		for want.Nonce-draft.Nonce < 1<<draft.Difficulty { // a search that is too short would hide mistakes at its ends
			draft.Nonce = want.Nonce + 1
			want = script.Search(draft, draft.Difficulty, 64)
		}
		misses := want.Nonce - draft.Nonce
		s.mines(want, draft.Nonce, mostAttempts, "found")
		s.mines(want, draft.Nonce, misses+1, "last nonce")
		s.mines(want, want.Nonce, 1, "first nonce")
		s.mines(want, draft.Nonce, misses, "beyond")
		s.mines(want, want.Nonce, 0, "beyond")
		for _, spare := range []int{0, 1} {
			b := script.Search(draft, draft.Difficulty+spare, draft.Difficulty+spare)
			s.mines(b, b.Nonce, 1, "zeros")
		}
	}
	if s.large {
		s.mines(longSearch(), longSearch().Nonce-mostAttempts+1, mostAttempts, "long")
	}
	// One block in eight needs no search at all.
	easy := script.Rooted(script.Chain{}.Draft(s.Rand, coin.MinDifficulty))
	for easy.Nonce = 0; easy.Hash().Zeros() < easy.Difficulty; easy = script.Rooted(easy) {
		easy.Miner += "0"
	}
	s.mines(easy, 0, 5, "nonce 0")
	s.mines(easy, 0, 0, "beyond")
}

// mostAttempts is the size of the largest job. The notebook states it.
const mostAttempts = 70_000

// longSearch returns a block whose nonce follows at least mostAttempts that fail.
var longSearch = sync.OnceValue(func() coin.Block {
	b := script.Rooted(coin.Block{Header: coin.Header{Previous: coin.Genesis, Difficulty: 16, Nonce: script.Pow2(49)}, Miner: coin.Ben, Reward: coin.Subsidy})
	for {
		found := script.Search(b, b.Difficulty, 64)
		if found.Nonce-b.Nonce >= mostAttempts {
			return found
		}
		b.Nonce = found.Nonce + 1
	}
})

// mines gives the ledger a job for a block. No nonce from first up to the block's own gives enough work.
func (s *session) mines(want coin.Block, first, attempts int, symptom string) {
	job := coin.Job{Previous: want.Previous, Miner: want.Miner, Payments: want.Payments, Difficulty: want.Difficulty, First: first, Attempts: attempts}
	input := fmt.Sprintf("a job with Difficulty %d, First %d and Attempts %d", job.Difficulty, first, attempts)
	r := s.call(Call{Method: "Mine", Job: job}, input)
	switch got, possible := r.Block, want.Nonce < first+attempts; {
	case r.OK && !possible:
		fail(symptom, "Mine returned true for %s. None of these nonces gives enough work.", input)
	case !possible:
	case !r.OK:
		fail("misses "+symptom, "Mine returned false for %s. The nonce %d gives enough work.", input, want.Nonce)
	case got.Previous != want.Previous || got.Miner != want.Miner || got.Difficulty != want.Difficulty || !slices.Equal(got.Payments, want.Payments):
		fail("fields", "Mine returned a block whose Previous, Miner, Difficulty or Payments differ from the job's.")
	case got.Reward != want.Reward:
		fail("reward", "Mine claimed the wrong reward for a block whose fees add up to %d. Expected: %d. Yours: %d.", want.Reward-coin.Subsidy, want.Reward, got.Reward)
	case got.Root != want.Root:
		fail("root", "Mine returned a block whose Root is not the root of its leaves.")
	case got.Nonce != want.Nonce:
		fail("nonce", "Mine did not return the first nonce with enough work for %s. Expected: %d. Yours: %d.", input, want.Nonce, got.Nonce)
	}
}

func blocks(s *session) {
	var chain script.Chain
	extends := func(b coin.Block, symptom, input string) {
		s.accepts(Call{Method: "Apply", State: chain.State(), Block: b}, chain.With(b).State(), symptom, input)
		chain = chain.With(b)
	}
	block := func(miner coin.Address, payments ...coin.Payment) coin.Block {
		b := chain.Draft(s.Rand, s.between(coin.MinDifficulty, 6), payments...)
		b.Miner = miner
		return script.Seal(b)
	}
	extends(chain.Grow(s.Rand, 1).Last(), "empty", "a block of the lowest difficulty without payments")
	extends(script.Search(script.Rooted(chain.Draft(s.Rand, coin.MinDifficulty)), coin.MinDifficulty+1, 64), "lucky", "a block whose hash has more zero bits than it needs")
	old := script.Pay("Ann", coin.Ben, s.between(1, 9), s.between(1, 5), 0)
	extends(block(coin.Eve, old), "one payment", "a block with one payment")
	extends(block(coin.Eve, script.Pay("Eve", coin.Shop, 120, 3, 0), script.Pay("shop", coin.Ben, 115, 2, 0), script.Pay("Ben", coin.Eve, 1, 0, 0), script.Pay("Eve", coin.Ann, 1, 1, 1)),
		"dependent", "a block whose payments depend on each other, and whose miner pays and is paid")
	extends(block(oddAddresses[s.IntN(2)], script.Pay("shop", "", 1, 1, 1)), "any miner", "a block whose miner has no key")
	extends(block(oddAddresses[2+s.IntN(2)]), "any miner", "a block whose miner has no key")
	extends(block(""), "any miner", "a block whose miner is the empty string")
	if s.large {
		extends(block(coin.Ann, script.Series("Ben", 1, coin.MaxPayments)...), "full", "a full block")
		extends(longSearch(), "hard", "a block of high difficulty")
	}
	for _, nonce := range []int{0, -script.Pow2(40), script.Pow2(62)} {
		b := chain.Draft(s.Rand, coin.MinDifficulty)
		b.Nonce = nonce
		extends(script.Seal(b), "any nonce", "a block whose nonce is small, negative or huge")
	}
	for _, miner := range []coin.Address{coin.Ann, coin.Ben} {
		spent, b := coin.State{coin.Ann: {Sequence: 4}, coin.Ben: {Balance: 7, Sequence: 2}}, block(miner, script.Pay("Ben", coin.Shop, 6, 1, 2))
		after, _ := coin.StandIn{}.Apply(spent, b)
		s.accepts(Call{Method: "Apply", State: spent, Block: b}, after, "empty account", "a block whose miner has spent all coins")
	}
	rich, huge := coin.State{coin.Ann: {Balance: script.Pow2(61)}, coin.Ben: {Balance: script.Pow2(55), Sequence: script.Pow2(33)}}, block(coin.Ben, hugePayments(s)...)
	richer, _ := coin.StandIn{}.Apply(rich, huge)
	s.accepts(Call{Method: "Apply", State: rich, Block: huge}, richer, "huge", "a block with very large amounts and fees")
	for _, extra := range []int{1, script.Pow2(32)} {
		greedy := huge
		greedy.Reward += extra
		s.refuses(Call{Method: "Apply", State: rich, Block: script.Seal(greedy)}, "reward", "a block with very large fees and a reward that is too high")
	}
	state := chain.State()
	s.refuses(Call{Method: "Apply", State: state, Block: block(coin.Eve, old)}, "replay", "a block with a payment from an earlier block")
	for _, bad := range chain.Invalid(s.Rand) {
		s.refuses(Call{Method: "Apply", State: state, Block: bad.Block}, bad.Symptom, "a block "+bad.Flaw)
	}
	genuine := block(coin.Ben, script.Pay("Ann", coin.Shop, 2, 1, 1))
	twin := genuine
	twin.Miner = coin.Eve
	s.refuses(Call{Method: "Apply", State: state, Block: twin}, "root", "a block whose miner was replaced after it was mined")
	extends(genuine, "after its twin", "the original of a block that was altered")
	s.refuses(Call{Method: "Apply", State: state, Block: twin}, "twin", "an altered copy of a block that it had accepted")
	s.refuses(Call{Method: "Apply", State: chain.State(), Block: genuine}, "twice", "a block that it had accepted before, in a state that already includes its payment")
}

// hugePayments returns two payments of Ann whose numbers do not fit into 32 bits, or exactly into a float64.
func hugePayments(s *session) []coin.Payment {
	return []coin.Payment{script.Pay("Ann", coin.Shop, script.Pow2(59)+1, script.Pow2(58)+s.IntN(99)*2+1, 0), script.Pay("Ann", coin.Ben, script.Pow2(33), script.Pow2(32), 1)}
}
