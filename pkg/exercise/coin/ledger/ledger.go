// Package ledger is the exercise 20a-ledger, the first part of the project: the rules that
// decide which payments and blocks are valid.
//
// A student writes the methods of a [coin.Ledger]. The checks reach them through one
// function, Serve, which passes each [Call] on. [Check] judges that function.
package ledger

import (
	_ "embed"
	"maps"
	"slices"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/coin"
)

// Call names one method of a ledger, and holds its arguments.
type Call struct {
	Method  string
	State   coin.State   `json:",omitzero"`
	Payment coin.Payment `json:",omitzero"`
	Leaves  []coin.Hash  `json:",omitzero"`
	Index   int          `json:",omitzero"`
	Job     coin.Job     `json:",omitzero"`
	Block   coin.Block   `json:",omitzero"`
}

// Reply holds the results of a [Call].
type Reply struct {
	OK      bool
	State   coin.State  `json:",omitzero"`
	Root    coin.Hash   `json:",omitzero"`
	Path    []coin.Step `json:",omitzero"`
	Block   coin.Block  `json:",omitzero"`
	Changed bool        // the method has changed one of its arguments
}

// On makes the call on a ledger.
func (c Call) On(l coin.Ledger) (r Reply) {
	state, leaves, job, block := c.State.Clone(), slices.Clone(c.Leaves), c.Job, c.Block
	job.Payments, block.Payments = slices.Clone(job.Payments), slices.Clone(block.Payments)
	switch c.Method {
	case "Pay":
		r.State, r.OK = l.Pay(state, c.Payment)
	case "Root":
		r.Root = l.Root(leaves)
	case "Prove":
		r.Path = l.Prove(leaves, c.Index)
	case "Mine":
		r.Block, r.OK = l.Mine(job)
	case "Apply":
		r.State, r.OK = l.Apply(state, block)
	}
	r.Changed = !maps.Equal(state, c.State) || !slices.Equal(leaves, c.Leaves) || !slices.Equal(job.Payments, c.Job.Payments) || !block.Equal(c.Block)
	return r
}

//go:embed mistakes.json
var mistakes []byte

// Exercise is the exercise as data.
var Exercise = &exercise.Exercise{
	Name:       "20a-ledger",
	Lesson:     "project",
	Added:      "7caf8003",
	Title:      "The ledger",
	Package:    "github.com/faultline-go/faultline/pkg/exercise/coin/ledger",
	Functions:  []exercise.Function{exercise.Declare[Call, Reply]("Serve")},
	Checks:     checks,
	Mistakes:   exercise.Known(mistakes),
	Hints:      hints,
	CheckHints: checkHints,
	LaterHints: laterHints,
}

// Check judges the ledger to which serve passes its calls. It runs the named checks, or all
// of them if none is named.
func Check(serve func(Call) Reply, names ...string) check.Report {
	return Exercise.Try(exercise.Submission{Codes: exercise.Codes{"Serve": exercise.CodeOf("Serve", serve)}}, exercise.Options{Only: names})
}
