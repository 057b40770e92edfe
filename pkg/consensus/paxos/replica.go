package paxos

import (
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Replica is one process of Multi-Paxos: replica, leader and acceptor in one,
// as PMMC §4.6 proposes.
type Replica struct {
	c     Config
	rules rules
	app   consensus.ReadApplication

	id sim.ID
	n  int // how many processes there are

	// As an acceptor; on disk as well (see acceptor.go).
	ballot Ballot // the highest promised
	base   uint64 // the snapshot replaces the slots up to here
	image  any    // the application's state after them
	slots  []slot // slot s is slots[s-base-1]

	// As a replica.
	// Invariant: base < slotOut, and slotOut <= slotIn while it leads.
	slotOut uint64 // the next to deliver
	goal    uint64 // the highest slot known to be decided
	leader  sim.ID // whose heartbeats it waits for, if known
	known   bool

	// As a leader, or while it tries to lead.
	role     role
	seen     uint64            // the highest ballot number heard of; at least that of ballot
	promises []sim.ID          // whose promises it has
	floor    uint64            // the highest Base in them
	found    map[uint64]PValue // by slot: what they report that must be proposed again
	settled  uint64            // the last slot in found; until it is delivered, reads wait
	slotIn   uint64            // the next free slot
	queue    []any             // commands that have no slot yet
	round    uint64            // the latest round of Confirm
	heard    []uint64          // by process: the latest round that it has confirmed
	reads    []read
}

// slot is what a process knows about one place in the log.
type slot struct {
	ballot  Ballot // under which it has accepted command; zero: it has not
	command any

	chosen bool
	value  any // the decision

	proposed bool // by this process, under its ballot
	proposal any
	votes    []sim.ID
}

// role is a replica's part in leading.
type role uint8

const (
	follower role = iota
	candidate
	leading
)

var _ interface {
	consensus.Log
	consensus.Reader
} = (*Replica)(nil)

// New makes a replica that delivers to app.
func New(c Config, app consensus.ReadApplication) *Replica {
	return &Replica{c: c.filled(), rules: c.Mutant.rules(), app: app}
}

// Start reads the disk.
func (r *Replica) Start(env sim.Env) {
	r.id, r.n = env.ID(), len(env.Peers())+1
	r.heard = make([]uint64, r.n)
	r.recover(env)
	r.slotOut = r.base + 1
	if r.c.Eager {
		r.campaign(env)
		return
	}
	r.wait(env)
}

// Receive takes the messages of the protocol.
func (r *Replica) Receive(env sim.Env, from sim.ID, message any) {
	switch m := message.(type) {
	case P1a:
		r.p1a(env, from, m)
	case P1b:
		r.p1b(env, from, m)
	case P2a:
		r.p2a(env, from, m)
	case P2b:
		r.p2b(env, from, m)
	case Preempted:
		if r.ballot.Less(m.Ballot) {
			r.stopLeading(env, m.Ballot)
		}
	case Heartbeat:
		r.onHeartbeat(env, from, m)
	case Confirm:
		r.onConfirm(env, from, m)
	case Confirmed:
		r.onConfirmed(env, from, m)
	case Learn:
		r.onLearn(env, from, m)
	case Learned:
		r.onLearned(env, from, m)
	case Image:
		r.onImage(env, from, m)
	}
}

const (
	timerLead = "lead" // no leader has been heard from
	timerBeat = "beat" // a leader's next heartbeat is due
)

// Timer tries to lead, or goes on leading.
func (r *Replica) Timer(env sim.Env, name string) {
	switch {
	case name == timerLead && r.role != leading:
		r.campaign(env)
	case name == timerBeat && r.role == leading:
		r.heartbeatTimeout(env)
	}
}

// Propose gives a command a slot, if this replica leads or is about to.
func (r *Replica) Propose(env sim.Env, command any) bool {
	if r.role == follower {
		return false
	}
	r.queue = append(r.queue, command)
	r.proposeWaiting(env)
	return true
}

// Leader is the process with the highest ballot that this one has heard of.
func (r *Replica) Leader() (sim.ID, bool) { return r.leader, r.known }

// Delivered is the highest slot delivered.
func (r *Replica) Delivered() uint64 { return r.slotOut - 1 }

// quorum is how many acceptors must agree.
func (r *Replica) quorum() int { return r.rules.quorum(r.n) }

// at is what is known about a slot above base.
func (r *Replica) at(s uint64) *slot {
	for uint64(len(r.slots)) < s-r.base {
		r.slots = append(r.slots, slot{})
	}
	return &r.slots[s-r.base-1]
}

// last is the highest slot that anything is known about.
func (r *Replica) last() uint64 { return r.base + uint64(len(r.slots)) }

// wait restarts the timeout for hearing from a leader.
func (r *Replica) wait(env sim.Env) {
	env.SetTimer(timerLead, r.c.Timeout+time.Duration(env.Rand().Uint64N(uint64(r.c.Timeout))))
}

// followLeader accepts the owner of a ballot as the leader. The ballot must not be
// lower than this replica's.
func (r *Replica) followLeader(env sim.Env, b Ballot) {
	if r.ballot.Less(b) {
		r.promise(env, b)
	}
	if b.Node != r.id {
		r.leader, r.known = b.Node, true
		r.wait(env)
	}
}

// stopLeading stops leading, since there is a higher ballot (PMMC §2.3).
func (r *Replica) stopLeading(env sim.Env, b Ballot) {
	r.seen = max(r.seen, b.Number)
	if r.role == follower {
		return
	}
	r.role, r.known = follower, false
	r.queue, r.found = nil, nil
	env.Status("follower")
	env.CancelTimer(timerBeat)
	r.wait(env)
	r.refuseReads(env)
}

// reply sends a message to a process, which may be this one itself.
func (r *Replica) reply(env sim.Env, to sim.ID, message any) {
	if to == r.id {
		r.Receive(env, to, message)
		return
	}
	env.Send(to, message)
}

// Slot is what a replica knows about one place in the log.
type Slot struct {
	Index   uint64
	Ballot  Ballot // under which the replica has accepted Command; zero: it has accepted nothing
	Command any
	Chosen  bool // whether it knows the decision, which Command is then
}

// Slots is the replica's log after its snapshot, as far as it knows anything.
func (r *Replica) Slots() []Slot {
	list := make([]Slot, len(r.slots))
	for i, s := range r.slots {
		list[i] = Slot{r.base + uint64(i) + 1, s.ballot, s.command, s.chosen}
		if s.chosen {
			list[i].Command = s.value
		}
	}
	return list
}
