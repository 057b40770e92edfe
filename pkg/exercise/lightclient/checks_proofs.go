package lightclient

import (
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise/internal/largecase"
	"github.com/faultline-go/faultline/pkg/sim"
)

// filled adds blocks with the given numbers of payments.
func (s *session) filled(b branch, sizes ...int) branch {
	for _, size := range sizes {
		b = s.add(b, s.fresh(size)...)
	}
	return b
}

// begin confirms one payment in the simplest way, so that a mistake in doing so is not
// taken for one in the subject of the check.
func (s *session) begin() {
	s.follows(s.filled(nil, 8, 2))
	p := s.best[0].proof(5)
	s.proves(p)
	s.confirms(p.Payment, 0, "unconfirmed", "")
}

func confirm(s *session) {
	s.answers(s.fresh(1)[0], 0, "unknown", "before it had any chain")
	s.begin()
	sizes := []int{1, 2, s.between(3, 7), 8, s.between(9, 40)}
	for _, i := range s.Rand.Perm(len(sizes)) {
		s.follows(s.filled(s.best, sizes[i]))
	}
	var proofs []Proof
	for i, b := range s.best {
		p := b.proof(s.Rand.IntN(len(b.payments)))
		if i > 0 {
			s.answers(p.Payment, 0, "unknown", "for which it has no proof")
		}
		s.proves(p)
		symptom := "unconfirmed"
		if len(p.Path) == 0 {
			symptom = "only payment"
		}
		s.confirms(p.Payment, i, symptom, "")
		proofs = append(proofs, p)
	}
	s.proves(proofs[s.Rand.IntN(len(proofs))])
	for i, p := range proofs {
		s.confirms(p.Payment, i, "asked again", ", and that it was asked about before")
	}
	s.follows(s.grow(s.best, s.between(1, 8)))
	for i, p := range proofs {
		s.confirms(p.Payment, i, "grown", ", which has grown since the last Ask")
	}
	at := slices.IndexFunc(s.best, func(b block) bool { return len(b.payments) == 8 })
	s.proves(s.best[at].proof(0), s.best[at].proof(7))
	for _, index := range []int{0, 7} {
		s.confirms(s.best[at].payments[index], at, "same block", ", together with another proved payment")
	}
	s.follows(s.best.extend(MinDifficulty+2, s.fresh(1)...))
	s.confirms(proofs[0].Payment, 0, "unconfirmed", ", whose last block is harder than the others")
	p := proofs[s.Rand.IntN(len(proofs))].Payment
	for _, similar := range []Payment{{"Mallory", p.To, p.Amount}, {p.From, "Mallory", p.Amount}, {p.From, p.To, p.Amount + 1000}} {
		s.answers(similar, 0, "similar", "that differs in one field from a proved one")
	}
	if s.large() {
		largeBlock(s)
	}
}

// largeBlock proves a payment in a block that has room for a million. Only the hashes on
// its path are made up.
func largeBlock(s *session) {
	p := Proof{Payment: s.fresh(1)[0]}
	h := s.best.next(MinDifficulty, p.Payment)
	for _, other := range s.fresh(20) {
		p.Path = append(p.Path, Step{Sibling: other.Hash(), Left: true})
		h.Root = Join(other.Hash(), h.Root)
	}
	s.follows(s.best.with(mine(h, MinDifficulty, MinDifficulty)))
	p.Block = s.best.tip()
	s.proves(p)
	s.confirms(p.Payment, len(s.best)-1, "large block", fmt.Sprintf(", and whose proof has %d steps", len(p.Path)))
}

// forgery is one way in which a valid proof for the last block of a branch can be made invalid.
type forgery struct {
	symptom, text string
	spoil         func(p *Proof, b branch, r *sim.Rand)
}

