package paxos

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/sim"
)

// read is a read that the leader has not answered yet.
type read struct {
	token uint64
	round uint64 // of the Confirm that was sent after the read began
	slot  uint64 // must be delivered before the read is answered
}

// Read answers a read without using a slot. PMMC §4.5 and PML §5.2 use leases, which
// need clocks; this leader asks a quorum instead. If a quorum, asked after the read
// began, has still promised no higher ballot, then no higher ballot has decided
// anything. So everything decided so far was decided under this leader's ballot, or
// found in its phase 1.
func (r *Replica) Read(env sim.Env, token uint64) bool {
	if r.role != leading {
		return false
	}
	r.round++
	r.reads = append(r.reads, read{token, r.round, r.rules.readSlot(r.settled, r.slotOut-1)})
	sim.Broadcast(env, Confirm{r.ballot, r.round})
	r.onConfirmed(env, r.id, Confirmed{r.ballot, r.round})
	return true
}

// readSlot is what a new leader must have delivered before it answers a read: what
// it found in phase 1 may have been decided under its predecessor.
func readSlot(settled, delivered uint64) uint64 { return max(settled, delivered) }

// onConfirm confirms a ballot, unless the acceptor has promised a higher one.
func (r *Replica) onConfirm(env sim.Env, from sim.ID, m Confirm) {
	if m.Ballot.Less(r.ballot) {
		env.Send(from, Preempted{r.ballot})
		return
	}
	r.followLeader(env, m.Ballot)
	env.Send(from, Confirmed(m))
}

// onConfirmed notes the latest round that a process has answered; that answers the
// earlier ones, too.
func (r *Replica) onConfirmed(env sim.Env, from sim.ID, m Confirmed) {
	if r.role != leading || m.Ballot != r.ballot {
		return
	}
	r.heard[from] = max(r.heard[from], m.Round)
	r.answerReads(env)
}

// answerReads answers the reads that are confirmed and whose slot is delivered.
func (r *Replica) answerReads(env sim.Env) {
	for i := 0; i < len(r.reads); {
		q := r.reads[i]
		if q.slot >= r.slotOut || !r.rules.isConfirmed(r.heard, q.round, r.quorum()) {
			i++
			continue
		}
		r.reads = slices.Delete(r.reads, i, i+1)
		r.app.Readable(env, q.token, true)
	}
}

// isConfirmed says whether a quorum has confirmed a round, or a later one.
func isConfirmed(heard []uint64, round uint64, quorum int) bool {
	count := 0
	for _, h := range heard {
		if h >= round {
			count++
		}
	}
	return count >= quorum
}

// refuseReads ends all waiting reads: clients must ask the next leader.
func (r *Replica) refuseReads(env sim.Env) {
	refused := r.reads
	r.reads = nil
	for _, q := range refused {
		r.app.Readable(env, q.token, false)
	}
}
