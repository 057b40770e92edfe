package fullnode

import (
	"testing"

	"github.com/faultline-go/faultline/pkg/exercise/coin"
	"github.com/faultline-go/faultline/pkg/exercise/coin/internal/script"
	"github.com/faultline-go/faultline/pkg/sim"
)

func TestTheForkTreeCountsThePaymentsOfBothBranches(t *testing.T) {
	r, p := sim.NewRand(1), script.Pay("Ann", coin.Ben, 1, 1, 0)
	chain := script.Chain{}.Add(r, coin.MinDifficulty, p, script.Pay("Ann", coin.Ben, 1, 1, 1))
	side := script.Chain{}.Add(r, coin.MinDifficulty, p)
	blocks := blocksWithPayments(chain, []sim.Event{{Value: side.Last()}})
	if len(blocks) != 3 || blocks[0].Payments != 0 || blocks[1].Payments != 2 || blocks[2].Payments != 1 {
		t.Errorf("the blocks are %+v", blocks)
	}
}

func TestABlockThatIgnoresItsOrderNamesTheField(t *testing.T) {
	order := coin.Mine{Miner: coin.Ben, Difficulty: 5, First: 100}
	for want, b := range map[string]coin.Block{
		"Miner is Eve, but the Mine message asked for Ben":           {Miner: coin.Eve, Header: coin.Header{Difficulty: 5, Nonce: 100}},
		"Difficulty is 4, but the Mine message asked for 5":          {Miner: coin.Ben, Header: coin.Header{Difficulty: 4, Nonce: 100}},
		"Nonce is 7, but the Mine message asked for one from 100 up": {Miner: coin.Ben, Header: coin.Header{Difficulty: 5, Nonce: 7}},
		"": {Miner: coin.Ben, Header: coin.Header{Difficulty: 5, Nonce: 100}},
	} {
		if got := deviation(b, order); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
