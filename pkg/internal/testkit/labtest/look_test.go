//go:build browser

package labtest

import (
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

func TestALessonsDiagramAndLinksInBothThemes(t *testing.T) {
	sample.Slow(t)
	const lesson = "notebooks/10-raft.ipynb"
	const link = `document.querySelector(".jp-MarkdownCell a[href] code")`
	page := Start(t, "go.mod", lesson).Open(lesson)
	c := clusterPage{page, page.find("nb.Cluster(")}
	page.StartCell(c.cell)
	page.lab.until(time.Minute, "see the cluster", c.find(".faultline-cluster")+"?.viewer")
	evaluate[bool](page, `(`+c.find(".faultline-cluster")+`.scrollIntoView(), true)`)
	for _, theme := range []string{"Dark", "Light"} {
		page.Theme("JupyterLab "+theme, theme == "Light")
		page.lab.until(time.Minute, "see the diagram",
			`(c => c.width > 0 && c.getContext("2d").getImageData(0, 0, c.width, c.height).data.some(Boolean))(`+c.find(".fc-diagram")+`)`)
		page.lab.until(time.Minute, "see code that looks like a link",
			`(e => e && getComputedStyle(e).color === getComputedStyle(e.closest("a")).color)(`+link+`)`)
		page.Screenshot("lesson-cluster-" + theme)
	}
}
