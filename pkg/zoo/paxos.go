package zoo

import (
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/paxos"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/sim"
)

// paxosMutant is a mistake in Multi-Paxos, and the setting in which it shows.
type paxosMutant struct {
	name, property string
	seed           uint64
	mutant         paxos.Mutant
	servers        int
	config         paxos.Config
	weather        func(*trial.Weather) // nil: a storm
	story          string
}

var paxosTable = []paxosMutant{
	{"ballot-reused", "agreement", 3530, paxos.ReusesBallot, 3, paxos.Config{}, nil,
		"A replica keeps its ballot counter only in memory. After a restart it reuses a ballot for a different command, so acceptances of two commands are counted together (Lamport 2001, §2.2)."},
	{"promise-not-persisted", "agreement", 983, paxos.ForgetsPromise, 3, paxos.Config{}, nil,
		"An acceptor that crashes forgets its promise. It then accepts a proposal from an old leader, although a new leader has already asked what it had accepted (Lamport 2001, §2.5)."},
	{"acceptance-not-persisted", "agreement", 26, paxos.ForgetsAcceptance, 3, paxos.Config{}, nil,
		"An acceptor that crashes forgets what it has accepted. A majority had accepted the command, but the next leader finds no acceptor that still has it, and decides a different one (Lamport 2001, §2.5)."},
	{"acceptance-before-sync", "agreement", 15, paxos.AnswersBeforeSync, 3, paxos.Config{}, nil,
		"An acceptor reports that it has accepted a command before the command is synced to disk. The leader counts the acceptance, and then a crash erases it (Chandra et al. 2007, §5.1)."},
	{"no-reproposal", "agreement", 9, paxos.ForgetsReproposal, 3, paxos.Config{}, nil,
		"A new leader ignores what the promises report and proposes its own commands, even in slots that may already be decided (Lamport 2001, P2c)."},
	{"any-reproposal", "agreement", 846, paxos.ReproposesAny, 4, paxos.Config{}, nil,
		"A new leader proposes the command that was reported last, not the one with the highest ballot. An old command that never had a majority can then replace a decision (Lamport 2001, P2c)."},
	{"half-quorum", "agreement", 12, paxos.HalfQuorum, 4, paxos.Config{}, nil,
		"Two of the four acceptors count as a quorum. Two such quorums need not overlap, so each side of a partition makes its own decision."},
	{"accepts-below-promise", "agreement", 15, paxos.AcceptsBelowPromise, 3, paxos.Config{}, nil,
		"An acceptor accepts a proposal with a lower ballot than it has promised, although a later leader has already asked what it had accepted (Lamport 2001, P1a)."},
	{"gap-delivered", "integrity", 1, paxos.DeliversGaps, 3, paxos.Config{}, nil,
		"A replica delivers a decision although it does not know the previous one. All replicas deliver the same commands, but in different orders (Lamport 2001, §3)."},
	{"old-acceptance-trusted", "agreement", 3, paxos.TrustsOldAcceptance, 3, paxos.Config{}, nil,
		"A replica hears that a slot is decided, and assumes that the decision is the command that it accepted there under an earlier ballot."},
	{"snapshot-overlooked", "agreement", 11, paxos.ForgetsBase, 3, paxos.Config{Snapshot: 3}, nil,
		"A new leader has fallen behind, and finds no acceptances for slots that the others keep only in a snapshot. It mistakes these slots for gaps and fills them with no-ops (Chandra et al. 2007, §5.5)."},
	{"read-unconfirmed", "linearizability", 405, paxos.ReadsUnconfirmed, 3, paxos.Config{}, nil,
		"A leader answers reads from its own state without checking that it is still the leader. Meanwhile another leader has decided more commands (Chandra et al. 2007, §5.2)."},
	{"read-unsettled", "linearizability", 28, paxos.ReadsUnsettled, 3, paxos.Config{}, nil,
		"A new leader answers reads before it has delivered the commands that it found in phase 1, although its predecessor may have decided them."},
	{"refusal-as-promise", "agreement", 1031, paxos.RefusesByPromise, 3, paxos.Config{Timeout: 20 * time.Millisecond}, partitionMore,
		"An acceptor refuses an old ballot by replying with the higher ballot that it has promised. If that is a later ballot of the same replica, the replica mistakes the refusal for a promise from an acceptor that has accepted nothing. Our own first version had this bug, until a run with random faults found it."},
	{"gap-left", "termination", 105, paxos.LeavesGaps, 3, paxos.Config{}, loseMore,
		"A new leader proposes nothing for a slot that no acceptor knows about. All later slots are decided, but can never be delivered (Lamport 2001, §3)."},
}

// partitionMore makes leaders come and go without a crash.
func partitionMore(w *trial.Weather) { w.Loss, w.Cuts, w.Pauses, w.Crashes = 0.4, 10, 6, 2 }

// loseMore loses whole rounds of messages of leaders that then crash.
func loseMore(w *trial.Weather) { w.Loss, w.Crashes = 0.5, 10 }

func paxosMutants() []Mutant {
	return convert.All(paxosTable, func(m paxosMutant) Mutant {
		right, wrong := m.service(paxos.Right), m.service(m.mutant)
		return Mutant{m.name, "paxos", m.story, m.property, m.seed, wrong, right}
	})
}

// service is a key-value store over the mutant's log.
func (m paxosMutant) service(mutant paxos.Mutant) trial.Service {
	c := m.config
	c.Mutant = mutant
	s := trial.Service{Servers: m.servers, New: func(sim.ID) sim.Node {
		return consensus.NewServer(&consensus.Store{}, true, func(app consensus.ReadApplication) consensus.Log {
			return paxos.New(c, app)
		})
	}}
	if m.weather != nil {
		s.Weather = trial.Storm
		m.weather(&s.Weather)
		s.Clients, s.Operations = 6, 6
	}
	return s
}
