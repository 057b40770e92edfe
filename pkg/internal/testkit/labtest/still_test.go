//go:build browser

package labtest

import (
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// The reader meets a cluster as a still picture, starts it in each way, and keeps its goal in view.
func TestAStillPictureRunsItsCell(t *testing.T) {
	bothKernels(t, func(t *testing.T, lab *Lab, open func(...string) *Page) {
		const filler = "# Text\n\n1\n\n2\n\n3\n\n4\n\n5\n\n6\n\n7\n\n8\n\n9\n\n10\n\n11\n\n12"
		// The cell is slow, so that there is time to see it run.
		c := open("%%\nif os.Getenv(\"FAULTLINE_REPEAT\") == \"\" {\n\ttime.Sleep(2 * time.Second)\n}\ngame.Cluster(\"raft\")", filler).runCluster(0)
		picture := c.find(".fc-still svg")
		for _, way := range []struct {
			name  string
			start func()
		}{
			{"a click", func() { lab.click("the picture", picture) }},
			{"Enter on the button", func() { c.pressOn(c.find(".fc-still button"), "Enter") }},
			{"Enter on the picture", func() { c.pressOn(picture, "Enter") }},
		} {
			awaited[bool](lab, "restart the kernel", `panel.sessionContext.restartKernel().then(() => true)`)
			path := c.path
			lab.turnTo(startHere)
			c.Page = lab.turnTo(path)
			lab.until(time.Minute, "see the still picture", c.find(".fc-still button"))
			c.Screenshot("still")
			way.start()
			lab.until(time.Minute, "see the picture stay while "+way.name+" runs the cell", c.find(".faultline-waiting svg")+" && "+
				c.find(".faultline-waiting > [role=status]")+`.innerText.includes("Running")`)
			c.Screenshot("still-running")
			lab.until(2*time.Minute, "see the cluster after "+way.name, c.find(".faultline-cluster")+"?.viewer")
			lab.until(20*time.Second, "have the keyboard in the cluster after "+way.name, c.find(".faultline-cluster:focus"))
			if evaluate[bool](c.Page, "Boolean("+c.find(".faultline-waiting")+")") {
				t.Errorf("after %s, the old picture stays", way.name)
			}
		}
		evaluate[bool](c.Page, `(`+c.find(".fc-stage")+`.scrollIntoView({block: "start"}), true)`)
		lab.until(20*time.Second, "see the goal above the stage", `(goal => (box => document.elementFromPoint(box.left + 5, box.top + 5) === goal)(goal.getBoundingClientRect()))(`+c.find(".fc-goal")+`)`)
		c.Screenshot("still-goal")
	})
}

// pressOn goes from the first cell to an element with the Tab key, and presses a key.
func (p *Page) pressOn(element, key string) {
	p.lab.t.Helper()
	p.lab.click("the cell's prompt", inCell(0, ".jp-InputPrompt"))
	p.lab.hands().TabTo(element)
	p.press(key)
}

// A scene hides its cell's controls, and they must not appear while its first move runs the cell.
func TestAScenesFirstMoveShowsNoControls(t *testing.T) {
	const cell = `%%
side := nb.Choice("side", "left", "right")
if os.Getenv("FAULTLINE_REPEAT") == "" {
	time.Sleep(2 * time.Second) // the control is sent long before the scene
}
nb.Scene(sim.Config{Nodes: 1}, lesson.Nodes(lesson.Idle{}), nb.SceneOptions{
	Question: "Which side?", Answers: []string{"left", "right"},
	Cast: []nb.Actor{{Name: "Ann", Control: "side"}},
	End:  func(*sim.World) nb.Outcome { return nb.Outcome{Answer: side, Text: "It is " + side} },
})`
	sample.Slow(t)
	bothKernels(t, func(t *testing.T, lab *Lab, open func(...string) *Page) {
		page := open(cell)
		scene := inCell(0, ".faultline-scene")
		page.Run(0)
		lab.until(2*time.Minute, "see the scene", scene+"?.scene")
		lab.click("an answer", inCell(0, ".fs-answers button"))
		lab.until(time.Minute, "see the verdict", scene+".scene.isPlayable")
		awaited[bool](lab, "restart the kernel", `panel.sessionContext.restartKernel().then(() => true)`)
		evaluate[bool](page, `(window.exposed = 0, setInterval(() => exposed +=
			[...document.querySelectorAll(".faultline-control")].some(control => control.checkVisibility()), 100), `+
			scene+`.scene.actionFor("side").act(), true)`)
		lab.until(time.Minute, "see the scene wait", inCell(0, `[data-faultline-state="computing"] .faultline-scene`))
		page.cellSays(0, "It is right")
		if evaluate[int](page, "exposed") > 3 { // the scene hides them only once it has been drawn
			t.Error("a control has appeared beside the scene")
		}
	})
}
