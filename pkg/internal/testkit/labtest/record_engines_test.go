//go:build browser && (firefox || webkit)

package labtest

import (
	"fmt"
	"os"
	"path/filepath"
)

// keepsOneRecord bets on the plain page that is open, loads a file on the root page, and finds both in the lab.
func (d *webDriver) keepsOneRecord() {
	const written = "Written elsewhere ✓"
	visit := func(page string) {
		d.must("Navigate", map[string]any{"url": d.await(`location.origin`).(string) + coursePath + page})
	}
	for number := range 2 {
		d.await(`(` + pageBet(number) + `.scrollIntoView({ behavior: "instant", block: "center" }), true)`)
		d.click(pageBet(number) + `.querySelector("button")`)
	}
	d.await(`document.body.innerText.includes("You have placed all bets.")`)
	visit("")
	d.await(twoBetsLink + `.matches(".done")`)

	n := committed(d.t, clockExercise)
	n.Cells[0].Source = written
	path := d.archiveOf(clockExercise, edited(d.t, n))
	// The system's dialog for files would stay open, so the click only makes the input.
	d.await(`(HTMLInputElement.prototype.click = () => {}, ` + pageButton("Load My Work") + `.click(), true)`)
	d.await(`(document.querySelector(".faultline-chooser").hidden = false, true)`)
	d.send(`document.querySelector(".faultline-chooser")`, path)
	d.await(`document.body.innerText.includes("Loaded 1 file")`)

	visit("lab/index.html?path=" + clockExercise)
	d.await(script(fmt.Sprintf(`panel.context.isReady && panel.content.model.toString().includes(%q)`, written)))
	// The buttons move while the toolbar fills, so a click at the button's position can hit its neighbour.
	d.await(`(document.querySelector(".jp-Toolbar .faultline-home").click(), true)`)
	d.await(`document.querySelector(".faultline-home-page").innerText.includes("✓ 06 ")`)
}

// archiveOf writes a file for Load My Work that has one notebook and no history, and returns its path.
func (d *webDriver) archiveOf(name string, content []byte) string {
	d.t.Helper()
	path := filepath.Join(d.t.TempDir(), "work.json")
	archive := fmt.Appendf(nil, `{"faultline_work": 1, "progress": {}, "files": [{"path": %q, "type": "notebook",
		"format": "json", "last_modified": "2026-10-01T10:00:00Z", "content": %s}]}`, name, content)
	if err := os.WriteFile(path, archive, 0o644); err != nil {
		d.t.Fatal(err)
	}
	return path
}
