package pbft

import (
	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/sim"
)

// checkpoint tells all what the state is after the last sequence number executed
// (§4.3).
func (r *Replica) checkpoint(env sim.Env) {
	s := r.at(r.executed)
	s.taken, s.image = true, Image{r.executed, r.delivered, r.app.Snapshot()}
	m := Checkpoint{Place: Place{Seq: r.executed, Digest: consensus.DigestOf(s.image)}}
	m.Signature = env.Sign(m.content())
	s.checkpoints = addVote(s.checkpoints, m)
	sim.Broadcast(env, m)
	r.stabilise(env, m.Place)
}

// onCheckpoint counts a replica's checkpoint.
func (r *Replica) onCheckpoint(env sim.Env, m Checkpoint) {
	if _, ok := r.signer(m); !ok || !r.inWindow(m.Seq) {
		return
	}
	s := r.at(m.Seq)
	s.checkpoints = addVote(s.checkpoints, m)
	r.stabilise(env, m.Place)
}

// stabilise makes a checkpoint stable once a quorum and this replica have the same
// state.
func (r *Replica) stabilise(env sim.Env, p Place) {
	s := r.at(p.Seq)
	if proof, ok := matching(s.checkpoints, p, r.c.Quorum, samePlace); ok && s.taken && consensus.DigestOf(s.image) == p.Digest {
		r.raiseWaterMarks(env, proof, s.image)
	}
}

// raiseWaterMarks drops all that a stable checkpoint replaces.
func (r *Replica) raiseWaterMarks(env sim.Env, proof []Checkpoint, image Image) {
	r.slots = append([]slot(nil), r.slots[min(image.Seq-r.stable, uint64(len(r.slots))):]...)
	r.stable, r.proof, r.image = image.Seq, proof, image
	r.next = max(r.next, r.stable)
	r.execute(env)
	r.proposeWaiting(env, false)
}

// onState adopts a stable checkpoint. If the checkpoint is ahead of this replica, it
// replaces the state. The waiting requests are then dropped, since the new state may
// include them; a client that still has no answer will retry.
func (r *Replica) onState(env sim.Env, m State) {
	p, ok := r.stableAt(m.Proof)
	if !ok || p.Seq <= r.stable || p.Seq != m.Image.Seq || p.Digest != consensus.DigestOf(m.Image) {
		return
	}
	if p.Seq > r.executed {
		r.executed, r.delivered, r.waiting = p.Seq, m.Image.Delivered, nil
		r.app.Restore(env, m.Image.Application)
		r.resetViewTimer(env)
	}
	r.raiseWaterMarks(env, m.Proof, m.Image)
}

// statusTimeout asks the others for what this replica lacks, if it has executed
// nothing since the last time.
func (r *Replica) statusTimeout(env sim.Env) {
	if r.executed == r.reached {
		sim.Broadcast(env, Status{r.newView.View, r.stable, r.executed})
		if r.changing {
			sim.Broadcast(env, r.changes[r.id])
		}
	}
	r.reached = r.executed
	env.SetTimer(statusTimer, r.c.Resend)
}

// sendMissing sends another replica what it lacks, with the proofs.
func (r *Replica) sendMissing(env sim.Env, to sim.ID, m Status) {
	if m.View < r.newView.View {
		env.Send(to, r.newView)
	}
	if m.Stable < r.stable {
		env.Send(to, State{r.proof, r.image})
	}
	for seq := r.stable + 1; seq <= r.last(); seq++ {
		s := r.at(seq)
		repeat(r, env, to, s.checkpoints)
		switch {
		case seq <= m.Executed:
		case s.decided:
			env.Send(to, s.decision)
		case s.stage > idle && !r.changing:
			env.Send(to, s.proposal)
			repeat(r, env, to, s.prepares)
			repeat(r, env, to, s.commits)
		}
	}
}

// repeat sends this replica's own vote.
func repeat[V vote](r *Replica, env sim.Env, to sim.ID, votes []V) {
	for _, v := range votes {
		if v.by().Signer() == r.id {
			env.Send(to, v)
		}
	}
}

// onDecision adopts a batch that a quorum has committed, in any view.
func (r *Replica) onDecision(env sim.Env, m Decision) {
	if p := m.PrePrepare; r.inWindow(p.Seq) && !r.at(p.Seq).decided && r.committed(m) {
		r.decide(env, m)
	}
}
