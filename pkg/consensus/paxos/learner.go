package paxos

import (
	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/sim"
)

// choose notes the decision of a slot.
func (r *Replica) choose(s uint64, command any) {
	if s < r.slotOut || s <= r.base {
		return
	}
	if p := r.at(s); !p.chosen {
		p.chosen, p.value = true, command
	}
}

// deliver hands decisions to the application, in order and without gaps.
func (r *Replica) deliver(env sim.Env) {
	for {
		rest := r.slots[min(r.slotOut-1-r.base, uint64(len(r.slots))):]
		i := r.rules.nextDecision(rest)
		if i < 0 {
			break
		}
		r.slotOut += uint64(i) + 1
		r.app.Deliver(env, consensus.Entry{Index: r.slotOut - 1, Command: rest[i].value})
	}
	r.slotIn = max(r.slotIn, r.slotOut)
	if r.c.Snapshot > 0 && r.slotOut-1-r.base >= uint64(r.c.Snapshot) {
		r.compact(env, Image{r.slotOut - 1, r.app.Snapshot()})
	}
	r.answerReads(env)
}

// nextDecision is which of the undelivered slots can be delivered next: the first
// one, as soon as it is decided. −1: none (PMS §3).
func nextDecision(undelivered []slot) int {
	if len(undelivered) > 0 && undelivered[0].chosen {
		return 0
	}
	return -1
}

// decidedUpTo learns from the leader of a ballot that all slots up to one are
// decided, and asks for the decisions that this process cannot know.
func (r *Replica) decidedUpTo(env sim.Env, from sim.ID, b Ballot, slot uint64) {
	r.goal = max(r.goal, slot)
	for s := r.slotOut; s <= slot && s <= r.last(); s++ {
		p := r.at(s)
		if r.rules.isDecision(p.ballot, b) {
			r.choose(s, p.command)
		}
	}
	r.deliver(env)
	if r.slotOut <= slot && from != r.id {
		env.Send(from, Learn{r.slotOut})
	}
}

// isDecision says whether a command that was accepted under a ballot is the one that
// the leader reports as decided. That is certain only for the leader's own ballot,
// since a leader proposes one command for each slot.
func isDecision(accepted, leader Ballot) bool { return accepted == leader }

// taught is how many decisions a Learned may hold.
const taught = 64

// onLearn answers with decisions, or with the snapshot that replaces them.
func (r *Replica) onLearn(env sim.Env, from sim.ID, m Learn) {
	if m.Slot >= r.slotOut {
		return
	}
	if m.Slot <= r.base {
		env.Send(from, Image{r.base, r.image})
		return
	}
	answer := Learned{Slot: m.Slot}
	for s := m.Slot; s < r.slotOut && len(answer.Commands) < taught; s++ {
		answer.Commands = append(answer.Commands, r.at(s).value)
	}
	env.Send(from, answer)
}

// onLearned takes decisions from another replica, and asks for more if it knows
// of more.
func (r *Replica) onLearned(env sim.Env, from sim.ID, m Learned) {
	for i, command := range m.Commands {
		r.choose(m.Slot+uint64(i), command)
	}
	r.learnRest(env, from, m.Slot)
}

// onImage installs a snapshot that is ahead of this process.
func (r *Replica) onImage(env sim.Env, from sim.ID, m Image) {
	if m.Slot < r.slotOut {
		return
	}
	r.compact(env, m)
	r.slotOut = m.Slot + 1
	r.app.Restore(env, m.State)
	r.learnRest(env, from, m.Slot)
}

// learnRest delivers what another replica has sent, and asks it for more if
// that was progress but not all.
func (r *Replica) learnRest(env sim.Env, from sim.ID, slot uint64) {
	before := r.slotOut
	r.deliver(env)
	if r.slotOut > slot && r.slotOut <= r.goal && (before < r.slotOut || before == slot+1) {
		env.Send(from, Learn{r.slotOut})
	}
}

// onHeartbeat learns from a leader what is decided.
func (r *Replica) onHeartbeat(env sim.Env, from sim.ID, m Heartbeat) {
	if m.Ballot.Less(r.ballot) {
		env.Send(from, Preempted{r.ballot})
		return
	}
	r.followLeader(env, m.Ballot)
	r.decidedUpTo(env, from, m.Ballot, m.Decided)
}
