package fullnode

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/coin"
	"github.com/faultline-go/faultline/pkg/exercise/coin/internal/script"
	"github.com/faultline-go/faultline/pkg/exercise/internal/turns"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

var repertoire = play.Repertoire{
	Config: sim.Config{Nodes: 4, Names: []string{"n0", "n1", "n2", "n3"}},
	Runs:   4,
	Rules:  rules,
	Scenarios: []play.Scenario{
		{Name: "pool", Points: 10, Play: scripted(pool), Expect: "The node admits and relays each payment that is valid after those in its pool, within the limit for its sender, and no other."},
		{Name: "blocks", Points: 15, Play: scripted(blocks), Expect: "The node follows the chain with the most work, relays each new tip, and removes from its pool what that chain rules out."},
		{Name: "mine", Points: 10, Play: scripted(mine), Expect: "The node mines the first payments of its pool on its tip, and treats the block like any other."},
		{Name: "reorganise", Points: 15, Play: scripted(reorganise), Expect: "After a reorganisation, the accounts are those of the new chain, and abandoned payments that are still valid are back in the pool."},
		{Name: "parents", Points: 10, Play: scripted(parents), Expect: "The node holds a block whose parent is missing, asks for the oldest missing ancestor, and answers such requests."},
		{Name: "restart", Points: 10, Play: scripted(restart), Expect: "The node saves only blocks that it has connected. After a crash, it has all of them, and the same tip."},
		{Name: "dishonest", Points: 10, Play: scripted(dishonest), Expect: "Nothing invalid is accepted or relayed, and it keeps nothing valid out."},
		{Name: "serve", Points: 10, Play: scripted(serve), Expect: "The node announces its tip and its pool every second, and answers a Watch with its headers and proofs."},
		{Name: "network", Points: 10, Play: together, Expect: "The node follows all steps in any order, and several nodes agree after a partition, crashes and a double spend."},
	},
}

// deepest is the length of the longest branch in the large cases. The notebook states it.
const deepest = 300

func list(payments ...coin.Payment) []coin.Payment { return payments }

func pool(s *session) {
	amount := s.between(50, 60)
	first := script.Pay("Ann", coin.Shop, amount, 1, 0)
	s.admits("first", "a valid payment", first)
	s.ignores(first, "duplicate", "a payment that is already in its pool")
	s.ignores(script.Pay("Ann", coin.Ben, 5, 9, 0), "conflict", "a second payment with the same sender and sequence number, but a higher fee")
	s.ignores(script.Pay("Ann", coin.Ben, 100-amount, 0, 1), "overdraft", "a payment that its sender cannot afford after the one in the pool")
	early := script.Pay("Ann", coin.Ben, 5, 3, 2)
	s.ignores(early, "gap", "a payment that skips a sequence number")
	s.admits("second", "a sender's second payment", script.Pay("Ann", coin.Ben, 5, 2, 1))
	s.admits("retried", "a payment that it had refused before, but that is valid now", early)
	s.admits("dependent", "a payment of coins that its sender receives in the pool", script.Pay("shop", coin.Eve, amount, 0, 0))
	flood := script.Series("Eve", 0, coin.MaxPending+1)
	s.admits("within the limit", "a valid payment from a sender who is within the limit", flood[:coin.MaxPending]...)
	s.ignores(flood[coin.MaxPending], "flood", fmt.Sprintf("a payment from a sender who already has %d in the pool", coin.MaxPending))
	s.admits("after a flood", "a valid payment that follows another sender's flood", script.Pay("Ben", coin.Eve, 1, 0, 0))
}

