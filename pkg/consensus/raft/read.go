package raft

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// rounds are a leader's rounds of heartbeats. When a majority has answered one,
// the leader knows that it was still the leader when that round began.
//
// Invariant: len(began) == latest - answered.
type rounds struct {
	latest    uint64
	answered  uint64          // by a majority
	began     []time.Duration // when the rounds after answered began, by the leader's own oscillator
	confirmed time.Duration   // when the lease starts: when the round answered began
}

// read waits until a round is answered, and until an entry is applied.
type read struct{ token, index, round uint64 }

func (r *Replica) beginRound(env sim.Env) {
	r.rounds.latest++
	r.rounds.began = append(r.rounds.began, env.Elapsed())
}

// confirmRound notes the latest round that a majority has answered, and answers
// the reads that waited for it.
func (r *Replica) confirmRound(env sim.Env) {
	answered := r.configuration.agreed(func(id sim.ID) uint64 {
		if id == r.id {
			return r.rounds.latest
		}
		return r.progress[id].round
	})
	if answered > r.rounds.answered {
		n := answered - r.rounds.answered
		r.rounds.confirmed = r.rules.leaseStart(r.rounds.began[n-1], env.Elapsed())
		r.rounds.began = slices.Delete(r.rounds.began, 0, int(n))
		r.rounds.answered = answered
	}
	for len(r.reads) > 0 && r.reads[0].round <= r.rounds.answered && r.reads[0].index <= r.lastApplied {
		token := r.reads[0].token
		r.reads = r.reads[1:]
		r.app.Readable(env, token, true)
	}
}

// leaseStart returns the time at which a lease starts: when the leader sent its
// heartbeats. The followers' promise not to elect another leader began at some point
// between then and the arrival of their replies (thesis §6.4.1).
func leaseStart(asked, _ time.Duration) time.Duration { return asked }

// Read answers a read without adding a log entry: after a majority has answered a
// round of heartbeats (thesis §6.4), or immediately under a lease.
func (r *Replica) Read(env sim.Env, token uint64) bool {
	if r.state != Leader || !r.rules.readable(r.log.term(r.commitIndex), r.currentTerm) {
		return false
	}
	if r.rules.leased(&r.rounds, r.config.Lease, env.Elapsed()) {
		r.app.Readable(env, token, true)
		return true
	}
	r.reads = append(r.reads, read{token, r.commitIndex, r.rounds.latest + 1})
	r.sendHeartbeats(env)
	return true
}

// readable says whether the leader knows all that was committed before: only
// once it has committed an entry of its own term (thesis §6.4, step 1).
func readable(term, currentTerm uint64) bool { return term == currentTerm }

// leased says whether the latest round that was answered is recent enough for no
// other server to have been elected since (thesis §6.4.1).
func leased(r *rounds, lease, now time.Duration) bool {
	return r.answered > 0 && now < r.confirmed+lease
}

// refuseReads ends all waiting reads: clients must ask the next leader.
func (r *Replica) refuseReads(env sim.Env) {
	reads := r.reads
	r.reads = nil
	for _, waiting := range reads {
		r.app.Readable(env, waiting.token, false)
	}
}
