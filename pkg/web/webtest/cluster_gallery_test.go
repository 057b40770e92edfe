//go:build browser

package webtest

import (
	"testing"
	"time"
)

// Each cluster fits the 590 pixels that a notebook has in a window of 1280×720, and
// no caption is cut off at the edge of the stage.
func TestClustersFitALaptop(t *testing.T) {
	v := startViewer(t)
	for _, c := range []struct {
		cell string
		at   time.Duration
	}{
		{"raft", 625 * ms}, {"paxos", 625 * ms}, {"pbft", 335 * ms}, {"nakamoto", 9100 * ms}, {"ben-or", 20 * ms}, {"held", 400 * ms},
		{"bank", 22 * ms}, {"gossip", 130 * ms}, {"grid", 260 * ms}, {"busy", 100 * ms},
	} {
		t.Run(c.cell, func(t *testing.T) {
			v.run(c.cell)
			v.seek(c.at)
			v.selectProcess(1)
			v.shots(c.cell)
			if height := Value[float64](v.Browser, root+`.offsetHeight`); height > 590 {
				t.Errorf("it is %v pixels high", height)
			}
			outside := Value[[]string](v.Browser, `(() => { const stage = document.querySelector(".fc-stage").getBoundingClientRect();
				return [...document.querySelectorAll(".fc-caption text")].filter((text) => { const r = text.getBoundingClientRect();
					return r.left < stage.left - 2 || r.right > stage.right + 2 || r.top < stage.top - 4 || r.bottom > stage.bottom + 4; }).map((text) => text.textContent); })()`)
			if len(outside) > 0 {
				t.Errorf("these captions stick out: %q", outside)
			}
		})
	}
	v.run("raft")
	v.seek(632 * ms)
	v.resize(1600, 900)
	v.press("Full screen")
	v.Until(10*time.Second, "fill the screen", `document.fullscreenElement && `+root+`.offsetWidth === innerWidth`)
	v.shots("projector")
	v.Press("f")
	v.resize(390, 1100)
	v.Until(10*time.Second, "fit a phone", `!document.fullscreenElement && document.documentElement.scrollWidth <= 390`)
	v.shots("phone")
}
