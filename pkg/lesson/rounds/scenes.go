package rounds

import (
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

const ms = time.Millisecond

// Witness is a scene in which V0 decides red in round 0, with the help of the
// liar, and crashes at once. V2 is the only witness who is left: V1, which
// proposes in round 1, has missed the proposal and most of the votes, and would
// like blue. The liar denies everything, and helps V1.
func Witness() Scene {
	deaf, rest := sim.Group{1}, sim.Group{1, 2}
	return Scene{
		Asks: []Ask{{What: "red", Of: sim.Group{0, 2}}, {At: ms, What: "blue"}, {At: 2 * ms, What: "red", Of: deaf}},
		Lies: []Lie{
			{At: 10 * ms, Say: "prevote", What: "red", To: sim.Group{0, 2}}, {At: 20 * ms, Say: "precommit", What: "red", To: sim.Group{0}},
			{At: 20 * ms, Say: "prevote", To: deaf}, {At: 50 * ms, Say: "precommit", To: rest},
			{At: 110 * ms, Say: "prevote", Round: 1, What: "blue", To: rest}, {At: 120 * ms, Say: "precommit", Round: 1, What: "blue", To: rest},
		},
		Faults: []sim.Fault{
			sim.OneWay(0, sim.Group{0}, deaf), sim.Crash(31*ms, 0),
			sim.OneWay(65*ms, sim.Group{2}, deaf), sim.Heal(90 * ms),
		},
	}
}

// OldNews is a scene in which V2 alone sees a quorum for red in round 0, and
// nobody hears it. In round 1 the others find a quorum for blue; V1 decides it,
// with the help of the liar, and crashes. In round 2 V2 proposes red, with the
// prevotes of round 0, and the liar helps.
//
// Deprecated: Notebook 12 shows when a lock is released with a validator of its own.
func OldNews() Scene {
	others, left := sim.Group{0, 1}, sim.Group{0, 2}
	return Scene{
		Asks: []Ask{{What: "red", Of: left}, {At: ms, What: "blue"}, {At: 50 * ms, What: "red", Of: sim.Group{1}}},
		Lies: []Lie{
			{At: 10 * ms, Say: "prevote", What: "red", To: sim.Group{2}}, {At: 10 * ms, Say: "prevote", To: others},
			{At: 60 * ms, Say: "precommit", To: others},
			{At: 121 * ms, Say: "prevote", Round: 1, What: "blue", To: others}, {At: 131 * ms, Say: "precommit", Round: 1, What: "blue", To: sim.Group{1}},
			{At: 235 * ms, Say: "prevote", Round: 2, What: "red", To: left}, {At: 245 * ms, Say: "precommit", Round: 2, What: "red", To: left},
		},
		Faults: []sim.Fault{
			sim.OneWay(0, sim.Group{2}, others), sim.Heal(142 * ms), sim.Crash(142*ms, 1),
			sim.OneWay(178*ms, sim.Group{0}, sim.Group{2}), sim.Heal(205 * ms),
		},
	}
}

// Alibi is a scene in which V0 is locked on red, and the liar shows it alone that
// a quorum has prevoted blue in round 1. So V0 rightly prevotes blue in round 2,
// and crashes. Until it is back, nobody else has seen the quorum.
func Alibi() Scene {
	first, others := sim.Group{0}, sim.Group{1, 2}
	return Scene{
		Asks: []Ask{
			{What: "red", Of: first}, {What: "blue", Of: others},
			{At: ms, What: "red", Of: sim.Group{1}}, {At: ms, What: "blue", Of: first},
		},
		Lies: []Lie{
			{At: 10 * ms, Say: "prevote", What: "red", To: first},
			{At: 110 * ms, Say: "prevote", Round: 1, What: "blue", To: first}, {At: 115 * ms, Say: "prevote", Round: 1, To: others},
			{At: 170 * ms, Say: "precommit", Round: 1, To: others},
		},
		Faults: []sim.Fault{sim.OneWay(31*ms, first, others), sim.Heal(228 * ms), sim.Crash(256*ms, 0)},
	}
}
