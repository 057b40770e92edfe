package raft

import "github.com/faultline-go/faultline/pkg/sim"

// log is the log in memory: the entries after base, which is the last one that
// the snapshot replaces. Entry i of entries has the index base + 1 + i.
type log struct {
	base     uint64
	baseTerm uint64
	entries  []Entry
}

func (l *log) last() uint64 { return l.base + uint64(len(l.entries)) }

func (l *log) lastTerm() uint64 { return l.term(l.last()) }

// term is the term of an entry. The index must be between base and last.
func (l *log) term(index uint64) uint64 {
	if index == l.base {
		return l.baseTerm
	}
	return l.entries[index-l.base-1].Term
}

// at is the entry with that index, which must be after base.
func (l *log) at(index uint64) Entry { return l.entries[index-l.base-1] }

// matches is the consistency check of §5.3: does the log have an entry with that
// index and term? Entries in the snapshot always match, because they are committed
// and therefore the same in every leader's log.
func (l *log) matches(index, term uint64) bool {
	return index < l.base || index <= l.last() && l.term(index) == term
}

// from returns a copy of the entries from index on; most limits their number.
func (l *log) from(index uint64, most int) []Entry {
	rest := l.entries[index-l.base-1:]
	return append([]Entry(nil), rest[:min(len(rest), most)]...)
}

// mayAgree tells a leader where to try next after a rejection at index: the last
// earlier entry with a different term, so that it skips a whole term at once (§5.3).
func (l *log) mayAgree(index uint64) uint64 {
	if index > l.last() {
		return l.last()
	}
	term := l.term(index)
	for index > l.base && l.term(index) == term {
		index--
	}
	return index
}

// HardState is the persistent state of Figure 2 besides the log.
type HardState struct {
	Term     uint64
	VotedFor sim.ID // −1: it has not voted
}

// Names on the disk. Record i of the log is the entry with index i + 1.
const (
	stateKey    = "state"
	snapshotKey = "snapshot"
	logName     = "log"
)

// recover reads the disk.
func (r *Replica) recover(env sim.Env) {
	disk := env.Disk()
	state := HardState{VotedFor: nobody}
	if !disk.Get(stateKey, &state) && (r.config.Term > 0 || len(r.config.Log) > 0) {
		state.Term = r.config.Term
		r.writeFirstLog(env)
	}
	r.currentTerm, r.votedFor = state.Term, state.VotedFor
	if disk.Get(snapshotKey, &r.snapshot) {
		r.log.base, r.log.baseTerm = r.snapshot.LastIncludedIndex, r.snapshot.LastIncludedTerm
	}
	r.recoverLog(disk)
	r.currentTerm = max(r.currentTerm, r.log.lastTerm())
	r.updateConfiguration()
	if r.log.base > 0 {
		r.commitIndex, r.lastApplied = r.log.base, r.log.base
		r.app.Restore(env, r.snapshot.Data)
	}
}

// recoverLog reads the entries after the snapshot. If the server crashed between the
// two steps of writeSnapshot, the entries that the snapshot replaces are still on
// disk. If the last of them conflicts with the snapshot, all later entries are
// dropped too.
func (r *Replica) recoverLog(disk sim.Disk) {
	first, end := disk.Bounds(logName)
	base := int(r.log.base)
	if first < base {
		var last Entry
		if disk.At(logName, base-1, &last) && last.Term != r.log.baseTerm {
			end = base
		}
		disk.Keep(logName, base, max(base, end))
	}
	for i := base; i < end; i++ {
		var e Entry
		disk.At(logName, i, &e)
		r.log.entries = append(r.log.entries, e)
	}
}

// writeFirstLog writes Config.Log and Config.Term to an empty disk.
func (r *Replica) writeFirstLog(env sim.Env) {
	disk := env.Disk()
	disk.Keep(logName, 0, 0)
	for _, e := range r.config.Log {
		disk.Append(logName, e)
	}
	disk.Put(stateKey, HardState{r.config.Term, nobody})
	disk.Sync()
}

// setTerm begins a term, in which this server has not voted yet.
func (r *Replica) setTerm(term uint64) {
	r.currentTerm, r.votedFor, r.unsaved = term, nobody, true
}

// save writes to the disk what the next message may depend on.
func (r *Replica) save(env sim.Env) {
	if !r.rules.mustSync(r.unsaved, r.unsynced) {
		return
	}
	if r.unsaved {
		env.Disk().Put(stateKey, r.rules.persistent(HardState{r.currentTerm, r.votedFor}))
	}
	env.Disk().Sync()
	r.unsaved, r.unsynced = false, false
}

// mustSync says whether a message must wait for the disk. It must whenever a crash
// could still lose any of the persistent state (Figure 2).
func mustSync(unsaved, unsynced bool) bool { return unsaved || unsynced }

// persistent is the part of the state that must survive a crash: all of it
// (Figure 2).
func persistent(s HardState) HardState { return s }

// send saves the state before it sends. All messages of the protocol leave this
// way.
func (r *Replica) send(env sim.Env, to sim.ID, message any) {
	r.save(env)
	env.Send(to, message)
}

// append adds entries at the end of the log.
func (r *Replica) append(env sim.Env, entries ...Entry) {
	for _, e := range entries {
		env.Disk().Append(logName, e)
		r.log.entries = append(r.log.entries, e)
		if c, ok := e.Command.(Configuration); ok {
			r.configuration, r.configurationIndex = c, r.log.last()
			r.updatePeers()
		}
	}
	r.unsynced = r.unsynced || len(entries) > 0
}

// truncate drops the entries from index on.
func (r *Replica) truncate(env sim.Env, index uint64) {
	env.Disk().Keep(logName, int(r.log.base), int(index-1))
	r.log.entries = r.log.entries[:index-r.log.base-1]
	r.unsynced = true
	if r.rules.reverts(r.configurationIndex, index) {
		r.updateConfiguration()
	}
}

// reverts says whether a server goes back to an earlier configuration: whenever
// the entry of its present one is dropped (thesis §4.1).
func reverts(configurationIndex, firstDropped uint64) bool { return configurationIndex >= firstDropped }
