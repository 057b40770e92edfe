//go:build browser

package labtest

import (
	"fmt"
	"testing"
	"time"
)

func TestALinkOpensAnotherNotebookAtItsHeading(t *testing.T) {
	const lesson = "notebooks/01-what-is-a-distributed-system.ipynb"
	lab := Start(t, startHere, lesson)
	lab.Open(startHere)
	for fragment, heading := range map[string]string{ // the second link finds the lesson open
		"7-·-The-claim":               "7 · The claim",
		"2-·-What-counts-as-correct?": "2 · What counts",
	} {
		lab.openNew(fmt.Sprintf("**[go there](%s#%s)**", lesson, fragment))
		lab.click("the link", `[...jupyterapp.shell.currentWidget.node.querySelectorAll("a")].find(a => a.textContent === "go there")`)
		lab.until(time.Minute, "see "+heading, fmt.Sprintf(`[...document.querySelectorAll("h2")].some(h => h.textContent.startsWith(%q) &&
			h.getBoundingClientRect().top > 0 && h.getBoundingClientRect().top < innerHeight / 3)`, heading))
	}
}
