// Refutes: trusts-known-headers stale-index last-proof

package main

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/lightclient"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

const allPayments = 6

// offer is a message of a peer, with the truth about it.
type offer struct {
	Message any
	Work    int  // of a chain, or 0 if it is invalid
	Genuine bool // for a proof
}

func numbered(n int) lightclient.Payment {
	return lightclient.Payment{From: "Ann", To: "shop", Amount: n}
}

// mineOn returns a header whose hash has enough zeros, or too few.
func mineOn(chain []lightclient.Header, h lightclient.Header, enough bool) lightclient.Header {
	h.Previous = lightclient.Genesis
	if len(chain) > 0 {
		h.Previous = chain[len(chain)-1].Hash()
	}
	for (h.Hash().Zeros() >= h.Difficulty) != enough {
		h.Nonce++
	}
	return h
}

// makeOffers returns the branches of a random tree with their proofs, and forgeries of both.
// A payment is in several branches, but only once in each.
func makeOffers(r *sim.Rand) (offers []offer) {
	type branch struct {
		headers []lightclient.Header
		work    int
		unpaid  []int
	}
	branches := []branch{{unpaid: r.Perm(allPayments)}}
	for i := range 12 {
		parent := branches[r.IntN(len(branches))]
		if len(parent.unpaid) == 0 {
			continue
		}
		k := r.IntN(len(parent.unpaid))
		payment, sibling := numbered(parent.unpaid[k]), numbered(100+i).Hash()
		h := lightclient.Header{Root: lightclient.Join(sibling, payment.Hash()), Difficulty: lightclient.MinDifficulty + r.IntN(3)}
		h = mineOn(parent.headers, h, true)
		b := branch{append(slices.Clip(parent.headers), h), parent.work + 1<<h.Difficulty, slices.Delete(slices.Clone(parent.unpaid), k, k+1)}
		branches = append(branches, b)
		extended := func(last lightclient.Header) offer {
			return offer{Message: lightclient.Chain{Headers: append(slices.Clip(b.headers), last)}}
		}
		path := []lightclient.Step{{Sibling: sibling, Left: true}}
		offers = append(offers,
			offer{Message: lightclient.Chain{Headers: b.headers}, Work: b.work},
			offer{Message: lightclient.Proof{Payment: payment, Block: h.Hash(), Path: path}, Genuine: true},
			offer{Message: lightclient.Proof{Payment: payment, Block: h.Previous, Path: path}},
			offer{Message: lightclient.Proof{Payment: numbered((payment.Amount + 1) % allPayments), Block: h.Hash(), Path: path}},
			extended(h),
			extended(mineOn(b.headers, lightclient.Header{Difficulty: 7}, false)),
			extended(mineOn(b.headers, lightclient.Header{Difficulty: r.IntN(4) - 1}, true)),
		)
	}
	return offers
}

// stranger sends its offers in a random order, and many of them several times.
type stranger struct{ offers []offer }

func (p *stranger) Start(env sim.Env) {
	p.offers = makeOffers(env.Rand())
	p.Timer(env, "offer")
}

func (p *stranger) Receive(sim.Env, sim.ID, any) {}

func (p *stranger) Timer(env sim.Env, name string) {
	env.Send(0, p.offers[env.Rand().IntN(len(p.offers))])
	env.SetTimer(name, time.Millisecond)
}

// observed is a Client whose outputs are compared with the truth. It is asked about a payment after every message.
type observed struct {
	inner   Client
	best    []lightclient.Hash
	work    int
	proved  []lightclient.Proof
	problem string
}

type observer struct {
	sim.Env
	outputs *[]any
}

func (o observer) Output(value any) { *o.outputs = append(*o.outputs, value) }

func (o *observed) Start(env sim.Env)              { o.inner.Start(env) }
func (o *observed) Timer(env sim.Env, name string) { o.inner.Timer(env, name) }

func (o *observed) Receive(env sim.Env, from sim.ID, message any) {
	var got, want []any
	m := message.(offer)
	if m.Genuine {
		o.proved = append(o.proved, m.Message.(lightclient.Proof))
	}
	if m.Work > o.work {
		o.work, o.best = m.Work, nil
		for _, h := range m.Message.(lightclient.Chain).Headers {
			o.best = append(o.best, h.Hash())
		}
		want = append(want, lightclient.Tip{Block: o.best[len(o.best)-1]})
	}
	ask, answer := lightclient.Ask{Payment: numbered(env.Rand().IntN(allPayments))}, lightclient.Answer{}
	for _, p := range o.proved {
		if i := slices.Index(o.best, p.Block); i >= 0 && p.Payment == ask.Payment {
			answer.Confirmations = len(o.best) - i
		}
	}
	want = append(want, answer)
	o.inner.Receive(observer{env, &got}, from, m.Message)
	o.inner.Receive(observer{env, &got}, sim.Outside, ask)
	if !slices.Equal(got, want) {
		o.problem = fmt.Sprintf("outputs %v instead of %v", got, want)
	}
}

func attacks() []attack {
	return []attack{{"true tips and answers", simtest.Spec{
		Nodes: 3,
		New: func(id sim.ID) sim.Node {
			if id == 0 {
				return new(observed)
			}
			return new(stranger)
		},
		Faults: simtest.Faults{Loss: 0.1, Duplication: 0.3, Reordering: 0.3},
		Invariant: func(s simtest.State) error {
			if problem := s.Node(0).(*observed).problem; problem != "" {
				return fmt.Errorf("the client %s", problem)
			}
			return nil
		},
		Duration: 100 * time.Millisecond,
		Runs:     500,
	}}}
}
