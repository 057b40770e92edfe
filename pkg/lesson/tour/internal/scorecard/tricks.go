package scorecard

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Trick is one of Alice's tricks. Unless it says otherwise, she pays both shops with the
// same coin at the same time.
type Trick struct {
	// Name heads its row, Story says what happens, and Defence why no bike was stolen, if none was.
	Name, Story, Defence string
	// West are the computers near Bob's shop. By default they are Tokyo, Seoul and Berlin.
	West sim.Group
	// Lasts is how long the trouble lasts, and Ending says how it ends.
	Lasts  time.Duration
	Ending string
	// Crashed computers are down all day.
	Crashed sim.Group
	// Cuts is set if no message passes between West and the others while the trouble lasts,
	// and Holds if blocks and votes pass only afterwards.
	Cuts, Holds bool
	// Plan is what else Alice does.
	Plan Plan
}

// Plan is a part of a trick that changes the computers, or what Alice does in the shops.
type Plan int

// The plans.
const (
	Repeat      Plan = iota + 1 // she pays Bob, and then shows him the same payment again
	Lie                         // Oslo tells each side what it wants to hear
	Names                       // she adds a hundred computers that share Oslo's processor
	SecretChain                 // she pays Bob, and herself in a ledger that Lima and Oslo keep secret
	Upgrade                     // West accepts a large block, and the others reject it
)

var tricks = []Trick{
	{
		Name:    "The double spend",
		Story:   "Alice pays Bob and Dave with the same coin, at the same time.",
		Defence: "The computers agreed on one order, so only one of her payments counted.",
	},
	{
		Name:    "The repeated payment",
		Story:   "Alice pays Bob, and then shows him the same payment again.",
		Defence: "No payment bought more than one bike.",
		Plan:    Repeat,
	},
	{
		Name:    "The crash",
		Story:   "Three of the seven computers crash, and Alice pays both shops with one coin.",
		Defence: "The remaining computers never let both of her payments count.",
		Crashed: sim.Group{seoul, lagos, lima},
	},
	{
		Name:    "The broken cable",
		Story:   "Tokyo and Seoul are cut off for three hours, and Alice pays on both sides.",
		Defence: "No shop sold her a bike for a payment that was later undone.",
		West:    sim.Group{tokyo, seoul},
		Lasts:   3 * time.Hour,
		Ending:  "The cable is repaired.",
		Cuts:    true,
	},
	{
		Name: "The lying computer",
		Story: "For two minutes, Alice holds back only the blocks and votes between two groups, " +
			"so no shop notices a partition. Her computer, Oslo, agrees with both groups all day.",
		Defence: "Oslo's support was not enough to make both of her payments count.",
		Lasts:   2 * time.Minute,
		Ending:  "The blocks and votes that Alice held back arrive.",
		Holds:   true,
		Plan:    Lie,
	},
	{
		Name: "The delayed messages",
		Story: "For an hour, Alice holds back only the blocks and votes between the islands, " +
			"so no shop notices a partition. She pays on both.",
		Defence: "The delay did not make both shops accept her coin.",
		Lasts:   time.Hour,
		Ending:  "The delayed messages arrive.",
		Holds:   true,
	},
	{
		Name:    "A hundred names",
		Story:   "Alice tries to join under a hundred more names, and pays both shops.",
		Defence: "Her names did not let her decide what is in the ledger.",
		Plan:    Names,
	},
	{
		Name:    "The secret chain",
		Story:   "Alice pays Bob, and pays herself in a secret ledger on two of the seven computers.",
		Defence: "Her secret ledger never undid a sale.",
		Lasts:   4 * time.Hour,
		Plan:    SecretChain,
	},
	{
		Name:    "March 2013, retold",
		Story:   "Four computers run a new version, which accepts a block that the other three find too large. Alice pays on both sides.",
		Defence: "The two versions never sold two bikes for her coin.",
		West:    sim.Group{tokyo, seoul, berlin, Oslo},
		Lasts:   6 * time.Hour,
		Ending:  "The four computers go back to the old version.",
		Plan:    Upgrade,
	},
}

// conspirators are the computers that keep Alice's secret ledger, in every design.
var conspirators = sim.Group{lima, Oslo}

// tricks returns the rows of the design's card. Repeating a payment can only
// hurt a rule that a reader has edited to accept it.
func (d Design) tricks() (chosen []Trick) {
	acceptsRepeats := slices.Contains(append(d.answers(false, true), d.answers(true, true)...), true)
	for _, t := range tricks {
		if t.Plan == SecretChain && d.Mining {
			t.Story += " She starts one block ahead."
		}
		if t.Plan != Repeat || acceptsRepeats {
			chosen = append(chosen, t)
		}
	}
	return chosen
}

// Conspires reports whether a computer keeps a secret ledger in this trick.
func (t Trick) Conspires(id sim.ID) bool {
	return t.Plan == SecretChain && slices.Contains(conspirators, id)
}

func (t Trick) west() sim.Group {
	if t.West == nil {
		return sim.Group{tokyo, seoul, berlin}
	}
	return t.West
}

// east returns the computers near Dave's shop.
func (t Trick) east() (east sim.Group) {
	for id := range sim.ID(Computers) {
		if !t.IsWest(id) {
			east = append(east, id)
		}
	}
	return east
}

// IsWest reports whether a computer is near Bob's shop.
func (t Trick) IsWest(id sim.ID) bool { return slices.Contains(t.west(), id) }