func blocks(s *session) {
	ann, ben := script.Series("Ann", 0, 3), script.Pay("Ben", coin.Shop, s.between(5, 50), 2, 0)
	s.adopts(s.add(nil), nil, "first", "the first block")
	s.ignores(s.chain.Last(), "duplicate", "a block that it already has")
	s.admits("after a block", "a valid payment", ann[0], ben, ann[1])
	s.adopts(s.add(s.chain, ann[0]), list(ben, ann[1]), "confirmed", "a block with one of the payments in its pool")
	s.ignores(ann[0], "replay", "a payment that is already in its chain")
	s.admits("after a block", "a payment that follows one in its chain and one in its pool", ann[2])
	s.ignores(ben, "duplicate", "a payment that is still in its pool")
	s.admits("after a block", "a payment of coins that its sender receives in the pool", script.Pay("shop", coin.Eve, ben.Amount+1, 0, 0))
	s.adopts(s.add(s.chain, script.Pay("Ben", coin.Eve, 1, 0, 0)), ann[1:], "conflict", "a block with a payment that conflicts with one in its pool, on which another one depends")
	s.ignores(s.chain[s.Rand.IntN(2)], "duplicate", "an older block that it already has")
	s.adopts(s.add(s.chain, ann[1:]...), nil, "confirmed", "a block with all payments in its pool")
	s.admits("after a block", "a payment of coins that its sender has received in the chain", script.Pay("shop", coin.Ben, 3, 0, 0))

	ben1, ben2 := script.Pay("Ben", coin.Shop, 1, 0, 1), script.Pay("Ben", coin.Shop, 20, 0, 2)
	s.admits("after a block", "a valid payment", ben1, ben2)
	s.adopts(s.add(s.chain, s.pool[0], script.Pay("Ben", coin.Eve, 101, 0, 1)), nil, "conflict", "a block after which a sender cannot afford the payment in the pool")
	s.ignores(ben2, "overdraft", "a payment that its sender can no longer afford")
	s.extend(script.Pay("Ann", coin.Ben, 30, 0, 3))
	s.admits("readmitted", "a payment that it had once dropped from its pool, but that is valid again", ben2)

	// The branches below fork from blocks after the last payment, so that they need no reorganisation of the pool.
	base := s.chain
	for range 3 {
		s.extend()
	}
	long := s.chain
	for range 3 {
		s.keeps("a block whose branch has exactly as much work as its chain", s.add(long[:len(long)-1]).Last())
	}
	lucky := script.Search(script.Rooted(base.Draft(s.Rand, coin.MinDifficulty)), 7, 64)
	s.keeps("a block of the lowest difficulty whose hash happens to have many zeros", lucky)
	hard := base.Add(s.Rand, coin.MinDifficulty+1)
	s.keeps("a block of higher difficulty whose branch has less work", hard.Last())
	s.adopts(hard.Add(s.Rand, coin.MinDifficulty+1), s.pool, "work", "a block whose branch is shorter than its chain, but has more work")
	heavy := s.chain
	long = s.add(long)
	s.keeps("a block whose branch is longer than its chain, but has no more work", long.Last())
	s.adopts(s.add(long), s.pool, "overtaken", "a block with which an earlier branch has the most work again")
	s.adopts(heavy.Add(s.Rand, coin.MinDifficulty+1), s.pool, "work", "a block whose branch is shorter than its chain, but has more work")
	s.adopts(base.Add(s.Rand, 6), s.pool, "work", "a single block with more work than several others together")
	for difficulty := 7; s.Large() && difficulty <= script.Hardest; difficulty++ {
		s.adopts(base.Add(s.Rand, difficulty), s.pool, "work", "a block with twice the work of its tip, and the same parent")
	}
	if s.Large() {
		s.extend()
	}
}

