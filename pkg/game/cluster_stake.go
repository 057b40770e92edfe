package game

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/consensus/casper"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/lesson/stake"
	"github.com/faultline-go/faultline/pkg/sim"
)

// stakeExhibit is Casper FFG with validators of equal stake.
func stakeExhibit(validators int) exhibit {
	o, network := stake.ClusterOptions("Casper FFG"), stake.Network()
	network.Nodes = validators
	var latest *chart.Picture
	changes := 0
	return exhibit{
		name:    "casper",
		newNode: func(sim.ID) sim.Node { return casper.New(casper.Config{Slot: stake.Slot}, nil) },
		judge: func(w *sim.World) []check.Verdict {
			v := check.Verdict{Property: o.Properties[0].Name, Outcome: check.Holds, Offending: -1}
			if err := stake.Conflict(w); err != nil {
				v.Outcome, v.Reason = check.Violated, err.Error()
			}
			return []check.Verdict{v}
		},
		picture: func(w *sim.World, _ []sim.Node) (string, func() ([]byte, error)) {
			if p := o.Picture(w); p != latest {
				latest, changes = p, changes+1
			}
			return fmt.Sprint(changes), latest.SVG
		},
		spec: cluster.Spec{
			Config: network, Title: o.Title, Duration: 4 * stake.Epoch, Label: o.Label, Kind: o.Kind, Caption: o.Caption,
			Goal:    o.Goal + " Then try to make two of them finalise conflicting checkpoints. You should fail, because all of them are honest.",
			Reached: o.Reached,
			// Progress is shown, but a saved run that lacks it does not fail.
			Judge: []func(*sim.World) []cluster.Verdict{cluster.Property(o.Properties[1].Name, o.Properties[1].Check)},
		},
	}
}
