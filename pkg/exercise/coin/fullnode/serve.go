package fullnode

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/coin"
	"github.com/faultline-go/faultline/pkg/exercise/coin/internal/script"
	"github.com/faultline-go/faultline/pkg/exercise/internal/turns"
	"github.com/faultline-go/faultline/pkg/sim"
)

func serve(s *session) {
	s.announces()
	s.reports(coin.Ann)
	ann := script.Series("Ann", 0, 4)
	s.admits("pool", "a valid payment", ann[0])
	s.announces()

	// With at most two payments in a block, the stand-in's trees have the right shape.
	customer := script.Address("customer")
	side := s.add(nil, script.Pay("Eve", coin.Ann, 1, 0, 0), script.Pay("Eve", customer, 1, 0, 1))
	s.adopts(s.add(nil, script.Pay("Ben", coin.Eve, 3, 0, 0), ann[0]), nil, "confirmed", "a block with the payment in its pool")
	s.keeps("a block on a side branch", side.Last())
	s.announces()
	s.extend()
	s.extend(script.Pay("Ben", coin.Ann, 3, 1, 1), ann[1])
	s.extend(script.Pay("Ben", coin.Ben, 3, 1, 2))
	s.admits("pool", "a valid payment", ann[2], script.Pay("Ben", coin.Shop, 1, 0, 3), ann[3])
	for _, a := range []coin.Address{coin.Ann, coin.Ben, coin.Shop, coin.Mallory} {
		s.reports(a)
	}
	s.announces()
	s.announces()
	rival := s.chain[:len(s.chain)-1].Add(s.Rand, coin.MinDifficulty+1, s.chain.Last().Payments...)
	s.adopts(rival, s.pool, "reorganise", "a reorganisation")
	s.reports(coin.Ben)
	s.reports(coin.Mallory)
	s.adopts(side.Add(s.Rand, 6), slices.Concat(s.chain[0].Payments, s.chain[2].Payments, s.chain[3].Payments, s.pool), "reorganise", "a reorganisation")
	s.reports(coin.Ann)
	s.announces()
	if s.Large() {
		s.lengthen(deepest - 40)
		for next, end := s.chain.State()[coin.Ben].Sequence, len(s.chain)+35; len(s.chain) < end; next += 2 {
			s.extend(script.Pay("Ben", customer, 1, 0, next), script.Pay("Ben", customer, 1, 0, next+1))
		}
		s.reports(customer)
		s.reports(coin.Mallory)
		s.crowd("Eve", 12)
		s.announces()
	}
}

// announces waits for one period of the node's timer.
func (s *session) announces() {
	s.News()
	s.Run(time.Second)
	sent := turns.Only(sim.EventSend, s.Said())
	const event = "a second without messages"
	var allowed []any
	if len(s.chain) > 0 {
		allowed = append(allowed, s.chain.Last())
		s.relays(sent, s.chain.Last(), sim.Outside, "announce tip", event)
	}
	for _, p := range s.pool {
		allowed = append(allowed, p)
	}
	s.only(sent, "announce", event, allowed...)
	for _, id := range s.Others {
		if got := script.To[coin.Payment](id, sent); !slices.Equal(got, s.pool) {
			s.Fail(s.Now(), "announce pool", "the node did not announce its pool, in order, to %s within a second. %s.", s.Name(id), script.Mismatch(got, s.pool))
		}
	}
}

// reports sends a Watch, and compares the Report with the node's chain.
func (s *session) reports(a coin.Address) {
	from := s.Peer()
	sent := s.sends(from, coin.Watch{Address: a})
	reports, want := script.To[coin.Report](from, sent), s.chain.Proofs(a)
	switch {
	case len(sent) != 1 || len(reports) != 1:
		s.Fail(s.Now(), "no report", "the node did not answer a Watch with just one Report to its sender.")
	case !slices.Equal(reports[0].Headers, s.chain.Headers()):
		s.Fail(s.Now(), "headers", "the Report does not list the headers of the node's chain, the oldest first. Height of the chain: %d. Headers in the Report: %d.", len(s.chain), len(reports[0].Headers))
	case len(reports[0].Proofs) != len(want):
		s.Fail(s.Now(), "proofs", "the Report about %v has the wrong number of proofs. Expected: %d. Yours: %d.", a, len(want), len(reports[0].Proofs))
	default:
		for i, got := range reports[0].Proofs {
			// The stand-in's own blocks have trees of another shape, so any path to the root will do.
			block := s.chain[slices.IndexFunc(s.chain, func(b coin.Block) bool { return b.Hash() == want[i].Block })]
			if got.Payment != want[i].Payment {
				s.Fail(s.Now(), "path", "proof %d in the Report about %v is for the wrong payment. Expected: %v. Yours: %v.", i+1, a, want[i].Payment, got.Payment)
			} else if got.Block != want[i].Block {
				s.Fail(s.Now(), "path", "proof %d in the Report about %v names the wrong block. Expected: %q. Yours: %q.", i+1, a, want[i].Block, got.Block)
			} else if rootOf(got) != block.Root {
				s.Fail(s.Now(), "path", "the Path of proof %d in the Report about %v does not lead from its payment to the block's Root.", i+1, a)
			}
		}
	}
}

// rootOf returns the hash to which the path of a proof leads.
func rootOf(p coin.Proof) coin.Hash {
	hash := p.Payment.Hash()
	for _, step := range p.Path {
		if step.Left {
			hash = coin.Join(step.Sibling, hash)
		} else {
			hash = coin.Join(hash, step.Sibling)
		}
	}
	return hash
}