func mine(s *session) {
	s.mines(nil, nil, "empty", "a Mine message while its pool is empty")
	s.extend()
	paid := list(script.Pay("Ben", coin.Shop, 9, 1, 0), script.Pay("shop", coin.Ann, 4, 5, 0), script.Pay("Ann", coin.Eve, 2, 3, 0))
	s.admits("pool", "a valid payment", paid...)
	hopeless := coin.Mine{Miner: coin.Ben, Difficulty: 40, First: s.between(100, 1000), Attempts: 3}
	events := s.Reaction(sim.Outside, hopeless)
	if outputs := turns.Only(sim.EventOutput, events); len(outputs) > 0 {
		s.Fail(s.Now(), "unlucky: output", "after a Mine message whose nonces all fail, the node should do nothing, but it passed %s to the outside.", show(outputs[0].Value))
	}
	s.believes("unlucky", "a Mine message whose nonces all fail")
	s.only(turns.Only(sim.EventSend, events), "unlucky", "a Mine message whose nonces all fail")
	s.mines(paid, nil, "some", "a Mine message while its pool has three payments")
	s.ignores(s.chain.Last(), "echo", "its own block, from a peer")
	s.keeps("a block on a side branch", s.add(s.chain[:1]).Last())
	s.mines(nil, nil, "again", "a Mine message that follows a block on a side branch")

	if s.Large() || s.Config.Seed%2 == 1 {
		waiting := s.crowd("Ann", map[bool]int{true: 12, false: 3}[s.Large()])
		s.mines(waiting[:coin.MaxPayments], waiting[coin.MaxPayments:], "full", "a Mine message while its pool has more payments than fit into a block")
	}
}

// crowd funds that many new senders in a block, and then fills the node's empty pool with their payments.
func (s *session) crowd(sponsor string, senders int) (waiting []coin.Payment) {
	var funds []coin.Payment
	for i := range senders {
		name := fmt.Sprint("customer ", i)
		funds = append(funds, script.Pay(sponsor, script.Address(name), coin.MaxPending, 0, s.chain.State()[script.Address(sponsor)].Sequence+i))
		waiting = append(waiting, script.Series(name, 0, coin.MaxPending)...)
	}
	s.extend(funds...)
	s.admits("many", "one of many valid payments from different senders", waiting...)
	return waiting
}

func reorganise(s *session) {
	s.extend(script.Pay("Ben", coin.Ann, 1, 1, 0))
	base := s.chain
	ann := list(script.Pay("Ann", coin.Ben, s.between(1, 9), 1, 0), script.Pay("Ann", coin.Ben, 2, 0, 1), script.Pay("Ann", coin.Shop, 55, 2, 2), script.Pay("Ann", coin.Eve, 4, 0, 3))
	purchase, refund := script.Pay("Eve", coin.Shop, 90, 1, 0), script.Pay("Eve", coin.Eve, 90, 2, 0)
	wages, ben := script.Pay("shop", coin.Ben, 50, 0, 0), script.Pay("Ben", coin.Ann, 2, 0, 1)

	s.extend(purchase, ann[0])
	s.extend(ann[1], wages, ann[2])
	s.admits("pool", "a valid payment", ben, ann[3])
	first := s.chain

	empty := base.Grow(s.Rand, 3)
	s.keeps("a block on a side branch", empty[1:3]...)
	s.adopts(empty, list(purchase, ann[0], ann[1], wages, ann[2], ben, ann[3]), "returned", "a reorganisation to a longer branch without payments")
	s.ignores(refund, "conflict", "a payment that conflicts with one that has returned to its pool")

	rival := s.add(s.add(base, refund), ann[0])
	s.keeps("a block with payments on a side branch", rival[1:]...)
	s.adopts(rival.Add(s.Rand, coin.MinDifficulty+1), list(ann[1], ann[2], ben, ann[3]), "equally long", "a reorganisation to an equally long branch with more work, in which Eve spends her coins differently")
	rival = s.chain

	s.adopts(first.Add(s.Rand, coin.MinDifficulty+2), list(ben, ann[3]), "back", "a reorganisation back to its first branch")
	s.adopts(rival.Add(s.Rand, coin.MinDifficulty+2, ben), ann[1:], "double spend", "a reorganisation to a branch that spends Eve's coins differently, and has one of the abandoned payments")
	s.adopts(script.Chain{}.Add(s.Rand, 7), list(base[0].Payments[0], refund, ann[0], ben, ann[1], ann[2], ann[3]), "from the start", "a reorganisation to a single block that replaces its whole chain")

	many := script.Series("Ann", 4, coin.MaxPending-1)
	s.adopts(s.add(s.chain, slices.Concat(s.pool, many[:len(many)-1])...), nil, "confirmed", "a block with all payments in its pool")
	s.admits("pool", "a valid payment", many[len(many)-1])
	returned := slices.Concat(s.chain.Last().Payments, s.pool)
	s.adopts(s.chain[:1].Add(s.Rand, coin.MinDifficulty+1), returned, "many", fmt.Sprintf("a reorganisation that abandons more than %d payments of one sender", coin.MaxPending))
	next := script.Pay("Ann", coin.Shop, 1, 0, 4+len(many))
	s.ignores(next, "over the limit", fmt.Sprintf("a payment from a sender who has more than %d in the pool", coin.MaxPending))

	if s.Large() {
		base = s.chain
		s.adopts(s.add(base, returned[0]), returned[1:], "confirmed", "a block with one of the payments in its pool")
		s.lengthen(deepest - 1)
		other := base.Grow(s.Rand, deepest-len(base))
		s.keeps("a long side branch", other[len(base):deepest-1]...)
		s.adopts(other, returned, "deep", fmt.Sprintf("a reorganisation that abandons %d blocks", deepest-1-len(base)))
	}
}

