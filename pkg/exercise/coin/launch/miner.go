package launch

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/coin"
	"github.com/faultline-go/faultline/pkg/exercise/coin/internal/script"
	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Miner returns a process that runs a full node, and makes it try hashRate nonces per second.
// A block takes 64 attempts on average. The process also obeys [Pay], [MineNow] and [HashRate].
func Miner(node sim.Node, hashRate HashRate) sim.Node {
	return &miner{Node: node, hashRate: hashRate, host: minerHost{difficulty: 6, tick: time.Second}}
}

type miner struct {
	sim.Node
	hashRate HashRate
	host     minerHost
}

// minerHost is what a miner knows about its node. It is one field, so that the cluster's
// viewer lists little besides the student's own fields.
type minerHost struct {
	difficulty int
	tick       time.Duration
	view       func() *view // the viewer does not read functions
}

// view is the node's latest Answer, with the chain that leads to its tip.
type view struct {
	coin.Answer
	answered bool
	chain    []coin.Block
	heights  map[coin.Hash]int  // of the blocks in chain
	rejected map[coin.Hash]bool // blocks whose rejection has been reported
	barren   bool               // the latest MineNow has produced no block
}

const (
	miningTimer = "try nonces"
	noAnswer    = "this node does nothing: finish 20b, and save it"
)

func (m *miner) Start(env sim.Env) {
	v := &view{heights: map[coin.Hash]int{coin.Genesis: 0}, rejected: map[coin.Hash]bool{}}
	m.host.view = func() *view { return v }
	m.Node.Start(env)
	if m.look(env); !v.answered {
		env.Note(noAnswer)
		return
	}
	m.setHashRate(env, m.hashRate)
}

func (m *miner) setHashRate(env sim.Env, rate HashRate) {
	if rate < 0 || rate > maxHashRate {
		env.Note("the hash rate %d was ignored: give one from 0 to %d", rate, maxHashRate)
	} else if m.hashRate = rate; rate > 0 {
		env.SetTimer(miningTimer, env.Rand().Duration(sim.Uniform(0, m.host.tick)))
	} else {
		env.CancelTimer(miningTimer)
	}
}

func (m *miner) Timer(env sim.Env, name string) {
	if name != miningTimer {
		m.Node.Timer(env, name)
		return
	}
	env.SetTimer(miningTimer, m.host.tick)
	m.mine(env, max(1, int(time.Duration(m.hashRate)*m.host.tick/time.Second)))
}

func (m *miner) Receive(env sim.Env, from sim.ID, message any) {
	if from != sim.Outside {
		switch sent := message.(type) {
		case coin.Mine, coin.Ask: // only the node's operator may send these
		case coin.Block:
			m.Node.Receive(env, from, message)
			m.look(env)
			m.reportRejection(env, from, sent)
		case coin.Payment:
			m.Node.Receive(env, from, message)
			m.look(env)
		default:
			m.Node.Receive(env, from, message)
		}
		return
	}
	switch order := message.(type) {
	case HashRate:
		m.setHashRate(env, order)
	case MineNow:
		v := m.host.view()
		if v.barren = !m.mine(env, 32<<m.host.difficulty); v.barren {
			env.Output(reply{"no block was mined: finish steps 2 and 3 of 20b"})
		}
	case Pay:
		env.Output(m.pay(env, order))
	case balance:
		env.Output(m.balances(order.Names))
	case listChain:
		env.Output(m.list(env, order.Blocks))
	default:
		m.Node.Receive(env, from, message)
		m.look(env)
	}
}

func (m *miner) mine(env sim.Env, attempts int) (found bool) {
	v := m.host.view()
	before := len(v.chain)
	m.Node.Receive(env, sim.Outside, coin.Mine{Miner: addressOf(minerName(env.ID())), Difficulty: m.host.difficulty, First: env.Rand().IntN(min(1<<40, math.MaxInt/2)), Attempts: attempts})
	if m.look(env); len(v.chain) > before {
		env.Output(Mined{v.chain[len(v.chain)-1], len(v.chain)})
	}
	return len(v.chain) > before
}

// reportRejection says once that the node has not connected a block whose parent is in its chain.
func (m *miner) reportRejection(env sim.Env, from sim.ID, b coin.Block) {
	v, hash := m.host.view(), b.Hash()
	if _, hasParent := v.heights[b.Previous]; !v.answered || !hasParent || v.heights[hash] > 0 || v.rejected[hash] {
		return
	}
	if _, connected := query[coin.Block](env, m.Node, env.ID(), coin.Want{Block: hash}); !connected {
		v.rejected[hash] = true
		env.Output(rejected{hash, from})
	}
}

// look brings the view up to date, and reports the payments that a reorganisation has undone.
func (m *miner) look(env sim.Env) {
	v := m.host.view()
	if v.Answer, v.answered = query[coin.Answer](env, m.Node, sim.Outside, coin.Ask{}); !v.answered {
		return
	}
	var added []coin.Block
	hash := v.Tip
	for hash != coin.Genesis && v.heights[hash] == 0 {
		b, ok := query[coin.Block](env, m.Node, env.ID(), coin.Want{Block: hash})
		if !ok || b.Hash() != hash {
			env.Note("the chain cannot be shown, because this node does not answer a Want for its own block %q", hash)
			return
		}
		added, hash = append(added, b), b.Previous
	}
	abandoned := v.chain[v.heights[hash]:]
	for i, b := range abandoned {
		delete(v.heights, b.Hash())
		for _, p := range b.Payments {
			if !slices.ContainsFunc(added, func(b coin.Block) bool { return slices.Contains(b.Payments, p) }) {
				env.Output(reverted{p, len(abandoned) - i})
			}
		}
	}
	v.chain = v.chain[:v.heights[hash]]
	for _, b := range slices.Backward(added) {
		v.chain = append(v.chain, b)
		v.heights[b.Hash()] = len(v.chain)
	}
}

// pending returns an account as it will be after the node's pool.
func (v *view) pending(a coin.Address) coin.Account {
	s := v.State
	for _, p := range v.Pool {
		s, _ = coin.StandIn{}.Pay(s, p)
	}
	return s[a]
}

func (m *miner) pay(env sim.Env, order Pay) reply {
	v := m.host.view()
	if !v.answered {
		return reply{noAnswer}
	}
	if err := order.affordable(func(a coin.Address) int { return v.pending(a).Balance }); err != nil {
		return replyf("nothing was paid: %v", err)
	}
	p := script.Pay(order.From, addressOf(order.To), order.Amount, fee, v.pending(addressOf(order.From)).Sequence)
	m.Node.Receive(env, sim.Outside, p)
	if m.look(env); !slices.Contains(v.Pool, p) {
		return replyf("the node has refused %q; a sender may have at most %d payments waiting", describe(p), coin.MaxPending)
	}
	return replyf("%q is in the pool", describe(p))
}

func (m *miner) balances(wanted []string) reply {
	v := m.host.view()
	if !v.answered {
		return reply{noAnswer}
	}
	if len(wanted) == 0 {
		wanted = slices.DeleteFunc(names(maxMiners), func(name string) bool {
			return !slices.Contains(people, name) && v.State[addressOf(name)].Balance == 0
		})
	}
	var texts []string
	for _, name := range wanted {
		texts = append(texts, fmt.Sprint(name, " ", v.State[addressOf(name)].Balance))
	}
	return replyf("after block %d (%s): %s; %s waiting", len(v.chain), v.Tip, strings.Join(texts, ", "), wording.Count(len(v.Pool), "payment"))
}
