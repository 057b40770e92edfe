package byzantine

import (
	"testing"

	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/sim"
)

func TestTheClustersCommanderIsHeardInTheFirstRound(t *testing.T) {
	for _, role := range []string{"Lieutenant", "Scribe"} {
		config := sim.Config{Nodes: 4, Link: sim.Link{Latency: sim.Constant(Round / 4)}}
		w, err := sim.New(config, func(id sim.ID) sim.Node {
			if partner := clusterPartner(id, config.Nodes, role); partner != nil {
				return partner
			}
			return lesson.Idle{}
		})
		if err != nil {
			t.Fatal(err)
		}
		w.RunUntil(nil)
		if heard := w.Stats().Delivered; heard != 3 || w.Now() >= Round {
			t.Errorf("%s: %d orders have arrived after %v", role, heard, w.Now())
		}
	}
}
