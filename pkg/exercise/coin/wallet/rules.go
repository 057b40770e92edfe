package wallet

import (
	"github.com/faultline-go/faultline/pkg/exercise/coin"
	"github.com/faultline-go/faultline/pkg/exercise/coin/internal/script"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// The rules end where the attacker's checks begin. A rule that could compute the right counts
// would be the solution, so the session, which has made each report, judges those.
var rules = []play.Rule{
	{From: "pay", Until: "secret", Watch: outputsOnlyChanges, Says: "The wallet outputs one Confirmed for each payment whose count a report has changed, and nothing else."},
	{From: "restart", Until: "secret", Watch: savesFirst, Says: "The wallet saves each payment, calls Sync, and only then sends it."},
}

func outputsOnlyChanges(s *play.Stage) *play.Problem {
	counts := map[coin.Payment]int{}
	for step := range script.Steps(s) {
		if step.Kind == sim.EventStart && step.Node == s.Student {
			clear(counts)
		}
		_, isReport := step.Value.(coin.Report)
		for _, e := range step.Effects {
			switch got, ok := e.Value.(coin.Confirmed); {
			case e.Kind != sim.EventOutput:
			case !ok:
				return step.Wrong("output", "the wallet output %s, which is not a coin.Confirmed.", sim.Show(e.Value))
			case !isReport:
				return step.Wrong("no report", "the wallet output the count %d for [%v], although it was not handling a report.", got.Confirmations, got.Payment)
			case got.Confirmations == counts[got.Payment]:
				return step.Wrong("unchanged", "the wallet output the count %d for [%v], although that is not a change.", got.Confirmations, got.Payment)
			default:
				counts[got.Payment] = got.Confirmations
			}
		}
	}
	return nil
}

func savesFirst(s *play.Stage) *play.Problem {
	for step := range script.Steps(s) {
		_, isPay := step.Value.(coin.Pay)
		for _, e := range step.Effects {
			if !isPay || e.Kind == sim.EventSync {
				break
			}
			if _, isPayment := e.Value.(coin.Payment); isPayment && e.Kind == sim.EventSend {
				return step.Wrong("sends first", "the wallet sent a payment before it had synced its disk. After a crash at that moment, it would use the sequence number again.")
			}
		}
	}
	return nil
}
