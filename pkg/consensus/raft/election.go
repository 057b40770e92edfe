package raft

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/sim"
)

// electionTimeout starts an election, since no leader was heard from or the
// last election had no winner (§5.2).
func (r *Replica) electionTimeout(env sim.Env) {
	r.resetElectionTimer(env)
	if !r.rules.electable(r.configuration.has(r.id), r.configurationIndex <= r.commitIndex) {
		return
	}
	r.leader, r.leaderHeard = nobody, longAgo
	if r.config.PreVote {
		r.setState(env, PreCandidate)
		r.requestVotes(env, RequestVote{Term: r.currentTerm + 1, Pre: true})
		return
	}
	r.startElection(env)
}

// electable says whether a server may start an election. A member always may. So may
// a server whose removal is not known to be committed, because it may be the only
// one that has that entry (thesis §4.2.2). A server that is not a member does not
// count its own vote.
func electable(member, committed bool) bool { return member || !committed }

// startElection begins a new term, in which the server votes for itself (§5.2).
func (r *Replica) startElection(env sim.Env) {
	r.setTerm(r.currentTerm + 1)
	r.votedFor = r.id
	r.setState(env, Candidate)
	r.requestVotes(env, RequestVote{Term: r.currentTerm})
}

// requestVotes asks all members for their votes.
func (r *Replica) requestVotes(env sim.Env, m RequestVote) {
	r.votes = append(r.votes[:0], r.id)
	m.LastLogIndex, m.LastLogTerm = r.log.last(), r.log.lastTerm()
	for _, id := range r.peers {
		r.send(env, id, m)
	}
	r.countVotes(env)
}

// requestVote answers a candidate (Figure 2).
func (r *Replica) requestVote(env sim.Env, from sim.ID, m RequestVote) {
	if !r.rules.mayAsk(from, r.configuration) {
		return
	}
	hasLeader, upToDate := r.hasLeader(env), r.rules.upToDate(m, &r.log)
	if m.Pre {
		reply := RequestVoteReply{Term: r.currentTerm, Pre: true}
		if m.Term > r.currentTerm && !hasLeader && upToDate {
			reply.Term, reply.VoteGranted = m.Term, true
		}
		r.send(env, from, reply)
		return
	}
	if r.config.Disregard && hasLeader {
		return // §6: it neither adopts the term nor votes
	}
	r.observeTerm(env, m.Term)
	granted := m.Term == r.currentTerm && upToDate && r.rules.mayVote(r.votedFor, from)
	if granted {
		if r.votedFor != from {
			r.votedFor, r.unsaved = from, true
		}
		r.resetElectionTimer(env)
	}
	r.send(env, from, RequestVoteReply{Term: r.currentTerm, VoteGranted: granted})
}

// mayAsk says whether a candidate gets an answer: always, since it may be a member
// of a configuration that this server has not received yet (thesis §4.1).
func mayAsk(sim.ID, Configuration) bool { return true }

// hasLeader says whether there is a leader, as far as this server knows: it
// leads, or has heard from a leader within the smallest election timeout.
func (r *Replica) hasLeader(env sim.Env) bool {
	return r.state == Leader || env.Elapsed()-r.leaderHeard < r.config.ElectionMin
}

// mayVote allows a vote for one candidate in each term; the vote may be repeated
// (§5.2).
func mayVote(votedFor, candidate sim.ID) bool { return votedFor == nobody || votedFor == candidate }

// upToDate says whether the candidate's log is at least as up to date as l: it
// has the later last term, or the same last term and no fewer entries (§5.4.1).
func upToDate(m RequestVote, l *log) bool {
	return m.LastLogTerm > l.lastTerm() || m.LastLogTerm == l.lastTerm() && m.LastLogIndex >= l.last()
}

// observeTerm makes the server a follower in the given term, if that is newer than
// its own (§5.1).
func (r *Replica) observeTerm(env sim.Env, term uint64) {
	if term <= r.currentTerm {
		return
	}
	r.setTerm(term)
	r.leader = nobody
	r.stepDown(env)
}

// stepDown makes the server a follower. A former leader starts its election timer
// now; other servers keep theirs running.
func (r *Replica) stepDown(env sim.Env) {
	before := r.state
	if before != Follower {
		r.setState(env, Follower)
	}
	if before == Leader {
		env.CancelTimer(heartbeatTimer)
		r.resetElectionTimer(env)
		r.refuseReads(env)
		r.learners, r.wanted = nil, nil
		r.leader = nobody
		r.updatePeers()
	}
}

// requestVoteReply counts a vote.
func (r *Replica) requestVoteReply(env sim.Env, from sim.ID, m RequestVoteReply) {
	if !m.VoteGranted {
		r.observeTerm(env, m.Term)
		return
	}
	if r.rules.answers(m, r.state, r.currentTerm) {
		r.votes = append(r.votes, from)
		r.countVotes(env)
	}
}

// answers says whether a vote is for the election that the server is holding
// now, and not for an earlier one or for its pre-vote.
func answers(m RequestVoteReply, s State, currentTerm uint64) bool {
	if m.Pre {
		return s == PreCandidate && m.Term == currentTerm+1
	}
	return s == Candidate && m.Term == currentTerm
}

// countVotes ends the pre-vote or the election if it is won.
func (r *Replica) countVotes(env sim.Env) {
	if !r.rules.wins(r.votes, r.configuration) {
		return
	}
	switch r.state {
	case PreCandidate:
		r.startElection(env)
	case Candidate:
		r.becomeLeader(env)
	}
}

// wins says whether the votes form a majority or, in a joint configuration, both
// majorities (§6). A server's vote may be listed more than once.
func wins(votes []sim.ID, c Configuration) bool {
	return majority(votes, c.Old) && (!c.isJoint() || majority(votes, c.New))
}

func majority(votes, members []sim.ID) bool {
	n := 0
	for _, id := range members {
		if slices.Contains(votes, id) {
			n++
		}
	}
	return n > len(members)/2
}
