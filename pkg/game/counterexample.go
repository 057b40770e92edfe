package game

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/nb"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/zoo"
)

// Counterexample opens the debugger in a notebook at the end of a short run in which a
// mutant of package zoo, such as "raft/vote-not-persisted", violates its property.
func Counterexample(mutant string) {
	if live.Asked() {
		return
	}
	r, err := counterexample(mutant)
	if err != nil {
		nb.Show(chart.Failed(fmt.Errorf("game.Counterexample: %w", err)))
		return
	}
	cluster.Output[nb.Output](r.Forms()).Show()
}

func counterexample(mutant string) (*cluster.Recording, error) {
	m, err := zoo.Find(mutant)
	if err != nil {
		return nil, err
	}
	report, verdict, err := m.Short()
	if err != nil {
		return nil, err
	}
	return cluster.Record(cluster.Spec{
		Config: report.World.Schedule(), NewNode: m.Service.Node, Title: m.FullName(), Goal: m.Story, Label: Say, MaxEvents: 600,
		Failure: &cluster.Failure{At: report.Ended, Process: sim.Outside, Text: verdict.Reason},
	})
}
