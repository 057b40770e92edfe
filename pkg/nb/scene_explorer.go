package nb

import (
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/internal/viewer/explorer"
	"github.com/faultline-go/faultline/pkg/sim"
)

// collectExplorer makes the end of the run fill in the block explorer, if the nodes provide one.
func (d *sceneData) collectExplorer(script *cluster.Script) {
	judge := script.End
	script.End = func(w *sim.World) (_ any, err error) {
		if source, ok := w.Node(0).(explorer.Source); ok {
			if d.Explorer, err = source.Explore(w); err != nil {
				return nil, err
			}
		}
		return judge(w)
	}
}
