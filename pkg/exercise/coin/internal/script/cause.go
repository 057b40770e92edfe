package script

import (
	"github.com/faultline-go/faultline/pkg/exercise/coin"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Blocks returns the genesis block, the chain's blocks, and all others that the events carry.
func Blocks(c Chain, events []sim.Event) []cluster.Block {
	headers := c.Headers()
	for _, e := range events {
		switch m := e.Value.(type) {
		case coin.Block:
			headers = append(headers, m.Header)
		case coin.Report:
			headers = append(headers, m.Headers...)
		}
	}
	blocks := []cluster.Block{{ID: string(coin.Genesis)}}
	for _, h := range headers {
		blocks = append(blocks, cluster.Block{ID: string(h.Hash()), Parent: string(h.Previous), Work: cluster.WorkOf(h.Difficulty)})
	}
	return blocks
}
