package raft

import "github.com/faultline-go/faultline/pkg/sim"

// compact replaces the applied entries by a snapshot, once there are
// SnapshotEvery of them (§7). It need not sync: no message depends on it, and
// the disk keeps writes in their order.
func (r *Replica) compact(env sim.Env) {
	if every := r.config.SnapshotEvery; every == 0 || r.lastApplied < r.log.base+every {
		return
	}
	c, _ := r.configurationAt(r.rules.membersAsOf(r.lastApplied, &r.log))
	s := Snapshot{r.lastApplied, r.log.term(r.lastApplied), c, r.app.Snapshot()}
	r.storeSnapshot(env, s, r.log.from(r.lastApplied+1, len(r.log.entries)))
}

// membersAsOf is the index whose configuration goes into a snapshot: that of the
// snapshot's last entry, since later entries may still be dropped (§7).
func membersAsOf(lastApplied uint64, _ *log) uint64 { return lastApplied }

// storeSnapshot puts a snapshot, and the entries that follow it, in place of the
// log.
func (r *Replica) storeSnapshot(env sim.Env, s Snapshot, rest []Entry) {
	r.rules.writeSnapshot(env.Disk(), s, int(s.LastIncludedIndex)+len(rest))
	r.snapshot = s
	r.log = log{s.LastIncludedIndex, s.LastIncludedTerm, rest}
}

// writeSnapshot stores a snapshot, and then drops all entries except those between
// it and end. In this order, a crash in between loses nothing.
func writeSnapshot(disk sim.Disk, s Snapshot, end int) {
	disk.Put(snapshotKey, s)
	disk.Keep(logName, int(s.LastIncludedIndex), end)
}

// installSnapshot takes a snapshot from a leader that no longer has the entries
// before it (Figure 13).
func (r *Replica) installSnapshot(env sim.Env, from sim.ID, m InstallSnapshot) {
	if m.Term < r.currentTerm {
		r.refuseOldTerm(env, from)
		return
	}
	r.followLeader(env, from, m.Term)
	s := m.Snapshot
	if r.rules.replacesLog(s, &r.log, r.commitIndex) {
		r.storeSnapshot(env, s, nil)
		r.unsynced = true
		r.updateConfiguration()
		r.commitIndex, r.lastApplied = s.LastIncludedIndex, s.LastIncludedIndex
		r.app.Restore(env, s.Data)
	} else if s.LastIncludedIndex > r.commitIndex {
		r.commitIndex = s.LastIncludedIndex
		r.apply(env)
	}
	r.send(env, from, AppendEntriesReply{r.currentTerm, true, s.LastIncludedIndex, m.Round})
}

// replacesLog says whether the log lacks something that is in the snapshot. If
// it has all of it, the entries that follow must stay (Figure 13, step 6).
func replacesLog(s Snapshot, l *log, commitIndex uint64) bool {
	return s.LastIncludedIndex > commitIndex && !l.matches(s.LastIncludedIndex, s.LastIncludedTerm)
}
