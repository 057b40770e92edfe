package longestchain

import (
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/sim"
)

// This file has what the cluster at the end of the notebook needs.

// PaidOnce returns an error if a chain contains a payment twice.
func PaidOnce(w *sim.World) error {
	paid := map[int][]int{} // the payments in the chain that ends with each block
	for _, out := range w.Outputs() {
		b, ok := out.Value.(Block)
		if !ok {
			continue
		}
		payments := slices.Concat(paid[b.Parent], b.Payments)
		slices.Sort(payments)
		if len(slices.Compact(slices.Clone(payments))) < len(payments) {
			return fmt.Errorf("the chain that ends with block %d has the payments %v", b.ID, payments)
		}
		paid[b.ID] = payments
	}
	return nil
}

// Reversed reports whether a miner has switched to a chain that lacks a payment of its previous one.
func Reversed(w *sim.World) bool {
	paid, latest := map[int][]int{}, map[sim.ID][]int{}
	for _, out := range w.Outputs() {
		b, ok := out.Value.(Block)
		if !ok {
			continue
		}
		paid[b.ID] = slices.Concat(paid[b.Parent], b.Payments)
		if slices.ContainsFunc(latest[out.Node], func(p int) bool { return !slices.Contains(paid[b.ID], p) }) {
			return true
		}
		latest[out.Node] = paid[b.ID]
	}
	return false
}

// Caption shows the tip that a miner has output last.
func Caption(w *sim.World, id sim.ID) string {
	return fmt.Sprint("tip: block ", exercise.Latest[Block](w, id).ID)
}

// Label describes a block by its ID and its payments. It returns "" for any other value.
func Label(value any) string {
	if b, ok := value.(Block); ok {
		return fmt.Sprint("block ", b.ID, " ", b.Payments)
	}
	return ""
}
