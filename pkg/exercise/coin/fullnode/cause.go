package fullnode

import (
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/coin"
	"github.com/faultline-go/faultline/pkg/exercise/coin/internal/script"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Fail notes a problem, and explains it to the debugger if the node has just answered an Ask.
func (s *session) Fail(at time.Duration, symptom, format string, args ...any) {
	if !s.Failed() && at == s.answered {
		explain(s.Stage, s.Me, s.chain, symptom)
	}
	s.Talk.Fail(at, symptom, format, args...)
}

// explain tells the debugger that a node's latest Answer should have described the chain.
// The last word of the symptom says which part of the node's state is wrong.
func explain(s *play.Stage, node sim.ID, expected script.Chain, symptom string) {
	cluster.Explain(s.Nodes, func() cluster.Cause {
		var actual, previous coin.Hash
		for out, answer := range play.Outputs[coin.Answer](s) {
			if out.Node == node {
				previous, actual = actual, answer.Tip
			}
		}
		tips := []cluster.Tip{{ID: string(expected.Tip()), Mark: cluster.Expected}, {ID: string(actual), Mark: cluster.Actual}}
		if previous != "" && previous != actual && previous != expected.Tip() {
			tips = append(tips, cluster.Tip{ID: string(previous), Mark: "previous"})
		}
		fields := map[string]string{"tip": "tip", "disagree": "tip", "pool": "pool", "state": "blocks"}
		return cluster.Cause{
			Process:  node,
			Question: coin.Ask{},
			Field:    fields[symptom[strings.LastIndex(symptom, " ")+1:]],
			Blocks:   blocksWithPayments(expected, s.Events()),
			Tips:     tips,
		}
	})
}

// blocksWithPayments is like script.Blocks, but also counts each block's payments. If a forgery
// has the header of a block in the chain, the chain's block counts.
func blocksWithPayments(c script.Chain, events []sim.Event) []cluster.Block {
	payments := map[coin.Hash]int{}
	for _, e := range events {
		if b, ok := e.Value.(coin.Block); ok {
			payments[b.Hash()] = len(b.Payments)
		}
	}
	for _, b := range c {
		payments[b.Hash()] = len(b.Payments)
	}
	blocks := script.Blocks(c, events)
	for i, b := range blocks {
		blocks[i].Payments = payments[coin.Hash(b.ID)]
	}
	return blocks
}
