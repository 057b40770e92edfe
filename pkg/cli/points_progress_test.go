//go:build !windows

package cli

import (
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// An update of the hand-out may bring other points for an exercise that the student has begun.
func TestProgressFollowsTheClassesPoints(t *testing.T) {
	const name = "03a-exactly-once"
	h := setup.Home{Root: t.TempDir()}
	p := progress{name: {Best: 60}}
	for _, step := range []struct{ worth, best int }{{20, 12}, {20, 12}, {50, 30}} {
		if err := p.write(h); err != nil {
			t.Fatal(err)
		}
		err := release.Points{name: step.worth}.Write(h.Course())
		if err == nil {
			p, err = readProgress(h)
		}
		if err != nil {
			t.Fatal(err)
		}
		if got := p[name]; got.Best != step.best || got.Worth != step.worth {
			t.Errorf("the student has %d of %d points, not %d of %d", got.Best, got.Worth, step.best, step.worth)
		}
	}
}
