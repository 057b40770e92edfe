package byzantine

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise/internal/bft"
	"github.com/faultline-go/faultline/pkg/exercise/play"
)

// Agreement and validity depend on who is a traitor, so battle.judge checks them.
var rules = []play.Rule{
	{From: "orders", Watch: bft.Watch(judgeDecision), Says: "A general outputs Obey exactly once."},
	{From: "letters", Watch: bft.Watch(judgeLetter), Says: "A scribe may pass on a letter with his own ID appended to Signers, but changes nothing else."},
}

func judgeDecision(a *bft.Act, _ Obey) *play.Problem {
	for range bft.Said[Obey](a) {
		return a.Wrong("2 decisions", "output Obey a second time, but must decide only once.")
	}
	return nil
}

func judgeLetter(a *bft.Act, l Letter) *play.Problem {
	for _, got := range bft.Heard[Letter](a) {
		signed := append(slices.Clone(got.Signers), a.Node)
		if got.Attack == l.Attack && (slices.Equal(l.Signers, got.Signers) || slices.Equal(l.Signers, signed)) {
			return nil
		}
	}
	return a.Wrong("forged", "forged %s. He may only add his own name at the end of a letter that he has received.", describe(l))
}
