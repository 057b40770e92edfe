package casper

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Replica is one validator. It keeps its blocks and its own votes on disk, and syncs
// both before a vote leaves it.
type Replica struct {
	slot  int
	final Checkpoint // the latest that it has seen finalised; head descends from it
	head  int        // an index into branches

	branches []Branch                 // one for each known block, in order of arrival
	index    map[consensus.Digest]int // into branches, by the ID of the tip

	cast      []SignedVote   // its own votes
	seen      [][]SignedVote // all genuine votes, by validator
	highest   []span         // the highest source and target epochs in seen, by validator
	convicted []sim.ID
	// customRule is set if a mutant or the Config may replace the slashing rule.
	customRule bool

	pool      []pending                 // the commands that are not finalised
	known     map[consensus.Digest]bool // the keys of all commands that have been in pool
	delivered int                       // the height up to which app has the commands
	entries   uint64

	config Config
	app    consensus.Application
}

type span struct{ source, target int }

// pending is a command with its key. A branch needs only one command for each key.
type pending struct {
	key     consensus.Digest
	command any
}

const (
	slotTimer = "slot"
	blockLog  = "blocks"
	voteLog   = "votes"
)

// New returns a validator. The application receives the finalised commands, and may be nil.
func New(c Config, app consensus.Application) *Replica {
	return &Replica{config: c, app: app, branches: []Branch{{}}, index: map[consensus.Digest]int{0: 0}, known: map[consensus.Digest]bool{}}
}

// Start recovers the blocks and votes from disk, and waits for the next slot.
func (r *Replica) Start(env sim.Env) {
	r.customRule = r.config.Rules.Slashable != nil || r.config.Mutant != 0
	r.config = r.config.filled(len(env.Peers()) + 1)
	r.seen, r.highest = make([][]SignedVote, len(r.config.Stake)), make([]span, len(r.config.Stake))
	r.slot = int(env.Elapsed() / r.config.Slot)
	r.cast = records[SignedVote](env.Disk(), voteLog)
	for _, b := range records[Block](env.Disk(), blockLog) {
		r.add(env, b)
	}
	r.awaitSlot(env)
}

func records[T any](disk sim.Disk, log string) (all []T) {
	for i, end := disk.Bounds(log); i < end; i++ {
		var record T
		if disk.At(log, i, &record) {
			all = append(all, record)
		}
	}
	return all
}

func (r *Replica) awaitSlot(env sim.Env) {
	env.SetTimer(slotTimer, time.Duration(r.slot+1)*r.config.Slot-env.Elapsed())
}

// Timer begins a slot, in which the validator may have to vote or to propose.
func (r *Replica) Timer(env sim.Env, name string) {
	if name != slotTimer {
		return
	}
	r.slot = max(r.slot+1, int(env.Elapsed()/r.config.Slot))
	r.awaitSlot(env)
	if (r.slot+1)%r.config.SlotsPerEpoch == 0 {
		r.vote(env)
	}
	if r.config.proposer(r.slot) == env.ID() {
		for _, parent := range r.config.Rules.BuildOn(r) {
			r.build(env, parent)
		}
	}
}

// Receive handles blocks, votes, payments, and requests for missing blocks.
func (r *Replica) Receive(env sim.Env, from sim.ID, message any) {
	switch m := message.(type) {
	case Block:
		if !r.accept(env, m) && r.config.Mutant != NeverFetches {
			env.Send(from, Want{m.ID, r.branch(r.final.Block).Height})
		}
	case Want:
		r.answer(env, from, m)
	case Chain:
		for _, b := range m.Blocks {
			if !r.accept(env, b) { // the branch forks below the finalised checkpoint
				env.Send(from, Want{ID: m.Blocks[len(m.Blocks)-1].ID})
				return
			}
			if _, valid := r.index[b.ID]; !valid {
				return
			}
		}
	case SignedVote:
		if r.config.genuine(m) {
			r.witness(env, m)
		}
	case Payment:
		r.keep(m)
		if from == sim.Outside {
			sim.Broadcast(env, m)
		}
	}
}

// Propose keeps a command for the validator's next block. It always returns true.
func (r *Replica) Propose(_ sim.Env, command any) bool {
	r.keep(command)
	return true
}

// Leader reports that there is no leader: every validator accepts commands.
func (r *Replica) Leader() (id sim.ID, known bool) { return 0, false }