func parents(s *session) {
	s.extend()
	s.serves(s.chain[0], "serve", "its tip")
	s.ignores(coin.Want{Block: s.add(nil).Tip()}, "unknown", "a Want for a block that it has never seen")
	s.ignores(coin.Want{Block: coin.Genesis}, "genesis", "a Want for the genesis block")

	two := s.chain.Grow(s.Rand, 2)
	s.holds(two[2], two[1].Hash(), "orphan", "a block whose parent it has never seen")
	s.believes("orphan", "a block whose parent it has never seen")
	s.ignores(coin.Want{Block: two.Tip()}, "serves held", "a Want for a block that it holds, but has not validated")
	s.holds(two[2], two[1].Hash(), "again", "a block that it already holds, whose parent is still missing")
	s.Run([]time.Duration{time.Minute, time.Second}[min(s.Config.Seed%4, 1)])
	s.switches(two[1], two, nil, "child", "the missing parent of a block that it has held for a while")

	ann := script.Series("Ann", 0, 2)
	s.admits("pool", "a valid payment", ann...)
	long := s.add(s.add(s.add(s.add(s.chain), ann[0])))
	s.holds(long[5], long[4].Hash(), "orphan", "a block whose parent it has never seen")
	s.holds(long[4], long[3].Hash(), "orphan", "the parent of a block that it holds, whose own parent is missing")
	s.holds(long[6], long[3].Hash(), "oldest", "a block whose parent and grandparent it holds")
	s.holds(long[5], long[3].Hash(), "oldest", "a block that it already holds, as it does that block's parent")
	before, after := s.add(long[:4]), s.add(long[:5])
	s.holds(after.Last(), long[3].Hash(), "oldest", "a second child of a block that it holds")
	s.holds(before.Last(), long[3].Hash(), "orphan", "a second child of a block that is missing")
	stray := s.chain.Grow(s.Rand, 2)
	s.holds(stray[4], stray[3].Hash(), "orphan", "a block from another branch, whose parent it has never seen")
	s.switches(long[3], long, ann[1:], "descendants", "the oldest missing ancestor of several blocks that it holds", slices.Concat(long[3:], before[4:], after[5:])...)
	s.only(s.sends(s.Peer(), stray[3]), "side branch", "the missing parent of a block on a side branch", stray[3], stray[4])
	for _, b := range []coin.Block{before.Last(), after.Last(), stray[4], long[1]} {
		s.serves(b, "serve side", "a valid block that is not its tip, and whose ancestors have all arrived")
	}

	// Every ledger finds this block, because it has no payments and the first nonce works.
	s.lengthen(len(s.chain) + 1)
	own := s.chain.Grow(s.Rand, 2)
	b := own[len(s.chain)]
	s.holds(own.Last(), b.Hash(), "orphan", "a block whose parent it has never seen")
	s.sends(sim.Outside, coin.Mine{Miner: b.Miner, Difficulty: b.Difficulty, First: b.Nonce, Attempts: 1 << 10})
	s.chain = own
	s.believes("own parent", "mining the missing parent of a block that it holds")

	if s.Large() {
		fork := len(s.chain)
		deep := s.chain.Grow(s.Rand, deepest-fork)
		for i := len(deep) - 1; i > fork; i-- {
			s.holds(deep[i], deep[i].Previous, "deep", "one of many blocks that arrive in reverse order")
		}
		s.holds(deep.Last(), deep[fork].Hash(), "deep", fmt.Sprintf("the last of %d blocks that it holds", len(deep)-fork-1))
		s.switches(deep[fork], deep, s.pool, "deep", fmt.Sprintf("the oldest missing ancestor of %d blocks", len(deep)-fork-1), deep[fork:]...)
		s.serves(deep[0], "serve old", "the first block of a long chain")
	}
}

