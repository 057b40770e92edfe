package lightclient

import (
	"cmp"
	"fmt"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/sim"
)

// A rule that could tell a valid chain or proof from a forged one would be the solution. So
// the session, which has made each message, judges the demands that depend on validity.
var rules = []play.Rule{
	{From: "follow", Until: "work", Watch: adoptsOnlyBetter("length", func(Header) int { return 1 }),
		Says: "The client adopts a chain that is longer than its own, and immediately outputs one Tip. It ignores all others."},
	{From: "work", Watch: adoptsOnlyBetter("work", func(h Header) int { return cluster.WorkOf(h.Difficulty) }),
		Says: "The client adopts a chain only if it has strictly more work than its own, and immediately outputs one Tip."},
}

// adoptsOnlyBetter allows one output for each Ask, and one for each Chain that beats the client's by a measure.
func adoptsOnlyBetter(measure string, weigh func(Header) int) func(*play.Stage) *play.Problem {
	return func(s *play.Stage) *play.Problem {
		var latest any // the message that has not led to an output yet
		own, ownTip, ownLength := 0, Genesis, 0
		for _, e := range s.Events() {
			if e.Node == s.Student && e.Kind == sim.EventDeliver {
				latest = e.Value
			}
			if e.Node != s.Student || e.Kind != sim.EventOutput {
				continue
			}
			switch m := latest.(type) {
			case Ask:
			case Chain:
				offered := 0
				for _, h := range m.Headers {
					offered += weigh(h)
				}
				if offered <= own {
					explain(s, ownTip)
					symptom := fmt.Sprintf("not better: %s %+d, length %+d", measure, cmp.Compare(offered, own), cmp.Compare(len(m.Headers), ownLength))
					const format = "the client output %s for a chain that is not better than its own. Its own %s: %v. That chain's: %v."
					return play.Wrong(e.At, symptom, format, sim.Show(e.Value), measure, own, offered).Blame(e.Node, e.Step)
				}
				own, ownTip, ownLength = offered, m.Headers[len(m.Headers)-1].Hash(), len(m.Headers)
			case Proof:
				return play.Wrong(e.At, "answers a proof", "the client output %s for a Proof. Expected: no output.", sim.Show(e.Value)).Blame(e.Node, e.Step)
			default:
				return play.Wrong(e.At, "several outputs", "the client made a second output for one message: %s.", sim.Show(e.Value)).Blame(e.Node, e.Step)
			}
			latest = nil
		}
		return nil
	}
}