// Tolerates returns how many validators may be Byzantine, even if they are the richest.
func (r *Replica) Tolerates() (count int) {
	stake := 0
	for _, s := range slices.Backward(slices.Sorted(slices.Values(r.config.Stake))) {
		if stake += s; 3*stake >= r.config.total() {
			break
		}
		count++
	}
	return count
}

// vote votes for the checkpoint of the current epoch, unless that would be slashable.
func (r *Replica) vote(env sim.Env) {
	head := r.config.at(r.Head(), max(r.slot, r.Head().Tip.Slot))
	v := Vote{env.ID(), head.Justified, head.current}
	if _, slashable := r.config.conflict(r.cast, v); slashable || v.Target.Epoch == 0 || r.config.Rules.Abstain(v) {
		return
	}
	signed := SignedVote{v, env.Sign(v)}
	r.cast = append(r.cast, signed)
	env.Disk().Append(voteLog, signed)
	env.Disk().Sync()
	r.witness(env, signed)
	sim.Broadcast(env, signed)
}

// witness records a genuine vote, and outputs the first evidence against its validator.
func (r *Replica) witness(env sim.Env, v SignedVote) {
	history, highest := r.seen[v.Validator], r.highest[v.Validator]
	r.highest[v.Validator] = span{max(highest.source, v.Source.Epoch), max(highest.target, v.Target.Epoch)}
	// Nearly every vote moves forward. Such a vote is new, and can neither double nor surround an earlier one.
	if !r.customRule && v.Source.Epoch >= highest.source && v.Target.Epoch > highest.target {
		r.seen[v.Validator] = append(history, v)
		return
	}
	for _, old := range slices.Backward(history) {
		if old.Vote == v.Vote {
			return
		}
	}
	r.seen[v.Validator] = append(history, v)
	if slices.Contains(r.convicted, v.Validator) {
		return
	}
	if earlier, found := r.config.conflict(history, v.Vote); found {
		r.convicted = append(r.convicted, v.Validator)
		env.Output(evidence(earlier, v))
	}
}

// build proposes a child of parent, with the commands and votes that its branch lacks.
func (r *Replica) build(env sim.Env, parent Branch) {
	if parent.Tip.Slot >= r.slot {
		return
	}
	b := Block{Parent: parent.Tip.ID, Slot: r.slot, Proposer: env.ID(), Commands: r.missing(parent)}
	tally := r.config.at(parent, r.slot)
	for _, history := range r.seen {
		for _, v := range history {
			if v.Target == tally.previous && r.config.counts(tally, v.Vote) { // the first test rules out most votes cheaply
				b.Votes = append(b.Votes, v)
			}
		}
	}
	b.ID = b.digest()
	b.Signature = env.Sign(b.ID)
	sim.Broadcast(env, b)
	r.accept(env, b)
}

func keyOf(command any) consensus.Digest {
	if p, ok := command.(Payment); ok {
		command = Payment{Coin: p.Coin}
	}
	return consensus.DigestOf(command)
}

// keep adds a command to the pool, unless it has been there before.
func (r *Replica) keep(command any) {
	if key := keyOf(command); !r.known[key] {
		r.known[key] = true
		r.pool = append(r.pool, pending{key, command})
	}
}

// missing returns the commands in the pool that a branch does not hold.
func (r *Replica) missing(b Branch) (commands []any) {
	if len(r.pool) == 0 {
		return nil
	}
	held := r.undelivered(b)
	for _, p := range r.pool {
		if !held[p.key] {
			commands = append(commands, p.command)
		}
	}
	return commands
}

// undelivered returns the keys of a branch's commands above the height that is delivered.
func (r *Replica) undelivered(branch Branch) map[consensus.Digest]bool {
	keys := map[consensus.Digest]bool{}
	for b := range r.ancestors(branch, r.delivered) {
		for _, command := range b.Commands {
			keys[keyOf(command)] = true
		}
	}
	return keys
}

// deliver passes the commands of a branch that are new to the application.
func (r *Replica) deliver(env sim.Env, upTo Branch) {
	if upTo.Height <= r.delivered {
		return
	}
	blocks, done := slices.Collect(r.ancestors(upTo, r.delivered)), r.undelivered(upTo)
	r.delivered = upTo.Height
	r.pool = slices.DeleteFunc(r.pool, func(p pending) bool { return done[p.key] })
	for _, b := range slices.Backward(blocks) {
		for _, command := range b.Commands {
			if r.entries++; r.app != nil {
				r.app.Deliver(env, consensus.Entry{Index: r.entries, Command: command})
			}
		}
	}
}
