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
		"A server that crashes forgets whom it voted for and votes again in the same term: two leaders of one term commit different entries (Figure 2).", false},
	{"term-not-persisted", "agreement", 208, raft.TermNotPersisted, 3, raft.Config{}, nil,
		"A server that crashes goes back to the term of its last entry, where it may vote again and listen to a leader that was deposed (Figure 2).", false},
	{"ack-before-sync", "agreement", 1, raft.AckBeforeSync, 3, raft.Config{}, nil,
		"A follower acknowledges entries that its disk has not synced. A crash takes them, and with them what the leader took for committed (Figure 2).", false},
	{"commit-by-counting", "agreement", 2671, raft.CommitByCounting, 5, raft.Config{ElectionMin: 30 * time.Millisecond, Batch: 1}, nil,
		"A leader takes an entry of an earlier term for committed as soon as a majority has it. A server with a later term can still be elected and overwrite it (Figure 8).", false},
	{"log-not-compared", "agreement", 11, raft.LogNotCompared, 3, raft.Config{}, nil,
		"Servers vote for candidates whose logs lack committed entries (§5.4.1); as leaders these overwrite them.", false},
	{"votes-twice", "agreement", 208, raft.VotesTwice, 3, raft.Config{}, nil,
		"A server votes for every candidate that asks, and a term has two leaders (§5.2).", false},
	{"counts-votes-twice", "agreement", 12, raft.CountsVotesTwice, 5, raft.Config{}, nil,
		"A candidate counts a vote again when the network delivers it again, and leads without a majority.", false},
	{"counts-old-votes", "agreement", 2052, raft.CountsOldVotes, 5, raft.Config{PreVote: true}, nil,
		"A candidate counts votes of an earlier term, or of a pre-vote, which promises nothing.", false},
	{"accepts-old-leader", "agreement", 184, raft.AcceptsOldLeader, 3, raft.Config{}, nil,
		"A follower takes entries from the leader of an earlier term (§5.1), over those of the present one.", false},
	{"commit-past-log", "agreement", 39, raft.CommitPastLog, 5, raft.Config{Batch: 1}, nil,
		"A follower takes over the leader's commit index up to the end of its own log, although its last entries were never compared with the leader's (Figure 2: the index of the last new entry).", false},
	{"truncates-eagerly", "agreement", 33, raft.TruncatesEagerly, 3, raft.Config{}, nil,
		"A follower drops all entries after those of a message. The message was late, and the follower had acknowledged what it drops (§5.3).", false},
	{"skips-check", "agreement", 13, raft.SkipsCheck, 3, raft.Config{}, nil,
		"A follower appends without comparing the entry before, and the logs no longer match (§5.3).", false},
	{"matches-all", "agreement", 42, raft.MatchesAll, 3, raft.Config{}, nil,
		"A leader takes the answer to an earlier message for one about its whole log, and commits entries that only it has.", false},
	{"one-step-membership", "agreement", 2, raft.OneStepMembership, 5,
		raft.Config{Members: []sim.ID{0, 1, 2}, PreVote: true, Disregard: true}, changeMembers,
		"The members are replaced in one step: a majority of the old ones and a majority of the new ones need not meet (§6, Figure 10).", false},
	{"removed-keeps-still", "termination", 207, raft.RemovedKeepsStill, 5,
		raft.Config{Members: []sim.ID{0, 1, 2}, PreVote: true, Disregard: true, SnapshotEvery: 4}, changeMembers,
		"A server that its latest configuration leaves out never starts an election. No other server has that entry or as long a log, and there is no leader ever again (thesis §4.2.2).", false},
	{"read-without-round", "linearizability", 286, raft.ReadWithoutRound, 3, raft.Config{}, isolateServers,
		"A leader answers reads from its state without asking whether it still leads; another has long been elected and written (§8, thesis §6.4).", true},
	{"read-too-early", "linearizability", 3, raft.ReadTooEarly, 3, raft.Config{}, nil,
		"A new leader answers reads before it has committed an entry of its own term, and does not know yet what its predecessor had committed (§8).", true},
	{"lease-from-answer", "linearizability", 10107, raft.LeaseFromAnswer, 3, raft.Config{ElectionMin: 80 * time.Millisecond, ElectionMax: 90 * time.Millisecond, Lease: 79 * time.Millisecond}, isolateServers,
		"A leader counts its lease from when the answers came instead of from when it asked; its followers count from in between (thesis §6.4.1).", true},
	{"snapshot-replaces-log", "agreement", 456, raft.SnapshotReplacesLog, 3, raft.Config{SnapshotEvery: 2}, nil,
		"A follower drops its whole log for any snapshot that it is sent, a late one too, and with it entries that it has acknowledged (§7, Figure 13, step 6).", false},
	{"drops-before-snapshot", "agreement", 1, raft.DropsBeforeSnapshot, 3, raft.Config{SnapshotEvery: 2}, nil,
		"A server drops the entries that a snapshot replaces before it has written the snapshot. A crash in between takes both (§7).", false},

	// Mistakes that were reported in other implementations.
	{"changes-too-early", "agreement", 89, raft.ChangesTooEarly, 5, raft.Config{Members: []sim.ID{0, 1, 2, 3}, SingleServer: true}, competingChanges,
		"Two successive leaders each add or remove a single server, and majorities of their two configurations do not overlap (github.com/atomix/copycat/issues/23). The cure: a leader commits an entry of its own term before it changes the members.", false},
	{"vote-cleared", "agreement", 71, raft.VoteCleared, 3, raft.Config{ElectionMin: 70 * time.Millisecond, ElectionMax: 100 * time.Millisecond}, rivalCandidates,
		"A server clears its vote when it hears from the leader, and then votes for a second candidate of the same term (github.com/camunda/camunda/issues/5356). The cure: only a new term clears the vote.", false},
	{"snapshot-term-ignored", "agreement", 21, raft.SnapshotTermIgnored, 3, raft.Config{SnapshotEvery: 2}, nil,
		"A server whose whole log is compacted takes 0 for its last term, and votes for a candidate that lacks committed entries (github.com/eBay/NuRaft/pull/668). The cure: it compares with the term of its snapshot.", false},
	{"members-not-reverted", "agreement", 28, raft.MembersNotReverted, 5, raft.Config{Members: []sim.ID{0, 1, 2}, SingleServer: true}, abandonedChanges,
		"A server drops the entry of an uncommitted configuration, but goes on counting majorities by it (github.com/camunda/camunda/issues/57393). The cure: it reverts to the latest configuration that is left in its log.", false},
	{"snapshot-of-new-members", "agreement", 2090, raft.SnapshotOfNewMembers, 5, raft.Config{Members: []sim.ID{0, 1, 2}, SingleServer: true, SnapshotEvery: 1}, abandonedChanges,
		"A snapshot holds a configuration that is not committed, so the server cannot revert it when its entry is dropped (github.com/canonical/raft/issues/250). The cure: a snapshot holds the configuration as of its last entry.", true},
	{"votes-for-members-only", "termination", 1, raft.VotesForMembersOnly, 5, raft.Config{Members: []sim.ID{0, 1, 2}, PreVote: true, Disregard: true}, missedChange,
		"A server that has missed a change of members ignores the new ones, which need its vote, and no leader is ever elected (github.com/camunda/camunda/issues/57386). The cure: it votes without consulting its configuration.", false},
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
		Story: "A leader trusts its lease although its clock is slow and its followers' are fast: they have elected another while it still answers reads (thesis §6.4.1).",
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
