package simtest

import (
	"context"
	"fmt"

	"github.com/faultline-go/faultline/pkg/sim"
)

// instantPool has copies that finish immediately, so the search gets a report on every run that can have one.
type instantPool struct {
	spec   Spec
	copies int
}

func (p instantPool) wanted(int, int) int { return p.copies }

func (p instantPool) start(s share, hear func(string)) (stop func()) {
	p.spec.runAhead(s, hear)
	return func() {}
}

func (instantPool) yield() {}

// SearchWithCopies describes all that a search has counted and found, and returns how many nodes
// it has made itself. Its copies have the Spec ofCopies. It shrinks nothing.
func SearchWithCopies(ctx context.Context, s, ofCopies Spec, copies int) (outcome string, nodes int) {
	newNode := s.New
	s.New = func(id sim.ID) sim.Node {
		nodes++
		return newNode(id)
	}
	s.pool = instantPool{ofCopies, copies}
	s.adapt(ctx)
	tried := s.newCoverage()
	found, err := s.findFailure(ctx, tried, s.Runs)
	tried.addSearch(found)
	_, _, unsendable := sim.Encode(tried.tally) // it refuses an unexported field, which JSON would drop
	if unsendable != nil {
		panic(unsendable)
	}
	return fmt.Sprintf("%v\n%+v\n%d states, failures: %v, error: %v", tried.result(&s), tried.tally, found.Reached.States, found.Failures, err), nodes
}
