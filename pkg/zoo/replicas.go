package zoo

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/replica/chain"
	"github.com/faultline-go/faultline/pkg/replica/primarybackup"
	"github.com/faultline-go/faultline/pkg/replica/view"
	"github.com/faultline-go/faultline/pkg/sim"
)

// replicaMutant is a mistake in a protocol of servers with a master, of which M is
// the Mutant, or in the master.
type replicaMutant[M any] struct {
	name, property string
	seed           uint64
	mutant         M
	master         view.Mutant
	story          string
	adjust         func(*sim.Config, uint64)
}

// mastered are the mutants of a table. The zero M makes no mistake.
func mastered[M any](protocol string, table []replicaMutant[M], service func(M, view.Config) trial.Service) []Mutant {
	var list []Mutant
	for _, m := range table {
		var none M
		right, wrong := service(none, view.Config{Replicas: 3}), service(m.mutant, view.Config{Replicas: 3, Mutant: m.master})
		right.Adjust, wrong.Adjust = m.adjust, m.adjust
		list = append(list, Mutant{m.name, protocol, m.story, m.property, m.seed, withManyClients(wrong), withManyClients(right)})
	}
	return list
}

var backupTable = []replicaMutant[primarybackup.Mutant]{
	{"answers-first", "agreement", 1, primarybackup.AnswersFirst, view.Right,
		"The primary answers a client before the backups have the update. If it then crashes, a backup that never saw the update takes over, and the client's write is lost.", nil},
	{"no-fencing", "agreement", 22, primarybackup.NoFencing, view.Right,
		"Backups accept updates from a primary that has been replaced. Both primaries collect acknowledgements, each for different updates. This is a split brain.", nil},
	{"goes-alone", "agreement", 1, primarybackup.GoesAlone, view.Right,
		"A primary that is cut off assumes that its backups are dead and continues alone. Meanwhile the master has promoted one of them. This is a split brain.", isolateServers},
	{"acks-before-sync", "agreement", 8, primarybackup.AcksBeforeSync, view.Right,
		"A backup acknowledges updates before they are synced to disk. If it crashes, it loses updates that every server is supposed to have.", nil},
	{"any-ack", "agreement", 1, primarybackup.AnyAck, view.Right,
		"The primary treats a late acknowledgement of an earlier update as covering everything that it has sent. It then confirms updates that no other server has.", nil},
	{"opens-early", "linearizability", 9, primarybackup.OpensEarly, view.Right,
		"A new primary answers queries before it knows which of its predecessor's last updates all members have. Its answers may lack updates that were acknowledged.", nil},
	{"keeps-suffix", "agreement", 1, primarybackup.KeepsSuffix, view.Right,
		"A server rejoins with updates that no other server has. It keeps them, although the other servers have put different updates in their place.", nil},
	{"no-lease", "linearizability", 4, primarybackup.Right, view.NoLease,
		"A primary that is cut off from the master keeps answering queries from its own state. Meanwhile a new primary has taken over and accepted writes.", isolateServers},
	{"promotes-any", "agreement", 73, primarybackup.Right, view.PromotesAny,
		"The master promotes the first backup, not the most up-to-date one. The new primary then puts new updates in positions that other backups have already filled (CR §4).", nil},
	{"hasty", "linearizability", 31, primarybackup.Right, view.Hasty,
		"The master replaces a primary whose lease has not expired, so for a moment two primaries answer queries.", isolateServers},
}

// backupService is a key-value store over a primary and its backups.
func backupService(m primarybackup.Mutant, v view.Config) trial.Service {
	v.Shape = view.Star
	return masteredService(v, func(app consensus.ReadApplication) consensus.Log {
		return primarybackup.New(primarybackup.Config{Views: v, Mutant: m}, app)
	})
}

var chainTable = []replicaMutant[chain.Mutant]{
	{"head-answers", "agreement", 3, chain.HeadAnswers, view.Right,
		"The head answers an update as soon as it receives it. If it fails before forwarding the update, the write is lost (CR §3.1: the tail answers).", nil},
	{"reads-at-head", "linearizability", 1, chain.ReadsAtHead, view.Right,
		"Queries go to the head, which is the last server to learn that the tail has answered an update. So a client can miss a write that has already been confirmed to another client (CR §3.1: the tail answers queries).", nil},
	{"acks-before-sync", "agreement", 8, chain.AcksBeforeSync, view.Right,
		"A server forwards updates before they are synced to disk. It crashes and restarts without them, and the two ends of the chain then differ.", nil},
	{"accepts-any-view", "agreement", 175, chain.AcceptsAnyView, view.Right,
		"A server accepts updates from a server that has been removed from the chain, so it has two predecessors.", nil},
	{"drops-sent", "agreement", 42, chain.DropsSent, view.Right,
		"A new head discards the updates for which it has no acknowledgement yet, although the tail has already answered them (CR §3.2.1: Sent of the failed head stays with its successor).", nil},
	{"skips-sent", "agreement", 1, chain.SkipsSent, view.Right,
		"When its successor fails, a server sends only later updates to its new successor, which never gets the ones that were still unacknowledged (CR §3.2.3: Sent is forwarded first).", nil},
	{"keeps-tail", "agreement", 3, chain.KeepsTail, view.Right,
		"A server rejoins with updates that it never forwarded. It keeps them, although other updates have taken their place.", nil},
	{"serves-early", "agreement", 7, chain.ServesEarly, view.Right,
		"A server that joins acts as the tail before the old tail has sent it the updates that it lacks (CR §3.3).", nil},
	{"acks-on-receipt", "agreement", 70, chain.AcksOnReceipt, view.Right,
		"A middle server acknowledges an update as soon as it receives it, and its predecessor removes the update from Sent. If the middle server then fails, the tail never gets the update (Inprocess Requests Invariant).", nil},
	{"no-lease", "linearizability", 3, chain.Right, view.NoLease,
		"A tail that is cut off from the master keeps answering queries from its own state, although the chain has moved on without it. The cure: a tail answers only while it holds a lease, and the master replaces it only after the lease has expired.", isolateServers},
	{"forgets-view", "agreement", 139, chain.Right, view.ForgetsView,
		"After a crash the master starts again from the first view. It reuses view numbers, and servers that were removed become members again.", nil},
	{"trusts-joiner", "termination", 7, chain.Right, view.TrustsJoiner,
		"The master relies on a new server before that server has all updates. If the others then fail, the new server is the whole chain, and waits for ever for the missing updates.", nil},
}

// chainService is a key-value store over a chain.
func chainService(m chain.Mutant, v view.Config) trial.Service {
	return masteredService(v, func(app consensus.ReadApplication) consensus.Log {
		return chain.New(chain.Config{Views: v, Mutant: m}, app)
	})
}

// masteredService is a key-value store over servers with a master.
func masteredService(c view.Config, newLog func(consensus.ReadApplication) consensus.Log) trial.Service {
	return trial.Service{Servers: c.Replicas, Others: 1, New: func(id sim.ID) sim.Node {
		if id == c.Master() {
			return view.NewMaster(c)
		}
		return consensus.NewServer(&consensus.Store{}, true, newLog)
	}}
}

func replicaMutants() []Mutant {
	return slices.Concat(mastered("primary-backup", backupTable, backupService), mastered("chain", chainTable, chainService))
}
