//go:build browser

package labtest

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// Another tab saves the solution over an open exercise, in a course with a damaged lesson.
func TestVerdictJudgesThePage(t *testing.T) {
	sample.Slow(t)
	const warmUp, renamed = "exercises/00c-warm-up.ipynb", "exercises/done.ipynb"
	lab := Start(t, "go.mod", startHere, warmUp)
	if err := os.WriteFile(filepath.Join(lab.Dir, "notebooks/mine.ipynb"), []byte("<<<<<<< HEAD\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	if err := os.Rename(filepath.Join(lab.Dir, warmUp), filepath.Join(lab.Dir, renamed)); err != nil {
		t.Fatal(err)
	}
	page := lab.Open(renamed)
	page.Save()
	page.Type(0, "An unsaved edit, without which the page would follow the file")
	if err := committed(t, "solutions/00c-warm-up.ipynb").Write(filepath.Join(lab.Dir, renamed)); err != nil {
		t.Fatal(err)
	}
	answer := func(label string) {
		t.Helper()
		page.Press("Verdict")
		button := fmt.Sprintf(`[...document.querySelectorAll(".jp-Dialog button")].find(b => b.textContent === %q)`, label)
		lab.until(30*time.Second, "be asked which version to keep", button)
		lab.click(label, button)
	}
	answer("Cancel")
	page.Says(30*time.Second, "the saved file differs from this page")
	answer("Reload from Disk")
	page.Says(2*time.Minute, "You finished 00c")
	page.Says(time.Second, "1 of 1 exercises finished")
	page.Says(time.Second, "notebooks/mine.ipynb was skipped")
	if cell := page.Cells()[page.find("func (s *Server) Receive(")]; strings.Contains(cell.Source, "not implemented") {
		t.Errorf("the page still shows the stub: %s", cell.Source)
	}

	const old = "func (s *Server) Receive(env sim.Env, from sim.ID, message any) {\n\tenv.Send(from, warmup.Pong{Number: 0})\n}"
	within(lab, 10*time.Second, "add an old attempt", chromedp.Evaluate[bool](script(
		fmt.Sprintf(`Boolean(panel.content.model.sharedModel.addCell({cell_type: "code", source: %q}))`, old))))
	page.Press("Verdict")
	page.Says(2*time.Minute, "Server.Receive in code cell")
	page.Screenshot("verdict-replaced")
	page.press("Escape")
	page.expect("a check above the old attempt", page.find("nb.Card("), "from the top declares it again")

	lab.click("Home", `jupyterapp.shell.currentWidget.node.querySelector(".jp-Toolbar .faultline-home")`)
	lab.homeSays("✓ 00c")
	lab.homeSays("notebooks/mine.ipynb was skipped: not a notebook")
	page.Screenshot("home-unreadable")
}
