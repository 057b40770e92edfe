package zoo

import (
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/raft"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/sim"
)

// raftMutant is a mistake in Raft, and the setting in which it shows.
type raftMutant struct {
	name, property string
	seed           uint64
	mutant         raft.Mutant
	servers        int
	config         raft.Config
	adjust         func(*sim.Config, uint64)
	story          string
	busy           bool // with many clients, as stale reads need
}

var raftTable = []raftMutant{
	{"vote-not-persisted", "agreement", 208, raft.VoteNotPersisted, 3, raft.Config{}, nil,
		"A server that crashes forgets whom it voted for, and votes again in the same term. The term then has two leaders, which commit different entries (Figure 2).", false},
	{"term-not-persisted", "agreement", 208, raft.TermNotPersisted, 3, raft.Config{}, nil,
		"A server that crashes falls back to the term of its last entry. In that term it may vote again, and follow a leader that has been deposed (Figure 2).", false},
	{"ack-before-sync", "agreement", 1, raft.AckBeforeSync, 3, raft.Config{}, nil,
		"A follower acknowledges entries before they are synced to disk. If it crashes, it loses entries that the leader considers committed (Figure 2).", false},
	{"commit-by-counting", "agreement", 2671, raft.CommitByCounting, 5, raft.Config{ElectionMin: 30 * time.Millisecond, Batch: 1}, nil,
		"A leader treats an entry from an earlier term as committed as soon as a majority has it. But a server with a later term can still be elected and overwrite the entry (Figure 8).", false},
	{"log-not-compared", "agreement", 11, raft.LogNotCompared, 3, raft.Config{}, nil,
		"Servers vote for a candidate whose log lacks committed entries (§5.4.1). Once it is the leader, it overwrites them.", false},
	{"votes-twice", "agreement", 208, raft.VotesTwice, 3, raft.Config{}, nil,
		"A server votes for every candidate that asks, so a term can have two leaders (§5.2).", false},
	{"counts-votes-twice", "agreement", 12, raft.CountsVotesTwice, 5, raft.Config{}, nil,
		"A candidate counts a vote twice if the network duplicates it, and becomes leader without a majority.", false},
	{"counts-old-votes", "agreement", 2052, raft.CountsOldVotes, 5, raft.Config{PreVote: true}, nil,
		"A candidate counts votes from an earlier term, or from a pre-vote, which is not binding.", false},
	{"accepts-old-leader", "agreement", 184, raft.AcceptsOldLeader, 3, raft.Config{}, nil,
		"A follower accepts entries from the leader of an earlier term (§5.1), and they overwrite those of the current leader.", false},
	{"commit-past-log", "agreement", 39, raft.CommitPastLog, 5, raft.Config{Batch: 1}, nil,
		"A follower adopts the leader's commit index up to the end of its own log, although its last entries were never compared with the leader's (Figure 2: the index of the last new entry).", false},
	{"truncates-eagerly", "agreement", 33, raft.TruncatesEagerly, 3, raft.Config{}, nil,
		"A follower deletes all entries that come after those in a message. If the message was delayed, the follower deletes entries that it has already acknowledged (§5.3).", false},
	{"skips-check", "agreement", 13, raft.SkipsCheck, 3, raft.Config{}, nil,
		"A follower appends entries without checking the preceding one, so the logs no longer match (§5.3).", false},
	{"matches-all", "agreement", 42, raft.MatchesAll, 3, raft.Config{}, nil,
		"A leader treats the reply to an earlier message as an acknowledgement of its whole log, and commits entries that no other server has.", false},
	{"one-step-membership", "agreement", 2, raft.OneStepMembership, 5,
		raft.Config{Members: []sim.ID{0, 1, 2}, PreVote: true, Disregard: true}, changeMembers,
		"The membership is changed in a single step, but a majority of the old members and a majority of the new ones need not overlap (§6, Figure 10).", false},
	{"removed-keeps-still", "termination", 207, raft.RemovedKeepsStill, 5,
		raft.Config{Members: []sim.ID{0, 1, 2}, PreVote: true, Disregard: true, SnapshotEvery: 4}, changeMembers,
		"A server never starts an election if its latest configuration excludes it. If no other server has that entry or an equally long log, no leader is ever elected again (thesis §4.2.2).", false},
	{"read-without-round", "linearizability", 286, raft.ReadWithoutRound, 3, raft.Config{}, isolateServers,
		"A leader answers reads from its own state without checking that it is still the leader. Meanwhile another leader has been elected and has committed writes (§8, thesis §6.4).", true},
	{"read-too-early", "linearizability", 3, raft.ReadTooEarly, 3, raft.Config{}, nil,
		"A new leader answers reads before it has committed an entry of its own term, so it does not yet know what its predecessor committed (§8).", true},
	{"lease-from-answer", "linearizability", 10107, raft.LeaseFromAnswer, 3, raft.Config{ElectionMin: 80 * time.Millisecond, ElectionMax: 90 * time.Millisecond, Lease: 79 * time.Millisecond}, isolateServers,
		"A leader starts its lease when the replies arrive, not when it sent its heartbeats. The followers started their timeouts in between, so the lease lasts too long (thesis §6.4.1).", true},
	{"snapshot-replaces-log", "agreement", 456, raft.SnapshotReplacesLog, 3, raft.Config{SnapshotEvery: 2}, nil,
		"A follower discards its whole log whenever it receives a snapshot, even a delayed one, and so loses entries that it has acknowledged (§7, Figure 13, step 6).", false},
	{"drops-before-snapshot", "agreement", 1, raft.DropsBeforeSnapshot, 3, raft.Config{SnapshotEvery: 2}, nil,
		"A server deletes the entries that a snapshot replaces before it has written the snapshot. If it crashes in between, it has neither (§7).", false},

	// Mistakes that were reported in other implementations.
	{"changes-too-early", "agreement", 89, raft.ChangesTooEarly, 5, raft.Config{Members: []sim.ID{0, 1, 2, 3}, SingleServer: true}, competingChanges,
		"Two successive leaders each add or remove one server, and their configurations have disjoint majorities (github.com/atomix/copycat/issues/23). The cure: a leader commits an entry of its own term before it changes the members.", false},
	{"vote-cleared", "agreement", 71, raft.VoteCleared, 3, raft.Config{ElectionMin: 70 * time.Millisecond, ElectionMax: 100 * time.Millisecond}, rivalCandidates,
		"A server clears its vote when it hears from the leader, and then votes for a second candidate of the same term (github.com/camunda/camunda/issues/5356). The cure: only a new term clears the vote.", false},
	{"snapshot-term-ignored", "agreement", 21, raft.SnapshotTermIgnored, 3, raft.Config{SnapshotEvery: 2}, nil,
		"A server whose whole log is compacted uses 0 as its last term, and votes for a candidate that lacks committed entries (github.com/eBay/NuRaft/pull/668). The cure: it uses the term of its snapshot.", false},
	{"members-not-reverted", "agreement", 28, raft.MembersNotReverted, 5, raft.Config{Members: []sim.ID{0, 1, 2}, SingleServer: true}, abandonedChanges,
		"A server drops the entry of an uncommitted configuration, but still uses that configuration to count majorities (github.com/camunda/camunda/issues/57393). The cure: it reverts to the latest configuration that is left in its log.", false},
	{"snapshot-of-new-members", "agreement", 2090, raft.SnapshotOfNewMembers, 5, raft.Config{Members: []sim.ID{0, 1, 2}, SingleServer: true, SnapshotEvery: 1}, abandonedChanges,
		"A snapshot holds a configuration that is not committed, so the server cannot revert it when its entry is dropped (github.com/canonical/raft/issues/250). The cure: a snapshot holds the configuration as of its last entry.", true},
	{"votes-for-members-only", "termination", 1, raft.VotesForMembersOnly, 5, raft.Config{Members: []sim.ID{0, 1, 2}, PreVote: true, Disregard: true}, missedChange,
		"A server that has missed a membership change ignores the new members. They need its vote, so no leader is ever elected (github.com/camunda/camunda/issues/57386). The cure: it votes without consulting its configuration.", false},
}

