// Package questions is the exercise 18a-questions: the four closing questions
// of the course, each as a function that answers it for any numbers.
//
// Believe gets what a client has [Heard], Dangers a [Cluster], Undone the two
// [Branches] of a chain after a partition, and Wait a [Sale]. [Check] judges
// them.
package questions

import (
	_ "embed"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/exercise"
)

// Heard is what servers have told a client, one answer from each server that replied.
type Heard struct {
	Answers []int
	Liars   int // how many of the servers may lie; they may all tell the same lie
}

// Belief is what the client concludes from the answers.
type Belief struct {
	Sure  bool // the liars cannot have made it up
	Value int  // the value if Sure, otherwise 0
}

// Cluster is a group of servers that decide by quorums: a decision needs Quorum votes,
// and an honest server votes once.
type Cluster struct{ Servers, Quorum, Liars int }

// Danger is what the liars can do.
type Danger struct {
	Fork bool // make two decisions where there should be one
	Halt bool // prevent every decision by saying nothing
}

// Branches are the blocks mined on the two sides of a partition since it began.
type Branches struct{ Mine, Theirs []Block }

// Block is a block in a branch. The branch with more work in all of its blocks is
// the history after the partition; if they are equal, each side keeps its own.
type Block struct {
	Work     int
	Payments []int // numbers of payments; a payment may be in both branches
}

// Sale is something that is handed over once its payment is deep enough.
type Sale struct {
	Value    float64   // lost if the payment is undone
	PerBlock float64   // what it costs to wait for one more block
	Risk     []float64 // Risk[z]: the probability that a payment z blocks deep is undone
}

//go:embed mistakes.json
var mistakes []byte

// Exercise is the exercise as data.
var Exercise = &exercise.Exercise{
	Name:    "18a-questions",
	Title:   "Four questions",
	Package: "github.com/faultline-go/faultline/pkg/exercise/questions",
	Functions: []exercise.Function{
		exercise.Declare[Heard, Belief]("Believe"),
		exercise.Declare[Cluster, Danger]("Dangers"),
		exercise.Declare[Branches, []int]("Undone"),
		exercise.Declare[Sale, int]("Wait"),
	},
	Checks:     checks,
	Mistakes:   exercise.Known(mistakes),
	Hints:      hints,
	CheckHints: checkHints,
	LaterHints: laterHints,
}

// Answers are the four functions.
type Answers struct {
	Believe func(Heard) Belief
	Dangers func(Cluster) Danger
	Undone  func(Branches) []int
	Wait    func(Sale) int
}

// Check judges the functions; a function that none of the named checks calls may be
// left out. If no check is named, it runs all of them.
func Check(a Answers, names ...string) check.Report {
	codes := exercise.Codes{
		"Believe": exercise.CodeOf("Believe", a.Believe),
		"Dangers": exercise.CodeOf("Dangers", a.Dangers),
		"Undone":  exercise.CodeOf("Undone", a.Undone),
		"Wait":    exercise.CodeOf("Wait", a.Wait),
	}
	return Exercise.Try(exercise.Submission{Codes: codes}, exercise.Options{Only: names})
}
