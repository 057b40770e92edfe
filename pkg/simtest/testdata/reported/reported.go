// Package reported is a benchmark for the random search. It has a Raft store, Paxos and a
// last-writer-wins register, with eight bugs from the issue trackers of other projects. The nodes
// are our own. Three of the reports were disputed for their library, but each bug is real here.
package reported

import (
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

// Case is a protocol with default settings for the search.
type Case struct {
	Name string
	Spec simtest.Spec
}

// Bugs has a case for each bug. The comments name the project and the number of the report.
var Bugs = []Case{
	{"raft/vote-counted-twice", raftSpec("vote-counted-twice", 5)},           // xraft 27
	{"raft/stale-vote", raftSpec("stale-vote", 3)},                           // little-raft 44
	{"raft/vote-not-saved", raftSpec("vote-not-saved", 3)},                   // cornerstone 65
	{"raft/early-read", raftSpec("early-read", 3)},                           // etcd 7331
	{"raft/commits-unchecked", raftSpec("commits-unchecked", 3)},             // copycat 265
	{"paxos/stale-promise", paxosSpec("stale-promise", 3)},                   // MyPaxos 18
	{"paxos/accept-without-promise", paxosSpec("accept-without-promise", 3)}, // cassandra 1327
	{"register/tie", registerSpec("tie", 3)},                                 // delta-enabled-crdts 7
}

// Correct has the same protocols without a bug.
var Correct = []Case{
	{"raft", raftSpec("", 3)},
	{"paxos", paxosSpec("", 3)},
	{"register", registerSpec("", 3)},
}

// everything allows each ordinary kind of fault.
var everything = simtest.Faults{Crashes: 2, Partitions: 2, Pauses: 1, Loss: 0.1, Duplication: 0.1, Reordering: 0.1}

const ms = time.Millisecond

func majority(env sim.Env) int { return (len(env.Peers())+1)/2 + 1 }

// sendToAll sends a message to every node, including this one.
func sendToAll(env sim.Env, message any) {
	env.Send(env.ID(), message)
	for _, peer := range env.Peers() {
		env.Send(peer, message)
	}
}
