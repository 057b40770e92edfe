package casper

import (
	"errors"
	"slices"
	"testing"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

// adversary controls every validator and the network. Epoch by epoch, it grows a chain,
// forks it when it likes, and lets any supermajority vote on each branch. The
// package's own rules decide what is finalised and who is convicted.
type adversary struct {
	config *Config `explore:"-"`
	epochs int

	epoch     int
	forked    bool
	shared    int // the last epoch whose checkpoint is on both branches
	branches  [2]Branch
	votes     [][]SignedVote // by validator
	convicted []bool
}

func (a *adversary) Start(env sim.Env) {
	a.votes, a.convicted = make([][]SignedVote, len(a.config.Stake)), make([]bool, len(a.config.Stake))
	a.propose(0, nil) // the checkpoints of epoch 1, which differ if the chain forks at once
	if a.forked = env.Choose(2) == 1; a.forked {
		a.propose(1, nil)
	} else {
		a.branches[1], a.shared = a.branches[0], 1
	}
	a.epoch = 1
	env.SetTimer("epoch", 1)
}

func (a *adversary) Receive(sim.Env, sim.ID, any) {}

// Timer casts the votes of one epoch, and proposes the blocks that carry them.
func (a *adversary) Timer(env sim.Env, _ string) {
	if a.forked = a.forked || env.Choose(2) == 1; a.forked {
		for side := range a.branches {
			if a.branches[side].Finalised.Epoch <= a.shared { // later votes could only add evidence
				a.propose(side, a.vote(env, side))
			}
		}
	} else {
		a.propose(0, a.vote(env, 0))
		a.branches[1], a.shared = a.branches[0], a.epoch+1
	}
	if a.epoch++; a.epoch <= a.epochs {
		env.SetTimer("epoch", 1)
	}
}

// voterSets returns the empty set and all supermajorities, as bit masks. The votes of any
// other set would justify nothing, and could only add evidence.
func (a *adversary) voterSets() (sets []int) {
	for set := range 1 << len(a.votes) {
		voted := 0
		for id, stake := range a.config.Stake {
			voted += stake * (set >> id & 1)
		}
		if set == 0 || a.config.Rules.Supermajority(voted, a.config.total()) {
			sets = append(sets, set)
		}
	}
	return sets
}

// vote lets one of the voterSets vote for the current checkpoint of a branch.
func (a *adversary) vote(env sim.Env, side int) (votes []SignedVote) {
	sets := a.voterSets()
	b, set := a.branches[side], sets[env.Choose(len(sets))]
	for id := range a.votes {
		if set>>id&1 == 0 {
			continue
		}
		v := SignedVote{Vote: Vote{sim.ID(id), b.Justified, b.current}}
		votes = append(votes, v)
		if _, found := a.config.conflict(a.votes[id], v.Vote); found || a.convicted[id] {
			a.convicted[id], a.votes[id] = true, nil
		} else {
			a.votes[id] = append(slices.Clip(a.votes[id]), v)
		}
	}
	return votes
}

func (a *adversary) propose(side int, votes []SignedVote) {
	block := Block{ID: consensus.Digest(2*a.epoch + side + 1), Slot: (a.epoch + 1) * a.config.SlotsPerEpoch, Votes: votes}
	a.branches[side] = a.config.extend(a.branches[side], block)
	a.branches[side].Tip.Votes = nil // they have been counted
}

func (a *adversary) conflicting() bool {
	return a.branches[0].Finalised.Epoch > a.shared && a.branches[1].Finalised.Epoch > a.shared
}

func searchAccountability(t *testing.T, c Config, epochs int) explore.Verdict {
	t.Helper()
	c = c.filled(len(c.Stake))
	of := func(s explore.State) *adversary { return s.Node(0).(*adversary) }
	verdict, err := explore.States(t.Context(), sim.Config{Nodes: 1}, func(sim.ID) sim.Node { return &adversary{config: &c, epochs: epochs} }, explore.Space{
		Holds: func(s explore.State) error {
			stake := 0
			for id, convicted := range of(s).convicted {
				if convicted {
					stake += c.Stake[id]
				}
			}
			if of(s).conflicting() && 3*stake < c.total() {
				return errors.New("conflicting checkpoints are finalised, and less than a third of the stake is convicted")
			}
			return nil
		},
		Sometimes: map[string]func(explore.State) bool{
			"conflicting checkpoints are finalised": func(s explore.State) bool { return of(s).conflicting() },
			"they are finalised in different epochs": func(s explore.State) bool {
				return of(s).conflicting() && of(s).branches[1].Finalised.Epoch >= of(s).branches[0].Finalised.Epoch+2
			},
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Log(verdict)
	return verdict
}

// Four epochs are the fewest in which a surround vote can finalise a second branch.
func TestAccountableSafety(t *testing.T) {
	stakes := [][]int{{2, 1}}
	if sample.All() {
		stakes = append(stakes, []int{1, 1, 1})
	}
	for _, stake := range stakes {
		if v := searchAccountability(t, Config{Stake: stake}, 4); v.Outcome != explore.Holds {
			t.Errorf("stake %v: %v", stake, v)
		}
	}
}

func TestAccountableSafetyNeedsEveryRule(t *testing.T) {
	for name, rules := range map[string]Rules{
		"no surround rule":    {Slashable: func(a, b Vote) bool { return a.Target.Epoch == b.Target.Epoch }},
		"no double-vote rule": {Slashable: surrounds},
		"a third is enough":   {Supermajority: func(voted, total int) bool { return 3*voted >= total }},
	} {
		if v := searchAccountability(t, Config{Stake: []int{2, 1}, Rules: rules}, 4); v.Outcome != explore.Broken {
			t.Errorf("with %s: %v", name, v)
		}
	}
}
