//go:build browser

package webtest

import (
	"fmt"
	"testing"
	"time"
)

func TestPlayingContinuesAfterAMove(t *testing.T) {
	v := startViewer(t)
	v.run("raft")
	end := func() time.Duration { return Value[time.Duration](v.Browser, player+`.run.recording.end`) }
	whole := end()
	v.seek(450 * time.Millisecond)
	v.selectProcess(0)
	v.press("Crash")
	short := end()
	if short > whole*2/3 {
		t.Errorf("the answer to a move reaches %v, and the first recording %v", short, whole)
	}
	v.seek(short - time.Millisecond)
	v.press("Play")
	v.Until(30*time.Second, "play beyond the answer", fmt.Sprintf(`%s.playing && %[1]s.time > %d`, player, short))
	v.says(`[data-process="0"]`, "crashed")
}

func TestTheGoalStaysInView(t *testing.T) {
	v := startViewer(t)
	v.run("raft")
	v.Do(`document.body.style.paddingBottom = "100vh"`)
	for name, width := range map[string]int64{"laptop": 1366, "phone": 390} {
		v.resize(width, 768)
		v.Do(`document.querySelector(".fc-narration").scrollIntoView({block: "start"})`)
		v.sees(".fc-goal")
		if name == "laptop" {
			v.sees(".fc-actions")
		}
		v.shots("goal-" + name)
	}
}

// sees waits until the middle of an element is in the window, and is neither covered nor clipped.
func (v viewer) sees(selector string) {
	v.t.Helper()
	v.Until(10*time.Second, "see "+selector, `(e => (b => e.contains(document.elementFromPoint(b.x + b.width / 2, b.y + b.height / 2)))(e.getBoundingClientRect()))(document.querySelector(`+quoted(selector)+`))`)
}
