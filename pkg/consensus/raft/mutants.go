package raft

import (
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Mutant is a known mistake, built in to see whether the checks find it. It
// replaces one rule of the protocol by a wrong one.
type Mutant int

// The mutants; Right makes no mistake.
const (
	Right Mutant = iota
	// VoteNotPersisted forgets its vote when it crashes.
	VoteNotPersisted
	// TermNotPersisted forgets the current term when it crashes.
	TermNotPersisted
	// AckBeforeSync acknowledges entries that its disk may still lose.
	AckBeforeSync
	// CommitByCounting commits what a majority has, whatever its term (Figure 8).
	CommitByCounting
	// LogNotCompared votes for candidates whose log lacks entries that it has.
	LogNotCompared
	// VotesTwice votes for every candidate that asks.
	VotesTwice
	// CountsVotesTwice counts a vote again when its message comes again.
	CountsVotesTwice
	// CountsOldVotes counts votes of an earlier term, or of a pre-vote.
	CountsOldVotes
	// AcceptsOldLeader takes entries from the leader of an earlier term.
	AcceptsOldLeader
	// CommitPastLog commits entries that it has not compared with the leader's.
	CommitPastLog
	// TruncatesEagerly drops all entries after those of a message.
	TruncatesEagerly
	// SkipsCheck appends without checking that the entry before is the same.
	SkipsCheck
	// MatchesAll takes every success to mean that the whole log is replicated.
	MatchesAll
	// OneStepMembership replaces the members without a joint configuration.
	OneStepMembership
	// RemovedKeepsStill never starts an election once its log has a configuration
	// without it, although no other server may have that entry.
	RemovedKeepsStill
	// ReadWithoutRound answers reads without asking whether it still leads.
	ReadWithoutRound
	// ReadTooEarly answers reads before it has committed an entry of its term.
	ReadTooEarly
	// LeaseFromAnswer counts a lease from the replies, not from the heartbeats.
	LeaseFromAnswer
	// SnapshotReplacesLog drops its whole log for any snapshot that it is sent.
	SnapshotReplacesLog
	// DropsBeforeSnapshot drops the entries of a snapshot before it has written it.
	DropsBeforeSnapshot
	// ChangesTooEarly changes the members before it has committed an entry of its
	// term, which is unsafe with Config.SingleServer.
	ChangesTooEarly
	// VoteCleared forgets its vote when it hears from the leader of the same term.
	VoteCleared
	// SnapshotTermIgnored uses 0 as its last term if all entries are compacted.
	SnapshotTermIgnored
	// MembersNotReverted keeps a configuration whose entry it has dropped.
	MembersNotReverted
	// SnapshotOfNewMembers puts an uncommitted configuration into a snapshot.
	SnapshotOfNewMembers
	// VotesForMembersOnly ignores candidates that are not in its configuration.
	VotesForMembersOnly
)

// rules are the decisions that a mutant can get wrong. The right version of each
// is the function of that name, next to the code that follows it.
type rules struct {
	electable                    func(member, committed bool) bool
	mayVote                      func(votedFor, candidate sim.ID) bool
	upToDate                     func(RequestVote, *log) bool
	answers                      func(m RequestVoteReply, s State, currentTerm uint64) bool
	wins                         func(votes []sim.ID, c Configuration) bool
	current, committed, readable func(term, currentTerm uint64) bool
	matches                      func(l *log, index, term uint64) bool
	conflict, followerCommit     func(AppendEntries, *log) uint64
	matchIndex                   func(AppendEntriesReply, *log) uint64
	joint                        func(old, wanted []sim.ID) Configuration
	leased                       func(r *rounds, lease, now time.Duration) bool
	leaseStart                   func(asked, answered time.Duration) time.Duration
	persistent                   func(HardState) HardState
	mustSync                     func(unsaved, unsynced bool) bool
	replacesLog                  func(s Snapshot, l *log, commitIndex uint64) bool
	writeSnapshot                func(disk sim.Disk, s Snapshot, end int)
	mayReconfigure               func(term, currentTerm uint64) bool
	keptVote                     func(votedFor sim.ID) sim.ID
	reverts                      func(configurationIndex, firstDropped uint64) bool
	membersAsOf                  func(lastApplied uint64, l *log) uint64
	mayAsk                       func(candidate sim.ID, c Configuration) bool
}

// rules are the right ones, but for the one that the mutant replaces.
func (m Mutant) rules() rules {
	r := rules{
		electable: electable, mayVote: mayVote, upToDate: upToDate, answers: answers, wins: wins,
		current: current, committed: committed, readable: readable, matches: (*log).matches,
		conflict: conflict, followerCommit: followerCommit, matchIndex: matchIndex, joint: joint,
		leased: leased, leaseStart: leaseStart, persistent: persistent, mustSync: mustSync,
		replacesLog: replacesLog, writeSnapshot: writeSnapshot, mayReconfigure: mayReconfigure,
		keptVote: keptVote, reverts: reverts, membersAsOf: membersAsOf, mayAsk: mayAsk,
	}
	m.misread(&r)
	m.repeatHistory(&r)
	return r
}

// misread builds in the mistakes that the paper and the thesis warn of.
func (m Mutant) misread(r *rules) {
	switch m {
	case VoteNotPersisted:
		r.persistent = func(s HardState) HardState { return HardState{s.Term, nobody} }
	case TermNotPersisted:
		r.persistent = func(HardState) HardState { return HardState{0, nobody} }
	case AckBeforeSync:
		r.mustSync = func(unsaved, _ bool) bool { return unsaved }
	case CommitByCounting:
		r.committed = func(_, _ uint64) bool { return true }
	case LogNotCompared:
		r.upToDate = func(RequestVote, *log) bool { return true }
	case VotesTwice:
		r.mayVote = func(_, _ sim.ID) bool { return true }
	case CountsVotesTwice:
		r.wins = func(votes []sim.ID, c Configuration) bool { return len(votes) > len(c.Old)/2 }
	case CountsOldVotes:
		r.answers = func(_ RequestVoteReply, s State, _ uint64) bool { return s == Candidate || s == PreCandidate }
	case AcceptsOldLeader:
		r.current = func(_, _ uint64) bool { return true }
	case CommitPastLog:
		r.followerCommit = func(m AppendEntries, l *log) uint64 { return min(m.LeaderCommit, l.last()) }
	case TruncatesEagerly:
		r.conflict = func(m AppendEntries, l *log) uint64 {
			if m.lastNew() < l.base {
				return l.last() + 1
			}
			return min(conflict(m, l), m.lastNew()+1)
		}
	case SkipsCheck:
		r.matches = func(l *log, index, _ uint64) bool { return index <= l.last() }
	case MatchesAll:
		r.matchIndex = func(_ AppendEntriesReply, l *log) uint64 { return l.last() }
	case OneStepMembership:
		r.joint = func(_, wanted []sim.ID) Configuration { return Configuration{Old: wanted} }
	case RemovedKeepsStill:
		r.electable = func(member, _ bool) bool { return member }
	case ReadWithoutRound:
		r.leased = func(*rounds, time.Duration, time.Duration) bool { return true }
	case ReadTooEarly:
		r.readable = func(_, _ uint64) bool { return true }
	case LeaseFromAnswer:
		r.leaseStart = func(_, answered time.Duration) time.Duration { return answered }
	case SnapshotReplacesLog:
		r.replacesLog = func(s Snapshot, l *log, _ uint64) bool { return s.LastIncludedIndex >= l.base }
	case DropsBeforeSnapshot:
		r.writeSnapshot = func(disk sim.Disk, s Snapshot, end int) {
			disk.Keep(logName, int(s.LastIncludedIndex), end)
			writeSnapshot(disk, s, end)
		}
	}
}

// repeatHistory builds in the mistakes that were reported in other implementations.
// Package zoo cites the reports.
func (m Mutant) repeatHistory(r *rules) {
	switch m {
	case ChangesTooEarly:
		r.mayReconfigure = func(_, _ uint64) bool { return true }
	case VoteCleared:
		r.keptVote = func(sim.ID) sim.ID { return nobody }
	case SnapshotTermIgnored:
		r.upToDate = func(m RequestVote, l *log) bool { return upToDate(m, &log{base: l.base, entries: l.entries}) }
	case MembersNotReverted:
		r.reverts = func(_, _ uint64) bool { return false }
	case SnapshotOfNewMembers:
		r.membersAsOf = func(_ uint64, l *log) uint64 { return l.last() }
	case VotesForMembersOnly:
		r.mayAsk = func(candidate sim.ID, c Configuration) bool { return c.has(candidate) }
	}
}
