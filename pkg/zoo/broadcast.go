package zoo

import (
	"github.com/faultline-go/faultline/pkg/broadcast/atomic"
	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/raft"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/sim"
)

// broadcastMutant is a mistake in an atomic broadcast.
type broadcastMutant struct {
	name, property string
	seed           uint64
	mutant         atomic.Mutant
	newLog         func(atomic.Config, consensus.ReadApplication) consensus.Log
	servers        int
	upright        bool // in a weather without crashes
	story          string
}

var broadcastTable = []broadcastMutant{
	{"announces-before-sync", check.BroadcastAgreement, 1, atomic.AnnouncesBeforeSync, newSequencer, 3, false,
		"A sequencer announces a number before it is synced to disk. After a crash it gives the same number to another message, although some processes have delivered the first one."},
	{"numbers-again", check.BroadcastIntegrity, 1, atomic.NumbersAgain, newSequencer, 3, false,
		"A sequencer does not recognise a retransmitted message and gives it a second number, so all processes deliver it twice."},
	{"leaves-gaps", check.PrefixOrder, 1, atomic.LeavesGaps, newSequencer, 3, false,
		"A receiver delivers a message although an earlier number is missing. When the missing message arrives, the receiver discards it as old. The order is right, but a message is left out."},
	{"forgets-turn", check.TotalOrder, 1, atomic.ForgetsTurn, newToken, 3, false,
		"A process that crashes forgets that it has already had its turn. It believes that it still holds the token, and sends a second turn with the same number."},
	{"waits-for-nobody", check.TotalOrder, 1, atomic.WaitsForNobody, newLamport, 3, true,
		"A process immediately delivers the oldest message that it has, although an older one may still be in flight (Lamport 1978, rule 5, the second condition)."},
	{"waits-for-majority", check.TotalOrder, 1, atomic.WaitsForMajority, newLamport, 5, true,
		"To tolerate crashes, a process waits for later timestamps from only a majority of the others. But one of the rest may have sent an earlier message."},
	{"ties-by-arrival", check.TotalOrder, 1, atomic.TiesByArrival, newLamport, 3, true,
		"If two messages have the same Lamport time, a process delivers them in order of arrival, which differs from process to process. Ties must be broken by the processes' names (Lamport 1978, the relation ⇒)."},
	{"overtakes", check.TotalOrder, 1, atomic.Overtakes, newLamport, 3, true,
		"Links may reorder messages. An acknowledgement overtakes an older message, so the receiver concludes that there is no older one (Lamport 1978 assumes that messages are received in the order in which they are sent)."},
	{"orders-by-arrival", check.TotalOrder, 1, atomic.OrdersByArrival, newByConsensus, 3, false,
		"Consensus decides which set of messages comes next, but each process delivers them in the order in which it received them (Chandra and Toueg 1996, §7: in some deterministic order)."},
	{"delivers-again", check.BroadcastIntegrity, 1, atomic.DeliversAgain, newByConsensus, 3, false,
		"A message appears in two decisions, because the second proposer had not heard of the first decision. It is then delivered twice (Chandra and Toueg 1996, §7: without A_delivered)."},
}

func newSequencer(c atomic.Config, app consensus.ReadApplication) consensus.Log {
	return atomic.NewSequencer(c, app)
}

func newToken(c atomic.Config, app consensus.ReadApplication) consensus.Log {
	return atomic.NewToken(c, app)
}

func newLamport(c atomic.Config, app consensus.ReadApplication) consensus.Log {
	return atomic.NewLamport(c, app)
}

func newByConsensus(c atomic.Config, app consensus.ReadApplication) consensus.Log {
	return atomic.NewByConsensus(c, app, func(app consensus.ReadApplication) consensus.Log { return raft.New(raft.Config{}, app) })
}

func broadcastMutants() []Mutant {
	return convert.All(broadcastTable, func(m broadcastMutant) Mutant {
		return Mutant{m.name, "broadcast", m.story, m.property, m.seed, m.service(m.mutant), m.service(atomic.Right)}
	})
}

// service is a key-value store over the broadcast.
func (m broadcastMutant) service(mutant atomic.Mutant) trial.Service {
	s := trial.Service{Servers: m.servers, Weather: trial.Storm, Also: atomic.Verdicts, New: func(sim.ID) sim.Node {
		return consensus.NewServer(&consensus.Store{}, false, func(app consensus.ReadApplication) consensus.Log {
			return m.newLog(atomic.Config{Mutant: mutant}, app)
		})
	}}
	if m.upright {
		s.Weather.Crashes = 0
	}
	return s
}
