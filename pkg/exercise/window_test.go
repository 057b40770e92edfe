package exercise

import (
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

func TestWindows(t *testing.T) {
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		trace := &sim.Trace{Dropped: 3}
		at := time.Duration(0)
		for range rapid.IntRange(1, 300).Draw(t, "events") {
			at += time.Duration(rapid.IntRange(0, 3).Draw(t, "gap"))
			trace.Events = append(trace.Events, sim.Event{At: at})
		}
		moment := trace.Events[rapid.IntRange(0, len(trace.Events)-1).Draw(t, "moment")].At
		before := Before(trace, moment)
		if n := len(before.Events); n == 0 || n > windowed || before.Dropped < 3 {
			t.Fatalf("%d events, %d dropped", n, before.Dropped)
		}
		if last := before.Events[len(before.Events)-1]; last.At != moment {
			t.Fatalf("before %v ends at %v", moment, last.At)
		}
	})
	if Before(&sim.Trace{}, 5) != nil {
		t.Error("a window of nothing")
	}
}
