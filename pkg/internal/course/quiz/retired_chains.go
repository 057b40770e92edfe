// These questions are retired, and kept only to grade the quizzes of d25d40fa. Do not change them; see retired.go.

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

// countConfirmations asks how many confirmations a payment has in a chain with forks.
func countConfirmations(r *sim.Rand) (Question, bool) {
	q, ok := forkedChain(r)
	q.Text = "The picture shows all blocks that one node has received, with the oldest on the left. Only the longest chain counts. " +
		"A payment has one confirmation if its block is the newest block of the longest chain, and gains one for each block that is added after it. " +
		"A payment that is not in the longest chain has none.\n\nOnly the marked block contains Ann's payment. How many confirmations does it have?"
	return q, ok
}

// healedPartition asks what remains of two branches after a partition.
func healedPartition(r *sim.Rand) (Question, bool) {
	const cut = 3 * time.Hour
	west := between(r, 8, 12) * 5
	world, miners := mine(sim.Config{Seed: r.Uint64(), Link: sim.Link{Latency: sim.Constant(100 * ms)},
		Faults: []sim.Fault{sim.Partition(0, sim.Group{0}, sim.Group{1}), sim.Heal(cut)}}, west, 100-west)
	advance(world, cut)
	branches := [][]nakamoto.Block{miners[0].Main(), miners[1].Main()}
	short, long := min(len(branches[0]), len(branches[1])), max(len(branches[0]), len(branches[1]))
	if short < 3 || long < short+2 {
		return Question{}, false
	}
	must(0, world.RunUntil(func(*sim.World) bool { return miners[0].Tip().ID == miners[1].Tip().ID }).Err)
	main := miners[0].Main()
	if max(len(miners[0].All()), len(miners[1].All())) > short+long+1 { // the race went on after the partition
		return Question{}, false
	}
	kept := len(slices.DeleteFunc(slices.Concat(branches...), func(b nakamoto.Block) bool { return !hasBlock(main, b) }))
	q := Question{
		Text: fmt.Sprintf("A partition splits the Bitcoin network for three hours. In a simulated run, the western miners have %d%% of the hash rate and find %d blocks in that time. "+
			"The eastern miners have %d%% and find %d. Every block took the same work. Then the network heals, and the nodes agree on one chain again.\n\n",
			west, len(branches[0]), 100-west, len(branches[1])),
		Units: counted("block"), Simulated: true,
		Explanation: fmt.Sprintf("Both sides stay available and extend their own branch. Branches are never merged: every node switches to the one with the most work, which here is the longer one. "+
			"Its %d blocks remain, and all %d blocks of the other branch are discarded. Their payments count only if they are included again.", long, short),
	}
	if r.Bool(0.5) {
		q.Text, q.Value = q.Text+fmt.Sprintf("How many of these %d blocks are in that chain?", short+long), float64(kept)
	} else {
		q.Text, q.Value = q.Text+fmt.Sprintf("How many of these %d blocks are not in that chain?", short+long), float64(short+long-kept)
	}
	return q, true
}

// enoughConfirmations asks for the number of confirmations that keeps a risk below a limit.
func enoughConfirmations(r *sim.Rand) (Question, bool) {
	const deepest = 10
	shares := []int{between(r, 5, 10), between(r, 13, 17), between(r, 20, 25)}
	share, limit := pick(r, shares...), pick(r, 10, 5, 2, 1, 0.5, 0.1)
	risk := func(share, z int) float64 { return 100 * nakamoto.DoubleSpend(float64(share)/100, z, nakamoto.Tie) }
	needed := must(nakamoto.Confirmations(float64(share)/100, limit/100, nakamoto.Tie))
	if needed < 2 || needed > deepest-1 || risk(share, needed)*1.3 > limit || risk(share, needed-1) < limit*1.3 { // too close to read
		return Question{}, false
	}
	var series []chart.Series
	var values []string
	for _, s := range shares {
		line := chart.Series{Name: fmt.Sprintf("attacker with %d%%", s)}
		for z := 1; z <= deepest && risk(s, z) > 0.005; z++ {
			line.X, line.Y = append(line.X, float64(z)), append(line.Y, risk(s, z))
			if s == share {
				values = append(values, fmt.Sprintf("%.2g%% after %d", risk(s, z), z))
			}
		}
		series = append(series, line)
	}
	return Question{
		Text: fmt.Sprintf("A dishonest customer pays a shop and secretly mines a branch without that payment, in order to spend the coins again. "+
			"The chart shows the probability that this double spend succeeds, for three shares of the hash rate. The vertical axis is logarithmic.\n\n"+
			"The shop expects an attacker with %d%% of the hash rate, and accepts a risk of at most %s%%. What is the smallest number of confirmations that it should wait for?", share, formatNumber(limit)),
		Picture: chart.Lines(chart.Spec{Title: "The risk of a double spend", Height: 360, X: chart.Axis{Label: "confirmations", Min: 1, Max: deepest},
			Y: chart.Axis{Label: "risk", Unit: "%", Log: true, Marks: []chart.Mark{{At: limit, Label: formatNumber(limit) + "%"}}}}, series...),
		Description: fmt.Sprintf("For an attacker with %d%%, the risk is %s confirmations.", share, enumerate(values)),
		Value:       float64(needed), Units: append(counted("confirmation"), counted("block")...),
		Explanation: fmt.Sprintf("After %s the risk is still %.2g%%, and after %d it is %.2g%%, which is below the limit. The risk shrinks with every block but never reaches zero. "+
			"This is called probabilistic finality: the larger the payment, the longer the shop should wait.", wording.Count(needed-1, "confirmation"), risk(share, needed-1), needed, risk(share, needed)),
	}, true
}
