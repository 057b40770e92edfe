package wallet

import (
	"fmt"
	"math"
	"sync"
	"time"

	"github.com/faultline-go/faultline/pkg/director"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/coin"
	"github.com/faultline-go/faultline/pkg/exercise/coin/internal/script"
	"github.com/faultline-go/faultline/pkg/sim"
)

// hopeless is how far behind the attacker is when a race is given up.
const hopeless = 12

// doubleSpend returns Eve's two payments. They are signed once, because that is slow in a browser.
var doubleSpend = sync.OnceValues(func() (purchase, refund coin.Payment) {
	return script.Pay("Eve", coin.Shop, 90, 1, 0), script.Pay("Eve", coin.Eve, 90, 1, 0)
})

// Race tries one double spend with a new full node and a new attacker, such as new(Node) and
// new(Attacker), and reports whether the shop has lost its payment.
//
// The attacker has mined one block in secret when Eve pays the shop. After that, it finds
// each block with the probability share. The shop delivers at the given number of
// confirmations, and the attacker then gives up if it is 12 blocks behind.
//
// Race panics with an explanation if an argument is out of range, or if the node does not mine the payment.
func Race(node, attacker sim.Node, share float64, confirmations int, seed uint64) bool {
	if !(share >= 0 && share <= 0.9) || confirmations < 1 || confirmations > 100 {
		panic(fmt.Sprintf("wallet.Race: the share is %v and the number of confirmations is %d: give a share from 0 to 0.9, and 1 to 100 confirmations", share, confirmations))
	}
	const honest, thief = 0, 1
	r := sim.NewRand(seed<<7 | uint64(confirmations)) // races for different numbers of confirmations are independent
	world, err := sim.New(sim.Config{Nodes: 2, Seed: seed}, func(id sim.ID) sim.Node { return exercise.Forgiving([]sim.Node{node, attacker}[id]) })
	if err != nil {
		panic(err)
	}
	stage := director.Stage{World: world}
	tell := func(to sim.ID, message any) {
		stage.Request(to, message)
		stage.Run(time.Microsecond)
	}
	mine := func(id sim.ID) {
		tell(id, coin.Mine{Miner: []coin.Address{coin.Ben, coin.Eve}[id], Difficulty: coin.MinDifficulty, First: r.IntN(min(1<<40, math.MaxInt/2)), Attempts: 1 << 20})
	}
	paid := func() bool {
		tell(honest, coin.Ask{})
		return exercise.Latest[coin.Answer](world, honest).State[coin.Shop].Balance > 0
	}

	purchase, refund := doubleSpend()
	tell(thief, Attack{Fork: coin.Genesis, Refund: refund})
	mine(thief)
	tell(honest, purchase)
	for public, secret := 0, 1; public < confirmations || public-secret < hopeless && secret <= public; {
		if r.Bool(share) {
			mine(thief)
			secret++
			continue
		}
		mine(honest)
		if public++; public == confirmations {
			if !paid() {
				panic("wallet.Race: the shop was never paid: either the Node does not mine payments, so finish 20b and steps 1, 2, 3, 5 and 6 of 20a, or the Attacker published too early")
			}
			tell(thief, Delivered{})
		}
	}
	return !paid()
}
