package chart

import (
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/system/cputime"
	"github.com/faultline-go/faultline/pkg/sim"
)

// TestFoldedClock: the round readings of a clock in a time that is folded, of
// which there are a million million, cost no time.
func TestFoldedClock(t *testing.T) {
	trace := &sim.Trace{Names: []string{"a"}}
	for _, at := range []time.Duration{0, 1, 2, time.Hour, time.Hour + 1} {
		trace.Events = append(trace.Events, sim.Event{At: at, Kind: sim.EventOutput, Text: "x", Local: at + 1})
	}
	baseline := baselineTime(t)
	begin := cputime.Self()
	if err := SpaceTime(trace, View{Clocks: true}).Err(); err != nil {
		t.Fatal(err)
	}
	if took := cputime.Self() - begin; took > 5*baseline {
		t.Errorf("the diagram takes %v, against a baseline of %v", took, baseline)
	}
}

// TestEqualSilences: of many silences of the same length all are folded, and
// all of them together leave room for what happens.
func TestEqualSilences(t *testing.T) {
	trace := newStory("a", "b")
	for i := range 16 {
		at := time.Duration(i) * 2 * time.Second
		m := sim.MessageName{From: 0, To: 1, N: uint64(i + 1)}
		trace.add(at, sim.Event{Kind: sim.EventSend, Node: 0, Peer: 1, Message: m})
		trace.add(at+10*ms, sim.Event{Kind: sim.EventDeliver, Node: 1, Peer: 0, Message: m})
	}
	s := newScene(&trace.Trace, View{})
	if len(s.breaks) != 15 {
		t.Errorf("%d of 15 silences are folded", len(s.breaks))
	}
	if share := float64(s.breakWidth) * 15 / float64(s.right-s.left); share > breakShare {
		t.Errorf("breaks take %.2f of the width", share)
	}
	if err := checkLayout(s); err != nil {
		t.Error(err)
	}
}
