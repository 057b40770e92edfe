package questions

import (
	_ "embed"

	"fmt"
	"math"
	"slices"

	"github.com/faultline-go/faultline/pkg/consensus/nakamoto"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/internal/largecase"
	"github.com/faultline-go/faultline/pkg/sim"
)

//go:embed answers.json
var answers []byte

// Many inputs are close to where the answer changes: that is where mistakes show.
var checks = []exercise.Check{
	exercise.Question[heard, Belief]{Function: "Believe", Input: newHeard, Same: sameBelief}.Check(answers, "database", 25,
		"Believe is sure of a value if, and only if, at least one honest server must have reported it."),
	exercise.Question[Cluster, Danger]{Function: "Dangers", Input: newCluster}.Check(answers, "third", 25,
		"Dangers reports whether the liars can cause two conflicting decisions, and whether they can prevent any decision."),
	exercise.Question[branches, []int]{Function: "Undone", Input: newBranches, Same: slices.Equal[[]int]}.Check(answers, "partition", 25,
		"Undone lists the payments of this side that are not in the history after the partition, in their original order."),
	exercise.Question[sale, int]{Function: "Wait", Input: newSale}.Check(answers, "money", 25,
		"Wait returns the depth that minimises the cost of waiting plus the expected loss."),
}

// large reports whether to make a large input, as happens for one in 25.
func large(r *sim.Rand) bool { return r.Bool(.04) }

// newHeard has honest servers that say the same, and liars that say something
// else, often all the same; some of them say nothing. The liars agree unless they are
// outnumbered, because otherwise their contradictions could also reveal the truth.
func newHeard(r *sim.Rand) heard {
	values, scale := r.Perm(8), 1+r.IntN(2)*r.IntN(900)
	value := func(i int) int { return (values[i] - 2) * scale }
	h, united := heard{Liars: r.IntN(6)}, r.Bool(.5)
	for range []int{h.Liars, h.Liars + 1, r.IntN(12), r.IntN(2)}[r.IntN(4)] {
		h.Answers = append(h.Answers, value(0))
	}
	united = united || len(h.Answers) <= h.Liars
	for range h.Liars - r.IntN(2)*r.IntN(h.Liars+1) {
		lie := 1
		if !united {
			lie += r.IntN(4)
		}
		h.Answers = append(h.Answers, value(lie))
	}
	r.Shuffle(len(h.Answers), func(i, j int) { h.Answers[i], h.Answers[j] = h.Answers[j], h.Answers[i] })
	if large(r) {
		const liars = largecase.Size
		return heard{Liars: liars, Answers: append(slices.Repeat([]int{7}, liars), slices.Repeat([]int{9}, liars+1)...)}
	}
	return h
}

// sameBelief ignores the value of a client that is not sure.
func sameBelief(a, b Belief) bool { return a.Sure == b.Sure && (!a.Sure || a.Value == b.Value) }

// newCluster is mostly small, and often too large for a lookup table.
func newCluster(r *sim.Rand) Cluster {
	liars := r.IntN([]int{5, 500}[r.IntN(2)])
	servers := max(3*liars+r.IntN(4)-1, liars+1, 2)
	if r.Bool(.4) {
		servers = max(1, liars+r.IntN(4*liars+4))
	}
	quorums := []int{servers - liars, 2*liars + 1, (servers+liars)/2 + 1, servers/2 + 1, (servers + liars) / 2, servers - liars + 1, 1 + r.IntN(servers)}
	return Cluster{servers, min(max(quorums[r.IntN(len(quorums))], 1), servers), liars}
}

