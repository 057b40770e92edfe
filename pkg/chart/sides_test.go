package chart

import (
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

func TestAServerOnNeitherSideIsNamed(t *testing.T) {
	first, second := sim.Partition(0, sim.Group{0}, sim.Group{1}), sim.Partition(0, sim.Group{0, 1}, sim.Group{2})
	for bridged, faults := range map[bool][]sim.Fault{true: {first}, false: {first, second}} {
		trace := &sim.Trace{Names: []string{"S1", "S2", "S3"}, Servers: 3, Faults: faults}
		for id := range sim.ID(3) {
			trace.Events = append(trace.Events, sim.Event{At: time.Duration(id) * time.Second, Kind: sim.EventOutput, Node: id, Peer: sim.Outside, Value: 1})
		}
		if named := strings.Contains(mustSVG(t, SpaceTime(trace, View{})), "neither side: S3"); named != bridged {
			t.Errorf("with %d partitions, naming S3 is %v", len(faults), named)
		}
	}
}

func TestATopologyNamesANodeOnNeitherSide(t *testing.T) {
	for bridged, sides := range map[bool][][]int{true: {{0}, {1}}, false: {{0}, {1, 2}}} {
		network := Network{Nodes: []string{"S1", "S2", "S3"}, Sides: sides}
		if named := strings.Contains(mustSVG(t, Topology(Spec{}, network)), "neither side: S3"); named != bridged {
			t.Errorf("with the sides %v, naming S3 is %v", sides, named)
		}
	}
}