var forgeries = []forgery{
	{"other payment", "has the path of another payment", func(p *Proof, _ branch, _ *sim.Rand) { p.Payment.Amount += 1000 }},
	{"no path", "has an empty path", func(p *Proof, _ branch, _ *sim.Rand) { p.Path = nil }},
	{"sibling", "has a wrong sibling", func(p *Proof, _ branch, r *sim.Rand) { p.Path[r.IntN(len(p.Path))].Sibling = p.Block }},
	{"side", "has a sibling on the wrong side", func(p *Proof, _ branch, r *sim.Rand) {
		step := &p.Path[r.IntN(len(p.Path))]
		step.Left = !step.Left
	}},
	{"short path", "stops below the root", func(p *Proof, _ branch, _ *sim.Rand) { p.Path = p.Path[:len(p.Path)-1] }},
	{"long path", "continues beyond the root", func(p *Proof, _ branch, _ *sim.Rand) { p.Path = append(p.Path, p.Path[0]) }},
	{"root as sibling", "has the root as its last sibling", func(p *Proof, b branch, _ *sim.Rand) { p.Path[len(p.Path)-1].Sibling = b[len(b)-1].Root }},
	{"other block", "refers to an older block than the one whose Merkle root it leads to", func(p *Proof, b branch, _ *sim.Rand) { p.Block = b[0].Hash() }},
	{"unknown block", "refers to a block that does not exist", func(p *Proof, _ branch, _ *sim.Rand) { p.Block = p.Payment.Hash() }},
	{"unknown block", "refers to the genesis block", func(p *Proof, _ branch, _ *sim.Rand) { p.Block = Genesis }},
}

// forged surrounds each valid proof with forged ones for the same payment.
func forged(s *session) {
	s.begin()
	for _, f := range forgeries {
		next := s.filled(s.best, 8)
		at, index := len(s.best), s.Rand.IntN(8)
		valid, fake := next[at].proof(index), next[at].proof(index)
		early := s.Rand.Bool(0.5)
		if f.spoil(&fake, next, s.Rand); early {
			s.proves(fake)
		}
		if s.follows(next); !early {
			s.proves(fake)
		}
		s.answers(fake.Payment, 0, f.symptom, "whose only proof "+f.text)
		s.proves(valid)
		s.confirms(valid.Payment, at, "forged first", ", with a forged proof before the valid one")
		s.proves(fake)
		s.confirms(valid.Payment, at, "forged last", ", with a forged proof after the valid one")
	}
	s.follows(s.filled(s.best, 1))
	fake := s.best[len(s.best)-1].proof(0)
	fake.Path = []Step{{Sibling: fake.Block}}
	s.proves(fake)
	s.answers(fake.Payment, 0, "needless path", "that is alone in its block, and whose only proof has a path that leads away from the root")
	if s.large() {
		flood(s)
	}
}

// flood sends more than a thousand different forgeries for two payments. The valid proof
// of one payment arrives before them, and that of the other after them.
func flood(s *session) {
	s.follows(s.filled(s.best, 2))
	at := len(s.best) - 1
	valid := []Proof{s.best[at].proof(0), s.best[at].proof(1)}
	var fakes []Proof
	for i, p := range s.fresh(4 * largecase.Size) {
		fake := valid[i%2]
		fake.Path = []Step{{Sibling: p.Hash()}}
		fakes = append(fakes, fake)
	}
	s.proves(valid[0])
	s.proves(fakes...)
	s.proves(valid[1])
	s.confirms(valid[0].Payment, at, "flood", fmt.Sprintf(", with %d forged proofs after the valid one", len(fakes)))
	s.confirms(valid[1].Payment, at, "flood", fmt.Sprintf(", with %d forged proofs before the valid one", len(fakes)))
}

