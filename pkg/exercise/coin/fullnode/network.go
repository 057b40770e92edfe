package fullnode

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/coin"
	"github.com/faultline-go/faultline/pkg/exercise/coin/internal/script"
	"github.com/faultline-go/faultline/pkg/exercise/internal/backtrack"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// together runs a network and, if that goes well, a random walk with one node.
func together(s *play.Stage) *play.Problem {
	network(s)
	return s.ThenAlone("Node", func(sim.Event) bool { return false }, func(d *play.Dialogue) {
		randomWalk(&session{Talk: script.Talk{Dialogue: d}})
	})
}

// network runs three of the student's nodes beside Mallory. Eve pays the shop on one side of a
// partition, and herself on the other. The network is lossy for a while after it has healed.
func network(s *play.Stage) {
	mallory, honest := s.Student, s.Others()
	alone, a, b := honest[0], honest[1], honest[2]
	calm := sim.Link{Latency: sim.Constant(10 * time.Millisecond)}
	s.Config.Link = calm
	s.Stagger(time.Second)
	s.Open(&play.Cast{}, play.As("Node", honest...))
	s.Run(time.Second)
	mine := func(id sim.ID, difficulty int) {
		s.Request(id, coin.Mine{Miner: coin.Ben, Difficulty: difficulty, First: s.Rand.IntN(1 << 30), Attempts: 1 << 20})
		s.Run(100 * time.Millisecond)
	}
	ann := script.Series("Ann", 0, 3)
	purchase, refund := script.Pay("Eve", coin.Shop, 90, 1, 0), script.Pay("Eve", coin.Eve, 90, 1, 0)

	s.Request(a, ann[0])
	s.Run(100 * time.Millisecond)
	mine(b, 4)
	s.Cut(alone)
	s.Request(alone, purchase)
	s.Request(alone, ann[1])
	s.Request(a, refund)
	for range script.Between(s.Rand, 5, 6) { // this branch is longer, and the other has more work
		mine(alone, coin.MinDifficulty)
	}
	s.Request(alone, ann[2])
	for range 2 {
		mine([]sim.ID{a, b}[s.Rand.IntN(2)], coin.MinDifficulty+2)
		s.Reboot(b)
	}
	s.Heal()
	s.SetLinks(sim.Link{Latency: sim.Uniform(5*time.Millisecond, 30*time.Millisecond), Loss: .3, Duplicate: .2})
	greedy := script.Chain{}.Draft(s.Rand, 9)
	greedy.Miner, greedy.Reward = coin.Mallory, 1000
	for _, id := range honest {
		s.Say(mallory, id, script.Seal(greedy))
		s.Say(mallory, id, script.Theft(coin.Ben, coin.Opening()))
	}
	s.Run(1500 * time.Millisecond)
	s.SetLinks(calm)
	s.Run(2500 * time.Millisecond)
	mine(b, 3)

	best := judgeAnswers(s, honest)
	var paid []coin.Payment
	for _, block := range best {
		paid = append(paid, block.Payments...)
	}
	want := append(ann, refund)
	if i := slices.IndexFunc(want, func(p coin.Payment) bool { return !slices.Contains(paid, p) }); i >= 0 {
		given := []sim.ID{a, alone, alone, a}[i]
		p := play.Wrong(s.Now(), "payments", "%s was given the payment [%v], but the final chain lacks it.", s.Config.Names[given], want[i])
		s.Report(p.Blame(given, lastAnnounced(s, given, want[i])))
	} else if len(paid) != len(want) {
		p := play.Wrong(s.Now(), "payments", "the final chain holds too many payments. Expected: %d. Yours: %d.", len(want), len(paid))
		s.Report(p.Blame(b, play.LastStep))
	}
}

// judgeAnswers expects the nodes to have empty pools and the chain with the most work, which it returns.
func judgeAnswers(s *play.Stage, nodes []sim.ID) script.Chain {
	best, found := heaviest(s)
	for _, id := range nodes {
		failed, t := s.Failed(), script.Talk{Dialogue: &play.Dialogue{Stage: s, Me: id}}
		answer := ask(t)
		switch wrong := script.Difference(answer.State, best.State()); {
		case !found:
			t.Fail(s.Now(), "no blocks", "no node has sent a block that it mined.")
		case answer.Tip != best.Tip():
			t.Fail(s.Now(), "disagree", "%s does not follow the chain with the most work, long after a partition. Expected tip: %q. Yours: %q.", t.Name(id), best.Tip(), answer.Tip)
		case wrong != "":
			t.Fail(s.Now(), "state", "the tip of %s is right, but %s.", t.Name(id), wrong)
		case len(answer.Pool) > 0:
			t.Fail(s.Now(), "pool", "%s still has [%v] in its pool, although a block was mined long after the partition had healed.", t.Name(id), answer.Pool[0])
		}
		if !failed && s.Problem != nil {
			explain(s, id, best, s.Problem.Kind)
		}
	}
	return best
}

// lastAnnounced returns the last step in which a node sent a payment.
func lastAnnounced(s *play.Stage, node sim.ID, p coin.Payment) uint64 {
	return backtrack.Last(s.Events(), func(e sim.Event) bool { return e.Kind == sim.EventSend && e.Node == node && same(p, e.Value) }).Step
}

// heaviest returns the chain with the most work among the blocks that have been sent, other than Mallory's.
func heaviest(s *play.Stage) (best script.Chain, found bool) {
	chains := map[coin.Hash]script.Chain{coin.Genesis: nil}
	for _, e := range s.Events() {
		b, ok := e.Value.(coin.Block)
		if !ok || e.Kind != sim.EventSend || b.Miner == coin.Mallory || b.Difficulty < 0 {
			continue
		}
		if parent, known := chains[b.Previous]; known {
			c := parent.With(b)
			if chains[b.Hash()] = c; c.Work() > best.Work() {
				best = c
			}
		}
	}
	return best, len(best) > 0
}
