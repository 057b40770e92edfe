package nakamoto

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Theft is a plan to spend money twice: all nodes hear of one payment, and in
// a secret branch the money goes elsewhere.
type Theft struct {
	// Public is the payment that all nodes hear of, and Secret the one that the
	// secret branch holds in its place. To spend twice, Public buys something,
	// and Secret pays the thief.
	Public, Secret Payment
	// Depth is how deep Public must be before the goods are handed over. After that,
	// the secret branch is published as soon as it is longer.
	Depth uint32
	// GiveUp ends the attempt when the secret branch is that far behind. Zero:
	// never.
	GiveUp uint32
	// Victim is the only node that is shown the secret branch, without delay.
	// Then Secret buys something, and Public pays the thief. All neighbours of
	// the victim must be attackers, or it hears of the public branch (E.
	// Heilman et al., "Eclipse Attacks on Bitcoin's Peer-to-Peer Network",
	// 2015). sim.Outside: there is none.
	Victim sim.ID
}

// NewThief makes a miner that begins with the plan as soon as it hears of the
// public payment.
func NewThief(c Config, plan Theft) *Replica {
	return newMiner(c, &theftStrategy{plan: plan})
}

// theftStrategy works on a secret branch that parts from the public one before the
// payment.
type theftStrategy struct {
	honest
	plan  Theft
	phase phase
	start int32 // the last block that both branches share
	end   int32 // of the secret branch
}

type phase uint8

const (
	waiting phase = iota // for the payment
	mining
	over
)

func (t *theftStrategy) parent(r *Replica) int32 {
	if t.phase == mining {
		return t.end
	}
	return r.best
}

func (t *theftStrategy) pick(env sim.Env, r *Replica) int32 {
	if t.phase == waiting && t.heard(r) {
		t.begin(env, r, r.best)
	}
	return t.parent(r)
}

// begin forks from the public branch. Hashing has no memory, so it makes no
// difference that this is decided only when the next block arrives, whoever found
// it.
func (t *theftStrategy) begin(env sim.Env, r *Replica, start int32) {
	t.start, t.end, t.phase = start, start, mining
	env.Note("mines in secret from height %d", r.blocks[start].height)
}

func (t *theftStrategy) heard(r *Replica) bool {
	return slices.ContainsFunc(r.pool, func(i Item) bool { return i.Command == any(t.plan.Public) })
}

func (t *theftStrategy) items(r *Replica, parent int32) []Item {
	if t.phase != mining {
		return r.choose()
	}
	if parent == t.start {
		return []Item{{consensus.DigestOf(t.plan.Secret), t.plan.Secret}}
	}
	return nil
}

func (t *theftStrategy) secret(r *Replica, place int32) bool {
	return t.phase == mining && t.end != t.start && r.fork(place, t.end) == place && r.blocks[place].height > r.blocks[t.start].height
}

func (t *theftStrategy) tells(r *Replica, place int32, to sim.ID) bool {
	if to == t.plan.Victim && t.phase == mining {
		return t.secret(r, place)
	}
	return !t.secret(r, place)
}

func (t *theftStrategy) came(env sim.Env, r *Replica, place int32, own bool) {
	switch {
	case t.phase == mining && own:
		t.end = place
		if t.plan.Victim != sim.Outside {
			env.Send(t.plan.Victim, r.blocks[place].message)
		}
	case own:
		r.relay(env, env.ID(), place)
	}
	switch t.phase {
	case waiting:
		if at, paid := t.paid(r); paid {
			t.begin(env, r, r.blocks[at].parent)
		}
	case mining:
		t.judge(env, r)
	}
}

// paid is the block of the branch that holds the payment.
func (t *theftStrategy) paid(r *Replica) (int32, bool) {
	for place := r.best; place != 0; place = r.blocks[place].parent {
		for _, i := range r.at(place).Items {
			if i.Command == any(t.plan.Public) {
				return place, true
			}
		}
	}
	return 0, false
}

// judge shows the secret branch when it pays, or gives up.
func (t *theftStrategy) judge(env sim.Env, r *Replica) {
	public := r.publicHeight(t.start, t.end)
	mine, start := r.blocks[t.end].height, r.blocks[t.start].height
	switch {
	case t.plan.GiveUp > 0 && public >= mine+t.plan.GiveUp:
		t.phase = over
		env.Note("gives up at height %d of %d", mine, public)
	case t.plan.Victim == sim.Outside && mine > public && public >= start+t.plan.Depth:
		t.phase = over
		for _, place := range r.path(t.start, t.end) {
			r.relay(env, env.ID(), place)
		}
		env.Note("shows %d blocks against %d", mine-start, public-start)
	}
}

// publicHeight is that of the highest block that is not on the secret branch.
func (r *Replica) publicHeight(start, end int32) uint32 {
	highest := r.blocks[start].height
	for p := range r.blocks {
		if r.blocks[p].height > highest && r.fork(int32(p), end) != int32(p) {
			highest = r.blocks[p].height
		}
	}
	return highest
}
