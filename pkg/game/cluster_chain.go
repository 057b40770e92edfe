package game

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/consensus/nakamoto"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/sim"
)

// The accounts of Nakamoto's chain. Alice has one coin.
const alice, bob, carol nakamoto.Account = 100, 101, 102

var accountNames = map[nakamoto.Account]string{alice: "Alice", bob: "Bob", carol: "Carol"}

// chainExhibit is Nakamoto's chain with miners of equal hash rate, who together find
// one block per second.
func chainExhibit(miners int) exhibit {
	c := nakamoto.Config{Power: 1000, Difficulty: uint64(1000 * miners), Balances: []nakamoto.Balance{{Account: alice, Amount: 1}}}
	pay := func(to nakamoto.Account) cluster.Request {
		return cluster.Request{Label: "Alice pays " + accountNames[to], On: everyone(miners), Make: func(_ int, miner sim.ID) (sim.ID, any) {
			return miner, nakamoto.Payment{From: alice, To: to, Amount: 1}
		}}
	}
	return exhibit{
		name:    "nakamoto",
		newNode: func(sim.ID) sim.Node { return nakamoto.New(c, nil) },
		judge:   func(w *sim.World) []check.Verdict { return []check.Verdict{paymentsStay(w, miners)} },
		picture: forkPicture,
		spec: cluster.Spec{
			Figure: "miner",
			Config: sim.Config{Nodes: miners, Link: sim.Link{Latency: sim.Uniform(100*time.Millisecond, 200*time.Millisecond)}},
			Title:  "Nakamoto's chain", Duration: 15 * time.Second, Label: chainLabel, Caption: chainCaption,
			Goal: "Your goal: undo a payment that has two confirmations. Alice has one coin, and can offer it to Bob at one miner and to Carol at another. " +
				"Firing a miner's timer makes it find a block.",
			Requests: []cluster.Request{pay(bob), pay(carol)},
		},
	}
}

func payments(b nakamoto.Block) (list []nakamoto.Payment) {
	for _, item := range b.Items {
		if p, ok := item.Command.(nakamoto.Payment); ok {
			list = append(list, p)
		}
	}
	return list
}

func chainLabel(value any) string {
	switch v := value.(type) {
	case nakamoto.Payment:
		return accountNames[v.From] + " pays " + accountNames[v.To]
	case nakamoto.Item:
		return chainLabel(v.Command)
	case nakamoto.Found:
		return "found " + shortID(v.Block)
	case nakamoto.Reorganised:
		return fmt.Sprintf("reorganisation of depth %d", v.Undone)
	case nakamoto.Block:
		text := fmt.Sprintf("Block %s on %s, height %d, by n%d", shortID(v.ID), shortID(v.Parent), v.Height, v.Miner)
		for _, p := range payments(v) {
			text += ": " + chainLabel(p)
		}
		return text
	}
	return ""
}

func shortID(id nakamoto.ID) string { return id.String()[:4] }

func chainCaption(w *sim.World, id sim.ID) string {
	r := w.Node(id).(*nakamoto.Replica)
	owner := alice
	for _, account := range []nakamoto.Account{bob, carol} {
		if r.Balance(account) > 0 {
			owner = account
		}
	}
	return fmt.Sprintf("height %d\ncoin: %s", r.Height(), accountNames[owner])
}

// paymentsStay is violated if a miner has left a branch on which a payment had two
// confirmations, and its new branch has paid the coin to somebody else.
func paymentsStay(w *sim.World, miners int) check.Verdict {
	v := check.Verdict{Property: "confirmed payments stay", Outcome: check.Holds, Offending: -1}
	for id := range sim.ID(miners) {
		r, up := w.Node(id).(*nakamoto.Replica)
		// A miner that has only heard of the other branch has not left it.
		left := slices.ContainsFunc(w.Outputs(), func(out sim.Out) bool {
			change, ok := out.Value.(nakamoto.Reorganised)
			return ok && out.Node == id && change.Undone >= 2
		})
		if !up || !left {
			continue
		}
		all := r.All()
		for _, b := range all {
			for _, p := range payments(b) {
				confirmed := slices.ContainsFunc(all, func(child nakamoto.Block) bool { return child.Parent == b.ID })
				if confirmed && r.Balance(p.To) == 0 && r.Balance(p.From) == 0 {
					v.Outcome = check.Violated
					v.Reason = fmt.Sprintf("“%s” had two confirmations in block %s, but on the branch that n%d now follows, the coin went to somebody else.", chainLabel(p), shortID(b.ID), id)
					return v
				}
			}
		}
	}
	return v
}