// newBranches often has less work in the longer branch, or as much in both.
func newBranches(r *sim.Rand) branches {
	payments := r.Perm(24)
	branch := func() (blocks []Block) {
		work := 1 + r.IntN(3)
		for range r.IntN(5) {
			block := Block{Work: work + r.IntN(2)*r.IntN(3)}
			for range r.IntN(4) {
				block.Payments, payments = append(block.Payments, payments[0]), payments[1:]
			}
			blocks = append(blocks, block)
		}
		return blocks
	}
	b, shared := branches{branch(), branch()}, .4*float64(r.IntN(3))
	if len(b.Mine) > 0 && len(b.Theirs) > 0 && r.Bool(.6) { // Theirs ties, or wins by 1
		lead := r.IntN(2)
		for _, block := range b.Mine {
			lead += block.Work
		}
		for _, block := range b.Theirs {
			lead -= block.Work
		}
		b.Mine[r.IntN(len(b.Mine))].Work += max(0, -lead)
		b.Theirs[r.IntN(len(b.Theirs))].Work += max(0, lead)
	}
	for _, block := range b.Mine {
		for _, payment := range block.Payments {
			if len(b.Theirs) > 0 && r.Bool(shared) {
				at := &b.Theirs[r.IntN(len(b.Theirs))]
				at.Payments = append(at.Payments, payment)
			}
		}
	}
	if large(r) {
		return longBranches(r)
	}
	return b
}

// longBranches has more blocks and payments than a uint64 has bits. The other side wins by
// one block, and has mined all but two of the same payments.
func longBranches(r *sim.Rand) (b branches) {
	const blocks = 70
	for i, payment := range r.Perm(blocks) {
		b.Mine = append(b.Mine, Block{1, []int{1000 + payment}})
		if i > 0 && i < blocks-1 {
			b.Theirs = append(b.Theirs, b.Mine[i])
		}
	}
	b.Theirs = append(b.Theirs, Block{Work: 1}, Block{Work: 1}, Block{Work: 1})
	return b
}

// newSale has prices of any size. Every other table of risks is short, and falls
// unevenly.
func newSale(r *sim.Rand) sale {
	unit, digits := math.Pow10(3*r.IntN(5)-3), r.IntN(10)
	s := sale{PerBlock: (.5 + r.Float64()) * unit, Risk: RiskOf(.02 + .4*r.Float64())}
	if r.Bool(.5) {
		s.Risk, digits = []float64{r.Float64()}, r.IntN(3)
		for z := range r.IntN(8) {
			s.Risk = append(s.Risk, s.Risk[z]*min(1, 1.5*r.Float64()))
		}
	}
	if size := r.Float64(); size > .08 { // else the goods are free
		s.Value = (.5 + size) * unit * math.Pow10(digits)
	}
	if large(r) { // the risk falls so slowly that it pays to wait for hundreds of blocks
		s.Value, s.Risk = (3000+1000*r.Float64())*s.PerBlock, []float64{1}
		for z := range 500 {
			s.Risk = append(s.Risk, s.Risk[z]*.99)
		}
	}
	return s
}

// RiskOf returns, for z from 0 to 60, the probability that a payment z blocks deep is
// undone by an attacker with the given share of the mining power (Rosenfeld 2014).
func RiskOf(attacker float64) []float64 {
	risk := make([]float64, 61)
	for z := range risk {
		risk[z] = nakamoto.DoubleSpend(attacker, z, nakamoto.Tie)
	}
	return risk
}

// String shows the first eight risks.
func (s Sale) String() string {
	return fmt.Sprintf("a sale with Value %.5g, PerBlock %.5g and Risk %.3g", s.Value, s.PerBlock, s.Risk[:min(8, len(s.Risk))])
}

// String describes it in words.
func (b Belief) String() string {
	if !b.Sure {
		return "not sure of any value"
	}
	return fmt.Sprintf("sure of the value %d", b.Value)
}

// String describes it in words.
func (d Danger) String() string {
	switch {
	case d.Fork && d.Halt:
		return "a fork and a halt"
	case d.Fork:
		return "a fork, and no halt"
	case d.Halt:
		return "a halt, and no fork"
	}
	return "neither a fork nor a halt"
}
