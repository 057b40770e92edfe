package game

import "github.com/faultline-go/faultline/pkg/sim"

// most is the largest number of moves that one command may make.
const most = 200

// Auto makes n random moves. Each delivers a message or, if none is in flight, lets
// a timer fire. It stops early if a property is broken or no move is left.
func (g *Game) Auto(n int) error {
	r := sim.NewRand(g.now.config.Seed + uint64(g.Moves()))
	for i := range n {
		if i > 0 && len(g.flying()) == 0 && g.now.next.Kind == 0 {
			break
		}
		var err error
		if flying := g.flying(); len(flying) > 0 {
			err = g.Deliver(flying[r.IntN(len(flying))])
		} else {
			err = g.Wait()
		}
		if err != nil {
			return err
		}
		if g.now.broken != nil {
			break
		}
	}
	return nil
}
