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
	s.Stage.Fail(at, symptom, format, args...)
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
			Blocks:   script.Blocks(expected, s.Events()),
			Tips:     tips,
		}
	})
}
