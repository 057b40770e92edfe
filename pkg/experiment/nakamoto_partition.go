package experiment

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus/nakamoto"
	"github.com/faultline-go/faultline/pkg/sim"
)

var nakamotoPartition = &Experiment{
	Name:  "nakamoto-partition",
	About: "A partition divides the miners, both sides keep mining, and the same money is spent on both sides; then the partition heals: what is reverted?",
	Runs:  50,
	Params: slices.Concat([]Param{
		{Name: "nodes", Kind: Integer, Default: 10, Min: 2, Max: 1000, About: "How many miners there are, all with the same hash power."},
		{Name: "split", Kind: Integer, Default: 3, Min: 1, Max: 999, About: "How many of them are on the first side."},
		{Name: "duration", Unit: "h", Default: 6, Min: .001, Max: 100_000, About: "How long the partition lasts."},
		{Name: "interval", Unit: "s", Default: 600, Min: .001, Max: 1_000_000, About: "The mean time between blocks, for all miners together."},
		{Name: "depth", Kind: Integer, Unit: "blocks", Default: 6, Min: 1, Max: 1000, About: "How deep a payment is in the chain when the goods are handed over."},
	}, delaysLike("exponential", 0, 2000)),
	Metrics: []Metric{
		{Name: "undone", Unit: "blocks", About: "How many blocks the losing side reverts."},
		{Name: "first", Unit: "blocks", About: "How many blocks the first side's chain grows by during the partition."},
		{Name: "second", Unit: "blocks", About: "The same for the other side."},
		{Name: "first_wins", Chance: true, About: "Whether the first side's branch survives."},
		{Name: "taken_back", Unit: "payments", About: "How many payments are reverted after their goods were handed over during the partition; one payment is made per interval."},
		{Name: "agreed", Unit: "s", About: "The time from the end of the partition until all nodes are on the same branch."},
	},
	Perform: performNakamotoPartition,
}

func performNakamotoPartition(t *Trial) error {
	nodes, split, begin := t.Int("nodes"), t.Int("split"), 20*t.Time("interval")
	if split >= nodes {
		return fmt.Errorf("%d of %d nodes are on the first side: leave some for the other", split, nodes)
	}
	replicas := make([]*nakamoto.Replica, nodes)
	c := partitionWorld(t, begin)
	w := Must(t.World(c, func(id sim.ID) sim.Node {
		replicas[id] = nakamoto.New(nakamoto.Config{
			Power: power, Difficulty: max(1, uint64(t.Number("interval")*float64(power*nodes))), Balances: purses(t),
		}, nil)
		return replicas[id]
	}))
	first, second := replicas[0], replicas[nodes-1]
	must(w.Run(begin).Err)
	grown := []int{-first.Height(), -second.Height()}
	must(w.Run(t.Time("duration")).Err)
	grown[0], grown[1] = grown[0]+first.Height(), grown[1]+second.Height()
	branches := [][]nakamoto.Block{first.Main(), second.Main()}
	if stop := w.RunUntil(func(*sim.World) bool { return united(replicas) }); stop.Why != sim.Met {
		return fmt.Errorf("the two sides still had not agreed on a branch at %v: %v %v", w.Now(), stop.Why, stop.Err)
	}
	t.Measure("first", float64(grown[0]))
	t.Measure("second", float64(grown[1]))
	t.Measure("agreed", (w.Now() - begin - t.Time("duration")).Seconds())
	measureUndone(t, branches, first.Main())
	return nil
}

// partitionWorld separates the first nodes from the rest. In each interval of
// the partition, the owner of one purse spends it on both sides.
func partitionWorld(t *Trial, begin time.Duration) sim.Config {
	nodes, split := t.Int("nodes"), t.Int("split")
	c := sim.Config{Nodes: nodes, Link: sim.Link{Latency: delayOf(t)}, Budget: sim.Budget{Events: 1 << 40},
		Faults: []sim.Fault{sim.Partition(begin, group(0, split), group(split, nodes)), sim.Heal(begin + t.Time("duration"))}}
	for n, purse := range purses(t) {
		at := sim.When{At: begin + time.Duration(n)*t.Time("interval")}
		c.Requests = append(c.Requests,
			sim.Request{When: at, To: 0, Message: nakamoto.Payment{From: purse.Account, To: firstSeller, Amount: 1}},
			sim.Request{When: at, To: sim.ID(nodes - 1), Message: nakamoto.Payment{From: purse.Account, To: secondSeller, Amount: 1}})
	}
	return c
}

// The accounts of the sellers, one on each side, and of the first buyer.
const (
	firstSeller nakamoto.Account = 1_000_000 + iota
	secondSeller
	firstPurse
)

// purses returns one account with one coin for each interval of the partition.
func purses(t *Trial) []nakamoto.Balance {
	n := min(t.Time("duration")/t.Time("interval"), 10_000)
	list := make([]nakamoto.Balance, n)
	for i := range list {
		list[i] = nakamoto.Balance{Account: firstPurse + nakamoto.Account(i), Amount: 1}
	}
	return list
}

// united reports whether all replicas are on the same branch.
func united(replicas []*nakamoto.Replica) bool {
	for _, r := range replicas[1:] {
		if r.Height() != replicas[0].Height() {
			return false
		}
	}
	tip := replicas[0].Tip().ID
	return !slices.ContainsFunc(replicas, func(r *nakamoto.Replica) bool { return r.Tip().ID != tip })
}

// measureUndone compares the two sides' branches at the end of the partition
// with the branch that survived.
func measureUndone(t *Trial, branches [][]nakamoto.Block, stayed []nakamoto.Block) {
	undone, takenBack := make([]int, 2), 0
	for side, branch := range branches {
		for n, b := range branch {
			if n < len(stayed) && stayed[n].ID == b.ID {
				continue
			}
			undone[side]++
			if n+t.Int("depth") <= len(branch) {
				takenBack += len(b.Items)
			}
		}
	}
	t.Measure("undone", float64(max(undone[0], undone[1])))
	t.MeasureIf("first_wins", undone[0] < undone[1])
	t.Measure("taken_back", float64(takenBack))
}
