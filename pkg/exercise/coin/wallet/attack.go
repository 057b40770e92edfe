package wallet

import (
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise/coin"
	"github.com/faultline-go/faultline/pkg/exercise/coin/internal/script"
	"github.com/faultline-go/faultline/pkg/exercise/internal/turns"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// heist is one run in which the student's attacker races against scripted miners.
type heist struct {
	script.Talk
	Attack
	public          script.Chain // from the genesis block on
	fork            int          // how many of its blocks precede the attack
	orders          []coin.Mine  // those that must have produced a secret block
	lead            int          // the secret branch's work, less the public one's
	delivered, over bool
}

func withAttacker(run func(*heist)) func(*play.Stage) *play.Problem {
	return func(stage *play.Stage) *play.Problem {
		run(&heist{Talk: alone(stage, "Eve", "Attacker"), over: true})
		return stage.Problem
	}
}

// begin starts an attack at the public tip, whether or not the last one has ended.
func (h *heist) begin() {
	h.Attack = Attack{Fork: h.public.Tip(), Refund: script.Pay("Eve", coin.Eve, 50+h.Rand.IntN(40), 1, 0)}
	h.restart()
}

// restart begins the latest attack again. No honest block may have been mined since it began.
func (h *heist) restart() {
	h.fork, h.orders, h.lead, h.delivered, h.over = len(h.public), nil, 0, false, false
	h.step(sim.Outside, h.Attack, "an Attack message")
}

func (h *heist) mine(difficulty int) {
	order := coin.Mine{Miner: []coin.Address{coin.Eve, coin.Ben}[h.Rand.IntN(2)], Difficulty: difficulty, First: script.Between(h.Rand, script.Pow2(30), script.Pow2(31)), Attempts: 1 << 20}
	h.orders, h.lead = append(h.orders, order), h.lead+1<<difficulty
	h.step(sim.Outside, order, "a Mine message")
}

func (h *heist) fail() {
	h.step(sim.Outside, coin.Mine{Miner: coin.Eve, Difficulty: 40, First: 1000, Attempts: 3}, "a Mine message whose nonces all fail")
}

func (h *heist) honest(difficulty int) {
	b := script.Search(script.Rooted(h.public.Draft(h.Rand, difficulty)), difficulty, 64) // it may have zeros to spare
	h.public, h.lead = h.public.With(b), h.lead-1<<difficulty
	h.step(h.Peer(), h.public.Last(), "an honest block")
}

// repeat sends an honest block again. It may be from before the attack.
func (h *heist) repeat() {
	if len(h.public) > 0 {
		h.step(h.Peer(), h.public[h.Rand.IntN(len(h.public))], "an honest block that it had seen before")
	}
}

func (h *heist) deliver() {
	h.delivered = true
	h.step(sim.Outside, Delivered{}, "a Delivered message")
}

// step delivers a message. The attacker must publish if it has now won, and be silent otherwise.
func (h *heist) step(from sim.ID, message any, event string) {
	sent := turns.Only(sim.EventSend, h.Reaction(from, message))
	if won := !h.over && h.delivered && h.lead > 0; won {
		h.over = true
		h.published(sent, event)
		return
	}
	if len(sent) == 0 {
		return
	}
	symptom, reason := "behind", "its branch has less work than the public one"
	switch {
	case h.over:
		symptom, reason = "no attack", "no attack is in progress"
	case !h.delivered:
		symptom, reason = "early", "the shop has not delivered yet"
	case h.lead == 0:
		symptom, reason = "tie", "its branch has only as much work as the public one"
	}
	h.Fail(sent[0].At, symptom, "after %s, the attacker sent a message to %s, although %s.", event, h.Name(sent[0].Peer), reason)
}

func (h *heist) published(sent []sim.Event, event string) {
	for _, id := range h.Others {
		blocks := script.To[coin.Block](id, sent)
		if len(blocks) != len(h.orders) {
			symptom := map[bool]string{true: "silent", false: "incomplete"}[len(blocks) == 0]
			h.Fail(h.Now(), symptom, "the attacker had the goods and more work after %s, but did not send %s exactly its branch. Expected blocks: %d. Yours: %d.",
				event, h.Name(id), len(h.orders), len(blocks))
			return
		}
		previous, payments := h.Fork, []coin.Payment{h.Refund}
		for i, b := range blocks {
			which := fmt.Sprintf("block %d of the published branch", i+1)
			switch order := h.orders[i]; {
			case b.Previous != previous:
				h.Fail(h.Now(), "link", "%s does not build on the block before it. Expected Previous: %q. Yours: %q.", which, previous, b.Previous)
			case !slices.Equal(b.Payments, payments):
				h.Fail(h.Now(), "contents", "%s holds the wrong payments. %s.", which, script.Mismatch(b.Payments, payments))
			case b.Miner != order.Miner || b.Difficulty != order.Difficulty || b.Nonce < order.First || b.Hash().Zeros() < b.Difficulty:
				h.Fail(h.Now(), "order", "the miner, the difficulty or the nonce of %s is not what its Mine message asked for.", which)
			}
			previous, payments = b.Hash(), nil
		}
	}
}

func secret(h *heist) {
	const easy = coin.MinDifficulty
	for range h.Rand.IntN(3) { // before any attack
		h.honest(easy)
	}
	h.mine(easy)
	h.deliver()
	h.begin()
	h.mine(easy)
	h.honest(easy)
	h.fail()
	h.mine(easy)
	h.deliver() // it is already ahead
	h.mine(easy)
	h.honest(easy)

	h.begin()
	h.honest(easy)
	h.honest(easy)
	h.deliver()
	for range 3 { // it catches up, draws level and overtakes
		h.fail()
		h.mine(easy)
	}
}

func races(h *heist) {
	const easy = coin.MinDifficulty
	for range 12 {
		h.begin()
		wait, spread := h.Rand.IntN(4), 1+2*h.Rand.IntN(2)
		for range 4 + h.Rand.IntN(12) {
			switch h.Rand.IntN(6) {
			case 4:
				h.fail()
			case 0, 1:
				h.mine(easy + h.Rand.IntN(spread))
			case 2, 3:
				h.honest(easy + h.Rand.IntN(spread))
			default:
				h.repeat()
			}
			if !h.delivered && len(h.public)-h.fork >= wait && h.Rand.Bool(.7) {
				h.deliver()
			}
		}
	}
	h.begin()
	h.mine(easy)
	h.restart()
	h.deliver()
	h.mine(easy + 1)
	h.restart() // after it has won
	h.mine(easy)
	h.deliver()

	// A tiny lead after large totals shows work that is weighted wrongly, and an attack that gives up.
	h.begin()
	h.honest(easy + 2)
	h.deliver()
	for range 5 {
		h.mine(easy)
	}
	if h.Large() {
		h.begin()
		for range deepest - 1 {
			h.honest(easy)
		}
		h.step(h.Peer(), h.public[h.fork], "an honest block that it had seen long before")
		h.deliver()
		for range deepest {
			h.mine(easy)
		}
		h.begin()
		h.mine(script.Hardest)
		h.mine(easy)
		h.honest(script.Hardest - 1)
		h.honest(script.Hardest)
		h.deliver()
		h.mine(script.Hardest - 1)
		h.begin()
		h.deliver()
		for range 9 {
			h.honest(script.Hardest)
		}
		for range 10 {
			h.mine(script.Hardest)
		}
	}
}
