// Package panel holds the buttons and pictures of the clusters at the end of exercises.
// They are not in the exercises' own packages, because a submission imports its exercise's
// package, and the sandbox must not have to compile nb and chart.
package panel

import (
	"fmt"
	"math"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/byzantine"
	"github.com/faultline-go/faultline/pkg/exercise/failover"
	"github.com/faultline-go/faultline/pkg/exercise/lightclient"
	"github.com/faultline-go/faultline/pkg/exercise/longestchain"
	"github.com/faultline-go/faultline/pkg/exercise/synod"
	"github.com/faultline-go/faultline/pkg/nb"
	"github.com/faultline-go/faultline/pkg/sim"
)

// treeWidth is the width in pixels of a picture beside a cluster.
const treeWidth = 420

// Orders returns the commander's buttons in 08a: attack and retreat, for each of three lieutenants.
func Orders() (buttons []nb.Request) {
	for to := sim.ID(1); to <= 3; to++ {
		for _, attack := range []bool{true, false} {
			buttons = append(buttons, nb.Request{
				Label:   fmt.Sprintf("L%d: %s", to, byzantine.Label(byzantine.Order{Attack: attack})),
				To:      sim.Group{byzantine.Commander},
				Message: byzantine.Command{To: to, Attack: attack},
			})
		}
	}
	return buttons
}

// Proposals returns the buttons of 09a, in which process 5 proposes red and process 6 proposes blue.
func Proposals() []nb.Request {
	return []nb.Request{
		{Label: "Propose red", To: sim.Group{5}, Message: synod.Propose{Value: "red"}},
		{Label: "Propose blue", To: sim.Group{6}, Message: synod.Propose{Value: "blue"}},
	}
}

// MinersTree draws the blocks that the miners of 13a have output.
func MinersTree(w *sim.World) *chart.Picture {
	tree, seen := chart.Forks{Blocks: []chart.Block{{ID: "0"}}}, map[int]bool{0: true}
	for _, out := range w.Outputs() {
		if b, ok := out.Value.(longestchain.Block); ok && !seen[b.ID] {
			seen[b.ID] = true
			tree.Blocks = append(tree.Blocks, chart.Block{ID: fmt.Sprint(b.ID), Parent: fmt.Sprint(b.Parent)})
		}
	}
	return chart.ForkTree(chart.Spec{Width: treeWidth}, tree)
}

// ClientAndPeers returns the buttons of 13d, in which process 0 is the client, and 1 and 2 are its peers.
func ClientAndPeers() []nb.Request {
	buttons := []nb.Request{{Label: "Ask about the payment", To: sim.Group{0}, Message: lightclient.Ask{Payment: lightclient.Purchase()}}}
	for _, order := range []lightclient.Order{lightclient.MineEasy, lightclient.MineHard, lightclient.MinePayment, lightclient.FakeHeader, lightclient.ForgeProof} {
		buttons = append(buttons, nb.Request{Label: string(order), To: sim.Group{1, 2}, Message: order})
	}
	return buttons
}

// PeersTree draws the valid blocks that the peers of 13d have mined.
func PeersTree(w *sim.World) *chart.Picture {
	tree := chart.Forks{Blocks: []chart.Block{{ID: string(lightclient.Genesis)}}}
	for _, out := range w.Outputs() {
		mined, ok := out.Value.(lightclient.Mined)
		if !ok {
			continue
		}
		h := mined.Header
		block := chart.Block{ID: string(h.Hash()), Parent: string(h.Previous), Miner: exercise.NameOf(w, out.Node), Work: math.Exp2(float64(h.Difficulty))}
		if mined.HasPurchase {
			block.Label = "the payment"
		}
		tree.Blocks = append(tree.Blocks, block)
	}
	return chart.ForkTree(chart.Spec{Width: treeWidth}, tree)
}

// ServersAndMaster returns the buttons of 15a, in which processes 0 to 2 are servers, and 3 is the master.
func ServersAndMaster() []nb.Request {
	buttons := []nb.Request{
		{Label: "Update", Make: func(n int) any { return failover.Update{ID: uint64(n), Value: n} }},
		{Label: "Query", Make: func(n int) any { return failover.Query{ID: uint64(n)} }},
	}
	for _, members := range [][]sim.ID{{0, 1, 2}, {1, 2}, {0}, {2}} {
		view := func(n int) any { return failover.View{Number: uint64(n + 1), Members: members} }
		label := "View"
		for _, id := range members {
			label += fmt.Sprintf(" S%d", id+1)
		}
		buttons = append(buttons, nb.Request{Label: label, To: sim.Group{3}, Make: view})
	}
	return buttons
}
