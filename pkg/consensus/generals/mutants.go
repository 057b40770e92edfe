package generals

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Mutant is a known mistake, built in to see whether the checks find it. It
// replaces one rule of a protocol by a wrong one.
type Mutant int

// The mutants; Right makes no mistake.
const (
	Right Mutant = iota
	// ForgetsOwn leaves what the commander told him out of the majority.
	ForgetsOwn
	// HalfSuffices takes half of the votes for a majority.
	HalfSuffices
	// TrustsLieutenants believes what a lieutenant says that he was told.
	TrustsLieutenants
	// BelievesAnySender does not check who a report comes from.
	BelievesAnySender
	// AcceptsForged does not check that the commander has signed.
	AcceptsForged
	// AcceptsLate accepts a letter with fewer signatures than there were rounds.
	AcceptsLate
	// AcceptsRepeated counts two signatures of one general for two.
	AcceptsRepeated
	// ShowsFirst passes on only the first order.
	ShowsFirst
	// ObeysFirst obeys, of several orders, the one that came first.
	ObeysFirst
)

// rules are the decisions that a mutant can get wrong. The right version of
// each is the function of that name, next to the code that follows it.
type rules struct {
	// Of OM(m).
	speaksFor  func(general sim.ID, path []sim.ID) bool
	relayed    func(g *oral, env sim.Env, path []sim.ID) Order
	majority   func(*oral, []Order) Order
	isMajority func(same, votes int) bool
	// Of SM(m).
	isTimely func(signatures, r int) bool
	mayOrder func(general sim.ID) bool
	mayCount func(before Letter, general sim.ID) bool
	mustShow func(orders int) bool
	choice   func(orders []Order) Order
}

// rules are the right ones, but for the one that the mutant replaces.
func (m Mutant) rules() rules {
	r := rules{
		speaksFor: speaksFor, relayed: (*oral).value, majority: (*oral).majority, isMajority: isMajority,
		isTimely: isTimely, mayOrder: mayOrder, mayCount: mayCount, mustShow: mustShow, choice: choice,
	}
	switch m {
	case ForgetsOwn:
		r.majority = func(g *oral, votes []Order) Order { return g.majority(votes[1:]) }
	case HalfSuffices:
		r.isMajority = func(same, votes int) bool { return 2*same >= votes }
	case TrustsLieutenants:
		r.relayed = func(g *oral, _ sim.Env, path []sim.ID) Order { return g.says(path) }
	case BelievesAnySender:
		r.speaksFor = func(sim.ID, []sim.ID) bool { return true }
	case AcceptsForged:
		r.mayOrder = func(sim.ID) bool { return true }
	case AcceptsLate:
		r.isTimely = func(_, _ int) bool { return true }
	case AcceptsRepeated:
		r.mayCount = func(Letter, sim.ID) bool { return true }
	case ShowsFirst:
		r.mustShow = func(orders int) bool { return orders == 1 }
	case ObeysFirst:
		r.choice = func(orders []Order) Order { return append(orders, Retreat)[0] }
	}
	return r
}

// Mistake is a mutant with a battle that shows it.
type Mistake struct {
	Name  string // lower case, with dashes
	Story string // what is forgotten, and what comes of it
	// Breaks is the condition that the battle of that Seed breaks.
	Breaks Condition
	Seed   uint64
	// Battle has the mistake in its Protocol. A Treason that is set is the one
	// that shows it; else Seed makes it up.
	Battle Battle
	// Right is the protocol without the mistake.
	Right Protocol
}

