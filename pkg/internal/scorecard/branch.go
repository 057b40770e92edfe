package scorecard

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus/nakamoto"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Branch is the state of one of the two chains in the trick of the secret chain.
type Branch struct {
	At       time.Duration
	IsSecret bool
	// Payees has an entry for each block: who gets Alice's coin in it, or "" if nobody does.
	Payees []string
}

// branchWatch outputs a Branch whenever the public or the secret chain of its computer changes.
type branchWatch struct {
	isSecret bool
	payees   []string
}

func (b *branchWatch) look(env sim.Env, c chain) {
	if payees := c.branch(b.isSecret); !slices.Equal(payees, b.payees) {
		b.payees = payees
		env.Output(Branch{IsSecret: b.isSecret, Payees: payees})
	}
}

// payeeOf returns who gets Alice's coin through a command, or "" if nobody does.
func payeeOf(command any) string {
	if p, ok := command.(nakamoto.Payment); ok && p.From == alicesCoin {
		return owners[p.To]
	}
	return ""
}

func (c *minedChain) branch(isSecret bool) (longest []string) {
	branches := map[nakamoto.ID][]string{} // by the last block
	for _, block := range c.All() {
		payee := ""
		for _, item := range block.Items {
			payee += payeeOf(item.Command)
		}
		payees := append(slices.Clone(branches[block.Parent]), payee)
		branches[block.ID] = payees
		if slices.Contains(payees, owners[alicesAccount]) == isSecret && len(payees) > len(longest) {
			longest = payees
		}
	}
	return longest
}

// A validator has only one branch, because its decisions are final.
func (c *votedChain) branch(bool) (payees []string) {
	for _, p := range c.decided {
		payees = append(payees, payeeOf(p))
	}
	return payees
}
