package hotstuff

import (
	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Replica is one process of HotStuff.
type Replica struct {
	c     Config
	rules rules
	app   consensus.Application

	id sim.ID
	n  int // how many replicas there are

	// What the paper has.
	curView   uint64
	prepareQC QC // the highest known; Algorithm 3 calls it genericQC
	lockedQC  QC

	// The tree, and how much of it is decided and executed.
	// Invariant: executed is decided, or a node before it.
	nodes    tree
	decided  consensus.Digest
	through  uint64 // the view of decided
	decision Msg    // the latest Decide; a chain has none
	executed consensus.Digest
	deadEnd  consensus.Digest            // a node that does not come after executed
	index    uint64                      // of the last entry delivered
	wanted   map[consensus.Digest]uint64 // the view in which this replica has last asked for a node
	pool     pool

	// Of the present view.
	voted    Type // the latest phase that this replica has voted in
	proposed bool // as the leader, the replica has proposed
	resting  bool // as the leader, it has begun to wait for a command
	rested   bool // and has waited long enough

	// The latest of each replica, by its ID.
	proposals []proposal
	newViews  []Msg
	wishes    []uint64

	votes    []Vote // of this view and the one before
	failures int    // views given up since the last decision

	// The last messages, for repeat.
	to     sim.ID // the leader that answer went to
	answer any
	call   Msg // as the leader, to all

	archive []QC
}

// proposal is a leader's, with the digest of its node.
type proposal struct {
	Msg
	digest consensus.Digest
}

var _ consensus.Byzantine = (*Replica)(nil)

// New makes a replica that delivers to app.
func New(c Config, app consensus.Application) *Replica {
	return &Replica{c: c, rules: c.Mutant.rules(), app: app}
}

// Start reads the disk, and begins the view after the last one in which this
// replica may have voted.
func (r *Replica) Start(env sim.Env) {
	r.id, r.n = env.ID(), len(env.Peers())+1
	r.c = r.c.filled(r.n)
	r.nodes, r.wanted = tree{}, map[consensus.Digest]uint64{}
	r.proposals, r.newViews = make([]proposal, r.n), make([]Msg, r.n)
	r.wishes = make([]uint64, r.n)
	r.recover(env)
	r.newView(env, r.curView+1)
	r.act(env)
}

// Receive takes the messages of the protocol.
func (r *Replica) Receive(env sim.Env, from sim.ID, message any) {
	if from < 0 || int(from) >= r.n {
		return // no replica
	}
	switch m := message.(type) {
	case Msg:
		r.hear(env, from, m)
	case Vote:
		if qc, complete := r.count(from, m); complete {
			r.beginPhase(env, qc)
		}
	case Wish:
		r.onWish(env, from, m)
	case Want:
		r.onWant(env, from, m)
	case Nodes:
		r.onNodes(env, m)
	}
	r.act(env)
}

// hear checks the certificates of a message, learns from them, and then handles the
// message.
func (r *Replica) hear(env sim.Env, from sim.ID, m Msg) {
	if !r.valid(m.Justify) || !r.valid(m.Node.Justify) {
		return
	}
	if r.c.Archive {
		r.archive = append(r.archive, m.Justify, m.Node.Justify)
	}
	r.learn(env, m.Justify)
	r.learn(env, m.Node.Justify)
	switch {
	case m.Type == NewView:
		r.onNewView(env, from, m)
	case from != r.leader(m.View) && m.Type != Decide: // a decision proves itself
	case m.Type == Prepare || m.Type == Generic:
		r.keep(env, from, m)
	default:
		r.phase(env, from, m)
	}
}

// keep keeps a leader's first proposal of a view.
func (r *Replica) keep(env sim.Env, from sim.ID, m Msg) {
	if m.Node.View == m.View && r.rules.isFirst(r, r.proposals[from].Msg, m) {
		r.proposals[from] = proposal{m, r.add(env, m.Node)}
	}
}

// isFirst says whether a proposal is the leader's first one in its view: only
// for that may a replica vote.
func (*Replica) isFirst(known, m Msg) bool { return known.View < m.View }

// act does whatever this replica can do now, as a leader and as a replica.
func (r *Replica) act(env sim.Env) {
	r.lead(env)
	r.follow(env)
	r.execute(env)
}

// Propose keeps a client's command until it is executed. Clients must send it
// to every replica: leaders propose, and replicas vote for, only what they were
// asked for.
func (r *Replica) Propose(env sim.Env, command any) bool {
	r.pool.add(command)
	r.act(env)
	return true
}

// Leader is who leads the view that this replica is in.
func (r *Replica) Leader() (sim.ID, bool) { return r.leader(max(r.curView, 1)), true }

// Tolerates is f.
func (r *Replica) Tolerates() int { return r.c.Faulty }

// send sends a message to a leader, which may be this replica itself.
func (r *Replica) send(env sim.Env, to sim.ID, message any) {
	r.to, r.answer = to, message
	env.SetTimer(timerAgain, r.c.Resend)
	if to == r.id {
		r.Receive(env, to, message)
		return
	}
	env.Send(to, message)
}

// broadcast sends to all replicas, this one included.
func (r *Replica) broadcast(env sim.Env, m Msg) {
	r.call = m
	sim.Broadcast(env, m)
	r.Receive(env, r.id, m)
}

// repeat sends the last messages again, while commands wait: they may have been
// lost.
func (r *Replica) repeat(env sim.Env) {
	env.SetTimer(timerAgain, r.c.Resend)
	if branch, _ := r.branch(r.prepareQC.Node); len(r.pool.list) == 0 && !hasCommands(branch) {
		return
	}
	if r.to != r.id {
		env.Send(r.to, r.answer)
	}
	if r.call.View > 0 && r.call.View+1 >= r.curView {
		sim.Broadcast(env, r.call)
	}
}

// What a replica keeps on disk: all nodes, and a memory.
const (
	keyMemory = "memory"
	logNodes  = "nodes"
)

// memory is what a replica must not forget: after a crash, it could vote
// against the last view in which it has voted, or against its lock. The rest
// saves time.
type memory struct {
	View                uint64
	PrepareQC, LockedQC QC
	Decided             consensus.Digest
	Through             uint64
}

// save writes the memory to the disk, before a vote leaves.
func (r *Replica) save(env sim.Env) {
	env.Disk().Put(keyMemory, memory{r.curView, r.prepareQC, r.lockedQC, r.decided, r.through})
	env.Disk().Sync()
}

func (r *Replica) recover(env sim.Env) {
	disk := env.Disk()
	for i, end := disk.Bounds(logNodes); i < end; i++ {
		var b Node
		if disk.At(logNodes, i, &b) {
			r.nodes[b.digest()] = b
		}
	}
	var m memory
	disk.Get(keyMemory, &m)
	r.curView, r.prepareQC, r.lockedQC = m.View, m.PrepareQC, m.LockedQC
	r.decided, r.through = m.Decided, m.Through
}
