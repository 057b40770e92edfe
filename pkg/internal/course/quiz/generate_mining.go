package quiz

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/sim"
)

// hashLinks asks how far a change spreads through a chain whose blocks are listed out of order.
func hashLinks(r *sim.Rand) (Question, bool) {
	const blocks = 8
	letters, lines, hashes := r.Perm(blocks), make([]string, blocks), []string{"0000"}
	var order []string
	for i, letter := range letters {
		hash := fmt.Sprintf("%.2x", sha256.Sum256(fmt.Appendf(nil, "%s pay %d", hashes[i], r.Uint64())))
		if slices.Contains(hashes, hash) {
			return Question{}, false
		}
		lines[letter] = fmt.Sprintf("Block %s contains the hash %s, and its own hash is %s.", letterOf(letter), hashes[i], hash)
		hashes, order = append(hashes, hash), append(order, letterOf(letter))
	}
	changed := r.IntN(blocks - 1)
	return Question{
		Text: fmt.Sprintf("These blocks form one chain. They are listed in no particular order, and their hashes are shortened.\n\n%s\n\n"+
			"A forger alters a payment in block %s. How many of the other blocks must the forger alter so that they all form a chain again?", sentences(lines), order[changed]),
		Value: float64(blocks - 1 - changed), Units: counted("block"),
		Explanation: fmt.Sprintf("Each block contains the hash of the previous one, so the order is %s. Altering block %s changes its hash, and breaks the link from the next block. "+
			"Repairing that link changes that block's hash in turn, and so on to the tip, which makes %s.", enumerate(order), order[changed], wording.Count(blocks-1-changed, "block")),
	}, true
}

// confirmationsInForks asks how many confirmations a payment has in a chain with forks.
func confirmationsInForks(r *sim.Rand) (Question, bool) {
	want := pick(r, 0.0, 3, 4, 5, 6, 7) // drawn first so that all answers are equally likely
	for {
		if q, ok := forkedChain(r); ok && q.Value == want {
			q.Text = "The picture shows all blocks that a Bitcoin node has received, with the oldest on the left. Each took the same work.\n\n" +
				"Only the marked block contains Ann's payment. How many confirmations does it have?"
			return q, true
		}
	}
}

// blocksAfterPartition asks how long the chain is once a partition has ended.
func blocksAfterPartition(r *sim.Rand) (Question, bool) {
	const cut = 3 * time.Hour
	before, west := between(r, 20, 90)*10, between(r, 8, 12)*5
	world, miners := mine(sim.Config{Seed: r.Uint64(), Link: sim.Link{Latency: sim.Constant(100 * ms)},
		Faults: []sim.Fault{sim.Partition(0, sim.Group{0}, sim.Group{1}), sim.Heal(cut)}}, west, 100-west)
	advance(world, cut)
	found := []int{len(miners[0].Main()), len(miners[1].Main())}
	if slices.Min(found) < 3 || slices.Max(found) < slices.Min(found)+2 {
		return Question{}, false
	}
	must(0, world.RunUntil(func(*sim.World) bool { return miners[0].Tip().ID == miners[1].Tip().ID }).Err)
	length := before + len(miners[0].Main())
	return Question{
		Text: fmt.Sprintf("A chain like Bitcoin's has %d blocks when a partition begins. In a simulated run, the western miners have %d%% of the hash rate and find %d blocks, "+
			"while the eastern miners find %d. Every block takes the same work. Then the partition ends, the nodes catch up with each other, and one more block is found.\n\n"+
			"How many blocks does a node's chain have now?", before, west, found[0], found[1]),
		Value: float64(length), Units: counted("block"), Simulated: true,
		Explanation: fmt.Sprintf("Branches are never merged. Every node adopts the one with the most work and discards the other, so the chain has %d + %d + 1 = %d blocks.", before, slices.Max(found), length),
	}, length == before+slices.Max(found)+1
}

// expectedWait asks how long confirmations take after miners have left.
func expectedWait(r *sim.Rand) (Question, bool) {
	const interval = 10 // minutes
	left, has, more := pick(r, 20, 25, 40, 50), between(r, 1, 3), between(r, 2, 9)
	minutes := more * interval * 100 / left
	return Question{
		Text: fmt.Sprintf("A Bitcoin payment has %s, and the seller wants %d. At that moment, miners with %d%% of the hash rate shut down. Finding a block takes as much work as before.\n\n"+
			"How many more minutes should the seller expect to wait?", wording.Count(has, "confirmation"), has+more, 100-left),
		Value: float64(minutes), Units: append(counted("minute"), "min"),
		Explanation: fmt.Sprintf("Bitcoin normally finds a block every ten minutes. With %d%% of the hash rate it carries on, but needs %d minutes per block, so %d more blocks take about %d minutes.",
			left, interval*100/left, more, minutes),
	}, true
}

// blocksOfManyNames asks how many blocks a miner with many names finds.
func blocksOfManyNames(r *sim.Rand) (Question, bool) {
	names, each, others, blocks := between(r, 2, 9)*10, between(r, 1, 6), between(r, 3, 9), between(r, 2, 9)*100
	rate := between(r, 2, 30) * 10
	hers, all := names*each, names*each+others*rate
	return Question{
		Text: fmt.Sprintf("Alice mines under %d names, each of which tries %d thousand hashes per second. There are %d other miners, and each of them tries %d thousand.\n\n"+
			"How many of the next %d blocks can Alice expect to find?", names, each, others, rate, blocks),
		Value: float64(blocks * hers / all), Units: counted("block"),
		Explanation: fmt.Sprintf("Proof of work counts hashes, not names. Alice tries %d thousand of all %d thousand hashes, so she can expect that share of the %d blocks, which is %d.",
			hers, all, blocks, blocks*hers/all),
	}, blocks*hers%all == 0 && 2*hers < all
}