func restart(s *session) {
	s.reboots("empty", "a restart before the first block")
	ann := script.Series("Ann", 0, 3)
	s.extend(ann[0])
	s.reboots("one block", "a restart")
	s.ignores(ann[0], "replay", "a restart, and a payment that is in its chain")
	s.ignores(s.chain.Last(), "duplicate", "a restart, and a block that it already had")
	s.admits("pool", "a restart, and a valid payment", ann[1])
	s.mines(ann[1:2], nil, "mine", "a restart, and a Mine message")
	s.reboots("own block", "a restart that follows a block of its own")

	base := s.chain
	s.extend()
	side := s.add(base)
	s.keeps("a block whose branch has exactly as much work as its chain", side.Last())
	s.reboots("tie", "a restart with two branches of equal work")
	s.serves(side.Last(), "side branch", "a block on a side branch, after a restart")
	s.ignores(side.Last(), "duplicate", "a restart, and a block that it already had on a side branch")
	side = side.Grow(s.Rand, 2)
	s.holds(side[4], side[3].Hash(), "orphan", "a block whose parent it has never seen")
	s.switches(side[3], side, nil, "child", "the missing parent of a block that it holds")
	for range 2 {
		s.reboots("held", "a restart that follows a block that had arrived before its parent")
	}
	for effects := 1; effects <= 3; effects++ {
		s.interrupts(effects)
	}

	if s.Large() {
		s.lengthen(deepest)
		s.reboots("long", fmt.Sprintf("a restart with a chain of %d blocks", deepest))
	}
	s.savesOnlyValid()
}

// savesOnlyValid sends blocks that the node must not save, because any peer could fill its disk with them.
func (s *session) savesOnlyValid() {
	writes := func(b coin.Block) int { return len(turns.Only(sim.EventWrite, s.Reaction(s.Peer(), b))) }
	next := s.chain.Grow(s.Rand, 3)[len(s.chain):]
	s.sends(s.Peer(), tampered(next[0]))
	usual := writes(next[0])
	s.sends(s.Peer(), tampered(next[2]))
	if n := writes(next[1]); n > usual {
		s.Fail(s.Now(), "saves invalid", "the node wrote to its disk %d times instead of %d when it connected a block whose held child is invalid.", n, usual)
	}
}

