package quiz

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/consensus/nakamoto"
	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/sim"
)

// mine starts miners with these percentages of the hash rate, who together find a block
// every ten minutes on average.
func mine(c sim.Config, shares ...int) (*sim.World, []*nakamoto.Replica) {
	miners := make([]*nakamoto.Replica, len(shares))
	c.Nodes = len(shares)
	return must(sim.New(c, func(id sim.ID) sim.Node {
		miners[id] = nakamoto.New(nakamoto.Config{Power: uint64(shares[id]), Difficulty: 100 * 600, Quiet: true}, nil)
		return miners[id]
	})), miners
}

func hasBlock(chain []nakamoto.Block, b nakamoto.Block) bool {
	return slices.ContainsFunc(chain, func(other nakamoto.Block) bool { return other.ID == b.ID })
}

// forkedChain returns a question on the confirmations of a payment, without its text.
// The retired questions also use it, so its results must not change.
func forkedChain(r *sim.Rand) (Question, bool) {
	world, miners := mine(sim.Config{Seed: r.Uint64(), Link: sim.Link{Latency: sim.Uniform(2*time.Minute, 6*time.Minute)}}, 34, 33, 33)
	advance(world, 100*time.Minute)
	all, main := miners[0].All(), miners[0].Main()
	stale := slices.DeleteFunc(slices.Clone(all), func(b nakamoto.Block) bool { return hasBlock(main, b) })
	if len(main) < 6 || len(main) > 8 || len(stale) < 2 || len(stale) > 3 || slices.ContainsFunc(stale, func(b nakamoto.Block) bool { return int(b.Height) >= len(main) }) {
		return Question{}, false
	}
	paid := all[r.IntN(len(all)-2)]
	blocks, numbers := []chart.Block{{ID: nakamoto.ID(0).String()}}, map[nakamoto.ID]int{}
	var links []string
	for i, b := range all {
		block := chart.Block{ID: b.ID.String(), Parent: b.Parent.String()}
		if b.ID == paid.ID {
			block.Label = "Ann pays the shop"
		}
		blocks, numbers[b.ID] = append(blocks, block), i+1
		links = append(links, fmt.Sprintf("%d follows %d", i+1, numbers[b.Parent]))
	}
	// With every branch as a head, all blocks look alike, so the student has to find the longest chain.
	heads := []string{miners[0].Tip().ID.String()}
	for _, b := range stale {
		heads = append(heads, b.ID.String())
	}
	spec := chart.Spec{Title: "A blockchain with forks", Width: 340} // a phone would shrink a wider one, and its mark
	q := Question{
		Picture:     chart.ForkTree(spec, chart.Forks{Blocks: blocks, Heads: heads}),
		Description: fmt.Sprintf("Numbering the blocks in order of arrival, block %s. Ann's payment is in block %d.", enumerate(links), numbers[paid.ID]),
		Units:       counted("confirmation"), Simulated: true,
		Explanation: "Ann's block is on a branch that lost the race, so her payment has no confirmations. It has to be included in another block before it counts. " +
			"This is why a shop should not trust a payment as soon as it appears in a block.",
	}
	if hasBlock(main, paid) {
		after := len(main) - int(paid.Height)
		q.Value = float64(after + 1)
		q.Explanation = fmt.Sprintf("Ann's block is in the longest chain and is followed there by %s, which makes %s. Blocks on the other branches do not count. "+
			"To undo the payment, an attacker would have to build a longer branch that starts before her block.", wording.Count(after, "block"), wording.Count(after+1, "confirmation"))
	}
	return q, true
}