// branches lets two branches overtake each other. One payment is in both, at different heights.
func branches(s *session) {
	s.begin()
	if s.large() {
		deepBranches(s)
	}
	trunk := s.best
	onlyA, onlyB, both := s.fresh(1)[0], s.fresh(1)[0], s.fresh(1)[0]
	fork := len(trunk)
	a := s.grow(s.add(trunk, both, onlyA), s.between(2, 8))
	b := s.add(s.grow(trunk, 1), onlyB, both)
	b = s.grow(b, len(a)-len(b))
	old := trunk[1].proof(0)
	proofs := []Proof{old, a[fork].proof(0), a[fork].proof(1), b[fork+1].proof(0), b[fork+1].proof(1)}
	for _, fake := range proofs[1:] { // forgeries may arrive before or after the originals
		fake.Path = []Step{{Sibling: fake.Block}}
		proofs = append(proofs, fake)
	}
	prove := func() {
		for _, i := range s.Rand.Perm(len(proofs)) {
			s.proves(proofs[i])
		}
	}
	early := s.Config.Seed%2 == 0
	if early {
		prove()
		s.answers(onlyA, 0, "no header", "whose block it has not received yet")
	}
	s.follows(a)
	if !early {
		prove()
	}
	s.offers(b[:len(b)-s.Rand.IntN(2)])
	if early {
		s.confirms(onlyA, fork, "early proof", ", and whose proof arrived before the header")
	}
	s.confirms(onlyA, fork, "unconfirmed", "")
	s.answers(onlyB, 0, "losing branch", "that is only in a losing branch")
	s.confirms(both, fork, "both branches", ", and also in a losing branch")

	b = s.grow(b, 1)
	s.follows(b)
	s.answers(onlyA, 0, "reverted", "whose block a reorganisation has removed from its chain")
	s.confirms(onlyB, fork+1, "early proof", ", and whose proof arrived before that branch won")
	s.confirms(both, fork+1, "both branches", ", and also in the branch that it has left")
	s.confirms(old.Payment, 1, "before the fork", ", before the fork")

	s.follows(s.grow(a, 2))
	s.confirms(onlyA, fork, "restored", ", which it had left and has now returned to")
	s.answers(onlyB, 0, "reverted", "whose block a reorganisation has removed from its chain")
	s.confirms(both, fork, "both branches", ", and also in the branch that it has left")

	const equal = "a reorganisation to an equally long chain with more work"
	s.adopts(b.extend(MinDifficulty+1, s.fresh(1)...), "follows", equal)
	s.answers(onlyA, 0, "equally long", "whose block was removed by "+equal)
	s.confirms(onlyB, fork+1, "equally long", ", after "+equal)
	s.confirms(both, fork+1, "equally long", ", after "+equal)
	s.adopts(s.grow(a, 1).extend(MinDifficulty+2, s.fresh(1)...), "follows", equal)
	s.confirms(onlyA, fork, "equally long", ", after "+equal)
	s.answers(onlyB, 0, "equally long", "whose block was removed by "+equal)
	leftovers(s, trunk, onlyA)
}

// deepBranches proves a payment in each block of a long branch, replaces that branch,
// and returns to it.
func deepBranches(s *session) {
	if s.Failed() {
		return
	}
	fork := len(s.best)
	long := s.grow(s.best, largecase.Size)
	s.follows(long)
	var proofs []Proof
	for _, b := range long[fork:] {
		proofs = append(proofs, b.proof(0))
	}
	s.proves(proofs...)
	confirmed := func(situation string) {
		for _, i := range []int{0, largecase.Size / 2, largecase.Size - 1} {
			s.confirms(proofs[i].Payment, fork+i, "deep", situation)
		}
	}
	confirmed(fmt.Sprintf(", among %d proved payments", largecase.Size))
	s.follows(s.grow(long[:fork], largecase.Size+1))
	s.answers(proofs[0].Payment, 0, "deep", fmt.Sprintf("that had %d confirmations before a reorganisation removed its block", largecase.Size))
	s.follows(s.grow(long, 2))
	confirmed(", which it had left and has now returned to")
	if s.Problem != nil {
		s.Problem.Kind = "deep"
	}
}

// leftovers looks for blocks that the client remembers from chains that it has refused or left.
func leftovers(s *session, trunk branch, reverted Payment) {
	theft := s.fresh(1)[0]
	invalid := s.add(s.best, theft)
	s.proves(invalid[len(s.best)].proof(0))
	s.ignores(s.unmined(invalid), "follows", "a chain that holds a proved payment, but whose last header lacks enough work")
	s.answers(theft, 0, "refused chain", "that is only in a chain with an invalid header")
	s.adopts(trunk.extend(MinDifficulty+4, s.fresh(1)...), "follows", "a shorter chain with more work")
	s.answers(reverted, 0, "reverted", "whose block a reorganisation has removed from its chain")
	s.confirms(trunk[0].payments[5], 0, "shortened", ", which a reorganisation has made shorter")
}
