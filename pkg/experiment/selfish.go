package experiment

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/consensus/nakamoto"
)

var selfish = &Experiment{
	Name:  "selfish",
	About: "A mining pool withholds its blocks and publishes them only to make other miners' blocks stale (Eyal and Sirer 2014): what share of the chain does it get?",
	Runs:  100,
	Params: []Param{
		{Name: "alpha", Default: .3, Max: .499, About: "The pool's share of the total hash power."},
		{Name: "gamma", Max: 1, About: "The share of the other miners' hash power that mines on the pool's block when it ties with another block."},
		{Name: "blocks", Kind: Integer, Default: 100_000, Min: 1, Max: 100_000_000, About: "How many blocks are found in one run, stale ones included."},
	},
	Metrics: []Metric{
		{Name: "share", share: true, About: "The pool's share of the blocks in the chain."},
		{Name: "gain", Signed: true, About: "That share minus the pool's share of the hash power: what it gains by selfish mining, once the difficulty has adjusted."},
		{Name: "computed", About: "The pool's share according to equation 8 of the paper."},
		{Name: "threshold", share: true, About: "The share of the hash power above which that gain is positive: (1−γ)/(3−2γ)."},
	},
	Perform: func(t *Trial) error {
		pool := nakamoto.Pool{Alpha: t.Number("alpha"), Gamma: t.Number("gamma")}
		spoils := pool.Mine(t.Rand(), t.Int("blocks"))
		if spoils.Pool+spoils.Others == 0 {
			return fmt.Errorf("none of the %d blocks is in the chain yet: increase blocks", t.Int("blocks"))
		}
		t.Measure("share", spoils.Share())
		t.Measure("gain", spoils.Share()-pool.Alpha)
		t.Measure("computed", nakamoto.Revenue(pool.Alpha, pool.Gamma))
		t.Measure("threshold", nakamoto.Threshold(pool.Gamma))
		return nil
	},
}
