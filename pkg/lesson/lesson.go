// Package lesson is what the notebooks of the course share, so that a cell
// shows the idea that is taught and not its plumbing. Start with [Run] for one
// run, [RunUntil] for one that must answer a question,
// [Watch] to follow it over time, [Values] to repeat it over seeds, [Spread] and
// [Share] to vary a parameter as well, and [Curve] for the theory beside them.
// In a node that votes, [SendAll] sends a message to everybody, including the sender,
// and a [Tally] counts the votes.
//
// Runs have the seeds 1, 2, 3 …, so that every number in a notebook can be
// reproduced.
package lesson

import (
	"time"

	"github.com/faultline-go/faultline/pkg/director"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Run makes a world that records everything, and lets it go on for d. It panics
// with a sentence, which is what a cell shows, if there is a mistake in the
// Config or in a node, or if the run would hardly end.
func Run(c sim.Config, d time.Duration, newNode func(sim.ID) sim.Node) *sim.World {
	warnOfOverrides(c)
	s := director.Open(c, newNode)
	s.Run(d)
	return s.World
}
