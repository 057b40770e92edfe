package finale

import (
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise/coin"
	"github.com/faultline-go/faultline/pkg/internal/viewer/explorer"
	"github.com/faultline-go/faultline/pkg/sim"
)

// explore describes both branches. A new node is given each branch block by block, so every
// balance and every proof in the explorer is one that the student's code has computed.
func (r *race) explore(w *sim.World) (*explorer.Data, error) {
	m, _ := momentOf(w)
	data := &explorer.Data{
		StandIn: r.standIn,
		Opened:  string(coin.Genesis),
		Blocks: []explorer.Block{{
			Name: "Block 0", Hash: string(coin.Genesis), Origin: "This is the genesis block.",
			Balances: balances(coin.Opening(), coin.Opening()),
		}},
	}
	if len(m.public) > 0 {
		data.Opened = string(m.public[0].Block.Hash())
	}
	for _, branch := range [][]mined{m.public, m.branch} {
		node, before := newSolo(r.node()), coin.Opening()
		for _, b := range branch {
			page := m.describe(b)
			if answers := tell[coin.Answer](node, b.Block, coin.Ask{}); len(answers) > 0 && answers[0].Tip == b.Block.Hash() {
				page.Balances, before = balances(before, answers[0].State), answers[0].State.Clone()
			}
			for _, p := range b.Block.Payments {
				page.Payments = append(page.Payments, prove(node, p))
			}
			data.Blocks = append(data.Blocks, page)
		}
		if node.err != nil {
			return nil, fmt.Errorf("a new node fails when it is given the blocks of the race: %w", node.err)
		}
	}
	return data, nil
}

func (m moment) describe(b mined) explorer.Block {
	page := explorer.Block{
		Name: fmt.Sprint("Block ", b.Height), Hash: string(b.Block.Hash()),
		Previous: string(b.Block.Previous), Root: string(b.Block.Root), Difficulty: b.Block.Difficulty, Nonce: b.Block.Nonce,
		Origin: fmt.Sprintf("%s mined it for a reward of %d.", nameOf(b.Block.Miner), b.Block.Reward),
		Fate:   "It was abandoned.",
	}
	isEves := b.Block.Miner == coin.Eve
	if isEves {
		page.Name = fmt.Sprint("Eve's block ", b.Height)
	}
	switch {
	case m.inChain(b):
		page.Fate = "It is in the final chain."
	case isEves && m.eve.published:
		page.Fate = "The miners did not adopt it."
	case isEves:
		page.Fate = "It was never published."
	}
	return page
}

func nameOf(a coin.Address) string {
	if id := slices.Index(addresses(), a); id >= 0 {
		return names[id]
	}
	return a.String()
}

func balances(before, after coin.State) (all []explorer.Balance) {
	for _, a := range slices.Concat([]coin.Address{coin.Shop, coin.Eve, coin.Ann, coin.Ben}, addresses()[:miners]) {
		all = append(all, explorer.Balance{Name: nameOf(a), Coins: after[a].Balance, Change: after[a].Balance - before[a].Balance})
	}
	return all
}

// prove asks the node for the proof of a payment, and computes the hashes along its path.
func prove(node *solo, p coin.Payment) explorer.Payment {
	hash := p.Hash()
	proved := explorer.Payment{Text: fmt.Sprintf("%s pays %s %d", nameOf(p.From), nameOf(p.To), p.Amount), Hash: string(hash)}
	for _, report := range tell[coin.Report](node, coin.Watch{Address: p.From}) {
		i := slices.IndexFunc(report.Proofs, func(proof coin.Proof) bool { return proof.Payment == p })
		if i < 0 {
			continue
		}
		for _, step := range report.Proofs[i].Path {
			if step.Left {
				hash = coin.Join(step.Sibling, hash)
			} else {
				hash = coin.Join(hash, step.Sibling)
			}
			proved.Proof = append(proved.Proof, explorer.Step{Sibling: string(step.Sibling), Left: step.Left, Result: string(hash)})
		}
		break
	}
	return proved
}
