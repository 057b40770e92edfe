// Package field is the second part of the benchmark that package reported begins. It has seven more
// bugs from the issue trackers of other projects, in nodes of our own. The manual gives the rate at
// which the search found them before it was tuned on them, so do not change the nodes or the Specs.
package field

import (
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
	"github.com/faultline-go/faultline/pkg/simtest/testdata/reported"
)

// Bugs has a case for each bug. The comments name the project and the number of the report.
var Bugs = []reported.Case{
	{Name: "raft/snapshot-drops-entries", Spec: raftSpec("snapshot-drops-entries")},        // camunda 6092
	{Name: "raft/lease-checked-by-timer", Spec: raftSpec("lease-checked-by-timer")},        // sofa-jraft 34
	{Name: "tendermint/lock-not-saved", Spec: tendermintSpec("lock-not-saved", 4, nil)},    // tendermint 44
	{Name: "tendermint/quorum-2f+1", Spec: tendermintSpec("quorum-2f+1", 5, sim.Group{0})}, // celo 253
	{Name: "gossip/stale-alive-ignored", Spec: gossipSpec("stale-alive-ignored")},          // memberlist 311
	{Name: "set/merge-shortcut", Spec: setSpec("merge-shortcut")},                          // riak_dt 78
	{Name: "chain/reorg-drops-payments", Spec: chainSpec("reorg-drops-payments")},          // zcash 3720
}

// Correct has the same protocols without a bug.
var Correct = []reported.Case{
	{Name: "raft with leases", Spec: raftSpec("")},
	{Name: "tendermint", Spec: tendermintSpec("", 4, nil)},
	{Name: "tendermint with a Byzantine node", Spec: tendermintSpec("", 5, sim.Group{0})},
	{Name: "gossip", Spec: gossipSpec("")},
	{Name: "set", Spec: setSpec("")},
	{Name: "chain", Spec: chainSpec("")},
}

// faults allows each ordinary kind of fault.
var faults = simtest.Faults{Crashes: 3, Partitions: 2, Pauses: 1, Loss: 0.1, Duplication: 0.05, Reordering: 0.1}
