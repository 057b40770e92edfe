// Package adversary is the exercise 16a-flp-adversary: use crashes to break agreement
// in a protocol with too few rounds, and then keep a deterministic protocol undecided
// for a thousand steps by nothing but the order of its messages, all of which arrive
// (Fischer, Lynch and Paterson 1985).
//
// The function Crashes gets a [Flood] and returns the [Crash] of each process
// that stops. The function Next gets a [View] at every step and returns which of
// the messages in flight arrives next. [Check] judges both.
package adversary

import (
	_ "embed"
	"fmt"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/exercise"
)

// Processes is the number of processes in the protocol that Next keeps undecided.
const Processes = 3

// Within is the number of steps for which a message may be in flight.
const Within = 20

// Flood is a run of FloodSet: in each of the Rounds, every process tells all others
// which inputs it has heard of; then it decides on the smallest.
type Flood struct {
	// Inputs are what the processes begin with, all different.
	Inputs []int
	// Rounds is how many rounds there are, and how many processes may crash.
	// There are at least Rounds + 2 processes.
	Rounds int
}

// Crash is a process that stops in the middle of a round. It sends its message of
// that round to those in Told only, and nothing after that. Rounds count from 1.
type Crash struct {
	Process, Round int
	Told           []int
}

// View is what Next sees.
type View struct {
	// Messages are the messages in flight, oldest first. There is at least one.
	Messages []Message
	// Rounds are those that some process is in, in order, and the next one.
	Rounds []Round
}

// Message is a message from one process to another.
type Message struct {
	From, To int
	// Round is the number of its round, from 1.
	Round int
	// Proposal tells the two phases of a round apart: first come the reports,
	// then the proposals.
	Proposal bool
	// Value is the value reported or proposed, 0 or 1; None: no proposal.
	Value int
	// Late says that it does not count any more, whenever it arrives.
	Late bool
}

// String says which message it is: "the report of round 3 from 0 to 2".
func (m Message) String() string {
	return fmt.Sprintf("the %s of round %d from %d to %d", m.kind(), m.Round, m.From, m.To)
}

func (m Message) kind() string {
	if m.Proposal {
		return "proposal"
	}
	return "report"
}

// None is the Value of a proposal without a value.
const None = -1

// Round is a round of the protocol.
type Round struct {
	// Number counts from 1.
	Number int
	// Coin is the value that a process takes if it hears of no proposal in this round.
	Coin int
	// Reports are the values that the processes report, by process; nil until
	// the last of them has begun the round.
	Reports []int
}

// Pair returns the two processes that report the same value, and then the third, which
// reports the other value. If all three report the same, it returns 0, 1 and 2.
func (r Round) Pair() (a, b, third int) {
	switch x := r.Reports; {
	case x[0] == x[1]:
		return 0, 1, 2
	case x[0] == x[2]:
		return 0, 2, 1
	}
	return 1, 2, 0
}

// Round returns the round with that number, which must be among Rounds.
func (v View) Round(number int) Round { return v.Rounds[number-v.Rounds[0].Number] }

//go:embed mistakes.json
var mistakes []byte

// Exercise is the exercise as data.
var Exercise = &exercise.Exercise{
	Name:      "16a-flp-adversary",
	Title:     "Keep them undecided",
	Package:   "github.com/faultline-go/faultline/pkg/exercise/adversary",
	Functions: []exercise.Function{exercise.Declare[Flood, []Crash]("Crashes"), exercise.Declare[View, int]("Next")},
	Checks: []exercise.Check{
		{Name: "one-crash", Points: 10, Expect: "With one round and one crash, two servers decide different values.", Runs: 12, Run: judgeCrashes(1)},
		{Name: "chain", Points: 20, Expect: "With f rounds and at most f crashes, two servers decide different values.", Runs: 12, Run: judgeCrashes(0)},
		{Name: "three-rounds", Points: 20, Expect: "When the coin flips alternate between 0 and 1, no server decides in the first 60 deliveries, which are three rounds.", Runs: 6, Run: judgeOrder(60, alternatingCoins)},
		{Name: "thousand", Points: 25, Expect: "No server decides in 1000 deliveries, although every message arrives within 20 deliveries.", Runs: 2, Run: judgeOrder(1000, alternatingCoins)},
		{Name: "any-coins", Points: 25, Expect: "If the adversary knows the next coin flip, no server decides in 300 deliveries, for any sequence of flips.", Runs: 6, Run: judgeOrder(300, randomCoins)},
	},
	Mistakes:   exercise.Known(mistakes),
	Hints:      hints,
	CheckHints: checkHints,
	LaterHints: laterHints,
}

// Check judges both functions. It runs the named checks, or all of them if none is named.
func Check(crashes func(Flood) []Crash, next func(View) int, names ...string) check.Report {
	return Exercise.Try(submission(crashes, next), exercise.Options{Only: names})
}

func submission(crashes func(Flood) []Crash, next func(View) int) exercise.Submission {
	return exercise.Submission{Codes: exercise.Codes{"Crashes": exercise.CodeOf("Crashes", crashes), "Next": exercise.CodeOf("Next", next)}}
}
