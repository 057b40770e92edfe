package wallet

import (
	"github.com/faultline-go/faultline/pkg/exercise/coin"
	"github.com/faultline-go/faultline/pkg/exercise/internal/turns"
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
	for t := range turns.Of(s.Events(), sim.Any) {
		if t.Kind == sim.EventStart && t.Node == s.Student {
			clear(counts)
		}
		_, isReport := t.Value.(coin.Report)
		for _, e := range t.Effects {
			switch got, ok := e.Value.(coin.Confirmed); {
			case e.Kind != sim.EventOutput:
			case !ok:
				return t.Wrong("output", "the wallet output %s, which is not a coin.Confirmed.", sim.Show(e.Value))
			case !isReport:
				return t.Wrong("no report", "the wallet output the count %d for [%v], although it was not handling a report.", got.Confirmations, got.Payment)
			case got.Confirmations == counts[got.Payment]:
				return t.Wrong("unchanged", "the wallet output the count %d for [%v], although that is not a change.", got.Confirmations, got.Payment)
			default:
				counts[got.Payment] = got.Confirmations
			}
		}
	}
	return nil
}

func savesFirst(s *play.Stage) *play.Problem {
	for t := range turns.Of(s.Events(), sim.Any) {
		_, isPay := t.Value.(coin.Pay)
		for _, e := range t.Effects {
			if !isPay || e.Kind == sim.EventSync {
				break
			}
			if _, isPayment := e.Value.(coin.Payment); isPayment && e.Kind == sim.EventSend {
				return t.Wrong("sends first", "the wallet sent a payment before it had synced its disk. After a crash at that moment, it would use the sequence number again.")
			}
		}
	}
	return nil
}
