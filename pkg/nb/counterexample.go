package nb

import (
	"errors"
	"fmt"

	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Counterexample opens the debugger at the end of a failing run, where it shows each
// process's fields, disk and printed text. The run ends at the schedule's Budget.Time,
// as in the schedules from explore.States and explore.Story. The error wrong describes
// the failure:
//
//	nb.Counterexample(verdict.Schedule, newNode, verdict.Err)
//
// If the schedule is empty because the search found no failure, Counterexample says so.
func Counterexample(schedule sim.Config, newNode func(sim.ID) sim.Node, wrong error) {
	switch {
	case live.Asked():
		return
	case schedule.Nodes == 0:
		Markdown("There is no counterexample to show.")
		return
	case schedule.Budget.Time <= 0:
		fail(errors.New("nb.Counterexample: the schedule has no Budget.Time: set it to the moment at which the run fails"))
		return
	}
	failure := &cluster.Failure{At: schedule.Budget.Time, Process: sim.Outside, Text: "The run fails here."}
	if wrong != nil {
		failure.Text = wrong.Error()
	}
	r, err := cluster.Record(cluster.Spec{Config: schedule, NewNode: newNode, Title: "A counterexample", Failure: failure, MaxEvents: 600, Prints: true})
	if err != nil {
		fail(fmt.Errorf("nb.Counterexample: %w", err))
		return
	}
	send(cluster.Output[Output](r.Forms()))
}
