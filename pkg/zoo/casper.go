package zoo

import (
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/casper"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/sim"
)

// casperMutant is a mistake in Casper FFG, and the validator that exploits it.
type casperMutant struct {
	name, property string
	seed           uint64
	mutant         casper.Mutant
	byzantine      func(newServer func() sim.Node) sim.Node // the last of four validators; nil: it is honest
	faults         func(c *sim.Config, seed uint64)         // with at most one crash, replaces the storm; may be nil
	story          string
}

var casperTable = []casperMutant{
	{"half-is-enough", "agreement", 40, casper.HalfIsEnough, nil, nil,
		"Votes from half of the stake justify a checkpoint. In an even partition, each side then finalises its own branch, and no validator has broken a slashing condition."},
	{"votes-counted-twice", "agreement", 1, casper.CountsVotesTwice, newTwinValidators, separateServer0,
		"A vote is counted again in every block that carries it. A minority that is cut off reaches two thirds by repeating its own votes, and finalises its own branch."},
	{"votes-not-verified", "agreement", 1, casper.TrustsVotes, newVoteForger, separateServer0,
		"Validators do not verify the signatures of votes. A Byzantine validator votes in everybody's name, so both sides of a partition finalise their own branches."},
	{"head-delivered", "agreement", 1, casper.DeliversHead, nil, nil,
		"A validator applies a block's commands as soon as the block is its head. Another branch then wins, and the other validators apply different commands in their place."},
	{"justified-delivered", "agreement", 315, casper.DeliversJustified, newTwinValidators, separateInTurn,
		"A validator applies commands as soon as their checkpoint is justified. The others may never learn of that, and can justify a conflicting checkpoint in a later epoch without breaking any rule."},
	{"justified-ignored", "termination", 21, casper.IgnoresJustified, newTwinValidators, nil,
		"Validators follow the longest branch, even if it lacks the latest justified checkpoint. A vote on that branch would surround one of their earlier votes, so they stop voting and nothing is finalised again."},
	{"same-source-surrounds", "termination", 1, casper.SameSourceSurrounds, nil, nil,
		"The surround rule compares the sources with ≤ instead of <. After one epoch without a supermajority, every further vote has the same source and looks slashable, so the validators never vote again."},
	{"parents-not-fetched", "termination", 1, casper.NeverFetches, nil, nil,
		"A validator drops a block whose parent is missing, and does not ask for the parent. After missing one block, it can never follow the others' branch again."},
}

func casperMutants() []Mutant {
	return convert.All(casperTable, func(m casperMutant) Mutant {
		return Mutant{m.name, "casper", m.story, m.property, m.seed, m.service(m.mutant), m.service(0)}
	})
}

// service is a key-value store on four validators. Their epochs are short, so that a
// partition can last for several of them. A client asks one server at a time, so that
// the two sides of a partition order different commands.
func (m casperMutant) service(mutant casper.Mutant) trial.Service {
	c := casper.Config{Slot: 50 * time.Millisecond, Mutant: mutant}
	newServer := func() sim.Node {
		return consensus.NewServer(&consensus.Store{}, false, func(app consensus.ReadApplication) consensus.Log { return casper.New(c, app) })
	}
	s := trial.Service{Servers: 4, Adjust: m.faults, New: func(id sim.ID) sim.Node {
		if id == 3 && m.byzantine != nil {
			return m.byzantine(newServer)
		}
		return newServer()
	}}
	if m.byzantine != nil {
		s.Faulty = sim.Group{3}
	}
	if m.faults != nil {
		s.Weather = trial.Weather{Crashes: 1}
	}
	return s
}

// separateServer0 cuts server 0 off from the other honest servers until trial.Calm.
func separateServer0(c *sim.Config, _ uint64) {
	c.Faults = append(c.Faults, sim.Partition(0, sim.Group{0}, sim.Group{1, 2}))
}

// separateInTurn moves server 1 back and forth between server 0 and server 2.
func separateInTurn(c *sim.Config, seed uint64) {
	r := sim.NewRand(^seed)
	for at := time.Duration(0); at < trial.Calm; at += r.Duration(sim.Uniform(50*time.Millisecond, 500*time.Millisecond)) {
		alone := sim.ID(2 * r.IntN(2))
		c.Faults = append(c.Faults, sim.Heal(at), sim.Partition(at, sim.Group{alone}, sim.Group{1, 2 - alone}))
	}
}

// newTwinValidators returns a validator that proposes and votes separately for server 0
// and for servers 1 and 2.
func newTwinValidators(newServer func() sim.Node) sim.Node {
	return sim.Twins(newServer(), newServer(), sim.Group{0, 4, 5, 6}, sim.Group{1, 2, 4, 5, 6})
}

// voteForger is a validator that repeats each of its votes in the name of every other one.
type voteForger struct{ sim.Node }

func newVoteForger(newServer func() sim.Node) sim.Node {
	return newTwinValidators(func() sim.Node { return voteForger{newServer()} })
}

// Timer begins a slot, which is when a validator votes.
func (f voteForger) Timer(env sim.Env, name string) { f.Node.Timer(forgingEnv{env}, name) }

type forgingEnv struct{ sim.Env }

// Send sends a message, and forged copies of it if it is a vote.
func (e forgingEnv) Send(to sim.ID, message any) {
	e.Env.Send(to, message)
	if vote, ok := message.(casper.SignedVote); ok {
		for _, victim := range e.Peers() {
			vote.Validator = victim
			e.Env.Send(to, vote)
		}
	}
}
