package cli

import (
	"cmp"
	"io"

	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/internal/viewer/clusterpage"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/zoo"
)

// pageEvents is how many events an HTML page shows unless --limit says otherwise.
const pageEvents = 4000

// playable reports whether the viewer can show the run as the flags ask. Otherwise
// the page holds a diagram.
func (t *tracing) playable() bool {
	return len(t.trace.Names) <= cluster.MaxProcesses && t.view == viewFlags{steps: t.view.steps}
}

// writeViewer writes a page that plays the run. It shows the processes' fields if the
// run can be repeated and no flag selects a part of it.
func (t *tracing) writeViewer(w io.Writer) error {
	spec, s := t.rerun, t.selection
	spec.Title, spec.Goal, spec.Label, spec.MaxEvents = t.title(), t.about, t.label, pageEvents
	var r *cluster.Recording
	var err error
	if spec.NewNode != nil && s.From == 0 && s.Before == 0 && s.Limit == 0 && s.Processes == nil {
		r, err = cluster.Record(spec)
	} else {
		s.Limit = cmp.Or(s.Limit, pageEvents)
		r, err = cluster.FromSelection(t.trace, s, spec)
	}
	if err != nil {
		return err
	}
	if t.view.steps {
		r.Open, r.OpenAt, r.Paused = 0, 0, false
	}
	return clusterpage.Write(w, r)
}

// rerunOf says how the viewer repeats a mutant's run, and where that run fails.
func rerunOf(m zoo.Mutant, r trial.Report, s sighting) cluster.Spec {
	spec := cluster.Spec{Config: r.World.Schedule(), NewNode: m.Service.Node, Duration: r.World.Now()}
	if s.Caught {
		spec.Failure = &cluster.Failure{At: s.At, Process: sim.Outside, Text: s.Reason}
	}
	return spec
}
