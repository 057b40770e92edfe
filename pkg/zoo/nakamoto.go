package zoo

import (
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/nakamoto"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/sim"
)

// nakamotoMutant is a mistake in Nakamoto's protocol, and the attacker that
// exploits it.
type nakamotoMutant struct {
	name, property string
	seed           uint64
	mutant         nakamoto.Mutant
	config         nakamoto.Config
	attacker       func(nakamoto.Config) sim.Node // nil: all are honest
	story          string
}

var nakamotoTable = []nakamotoMutant{
	{"last-block-wins", nakamoto.BetterBranch, 1, nakamoto.LatestWins, nakamoto.Config{}, nil,
		"If two branches are equally long, a miner works on the one that arrived last. A pool that answers each new block with one that it has withheld wins every tie, so selfish mining gives even the smallest pool more than its share of the chain (Nakamoto 2008, §5: work on the first one received; Eyal and Sirer 2014, γ = 1)."},
	{"longest-wins", nakamoto.BetterBranch, 34, nakamoto.LongestWins, nakamoto.Config{Adjust: 8, Interval: 100 * time.Millisecond}, newHourAhead,
		"Nodes compare branches by their number of blocks, not by the work in them. A miner lowers the difficulty by setting its clock as far ahead as the rules allow, and many easy blocks then beat a few hard ones."},
	{"future-accepted", nakamoto.ValidBranch, 1, nakamoto.FutureAccepted, nakamoto.Config{Adjust: 8, Interval: 100 * time.Millisecond}, newFutureMiner,
		"Nodes accept blocks with timestamps in the future. A miner dates its blocks two days ahead, so the last period seems very long and the difficulty drops by the largest factor allowed."},
	{"difficulty-not-checked", nakamoto.ValidBranch, 1, nakamoto.DifficultyNotChecked, nakamoto.Config{}, newCheapMiner,
		"Nodes accept whatever difficulty a block claims. A miner uses a quarter of the difficulty and finds four times as many blocks, so it can put six blocks on top of a payment before the others have found two."},
	{"undone-not-taken-back", nakamoto.ValidBranch, 1, nakamoto.KeepsUndone, nakamoto.Config{}, nil,
		"When another branch wins, the payments in the replaced blocks are not reverted. A later block includes them again, so they are paid twice, which creates money out of nothing."},
	{"not-carried-out", nakamoto.ValidBranch, 1, nakamoto.NotExecuted, nakamoto.Config{}, nil,
		"No node checks that a payer has enough money. Two payments of the same coin both end up in the branch, and the payer's balance becomes negative."},
	{"included-twice", nakamoto.ValidBranch, 1, nakamoto.IncludesTwice, nakamoto.Config{}, nil,
		"A miner includes a payment that is already in an earlier block of the branch, so it is paid twice."},
	{"orphans-forgotten", "termination", 1, nakamoto.ForgetsOrphans, nakamoto.Config{}, nil,
		"A node drops a block whose parent is missing, and does not ask for the parent. If it misses one block, it misses all that follow."},
	{"replaced-dropped", "termination", 1, nakamoto.DropsReplaced, nakamoto.Config{}, nil,
		"The payments in a replaced block are treated as done, so no later block includes them and a client waits for ever."},
	{"end-delivered", "agreement", 1, nakamoto.DeliversTip, nakamoto.Config{}, nil,
		"A server applies a block as soon as it arrives. Then another branch wins, and other servers apply different commands in its place (Nakamoto 2008, §11: wait until z blocks have been linked after it)."},
}

func newFutureMiner(c nakamoto.Config) sim.Node { return nakamoto.NewFuture(c, 48*time.Hour) }
func newHourAhead(c nakamoto.Config) sim.Node   { return nakamoto.NewFuture(c, time.Hour) }
func newCheapMiner(c nakamoto.Config) sim.Node  { return nakamoto.NewCheap(c, 4) }

func nakamotoMutants() []Mutant {
	return convert.All(nakamotoTable, func(m nakamotoMutant) Mutant {
		return Mutant{m.name, "nakamoto", m.story, m.property, m.seed, m.service(m.mutant), m.service(0)}
	})
}

// The accounts: one with a coin that is spent at two servers at once.
const buyer, seller, other nakamoto.Account = 100, 101, 102

// service is a key-value store on a chain: five miners, the last of whom may be
// an attacker, and a block in 100 ms.
func (m nakamotoMutant) service(mutant nakamoto.Mutant) trial.Service {
	const servers = 5
	c := m.config
	c.Power, c.Difficulty, c.Depth, c.Mutant = 1000, 500, 24, mutant
	c.Balances = []nakamoto.Balance{{Account: buyer, Amount: 1}}
	s := trial.Service{Servers: servers, Clients: 2, Operations: 2, Weather: trial.Weather{Loss: 0.2, Duplicate: 0.1, Reorder: 0.2, Crashes: 3, Most: 2}}
	s.Adjust = func(c *sim.Config, _ uint64) {
		for id, to := range []nakamoto.Account{seller, other} {
			c.Requests = append(c.Requests, sim.Request{When: sim.When{At: time.Second}, To: sim.ID(id), Message: nakamoto.Payment{From: buyer, To: to, Amount: 1}})
		}
	}
	if m.attacker != nil {
		s.Faulty = sim.Group{servers - 1}
	}
	s.New = func(id sim.ID) sim.Node {
		if m.attacker != nil && id == servers-1 {
			return m.attacker(c)
		}
		return consensus.NewServer(&consensus.Store{}, false, func(app consensus.ReadApplication) consensus.Log { return nakamoto.New(c, app) })
	}
	s.Also = func(w *sim.World) []check.Verdict {
		return nakamoto.Verdicts(w, func(id sim.ID) *nakamoto.Replica { return replicaIn(w.Node(id)) }, servers)
	}
	return s
}

// replicaIn is an honest server's replica.
func replicaIn(node sim.Node) *nakamoto.Replica {
	if s, ok := node.(*consensus.Server); ok {
		return s.Log.(*nakamoto.Replica)
	}
	return nil
}
