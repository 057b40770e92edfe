package raft

import "github.com/faultline-go/faultline/pkg/sim"

// Entry is an entry of the log: a command for the state machine, a
// Configuration, or nil, with which a leader begins its term (§8).
type Entry struct {
	Term    uint64
	Command any
}

// RequestVote asks for a vote in a term. With Pre it only asks whether the
// vote would be given (thesis §9.6).
type RequestVote struct {
	Term         uint64
	LastLogIndex uint64
	LastLogTerm  uint64
	Pre          bool
}

// RequestVoteReply answers a RequestVote. Term is the voter's current term, except
// that a granted pre-vote repeats the term of the request.
type RequestVoteReply struct {
	Term        uint64
	VoteGranted bool
	Pre         bool
}

// AppendEntries replicates entries; without any it is a heartbeat.
type AppendEntries struct {
	Term         uint64
	PrevLogIndex uint64
	PrevLogTerm  uint64
	Entries      []Entry
	LeaderCommit uint64
	Round        uint64 // the leader's latest round of heartbeats
}

// AppendEntriesReply answers AppendEntries and InstallSnapshot. If Success is true,
// the logs agree up to Index. Otherwise Index is a hint: they may agree up to there.
type AppendEntriesReply struct {
	Term    uint64
	Success bool
	Index   uint64
	Round   uint64 // of the message that it answers; 0 if that is from an earlier term
}

// InstallSnapshot sends a snapshot to a follower that lacks entries which it
// replaces.
type InstallSnapshot struct {
	Term     uint64
	Snapshot Snapshot
	Round    uint64
}

// Snapshot is the state after the entries up to LastIncludedIndex.
type Snapshot struct {
	LastIncludedIndex uint64
	LastIncludedTerm  uint64
	Configuration     Configuration // the latest up to there
	Data              any           // of the application
}

// Configuration is a set of members. If New is not empty, the configuration is
// joint: every decision needs a majority of Old and a majority of New (§6).
type Configuration struct{ Old, New []sim.ID }

// Reconfigure asks to make these servers the members. It comes from Outside, from a
// client, or from a server that forwards it.
type Reconfigure struct{ Servers []sim.ID }

// Elected is what a server outputs when it becomes leader.
type Elected struct{ Term uint64 }

func init() {
	sim.Messages(Entry{}, RequestVote{}, RequestVoteReply{}, AppendEntries{}, AppendEntriesReply{},
		InstallSnapshot{}, Snapshot{}, Configuration{}, Reconfigure{}, Elected{}, HardState{})
}
