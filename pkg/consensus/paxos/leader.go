package paxos

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/sim"
)

// campaign begins phase 1 with a ballot above all that the process has heard of:
// PMMC's scout. It promises the ballot itself first, so that the ballot is on its
// disk before any other process hears of it.
func (r *Replica) campaign(env sim.Env) {
	r.refuseReads(env)
	r.role, r.known = candidate, false
	r.promises, r.found, r.settled, r.floor = nil, map[uint64]PValue{}, 0, 0
	env.Status("candidate")
	r.wait(env)
	ask := P1a{Ballot{r.seen + 1, r.id}, r.slotOut}
	r.p1a(env, r.id, ask)
	sim.Broadcast(env, ask)
}

// p1b collects promises. For each slot it keeps the reported pvalue with the highest
// ballot: pmax in PMMC, P2c in PMS.
func (r *Replica) p1b(env sim.Env, from sim.ID, m P1b) {
	if r.role != candidate || m.Ballot != r.ballot || slices.Contains(r.promises, from) {
		return
	}
	r.promises = append(r.promises, from)
	for _, p := range m.Accepted {
		if r.rules.supersedes(p.Ballot, r.found[p.Slot].Ballot) {
			r.found[p.Slot], r.settled = p, max(r.settled, p.Slot)
		}
	}
	r.floor = max(r.floor, r.rules.decidedBase(m))
	if len(r.promises) >= r.quorum() {
		r.beginPhase2(env)
	}
}

// supersedes says whether a reported proposal replaces the best one so far. The one
// with the highest ballot is proposed again, because it may have been chosen (PMS,
// P2c). The zero Ballot stands for none.
func supersedes(reported, best Ballot) bool { return best.Less(reported) }

// decidedBase returns the slot up to which a promise says that all slots are
// decided. It reports no pvalues for them, because a snapshot has replaced them (PML
// §5.5).
func decidedBase(m P1b) uint64 { return m.Base }

// beginPhase2 begins phase 2: a majority has promised. What may have been
// decided is proposed again, in all slots that the promises mention.
func (r *Replica) beginPhase2(env sim.Env) {
	r.role, r.leader, r.known = leading, r.id, true
	env.Status("leader")
	env.CancelTimer(timerLead)
	for i := range r.slots {
		r.slots[i].proposed = false
	}
	r.goal = max(r.goal, r.floor)
	first := max(r.slotOut, r.floor+1)
	r.settled = max(r.settled, first-1)
	r.slotIn = r.settled + 1
	for s := first; s <= r.settled; s++ {
		if p, accepted := r.found[s]; r.rules.mustPropose(accepted) {
			r.assign(s, p.Command)
		}
	}
	r.found = nil
	env.SetTimer(timerBeat, r.c.Heartbeat)
	if silent := len(r.queue) == 0; !r.resend(env) && silent {
		sim.Broadcast(env, Heartbeat{r.ballot, r.slotOut - 1})
	}
	r.proposeWaiting(env)
	r.learnMore(env)
}

// mustPropose says whether a new leader makes a proposal for a slot. It does even if
// no promise reports an acceptance there, since later slots cannot be delivered
// before this one. It then proposes a no-op (PMS §3).
func mustPropose(accepted bool) bool { return true }

// assign makes a command this leader's proposal for a slot.
func (r *Replica) assign(slot uint64, command any) {
	s := r.at(slot)
	s.proposed, s.proposal, s.votes = true, command, nil
}

// proposeWaiting proposes waiting commands, as far as the window allows.
func (r *Replica) proposeWaiting(env sim.Env) {
	for r.role == leading && len(r.queue) > 0 {
		room := len(r.queue)
		if r.c.Window > 0 {
			room = r.c.Window - int(r.slotIn-r.slotOut)
		}
		n := min(len(r.queue), r.c.Batch, room)
		if n <= 0 {
			return
		}
		m := P2a{r.ballot, r.slotIn, slices.Clone(r.queue[:n]), r.slotOut - 1}
		r.queue = r.queue[n:]
		r.slotIn += uint64(n)
		for i, command := range m.Commands {
			r.assign(m.Slot+uint64(i), command)
		}
		sim.Broadcast(env, m)
		r.p2a(env, r.id, m)
	}
}

// p2b counts acceptances: PMMC's commander. A majority decides.
func (r *Replica) p2b(env sim.Env, from sim.ID, m P2b) {
	if r.role != leading || m.Ballot != r.ballot {
		return
	}
	for s := max(m.Slot, r.base+1); s < m.Slot+m.Count && s <= r.last(); s++ {
		p := r.at(s)
		if !p.proposed || slices.Contains(p.votes, from) {
			continue
		}
		p.votes = append(p.votes, from)
		if len(p.votes) >= r.quorum() {
			r.choose(s, p.proposal)
		}
	}
	r.deliver(env)
	r.proposeWaiting(env)
}

// resent is how many commands a P2a that is sent again may hold.
const resent = 64

// heartbeatTimeout sends a heartbeat, and resends what has no majority yet.
func (r *Replica) heartbeatTimeout(env sim.Env) {
	env.SetTimer(timerBeat, r.c.Heartbeat)
	if r.resend(env); r.role != leading {
		return
	}
	sim.Broadcast(env, Heartbeat{r.ballot, r.slotOut - 1})
	r.learnMore(env)
	if len(r.reads) > 0 {
		sim.Broadcast(env, Confirm{r.ballot, r.round})
	}
}

// learnMore asks all others for the decisions that this process lacks.
func (r *Replica) learnMore(env sim.Env) {
	if r.slotOut <= r.goal {
		sim.Broadcast(env, Learn{r.slotOut})
	}
}

// resend proposes again what is not decided, and says whether there was anything.
func (r *Replica) resend(env sim.Env) (sent bool) {
	end := r.slotIn
	for next := r.slotOut; next < end && r.role == leading; {
		m := r.undecidedProposals(max(next, r.slotOut), end)
		next = m.Slot + max(uint64(len(m.Commands)), 1)
		if len(m.Commands) > 0 {
			sent = true
			sim.Broadcast(env, m)
			r.p2a(env, r.id, m)
		}
	}
	return sent
}

// undecidedProposals has the proposals from a slot on, up to the first decided
// slot or end.
func (r *Replica) undecidedProposals(first, end uint64) P2a {
	m := P2a{Ballot: r.ballot, Slot: first, Decided: r.slotOut - 1}
	for s := first; s < end && len(m.Commands) < resent; s++ {
		p := r.at(s)
		if !p.proposed || p.chosen {
			break
		}
		m.Commands = append(m.Commands, p.proposal)
	}
	return m
}
