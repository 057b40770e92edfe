package sandbox

import (
	"testing"
	"time"
)

// TestWaitingIsNoLoop: who waits for a processor on a busy machine is not over a
// limit, however long that takes; who uses one is.
func TestWaitingIsNoLoop(t *testing.T) {
	start := moment{wall: time.Unix(0, 0), known: true}
	for _, c := range []struct {
		wall, cpu time.Duration
		known     bool
		over      bool
	}{
		{25 * time.Second, 100 * time.Millisecond, true, false},
		{5 * time.Minute, time.Second, true, false},
		{2 * eventTime, eventTime + time.Millisecond, true, true},
		{2 * eventTime, 0, false, true}, // a system that does not tell
	} {
		now := moment{wall: start.wall.Add(c.wall), cpu: c.cpu, known: c.known}
		if now.over(start, eventTime) != c.over {
			t.Errorf("%+v", c)
		}
	}
}
