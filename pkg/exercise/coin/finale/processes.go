package finale

import (
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise/coin"
	"github.com/faultline-go/faultline/pkg/exercise/coin/wallet"
	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/internal/viewer/explorer"
	"github.com/faultline-go/faultline/pkg/sim"
)

// This file wraps the student's nodes. The wrappers write the captions, and learn about the
// nodes only from messages and outputs, so they work with any fields.

// shown carries a message that the stage draws. Polls and repeated announcements are not drawn.
type shown struct {
	Label   string
	Message any
}

func unwrap(message any) any {
	if s, ok := message.(shown); ok {
		return s.Message
	}
	return message
}

// mined is the output of a miner that has found a block.
type mined struct {
	Block  coin.Block
	Height int
}

func init() { sim.Messages(shown{}, mined{}) }

// tapped is an Env that gives each message and output to a function, and passes on its result unless that is nil.
type tapped struct {
	sim.Env
	tap func(value any) any
}

func (e tapped) Send(to sim.ID, message any) {
	if message = e.tap(message); message != nil {
		e.Env.Send(to, message)
	}
}

func (e tapped) Output(value any) {
	if value = e.tap(value); value != nil {
		e.Env.Output(value)
	}
}

// showing returns an Env in which the messages of type T are drawn with a label.
func showing[T any](env sim.Env, label string) sim.Env {
	return tapped{env, func(value any) any {
		if _, ok := value.(T); ok {
			return shown{label, value}
		}
		return value
	}}
}

// ask gives a node a message, and returns its answer of type T without letting that out.
func ask[T any](env sim.Env, node sim.Node, from sim.ID, message any) (answer T) {
	node.Receive(tapped{env, func(value any) any {
		if v, ok := value.(T); ok {
			answer = v
		}
		return nil
	}}, from, message)
	return answer
}

// miner runs a full node.
type miner struct {
	sim.Node
	chain   []coin.Hash // the oldest first, without the genesis block
	state   coin.State
	explore func(*sim.World) (*explorer.Data, error)
}

func (m *miner) Explore(w *sim.World) (*explorer.Data, error) { return m.explore(w) }

func (m *miner) Receive(env sim.Env, from sim.ID, message any) {
	switch message := unwrap(message).(type) {
	case coin.Mine:
		height := len(m.chain) + 1
		m.Node.Receive(showing[coin.Block](env, fmt.Sprint("block ", height)), from, message)
		if tip := m.follow(env); len(m.chain) == height {
			env.Output(mined{tip, height})
			env.Note("%s mines block %d%s.", names[env.ID()], height, contents(tip))
		}
	case coin.Block:
		m.Node.Receive(env, from, message)
		m.follow(env)
	default:
		m.Node.Receive(env, from, message)
	}
}

func contents(b coin.Block) string {
	switch purchase, _ := payments(); {
	case slices.Contains(b.Payments, purchase):
		return ", with Eve's payment to the shop"
	case len(b.Payments) > 0:
		return ", with Ann's payment"
	}
	return ""
}

// follow brings the chain and the state up to date. It returns the tip if that is new.
func (m *miner) follow(env sim.Env) (tip coin.Block) {
	answer := ask[coin.Answer](env, m.Node, sim.Outside, coin.Ask{})
	var added []coin.Hash
	hash := answer.Tip
	for hash != coin.Genesis && !slices.Contains(m.chain, hash) {
		b := ask[coin.Block](env, m.Node, env.ID(), coin.Want{Block: hash})
		if b.Hash() != hash {
			panic(fmt.Sprintf("the node does not answer a Want for its own block %q", hash))
		}
		if added == nil {
			tip = b
		}
		added, hash = slices.Insert(added, 0, hash), b.Previous
	}
	kept := slices.Index(m.chain, hash) + 1
	if abandoned := len(m.chain) - kept; abandoned > 0 {
		env.Note("The miners follow the most work, and abandon %s.", wording.Count(abandoned, "block"))
	}
	m.chain, m.state = slices.Concat(m.chain[:kept], added), answer.State
	return tip
}

// thief runs the attacker, and pays the shop once that has its first block.
type thief struct {
	sim.Node
	branch    func() []coin.Block // a function, so that the viewer does not list future blocks
	found     int
	published bool
}

func (t *thief) secret() []coin.Block { return t.branch()[:t.found] }

func (t *thief) Timer(env sim.Env, name string) { t.Node.Timer(t.watch(env), name) }

func (t *thief) Receive(env sim.Env, from sim.ID, message any) {
	message = unwrap(message)
	switch message.(type) {
	case wallet.Attack:
		env.Note("In secret, Eve starts to mine a block in which she pays herself %d coins.", price)
	case coin.Mine:
		if t.published {
			break
		}
		if t.found++; t.found == 1 {
			purchase, _ := payments()
			sim.Broadcast(env, shown{"Eve pays the shop", purchase})
			env.Note("Eve has her secret block, and now pays the same %d coins to the shop.", price)
		} else {
			env.Note("Eve's secret branch grows to %d blocks.", t.found)
		}
	case wallet.Delivered:
		from = sim.Outside
	case coin.Block:
	default:
		return
	}
	t.Node.Receive(t.watch(env), from, message)
}

func (t *thief) watch(env sim.Env) sim.Env {
	return tapped{env, func(value any) any {
		b, ok := value.(coin.Block)
		if !ok || t.found == 0 || !b.Equal(t.secret()[t.found-1]) {
			return value
		}
		if !t.published {
			env.Note("Eve publishes her branch of %s.", wording.Count(t.found, "block"))
		}
		t.published = true
		return shown{"Eve's branch", b}
	}}
}

// customer runs the wallet of Ann or of the shop, each of which sees one payment.
type customer struct {
	sim.Node
	awaited       int // the confirmations at which the shop delivers; 0 for Ann
	confirmations int
	undone        bool // the count has fallen to 0
	delivered     bool
}

func (c *customer) Start(env sim.Env) {
	c.Node.Start(env)
	c.Node.Receive(env, sim.Outside, coin.Open{Owner: names[env.ID()]})
}

func (c *customer) Receive(env sim.Env, from sim.ID, message any) {
	if pay, ok := message.(coin.Pay); ok {
		env.Note("Ann, an honest customer, pays Ben %d coins.", pay.Amount)
		env = showing[coin.Payment](env, "Ann pays Ben")
	}
	c.Node.Receive(tapped{env, func(value any) any {
		if confirmed, ok := value.(coin.Confirmed); ok {
			c.count(env, confirmed.Confirmations)
		}
		return value
	}}, from, message)
}

func (c *customer) count(env sim.Env, confirmations int) {
	c.confirmations, c.undone = confirmations, c.undone || confirmations == 0
	switch {
	case c.awaited == 0:
	case confirmations == 0:
		env.Note("The shop's wallet counts 0 confirmations. The payment is gone.")
	case confirmations >= c.awaited && !c.delivered:
		c.delivered = true
		env.Note("The shop's wallet counts %s, so Eve gets the bike.", wording.Count(confirmations, "confirmation"))
		env.Send(eve, shown{"the bike", wallet.Delivered{}})
	}
}
