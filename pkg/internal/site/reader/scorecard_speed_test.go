//go:build browser && speed

package reader

import (
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/bench"
)

// TestScorecardCost measures the time from a click to the new scorecard. Its moves visit
// fourteen designs, and the first one includes loading the program.
func TestScorecardCost(t *testing.T) {
	moves := []string{
		"quorum, out of 7=5", "quorum, out of 7=7", "in a partition=keep selling", "quorum, out of 7=5", "quorum, out of 7=4",
		"agreement by=mining", "confirmations=3", "confirmations=1", "confirmations=0", "in a partition=stop",
		"confirmations=1", "confirmations=3", "confirmations=6", "agreement by=voting",
	}
	slowest := func() (seconds float64) {
		d := designer{newVisitor(t, ours)}
		d.open(d.address + tourPage)
		d.submit()
		d.Do(`(addEventListener("pointerdown", ({ timeStamp }) => window.touched = timeStamp, true),
			addEventListener("faultline-progress", () => window.answered = performance.now()))`)
		for _, move := range moves {
			label, option, _ := strings.Cut(move, "=")
			d.choose(label, option)
			took := milliseconds(d.visitor, "answered - touched")
			t.Log(move, took)
			seconds = max(seconds, took.Seconds())
		}
		return seconds
	}
	bench.AtMost(t, "seconds until a changed design is answered", slowest(), 2, slowest)
}