func dishonest(s *session) {
	old := script.Pay("Ann", coin.Shop, 5, 1, 0)
	s.extend(old)
	s.ignores(old, "replay", "a payment that is already in its chain")
	for range coin.MaxPending {
		s.ignores(script.Theft(coin.Ben, s.chain.State()), "forged", "a forged payment")
	}
	s.admits("after forgeries", "a genuine payment from somebody whose payments were forged before", script.Pay("Ben", coin.Shop, 7, 1, 0))

	invalid := s.chain.Invalid(s.Rand)
	for i, bad := range invalid {
		if i%2 == int(s.Config.Seed%2) {
			s.ignores(bad.Block, "invalid", "a block "+bad.Flaw)
			s.ignores(coin.Want{Block: bad.Block.Hash()}, "serves invalid", "a Want for an invalid block")
		}
	}
	// A node may or may not remember that the parent is invalid.
	bad := invalid[s.Rand.IntN(len(invalid))].Block
	child, event := s.chain.With(bad).Add(s.Rand, 6).Last(), "a block with much work on top of an invalid one"
	s.only(s.sends(s.Peer(), child), "child of invalid", event, coin.Want{Block: bad.Hash()})
	s.ignores(bad, "child of invalid", event)

	next := s.add(s.chain)
	s.ignores(tampered(next.Last()), "tampered", "a block whose miner was replaced after it was mined")
	s.adopts(next, s.pool, "twin", "a valid block that has the same header as an invalid one before it")
	s.ignores(tampered(next.Last()), "tampered", "an altered copy of its tip")
	s.serves(next.Last(), "overwritten", "a block of which an altered copy has arrived")

	for _, forgeryFirst := range []bool{true, false} {
		next = s.add(s.add(s.add(s.chain), script.Pay("Eve", coin.Shop, 1, 0, s.chain.State()[coin.Eve].Sequence)))
		n := len(s.chain)
		copies := []coin.Block{next[n+1], tampered(next[n+1]), next[n+1]}
		copies[2].Reward = 1000
		for amount := range 9 {
			copies = append(copies, diverted(next[n+1], amount))
		}
		if forgeryFirst {
			slices.Reverse(copies)
		}
		greedy := next[:n+1].Draft(s.Rand, 7)
		greedy.Miner, greedy.Reward = coin.Mallory, 1000
		greedy = script.Seal(greedy)
		for _, b := range slices.Concat([]coin.Block{greedy}, copies, next[n+2:]) {
			s.holds(b, next[n].Hash(), "orphan", "a block whose parent is missing")
		}
		s.switches(next[n], next, s.pool, "held twin", "the missing parent of a valid block, altered copies of it and an invalid block", next[n:]...)
		s.only(s.sends(s.Peer(), s.add(script.Chain{greedy}).Last()), "keeps invalid", "the child of a held block that has turned out to be invalid", coin.Want{Block: greedy.Hash()})
	}

	next = s.chain.Grow(s.Rand, 2)
	s.holds(tampered(next.Last()), next.Last().Previous, "orphan", "a block whose parent is missing")
	s.adopts(next[:len(next)-1], s.pool, "held twin", "the missing parent of an altered block")
	s.adopts(next, s.pool, "twin", "a valid block of which it had held an altered copy")
	s.keepsDescendants()

	if s.Large() {
		next = s.chain.Grow(s.Rand, 3)
		n := len(s.chain)
		s.holds(next[n+1], next[n].Hash(), "orphan", "a block whose parent is missing")
		stray := s.add(s.add(nil)).Last()
		for range deepest {
			s.holds(stray, stray.Previous, "flood", "a block that it already holds, many times over")
		}
		for range deepest - 10 {
			junk := s.add(s.add(nil)).Last()
			s.holds(junk, junk.Previous, "flood", "one of a flood of blocks whose parents never arrive")
		}
		s.holds(next[n+2], next[n].Hash(), "flood", "a flood of useless blocks, and the child of a block that it held before")
		s.switches(next[n], next, s.pool, "flood", "a flood of useless blocks, and the missing ancestor of two valid ones", next[n:]...)
	}
	s.reboots("restart", "invalid blocks and a restart")
}

// keepsDescendants has an altered copy turn out invalid while the node holds the child of the original.
func (s *session) keepsDescendants() {
	n := len(s.chain)
	next := s.chain.Grow(s.Rand, 3)
	s.holds(tampered(next[n+1]), next[n].Hash(), "orphan", "a block whose parent is missing")
	s.holds(next[n+2], next[n].Hash(), "orphan", "the child of a block that it holds")
	s.adopts(next[:n+1], s.pool, "held twin", "the missing parent of an altered block")
	s.switches(next[n+1], next, s.pool, "descendant", "a valid block whose child had arrived together with an altered copy of it")
}

// diverted returns an invalid block with the same hash, in which only the first payment differs.
func diverted(b coin.Block, extra int) coin.Block {
	b.Payments = slices.Clone(b.Payments)
	b.Payments[0].To = coin.Mallory
	b.Payments[0].Amount += extra
	return b
}

// tampered returns an invalid block with the same hash.
func tampered(b coin.Block) coin.Block {
	b.Miner = coin.Mallory
	return b
}
