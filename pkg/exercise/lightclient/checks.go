package lightclient

import (
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise/internal/largecase"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

var repertoire = play.Repertoire{
	Config: sim.Config{Nodes: 4, Budget: sim.Budget{Events: 20_000}},
	Runs:   12,
	Rules:  rules,
	Scenarios: []play.Scenario{
		{Name: "follow", Points: 10, Play: scripted(follow), Expect: "Among valid chains of equally difficult blocks, the client follows the longest, and keeps its own in a tie."},
		{Name: "work", Points: 20, Play: scripted(work), Expect: "The client follows the chain with the most work, whatever its length."},
		{Name: "headers", Points: 20, Play: scripted(headers), Expect: "The client ignores a chain with an invalid header, and still adopts valid ones."},
		{Name: "confirm", Points: 15, Play: scripted(confirm), Expect: "The client reports the confirmations of a payment that has a valid proof, and 0 for any other."},
		{Name: "forged", Points: 15, Play: scripted(forged), Expect: "A forged proof confirms nothing, and does not displace a valid one."},
		{Name: "branches", Points: 20, Play: scripted(branches), Expect: "A payment is confirmed for as long as, and only while, a valid proof places it in the client's current chain."},
	},
}

func follow(s *session) {
	s.offers(nil)
	s.adopts(s.grow(nil, s.between(1, 2)), "first", "its first chain")
	for range 3 {
		s.adopts(s.grow(s.best, s.between(1, 3)), "extension", "an extension of its chain")
		s.offers(s.best)
		s.offers(s.best[:s.Rand.IntN(len(s.best))])
		fork := s.Rand.IntN(len(s.best))
		rival := s.grow(s.best[:fork], len(s.best)-fork)
		s.offers(rival[:len(rival)-1])
		for range len(s.Others) + 1 {
			s.offers(rival)
		}
		s.adopts(s.grow(rival, 1), "reorganisation", "another branch with one block more than its own")
	}
	if s.large() {
		s.adopts(s.grow(s.best, largecase.Size), "long extension", "a long extension of its chain")
		s.adopts(s.grow(nil, len(s.best)+1), "deep reorganisation", "a longer branch that shares only the genesis block with its own")
	}
}

// spend adds blocks whose work adds up to the given number of easiest blocks. Each has
// a difficulty of at most hardest above the minimum. If lucky is set, each hash has
// more zeros than its header claims.
func (s *session) spend(b branch, units, hardest int, lucky bool) branch {
	for units > 0 {
		extra := max(s.between(0, hardest), s.between(0, hardest))
		for 1<<extra > units {
			extra--
		}
		difficulty, spare, payments := MinDifficulty+extra, 0, s.fresh(1)
		if lucky {
			spare = 2
		}
		b = b.with(mine(b.next(difficulty, payments...), difficulty+spare, difficulty+spare), payments...)
		units -= 1 << extra
	}
	return b
}

// work offers branches whose work is just below, equal to or just above that of the client's.
func work(s *session) {
	var trunk branch
	units := s.between(8, 12) // the work of the best chain after the trunk, in easiest blocks
	s.adopts(s.spend(nil, units, 3, false), "first", "its first chain")
	for round := range 4 {
		for _, hardest := range []int{0, 3} {
			s.offers(s.spend(trunk, units-1, hardest, false))
			s.offers(s.spend(trunk, units, hardest, false))
		}
		s.offers(s.spend(trunk, units-1, 0, true))
		winner := s.spend(trunk, units+1, []int{0, 3, 1, 3}[round], false)
		event := fmt.Sprintf("a branch of length %d and work %d, when its own had length %d and work %d since the fork",
			len(winner)-len(trunk), (units+1)<<MinDifficulty, len(s.best)-len(trunk), units<<MinDifficulty)
		s.adopts(winner, []string{"many easy blocks", "few hard blocks"}[round%2], event)
		if units++; round == 1 {
			trunk, units = s.best, s.between(5, 9)
			s.adopts(s.spend(trunk, units, 2, false), "extension", "an extension of its chain")
		}
	}
	nearTheTip(s)
}

// nearTheTip offers branches that leave the client's chain one to three blocks before its tip.
// Each is one block shorter, equally long or one block longer, and wins by its last block.
func nearTheTip(s *session) {
	for depth := 1; depth <= 3; depth++ {
		for length := max(depth-1, 1); length <= depth+1; length++ {
			fork := s.best
			s.adopts(s.grow(fork, depth), "extension", "an extension of its chain")
			rival := s.grow(fork, length-1)
			header := rival.next(MinDifficulty+2, s.fresh(1)...)
			event := fmt.Sprintf("a branch of length %d that has more work than its own, of length %d since the fork", length, depth)
			if depth == 1 && length == 1 {
				event = "a chain in which a header with more work replaces its tip"
			}
			s.adopts(rival.with(mine(header, header.Difficulty, header.Difficulty)), "near the tip", event)
		}
	}
}

// flaw is one way in which a header can be invalid.
type flaw struct {
	symptom, text string
	spoil         func(s *session, h Header) Header
}

func withZeros(difficulty, zeros int) func(*session, Header) Header {
	return func(_ *session, h Header) Header {
		h.Difficulty = difficulty
		return mine(h, zeros, zeros)
	}
}

var flaws = []flaw{
	{"no work", "has a hash without leading zeros", withZeros(MinDifficulty, 0)},
	{"one zero short", "has a hash with one zero bit too few", withZeros(MinDifficulty, MinDifficulty-1)},
	{"claims more", "claims a higher difficulty than its hash meets", withZeros(MinDifficulty+2, MinDifficulty+1)},
	{"claims more", "claims a far higher difficulty than its hash meets", withZeros(40, MinDifficulty)},
	{"claims more", "claims a difficulty that no hash can meet", withZeros(256+MinDifficulty, MinDifficulty)},
	{"too easy", "claims a difficulty below the minimum", withZeros(MinDifficulty-1, MinDifficulty-1)},
	{"too easy but lucky", "claims a difficulty below the minimum", withZeros(MinDifficulty-1, MinDifficulty+1)},
	{"too easy", "claims a difficulty of 0", withZeros(0, MinDifficulty)},
	{"negative", "claims a negative difficulty", withZeros(-1, MinDifficulty)},
	{"link", "does not contain the hash of the previous block", func(s *session, h Header) Header {
		others := []Hash{s.fresh(1)[0].Hash(), Genesis, s.best.tip(), s.best[0].Hash(), ""}
		others = slices.DeleteFunc(others, func(other Hash) bool { return other == h.Previous })
		h.Previous = others[s.Rand.IntN(len(others))]
		return mine(h, MinDifficulty, MinDifficulty)
	}},
}

// headers offers chains that would win if one of their headers were not invalid.
func headers(s *session) {
	if s.Rand.Bool(0.5) {
		s.ignores(s.grow(nil, 3)[1:], "link to genesis", "a first chain that does not start at the genesis block")
	}
	s.follows(s.grow(nil, 3))
	for i, f := range flaws {
		// The invalid header is the first, an old one, the first new one, or the last after enough valid ones to win.
		place := (int(s.Config.Seed%4) + i) % 4
		at := []int{0, s.between(1, len(s.best)-1), len(s.best), len(s.best) + 1}[place]
		b := s.best[:min(at, len(s.best))]
		b = s.grow(b, at-len(b))
		b = b.with(f.spoil(s, b.next(MinDifficulty, s.fresh(1)...)))
		if place < 3 {
			b = s.grow(b, len(s.best)+2-len(b))
		}
		symptom := f.symptom
		if at == 0 && symptom == "link" {
			symptom = "link to genesis"
		}
		for range 2 {
			s.ignores(b, symptom, fmt.Sprintf("a chain of %d headers in which header %d %s", len(b), at+1, f.text))
		}
		if i%3 == 2 {
			s.adopts(s.grow(s.best, 1), "after an invalid chain", "a valid extension of its chain, after some invalid chains")
		}
	}
	honest := s.grow(s.best, 2)
	edited, at := slices.Clone(honest), s.Rand.IntN(len(honest)-1)
	edited[at].Root = s.fresh(1)[0].Hash()
	edited[at].Header = mine(edited[at].Header, MinDifficulty, MinDifficulty)
	s.ignores(edited, "edited", fmt.Sprintf("a chain in which header %d was edited and mined again, so that the next header no longer links to it", at+1))
	s.ignores(s.grow(honest, len(honest))[len(s.best):], "link to genesis", "new headers without their ancestors")
	s.adopts(honest, "after an invalid chain", "a valid extension of its chain, after an edited copy of it")
	if s.large() {
		s.ignores(s.grow(s.unmined(s.best), largecase.Size), "long chain", fmt.Sprintf("a chain in which %d valid headers follow one without enough work", largecase.Size))
		s.ignores(s.unmined(s.grow(s.best, largecase.Size)), "long chain", fmt.Sprintf("a chain in which a header without enough work follows %d new valid ones", largecase.Size))
	}
}
