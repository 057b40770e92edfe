package turns_test

import (
	"slices"
	"testing"

	"github.com/faultline-go/faultline/pkg/exercise/internal/turns"
	"github.com/faultline-go/faultline/pkg/sim"
)

func TestATurnHasOnlyItsOwnEffects(t *testing.T) {
	events := []sim.Event{
		{Step: 1, Kind: sim.EventDeliver, Node: 1, Peer: 2, Value: "question"},
		{Step: 1, Kind: sim.EventSend, Node: 1, Peer: 0, Value: "aside"},
		{Step: 1, Kind: sim.EventOutput, Node: 1, Value: "output"},
		{Step: 1, Kind: sim.EventSend, Node: 1, Peer: 2, Value: "answer"},
		{Step: 2, Kind: sim.EventDeliver, Node: 0, Peer: 1, Value: "aside"},
		{Step: 2, Kind: sim.EventOutput, Node: 0, Value: "another's output"},
		{Step: 3, Kind: sim.EventTimer, Node: 1},
		{Step: 3, Kind: sim.EventSend, Node: 1, Peer: 0, Value: "heartbeat"},
	}
	all := slices.Collect(turns.Of(events, 1))
	if len(all) != 2 {
		t.Fatalf("the turns are %v", all)
	}
	if n := len(slices.Collect(turns.Of(events, sim.Any))); n != 3 {
		t.Errorf("all processes have %d turns", n)
	}
	if !all[0].Has(sim.EventOutput) || all[1].Has(sim.EventOutput) {
		t.Error("only the first turn should have an output")
	}
	if reply, _ := turns.Reply[string](all[0]); reply != "answer" {
		t.Errorf("the reply is %q", reply)
	}
	if outputs := slices.Collect(turns.Outputs[string](all[0])); !slices.Equal(outputs, []string{"output"}) {
		t.Errorf("the outputs are %q", outputs)
	}
	if reply, ok := turns.Reply[string](all[1]); ok {
		t.Errorf("a timer has the reply %q", reply)
	}
}
