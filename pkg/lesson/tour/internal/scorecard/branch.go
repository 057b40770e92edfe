package scorecard

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus/nakamoto"
	"github.com/faultline-go/faultline/pkg/sim"
)

// View names a chain that a replay draws.
type View int

// The trick of the secret chain has the last two views, and every other trick has the first two.
const (
	BobsChain View = iota
	DavesChain
	PublicChain // the longest in which Alice does not pay herself
	AlicesChain // the longest in which she does
)

// Branch is the state of a chain at some time.
type Branch struct {
	At   time.Duration
	View View
	// Payees has an entry for each block: who gets Alice's coin in it, or "" if nobody does.
	Payees []string
}

// branchWatch outputs a Branch whenever a chain of its computer changes.
type branchWatch struct {
	view   View
	payees []string
}

// watchOf returns nil if a replay draws no chain of this computer.
func (t Trick) watchOf(id sim.ID) *branchWatch {
	views := map[sim.ID]View{tokyo: BobsChain, paris: DavesChain}
	if t.Plan == SecretChain {
		views = map[sim.ID]View{tokyo: PublicChain, Oslo: AlicesChain}
	}
	if view, ok := views[id]; ok {
		return &branchWatch{view: view}
	}
	return nil
}

func (b *branchWatch) look(env sim.Env, c chain) {
	if payees := c.branch(b.view); !slices.Equal(payees, b.payees) {
		b.payees = payees
		env.Output(Branch{View: b.view, Payees: payees})
	}
}

// payeeOf returns who gets Alice's coin through a command, or "" if nobody does.
func payeeOf(command any) string {
	if p, ok := command.(nakamoto.Payment); ok && p.From == alicesCoin {
		return owners[p.To]
	}
	return ""
}

func (c *minedChain) branch(view View) (longest []string) {
	branches := map[nakamoto.ID][]string{} // by the last block
	for _, block := range c.All() {
		payee := ""
		for _, item := range block.Items {
			payee += payeeOf(item.Command)
		}
		payees := append(slices.Clone(branches[block.Parent]), payee)
		branches[block.ID] = payees
		isSecret := slices.Contains(payees, owners[alicesAccount])
		if isSecret == (view == AlicesChain) && len(payees) > len(longest) {
			longest = payees
		}
	}
	if view == BobsChain || view == DavesChain {
		return branches[c.Tip().ID]
	}
	return longest
}

// A validator has only one branch, because its decisions are final.
func (c *votedChain) branch(View) (payees []string) {
	for _, p := range c.decided {
		payees = append(payees, payeeOf(p))
	}
	return payees
}
