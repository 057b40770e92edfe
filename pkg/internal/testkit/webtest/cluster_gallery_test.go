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
		{"bank", 22 * ms}, {"gossip", 130 * ms}, {"grid", 260 * ms}, {"busy", 100 * ms}, {"split", 27640 * ms},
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
	v.says(".fc-picture text", "27") // the blocks of the fork tree are large enough for their slots
	v.resize(390, 1100)
	v.readableOnAPhone("split-phone")
	v.resize(880, 720)
	v.run("raft")
	v.seek(632 * ms)
	v.resize(1600, 900)
	v.press("Full screen")
	v.Until(10*time.Second, "fill the screen", `document.fullscreenElement && `+root+`.offsetWidth === innerWidth`)
	v.shots("projector")
	v.Press("f")
	v.resize(390, 1100)
	v.Until(10*time.Second, "fit a phone", `!document.fullscreenElement && document.documentElement.scrollWidth <= 390`)
	v.press("State")
	v.readableOnAPhone("phone")
}

// readableOnAPhone checks the size of every text, after any scaling of its SVG.
func (v viewer) readableOnAPhone(name string) {
	v.t.Helper()
	v.Until(10*time.Second, "adapt to a phone", root+`.viewer.stage.least > 0`)
	v.idle()
	v.shots(name)
	small := Value[[]string](v.Browser, `[...`+root+`.querySelectorAll(":not(title)")]
		.filter((e) => e.checkVisibility() && [...e.childNodes].some((n) => n.nodeType === Node.TEXT_NODE && n.data.trim()))
		.map((e) => [parseFloat(getComputedStyle(e).fontSize) * (e.getScreenCTM?.().a ?? 1), e.textContent])
		.filter(([size]) => size < 11.95).map(String)`)
	if len(small) > 0 {
		v.t.Errorf("%s: these texts are smaller than 12 pixels: %q", name, small)
	}
}