func raftMutants() []Mutant {
	var list []Mutant
	for _, m := range raftTable {
		right := raftService(m.servers, m.config)
		right.Adjust = m.adjust
		c := m.config
		c.Mutant = m.mutant
		wrong := raftService(m.servers, c)
		wrong.Adjust = m.adjust
		if m.mutant == raft.VotesForMembersOnly {
			right.Faulty, wrong.Faulty = sim.Group{lostServer}, sim.Group{lostServer}
		}
		if m.busy {
			right, wrong = withManyClients(right), withManyClients(wrong)
		}
		list = append(list, Mutant{m.name, "raft", m.story, m.property, m.seed, wrong, right})
	}
	return append(list, staleLease())
}

// staleLease has no mistake in its code but in what it assumes: its clocks err
// by a third, and the lease allows for next to nothing.
func staleLease() Mutant {
	m := Mutant{
		Name: "lease-under-drift", Protocol: "raft", Property: "linearizability", Seed: 4281,
		Story: "A leader trusts its lease, although its clock runs slow and its followers' clocks run fast. They elect a new leader while the old one still answers reads (thesis §6.4.1).",
		Right: raftService(3, raft.Config{ElectionMax: 160 * time.Millisecond, Disregard: true}), Service: raftService(3, raft.Config{ElectionMax: 160 * time.Millisecond, Lease: 149 * time.Millisecond}),
	}
	m.Right, m.Service = withManyClients(m.Right), withManyClients(m.Service)
	m.Right.Adjust, m.Service.Adjust = driftClocks, driftClocks
	return m
}

