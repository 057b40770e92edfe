// Refutes: count-first list-then-count counts-old-blocks

package main

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/coin"
	"github.com/faultline-go/faultline/pkg/exercise/coin/wallet"
	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

// opened is a Wallet that belongs to Ann. It notes the counts that it has output since its start.
type opened struct {
	inner  Wallet
	counts map[coin.Payment]int
}

type observer struct {
	sim.Env
	counts map[coin.Payment]int
}

func (o observer) Output(value any) {
	c := value.(coin.Confirmed)
	o.counts[c.Payment] = c.Confirmations
	o.Env.Output(value)
}

func (o *opened) Start(env sim.Env) {
	o.counts = map[coin.Payment]int{}
	o.inner.Start(env)
	o.Receive(env, sim.Outside, coin.Open{Owner: "Ann"})
}

func (o *opened) Timer(env sim.Env, name string) { o.inner.Timer(observer{env, o.counts}, name) }

func (o *opened) Receive(env sim.Env, from sim.ID, message any) {
	o.inner.Receive(observer{env, o.counts}, from, message)
}

// mineOn returns a header with enough work on top of a chain.
func mineOn(chain []coin.Header, root coin.Hash, difficulty int) coin.Header {
	h := coin.Header{Previous: coin.Genesis, Root: root, Difficulty: difficulty}
	if len(chain) > 0 {
		h.Previous = chain[len(chain)-1].Hash()
	}
	for h.Hash().Zeros() < difficulty {
		h.Nonce++
	}
	return h
}

// fullNode outputs each new payment, and mines it if it has the next sequence number. Once, it abandons
// all its blocks and forgets their payments. Beside its report, it sends an old one and a forged one.
type fullNode struct {
	seen    []coin.Payment
	now     coin.Report
	earlier []coin.Report
}

func (n *fullNode) Start(env sim.Env) { env.SetTimer("reorganise", 2500*time.Millisecond) }

func (n *fullNode) Timer(sim.Env, string) {
	n.now = coin.Report{Headers: []coin.Header{mineOn(nil, coin.Genesis, 7)}}
}

func (n *fullNode) Receive(env sim.Env, from sim.ID, message any) {
	switch m := message.(type) {
	case coin.Payment:
		if !slices.Contains(n.seen, m) {
			n.seen = append(n.seen, m)
			env.Output(m)
		}
		if m.Sequence == len(n.now.Proofs) {
			h := mineOn(n.now.Headers, m.Hash(), coin.MinDifficulty)
			n.now.Headers = append(slices.Clip(n.now.Headers), h)
			n.now.Proofs = append(slices.Clip(n.now.Proofs), coin.Proof{Payment: m, Block: h.Hash()})
		}
	case coin.Watch:
		forged := coin.Proof{Payment: coin.Payment{From: coin.Mallory, To: coin.Ann, Amount: 1}}
		lazy := coin.Header{Previous: coin.Genesis, Root: forged.Payment.Hash(), Difficulty: 40}
		forged.Block = lazy.Hash()
		n.earlier = append(n.earlier, n.now)
		env.Send(from, n.now)
		env.Send(from, n.earlier[env.Rand().IntN(len(n.earlier))])
		env.Send(from, coin.Report{Headers: []coin.Header{lazy}, Proofs: []coin.Proof{forged}})
	}
}

func paymentsAreSafe(s simtest.State) error {
	bySequence := map[int]coin.Payment{}
	for _, p := range lesson.Outputs[coin.Payment](s) {
		if other, ok := bySequence[p.Sequence]; ok {
			return fmt.Errorf("the wallet has signed both [%v] and [%v]", other, p)
		}
		bySequence[p.Sequence] = p
	}
	for _, c := range lesson.Outputs[coin.Confirmed](s) {
		if bySequence[c.Payment.Sequence] != c.Payment {
			return fmt.Errorf("the wallet confirms [%v], which is in no block", c.Payment)
		}
	}
	return nil
}

func paymentsAreConfirmed(s simtest.State) error {
	if !s.Up(0) {
		return errors.New("the wallet is down")
	}
	counts, n := s.Node(0).(*opened).counts, s.Node(1).(*fullNode)
	for _, p := range n.seen {
		if counts[p] <= 0 || counts[p] != len(n.now.Proofs)-p.Sequence {
			return fmt.Errorf("the wallet counts %d confirmations for [%v]", counts[p], p)
		}
	}
	return nil
}

// rival takes the attacker through random races, one message at a time, and counts the blocks that are due.
type rival struct {
	public            []coin.Header
	active, delivered bool
	secret, lead      int
	due, problem      int
}

func (r *rival) Start(env sim.Env) { r.Timer(env, "step") }

func (r *rival) Receive(sim.Env, sim.ID, any) { r.due-- }

func (r *rival) Timer(env sim.Env, name string) {
	env.SetTimer(name, 10*time.Millisecond)
	r.problem = r.due
	difficulty := coin.MinDifficulty + env.Choose(2)
	switch n := env.Choose(12); {
	case n == 0:
		*r = rival{public: r.public, active: true, problem: r.problem}
		env.Send(0, wallet.Attack{Fork: mineOn(r.public, "", 0).Previous, Refund: coin.Payment{From: coin.Eve}})
	case n < 3 && !r.delivered:
		r.delivered = true
		env.Send(0, wallet.Delivered{})
	case n < 5 && len(r.public) > 0:
		env.Send(0, coin.Block{Header: r.public[env.Choose(len(r.public))]})
	case n < 8:
		r.public = append(r.public, mineOn(r.public, "", difficulty))
		r.lead -= 1 << difficulty
		env.Send(0, coin.Block{Header: r.public[len(r.public)-1]})
	default:
		r.secret++
		r.lead += 1 << difficulty
		env.Send(0, coin.Mine{Miner: coin.Eve, Difficulty: difficulty, Attempts: 1 << 20})
	}
	if r.active && r.delivered && r.lead > 0 {
		r.active = false
		r.due = r.secret
	}
}

func attacks() []attack {
	var orders []sim.Request
	for i := range 8 {
		orders = append(orders, lesson.Requests(time.Duration(i)*450*time.Millisecond, coin.Pay{To: coin.Shop, Amount: 1 + i}, 0)...)
	}
	return []attack{{"every payment is confirmed", simtest.Spec{
		Nodes:      2,
		New:        func(id sim.ID) sim.Node { return []sim.Node{new(opened), new(fullNode)}[id] },
		Requests:   orders,
		Faults:     simtest.Faults{Crashes: 6, Partitions: 1, Loss: 0.3, Duplication: 0.2, Reordering: 0.3, Exempt: sim.Group{1}},
		Invariant:  paymentsAreSafe,
		Eventually: paymentsAreConfirmed,
		Timed:      true,
	}}, {"the attacker publishes when it has won", simtest.Spec{
		Nodes:   2,
		New:     func(id sim.ID) sim.Node { return []sim.Node{new(Attacker), new(rival)}[id] },
		Latency: sim.Constant(time.Millisecond),
		Invariant: func(s simtest.State) error {
			if missing := s.Node(1).(*rival).problem; missing != 0 {
				return fmt.Errorf("the attacker has published %d blocks more than were due", -missing)
			}
			return nil
		},
		Timed:    true,
		Duration: time.Second,
		Runs:     200,
	}}}
}
