package paxos

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/sim"
)

// An acceptor keeps three things on disk: its ballot; a log of the pvalues that it
// has accepted, in which the last one for each slot counts; and a snapshot, which
// replaces all slots up to its own.
const (
	keyBallot   = "ballot"
	keySnapshot = "snapshot"
	logAccepted = "accepted"
)

// recover reads the disk.
func (r *Replica) recover(env sim.Env) {
	disk := env.Disk()
	disk.Get(keyBallot, &r.ballot)
	var image Image
	if disk.Get(keySnapshot, &image) {
		r.base, r.image = image.Slot, image.State
		r.app.Restore(env, image.State)
	}
	for i, end := disk.Bounds(logAccepted); i < end; i++ {
		var p PValue
		if disk.At(logAccepted, i, &p); p.Slot > r.base {
			s := r.at(p.Slot)
			s.ballot, s.command = p.Ballot, p.Command
		}
	}
	r.seen = r.rules.lastNumber(r.ballot)
}

// lastNumber returns the ballot number from which a restarted process continues. It
// promised each of its own ballots before using it, so it never uses one twice.
func lastNumber(promised Ballot) uint64 { return promised.Number }

// mustStore says whether an acceptor writes a promise (a Ballot) or an acceptance to
// disk before it answers. It always does, because both must survive a crash (PMS
// §2.5).
func mustStore(any) bool { return true }

// promise raises the ballot: from now on, nothing below it is accepted.
func (r *Replica) promise(env sim.Env, b Ballot) {
	if b.Node != r.id {
		r.stopLeading(env, b)
	}
	r.ballot, r.seen = b, max(r.seen, b.Number)
	if r.rules.mustStore(b) {
		env.Disk().Put(keyBallot, b)
		env.Disk().Sync()
	}
}

// p1a promises not to accept anything below the ballot, and reports what was
// accepted so far, unless the acceptor has promised a higher ballot (PMMC Figure 4,
// first case).
func (r *Replica) p1a(env sim.Env, from sim.ID, m P1a) {
	if r.ballot.Less(m.Ballot) {
		r.promise(env, m.Ballot)
		r.known = false
		r.wait(env)
	}
	if m.Ballot == r.ballot {
		r.reply(env, from, P1b{r.ballot, r.base, r.pvalues(m.Slot)})
	} else {
		r.reply(env, from, r.rules.refusal(r.ballot, r.base))
	}
}

// refusal answers a P1a below the promised ballot. It must not look like a promise
// to that ballot, which may be a later one of the same process.
func refusal(promised Ballot, _ uint64) any { return Preempted{promised} }

// pvalues is what was accepted from a slot on.
func (r *Replica) pvalues(from uint64) (list []PValue) {
	for s := max(from, r.base+1); s <= r.last(); s++ {
		if p := r.at(s); p.ballot != (Ballot{}) {
			list = append(list, PValue{p.ballot, s, p.command})
		}
	}
	return list
}

// p2a accepts commands, unless the acceptor has promised a higher ballot (PMMC
// Figure 4, second case).
func (r *Replica) p2a(env sim.Env, from sim.ID, m P2a) {
	if !r.rules.accepts(m.Ballot, r.ballot) {
		r.reply(env, from, Preempted{r.ballot})
		return
	}
	r.followLeader(env, m.Ballot)
	changed := false
	for i, command := range m.Commands {
		changed = r.accept(env, PValue{m.Ballot, m.Slot + uint64(i), command}) || changed
	}
	if changed {
		r.rules.sync(env.Disk())
	}
	r.reply(env, from, P2b{m.Ballot, m.Slot, uint64(len(m.Commands))})
	r.decidedUpTo(env, from, m.Ballot, m.Decided)
}

// accepts says whether an acceptor that has promised a ballot accepts a proposal
// of another one (PMS, P1a).
func accepts(b, promised Ballot) bool { return !b.Less(promised) }

// accept notes a pvalue, and says whether it is new. A slot that the snapshot
// replaces is decided: its pvalue can only be the decision again.
func (r *Replica) accept(env sim.Env, p PValue) bool {
	if p.Slot <= r.base {
		return false
	}
	s := r.at(p.Slot)
	if s.ballot == p.Ballot {
		return false
	}
	s.ballot, s.command = p.Ballot, p.Command
	if r.rules.mustStore(p) {
		env.Disk().Append(logAccepted, p)
	}
	return true
}

// compact replaces all slots up to the image's slot with that snapshot. A crash in
// the middle leaves duplicate pvalues, or some that the snapshot replaces. Both are
// harmless.
func (r *Replica) compact(env sim.Env, image Image) {
	disk := env.Disk()
	disk.Put(keySnapshot, image)
	r.slots = slices.Clone(r.slots[min(image.Slot-r.base, uint64(len(r.slots))):])
	r.base, r.image = image.Slot, image.State
	_, end := disk.Bounds(logAccepted)
	for _, p := range r.pvalues(r.base + 1) {
		disk.Append(logAccepted, p)
	}
	_, to := disk.Bounds(logAccepted)
	disk.Keep(logAccepted, end, to)
	disk.Sync()
}