// Mistakes lists them.
func Mistakes() []Mistake {
	oral := func(n, m int, mutant Mutant, order Order, traitors ...sim.ID) Battle {
		return Battle{Protocol: oralWith(m, mutant), Generals: n, Traitors: traitors, Order: order}
	}
	signed := func(n, m int, mutant Mutant, order Order, traitors ...sim.ID) Battle {
		return Battle{Protocol: signedWith("SM", m, 0, mutant), Generals: n, Traitors: traitors, Order: order}
	}
	late := signed(4, 1, AcceptsLate, "", 0)
	late.Treason = Leaks{{Order: Attack, Signers: []sim.ID{0}, To: 1, Wait: 1}}
	repeated := signed(4, 1, AcceptsRepeated, "", 0)
	repeated.Treason = Leaks{{Order: Attack, Signers: []sim.ID{0, 0}, To: 1}}
	forged := oral(4, 1, BelievesAnySender, Attack, 1)
	forged.Treason = Words{{1, 1, 3, Hearsay{[]sim.ID{0, 1}, Retreat}}, {1, 1, 3, Hearsay{[]sim.ID{0, 2}, Retreat}}}
	return []Mistake{
		{"forgets-own", "A lieutenant counts the orders that the others report, but not the one that he received himself. So each lieutenant counts a different set of votes (LSP §3, step 3).",
			IC1, 1, oral(4, 1, ForgetsOwn, "", 0), Oral(1)},
		{"half-suffices", "Two of four votes count as a majority. All lieutenants count the same votes, but each starts with his own, so they break ties differently (LSP §3, majority).",
			IC1, 2, oral(5, 1, HalfSuffices, "", 0), Oral(1)},
		{"one-round-short", "The algorithm for one traitor is used against two (LSP §3, Theorem 1).",
			IC1, 2, oral(7, 1, Right, "", 0, 1), Oral(2)},
		{"trusts-lieutenants", "A lieutenant believes what another says he was told, instead of asking all the others what that lieutenant told them. With two traitors, one of them can tell each lieutenant something different (LSP §3, step 2).",
			IC1, 2, oral(7, 2, TrustsLieutenants, "", 0, 1), Oral(2)},
		{"believes-any-sender", "A report is credited to the general whose name is on it, no matter who sent it (LSP §3, A2).",
			IC2, 0, forged, Oral(1)},
		{"accepts-forged", "Lieutenants check the signatures, but not that the first one is the commander's. So a lieutenant can give orders (LSP §4, step 2).",
			IC2, 1, signed(4, 1, AcceptsForged, Attack, 3), Signed(1)},
		{"accepts-late", "A letter counts no matter how late it arrives. The traitors show one to a single lieutenant when he has no time left to tell the others (DS §4: as many signatures as phases).",
			IC1, 0, late, Signed(1)},
		{"accepts-repeated", "Lieutenants count signatures instead of signers. So the commander can sign his own letter twice and hold it back for a round (DS §4: distinct signatures).",
			IC1, 0, repeated, Signed(1)},
		{"shows-first", "A lieutenant passes on the first order that he receives, but not a second, different one (LSP §4, step 2B).",
			IC1, 3, signed(4, 2, ShowsFirst, "", 0, 3), Signed(2)},
		{"obeys-first", "A lieutenant who receives two orders obeys the one that arrived first, and that is not the same order for every lieutenant (LSP §4, choice).",
			IC1, 1, signed(3, 1, ObeysFirst, "", 0), Signed(1)},
	}
}

// Caught fights the battle that shows the mistake. The error is of one that does
// not, or that the right protocol does not survive.
func (m Mistake) Caught() (Outcome, error) {
	b := m.Battle
	if b.Treason == nil {
		b = b.Scheming(sim.NewRand(m.Seed))
	}
	o, err := b.Run()
	if err != nil {
		return o, err
	}
	if o.Broken() != m.Breaks {
		return o, fmt.Errorf("%s: seed %d breaks %q, not %s", m.Name, m.Seed, o.Broken(), m.Breaks)
	}
	b.Protocol = m.Right
	if right, err := b.Run(); err != nil || right.Broken() != Whole {
		return o, fmt.Errorf("%s: with seed %d the correct protocol breaks %q, too (error %v)", m.Name, m.Seed, right.Broken(), err)
	}
	return o, nil
}
