package nakamoto_test

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus/nakamoto"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Four miners, each with a hundred hashes a second, for a day. A block takes
// 240 000 hashes on average: ten minutes.
func Example() {
	miners := make([]*nakamoto.Replica, 4)
	world, err := sim.New(sim.Config{Nodes: 4, Seed: 1, Link: sim.Link{Latency: sim.Constant(5 * time.Second)}}, func(id sim.ID) sim.Node {
		miners[id] = nakamoto.New(nakamoto.Config{Power: 100, Difficulty: 240_000, Reward: 50}, nil)
		return miners[id]
	})
	if err != nil {
		fmt.Println(err)
		return
	}
	world.Run(24 * time.Hour)
	for id, m := range miners {
		fmt.Printf("miner %d: %d blocks, %d coins\n", id, m.Height(), m.Balance(nakamoto.Account(id)))
	}
	// Output:
	// miner 0: 144 blocks, 1750 coins
	// miner 1: 144 blocks, 1650 coins
	// miner 2: 144 blocks, 1950 coins
	// miner 3: 144 blocks, 1850 coins
}

// Six blocks are the answer to one attacker and one risk.
func ExampleConfirmations() {
	for _, share := range []float64{0.1, 0.3, 0.5} {
		fmt.Println(nakamoto.Confirmations(share, 0.001, nakamoto.Tie))
	}
	// Output:
	// 6 <nil>
	// 32 <nil>
	// 0 an attacker with 0.5 of the hash power catches up with any lead: no depth is enough
}
