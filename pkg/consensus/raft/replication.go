package raft

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/sim"
)

// becomeLeader makes a candidate the leader. Its first entry has no command: a
// leader commits entries of earlier terms only together with one of its own
// (§5.4.2, §8).
func (r *Replica) becomeLeader(env sim.Env) {
	r.setState(env, Leader)
	env.Output(Elected{r.currentTerm})
	env.CancelTimer(electionTimer)
	r.leader = r.id
	r.progress = slices.Grow(r.progress[:0], r.servers)[:r.servers]
	for i := range r.progress {
		r.progress[i] = progress{nextIndex: r.log.last() + 1}
	}
	r.rounds = rounds{confirmed: env.Elapsed()}
	if r.config.WithoutNoOp {
		r.sendHeartbeats(env)
	} else {
		r.beginRound(env)
		r.replicate(env, nil)
	}
	env.SetTimer(heartbeatTimer, r.config.Heartbeat)
}

// replicate appends a command to the leader's log and sends it to all (§5.3).
func (r *Replica) replicate(env sim.Env, command any) {
	r.append(env, Entry{r.currentTerm, command})
	for _, id := range r.peers {
		r.sendEntries(env, id)
	}
	r.save(env) // a leader without peers has sent nothing, and must sync, too
	r.advanceCommit(env)
}

// heartbeatTimeout sends heartbeats, unless no majority has answered for an
// election timeout: then the leader steps down (thesis §6.2).
func (r *Replica) heartbeatTimeout(env sim.Env) {
	if env.Elapsed()-r.rounds.confirmed > r.config.ElectionMax {
		r.stepDown(env)
		return
	}
	env.SetTimer(heartbeatTimer, r.config.Heartbeat)
	r.sendHeartbeats(env)
}

// sendHeartbeats begins a round of heartbeats.
func (r *Replica) sendHeartbeats(env sim.Env) {
	r.beginRound(env)
	for _, id := range r.peers {
		previous := max(r.progress[id].nextIndex-1, r.log.base)
		r.send(env, id, r.newAppendEntries(previous, nil))
	}
	r.confirmRound(env)
}

// newAppendEntries makes a message with the entries that follow the index previous.
func (r *Replica) newAppendEntries(previous uint64, entries []Entry) AppendEntries {
	return AppendEntries{
		Term: r.currentTerm, PrevLogIndex: previous, PrevLogTerm: r.log.term(previous),
		Entries: entries, LeaderCommit: r.commitIndex, Round: r.rounds.latest,
	}
}

// sendEntries sends a server its next entries, or a snapshot if they have been
// compacted (§7). It does not wait for the reply (thesis §10.2.1).
func (r *Replica) sendEntries(env sim.Env, to sim.ID) {
	p := &r.progress[to]
	if p.nextIndex <= r.log.base {
		p.nextIndex = r.snapshot.LastIncludedIndex + 1
		r.send(env, to, InstallSnapshot{r.currentTerm, r.snapshot, r.rounds.latest})
		return
	}
	if p.nextIndex > r.log.last() {
		return
	}
	entries := r.log.from(p.nextIndex, r.config.Batch)
	previous := p.nextIndex - 1
	p.nextIndex += uint64(len(entries))
	r.send(env, to, r.newAppendEntries(previous, entries))
}

// appendEntriesReply notes how much of the leader's log a server has.
func (r *Replica) appendEntriesReply(env sim.Env, from sim.ID, m AppendEntriesReply) {
	r.observeTerm(env, m.Term)
	if r.state != Leader || m.Term < r.currentTerm || int(from) >= r.servers {
		return
	}
	p := &r.progress[from]
	if m.Success {
		p.matchIndex = max(p.matchIndex, r.rules.matchIndex(m, &r.log))
		p.nextIndex = max(p.nextIndex, p.matchIndex+1)
	} else {
		p.nextIndex = max(p.matchIndex+1, min(p.nextIndex, m.Index+1))
	}
	if slices.Contains(r.peers, from) {
		r.sendEntries(env, from)
	}
	p.round = max(p.round, m.Round)
	r.confirmRound(env)
	r.advanceCommit(env)
	r.beginReconfiguration(env)
}