// isolateServers adds cuts that part one server from the others, one at a time:
// clients still reach it, and if it leads it does not know that others have
// gone on.
func isolateServers(c *sim.Config, seed uint64) {
	r := sim.NewRand(^seed)
	for at := 300 * time.Millisecond; at < 3*time.Second; at += time.Duration(400+r.IntN(200)) * time.Millisecond {
		alone, others := sim.ID(r.IntN(c.Nodes)), sim.Group{}
		for id := range sim.ID(c.Nodes) {
			if id != alone {
				others = append(others, id)
			}
		}
		c.Faults = append(c.Faults, sim.Partition(at, sim.Group{alone}, others), sim.Heal(at+350*time.Millisecond))
	}
}

// driftClocks also isolates servers, and gives the isolated one a slow clock
// and the others fast ones. With rates that stay the same it would hardly show:
// a server with a slow clock is seldom the first to start an election.
func driftClocks(c *sim.Config, seed uint64) {
	isolateServers(c, seed)
	for _, f := range c.Faults {
		if f.Kind == sim.FaultPartition && len(f.A) == 1 {
			c.Faults = append(c.Faults, sim.SetClockRate(f.At, f.A[0], -330_000*sim.PPM))
			for _, id := range f.B {
				c.Faults = append(c.Faults, sim.SetClockRate(f.At, id, 330_000*sim.PPM))
			}
		}
	}
}

// withManyClients has more clients, which read more often.
func withManyClients(s trial.Service) trial.Service {
	s.Clients, s.Operations = 8, 12
	return s
}

// raftService is a key-value store over n servers.
func raftService(n int, c raft.Config) trial.Service {
	return trial.Service{Servers: n, New: func(sim.ID) sim.Node {
		return consensus.NewServer(&consensus.Store{}, true, func(app consensus.ReadApplication) consensus.Log {
			return raft.New(c, app)
		})
	}}
}

// changeMembers asks for random sets of members during the storm, and afterwards
// for all of them, so that every server can be expected to catch up.
func changeMembers(c *sim.Config, seed uint64) {
	r := sim.NewRand(^seed)
	ask := func(at time.Duration, members []sim.ID) {
		for id := range sim.ID(c.Nodes) {
			c.Requests = append(c.Requests, sim.Request{When: sim.When{At: at}, To: id, Message: raft.Reconfigure{Servers: members}})
		}
	}
	for at := 300 * time.Millisecond; at < 4*time.Second; at += time.Duration(1+r.IntN(800)) * time.Millisecond {
		if members := randomMembers(r, c.Nodes); len(members) > 0 {
			ask(at, members)
		}
	}
	for at := 4 * time.Second; at < 12*time.Second; at += 200 * time.Millisecond {
		ask(at, []sim.ID{0, 1, 2, 3, 4})
	}
}

// randomMembers is each of n servers with an even chance.
func randomMembers(r *sim.Rand, n int) []sim.ID {
	var chosen []sim.ID
	for id := range sim.ID(n) {
		if r.IntN(2) == 0 {
			chosen = append(chosen, id)
		}
	}
	return chosen
}
