// Package papers compares the simulator with numbers from elsewhere: each [Row]
// reruns a named experiment and compares what it measured with the expected
// figures. [Source] says where an expected figure comes from: others measured it,
// a paper's formula gives it, a specification sets it, or we worked it out
// ourselves. Start with [Rows] and [Reproduce].
//
// A figure's verdict is "reproduced" if ours lies within its tolerance of the
// expected one, "differs" if it does not and the reason is known, else "off".
// A tolerance so wide that the comparison would mean nothing is "off" as well:
// see [Figure].
package papers

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/experiment"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
)

// Source says where an expected figure comes from.
type Source string

const (
	// Measured is a number that others measured, or simulated: printed in their
	// paper, or read off its curve.
	Measured Source = "measured by others"
	// Theorem is a theorem, a formula or a count that is printed in the paper.
	// Its value for our parameters may be worked out by us.
	Theorem Source = "theorem or formula"
	// Specification is a constant or a rule that a protocol's specification sets, or
	// a value that the specification derives from them.
	Specification Source = "specification"
	// Arithmetic is our own calculation, which no paper prints.
	Arithmetic Source = "our own arithmetic"
)

// Row is one result, of one or more figures.
type Row struct {
	ID     string // what --only calls it
	Paper  string // authors and year, or the name of a closed-form result
	Place  string // where in the paper, or why it holds
	Source Source // for figures that do not name their own source
	Setups []Setup
}

// Setup is an experiment configured as in the paper, and the figures that are
// computed from its results.
type Setup struct {
	Experiment string
	Set        experiment.Set
	Axes       []experiment.Axis
	// Quick and Full are how many runs each point gets: in a quick check, and at the
	// full size by which the result is judged.
	Quick, Full int
	Figures     []Figure
}

// Figure is one expected number.
type Figure struct {
	Name      string  // what it is, with its unit
	Published float64 // the expected number, whether or not a paper prints it
	Source    Source  // empty: the row's
	// Differs says why our number is known to differ. Empty: it should agree.
	Differs string
	Of      func(experiment.Results) Estimate
	Judge   Judge
	// Sharp is the widest tolerance at which the comparison is still meaningful, as
	// a share of the published number. Zero: 5 %. It is ignored if the published
	// number is 0.
	Sharp float64
}

const defaultSharp = 0.05

// run adds an experiment to the row, with its number of runs at quick and at
// full size, and the figures that are computed from its results.
func (r *Row) run(name string, set experiment.Set, quick, full int, figures ...Figure) {
	r.sweep(name, set, nil, quick, full, figures...)
}

// sweep adds an experiment that is run at each point of the axes.
func (r *Row) sweep(name string, set experiment.Set, axes []experiment.Axis, quick, full int, figures ...Figure) {
	for i := range figures {
		figures[i].Source = cmp.Or(figures[i].Source, r.Source)
	}
	r.Setups = append(r.Setups, Setup{name, set, axes, quick, full, figures})
}

// Rows lists all rows, ordered by topic.
func Rows() []*Row {
	return []*Row{drift(), cristian(), ntp(), syncBound(), trueTime(), hlc(), lamport(), vector(), retransmit(), exactlyOnce(), reachAll(), redundancy(), ackChain(), coordinated(), phi(), nfds(), swim(), capTheorem(), majority(), kStale(), tVisible(), repair(), paxosSteps(), fastPaxos(), floodSet(), flp(), randomised(), raftFig16(), raftWAN(), raftSplit(), om1(), omMessages(), signed(), quorums(), pbft(), bftMessages(), whitePaper(), doubleSpend(), ruin(), selfish(), forks(), stale(), poisson(), headers(), proofOfWork(), baseFee(), finalityTime(), accountableSafety(), inactivityLeak(), chainReplication(), demers(), rumor(), pushRounds()}
}

// Select returns the rows with the given IDs, in the order of Rows, or all rows
// if there are no IDs. If an ID is unknown, the error lists those that exist.
func Select(ids []string) ([]*Row, error) {
	all := Rows()
	if len(ids) == 0 {
		return all, nil
	}
	names := convert.All(all, func(r *Row) string { return r.ID })
	for _, id := range ids {
		if !slices.Contains(names, id) {
			return nil, fmt.Errorf("there is no result %q: choose from %s", id, strings.Join(names, ", "))
		}
	}
	return slices.DeleteFunc(all, func(r *Row) bool { return !slices.Contains(ids, r.ID) }), nil
}