// matchIndex returns how far a follower's log is known to match the leader's after a
// successful reply: only to the end of the message that it answers, because later
// entries may not have arrived.
func matchIndex(m AppendEntriesReply, _ *log) uint64 { return m.Index }

// advanceCommit commits what a majority has.
func (r *Replica) advanceCommit(env sim.Env) {
	if r.state != Leader {
		return
	}
	index := r.configuration.agreed(func(id sim.ID) uint64 {
		if id == r.id {
			return r.log.last()
		}
		return r.progress[id].matchIndex
	})
	if index <= r.commitIndex || !r.rules.committed(r.log.term(index), r.currentTerm) {
		return
	}
	r.commitIndex = index
	r.apply(env)
	r.advanceReconfiguration(env)
}

// committed says whether an entry that is stored on a majority is committed. It is
// only if it belongs to the leader's own term. Earlier entries are then committed
// with it (§5.4.2, Figure 8).
func committed(term, currentTerm uint64) bool { return term == currentTerm }

// appendEntries handles a leader's entries or heartbeat (Figure 2).
func (r *Replica) appendEntries(env sim.Env, from sim.ID, m AppendEntries) {
	if !r.rules.current(m.Term, r.currentTerm) {
		r.refuseOldTerm(env, from)
		return
	}
	r.followLeader(env, from, m.Term)
	reply := AppendEntriesReply{Term: r.currentTerm, Round: m.Round}
	if !r.rules.matches(&r.log, m.PrevLogIndex, m.PrevLogTerm) {
		reply.Index = r.log.mayAgree(m.PrevLogIndex)
		r.send(env, from, reply)
		return
	}
	r.storeEntries(env, m)
	reply.Success, reply.Index = true, m.lastNew()
	r.send(env, from, reply)
	if commit := r.rules.followerCommit(m, &r.log); commit > r.commitIndex {
		r.commitIndex = commit
		r.apply(env)
	}
}

// refuseOldTerm answers a message from an earlier term. The reply names no round,
// because the sender may be the leader again by now and would mistake it for a round
// of its new term.
func (r *Replica) refuseOldTerm(env sim.Env, to sim.ID) {
	r.send(env, to, AppendEntriesReply{Term: r.currentTerm})
}

// current says whether a message is from the leader of this term or a newer one
// (§5.1).
func current(term, currentTerm uint64) bool { return term >= currentTerm }

// followerCommit returns the highest index that a follower knows to be committed. It
// never exceeds the last new entry, since the log is known to match the leader's
// only up to there (Figure 2).
func followerCommit(m AppendEntries, _ *log) uint64 { return min(m.LeaderCommit, m.lastNew()) }

// lastNew is the index of the last new entry.
func (m AppendEntries) lastNew() uint64 { return m.PrevLogIndex + uint64(len(m.Entries)) }

// followLeader accepts the sender as the leader, and restarts the election timeout
// (§5.2).
func (r *Replica) followLeader(env sim.Env, leader sim.ID, term uint64) {
	r.observeTerm(env, term)
	r.stepDown(env)
	r.votedFor = r.rules.keptVote(r.votedFor)
	r.leader, r.leaderHeard = leader, env.Elapsed()
	r.resetElectionTimer(env)
}

// keptVote is a server's vote once it knows the term's leader: the same as before,
// since another candidate's request may still arrive (§5.2).
func keptVote(votedFor sim.ID) sim.ID { return votedFor }

// storeEntries drops the entries that conflict with the message, and appends
// those that the log does not have (§5.3).
func (r *Replica) storeEntries(env sim.Env, m AppendEntries) {
	if index := r.rules.conflict(m, &r.log); index <= r.log.last() {
		r.truncate(env, index)
	}
	if known := r.log.last() - m.PrevLogIndex; known < uint64(len(m.Entries)) {
		r.append(env, m.Entries[known:]...)
	}
}

// conflict is the index of the first entry that differs from the leader's, or
// else the next free index. Entries after those of the message do not conflict
// with it: they may be newer than the message (§5.3).
func conflict(m AppendEntries, l *log) uint64 {
	for i, e := range m.Entries {
		if index := m.PrevLogIndex + 1 + uint64(i); index > l.base && index <= l.last() && l.term(index) != e.Term {
			return index
		}
	}
	return l.last() + 1
}
