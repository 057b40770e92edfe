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
		"The primary answers as soon as it has the update itself. It crashes, a backup takes over that never heard of it, and the client's write is gone.", nil},
	{"no-fencing", "agreement", 22, primarybackup.NoFencing, view.Right,
		"Backups take updates from a primary that has been replaced. Both primaries collect acknowledgements, and order different updates: a split brain.", nil},
	{"goes-alone", "agreement", 1, primarybackup.GoesAlone, view.Right,
		"A primary that is cut off takes its backups for dead and goes on alone, while the master has made one of them the primary: a split brain.", isolateServers},
	{"acks-before-sync", "agreement", 8, primarybackup.AcksBeforeSync, view.Right,
		"A backup acknowledges updates that its disk has not synced. A crash takes them, and with them what all were said to have.", nil},
	{"any-ack", "agreement", 1, primarybackup.AnyAck, view.Right,
		"The primary takes a late acknowledgement of an earlier update for one of all that it has sent, and answers updates that only it has.", nil},
	{"opens-early", "linearizability", 9, primarybackup.OpensEarly, view.Right,
		"A new primary answers queries before it knows which of its predecessor's last updates all members have. Its answers may lack updates that were acknowledged.", nil},
	{"keeps-suffix", "agreement", 1, primarybackup.KeepsSuffix, view.Right,
		"A server comes back with updates that no other server has, and keeps them, although the others have put other updates in their place.", nil},
	{"no-lease", "linearizability", 4, primarybackup.Right, view.NoLease,
		"A primary that is cut off from the master answers queries from its state; another has long taken its place and written.", isolateServers},
	{"promotes-any", "agreement", 73, primarybackup.Right, view.PromotesAny,
		"The master makes the first backup the primary and not the one that has most: others have updates that the new primary puts other ones in place of (CR §4).", nil},
	{"hasty", "linearizability", 31, primarybackup.Right, view.Hasty,
		"The master replaces a primary whose lease still runs: for a moment two answer queries.", isolateServers},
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
		"The head answers an update as soon as it has it. It fails before it has passed it on, and the write is gone (CR §3.1: the tail answers).", nil},
	{"reads-at-head", "linearizability", 1, chain.ReadsAtHead, view.Right,
		"Queries go to the head, which hears last of what the tail has answered: a client does not see what another has been told is done (CR §3.1: the tail answers queries).", nil},
	{"acks-before-sync", "agreement", 8, chain.AcksBeforeSync, view.Right,
		"A server passes updates on that its disk has not synced. It crashes, comes back without them, and the chain's ends differ.", nil},
	{"accepts-any-view", "agreement", 175, chain.AcceptsAnyView, view.Right,
		"A server takes updates from one that has been removed from the chain, and has two predecessors.", nil},
	{"drops-sent", "agreement", 42, chain.DropsSent, view.Right,
		"A new head forgets what the tail has not acknowledged to it yet. The tail had answered it (CR §3.2.1: Sent of the failed head stays with its successor).", nil},
	{"skips-sent", "agreement", 1, chain.SkipsSent, view.Right,
		"A server whose successor has failed sends the new one later updates only. The updates that were not acknowledged yet are missing there (CR §3.2.3: Sent is forwarded first).", nil},
	{"keeps-tail", "agreement", 3, chain.KeepsTail, view.Right,
		"A server comes back with updates that it had not passed on, and keeps them although others have got their places.", nil},
	{"serves-early", "agreement", 7, chain.ServesEarly, view.Right,
		"A server that joins acts as the tail before the old tail has told it what it lacks (CR §3.3).", nil},
	{"acks-on-receipt", "agreement", 70, chain.AcksOnReceipt, view.Right,
		"A middle server acknowledges an update when it has it. Its predecessor takes it out of Sent, the middle server fails, and the tail never gets it (Inprocess Requests Invariant).", nil},
	{"no-lease", "linearizability", 3, chain.Right, view.NoLease,
		"A tail that is cut off from the master answers queries from its state; the chain has long gone on without it. The cure: a tail answers only while it holds a lease, and the master replaces it only after that has expired.", isolateServers},
	{"forgets-view", "agreement", 139, chain.Right, view.ForgetsView,
		"The master crashes and begins again with the first view: its numbers have been used, and servers that were removed count once more.", nil},
	{"trusts-joiner", "termination", 7, chain.Right, view.TrustsJoiner,
		"The master counts on a server that has joined before it has all updates. The others fail, and the new server alone is the chain: it waits for ever for what it lacks.", nil},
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
