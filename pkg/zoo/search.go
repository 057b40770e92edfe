package zoo

import (
	"context"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/explore"
)

// Short is Caught with the run shrunk by trial.Story, and recorded. The run keeps its
// times, so that it can be played on as a game.
func (m Mutant) Short() (trial.Report, check.Verdict, error) {
	report, _, err := m.Caught()
	if err == nil {
		report, err = trial.Story(m.Service, report.World.Schedule(), m.Property)
	}
	v, _ := m.violation(report)
	return report, v, err
}

// Search looks for any failure of the mutant with trial.Search, without its Seed.
// The clients ask for the same as in Caught.
func (m Mutant) Search(ctx context.Context, o explore.Options) (explore.Findings, error) {
	if m.Service.Command == nil {
		m.Service.Command = trial.Registers
	}
	return trial.Search(ctx, o, m.Service)
}
