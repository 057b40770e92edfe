//go:build browser

package labtest

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

const furtherLesson, lessonEdit = "notebooks/further/09-paxos-further.ipynb", "// my experiment"

func TestStartALessonOver(t *testing.T) {
	lab := Start(t, "go.mod", furtherLesson)
	lab.commitAll()
	lab.Open(furtherLesson).startLessonOver(t)
	backups, _ := filepath.Glob(filepath.Join(lab.Dir, "backups/*.ipynb"))
	if len(backups) != 1 || !strings.Contains(string(readFile(t, backups[0])), lessonEdit) {
		t.Errorf("want one backup with the edit, have %q", backups)
	}
}

func TestSiteStartsALessonOver(t *testing.T) {
	sample.Slow(t)
	lab := publishWithoutGo(t).browser()
	lab.arrive(furtherLesson).startLessonOver(t)
	lab.expectStored(furtherLesson, "", lessonEdit)
}

// startLessonOver bets, edits, starts over and takes that back. It then tries again under another name.
func (p *Page) startLessonOver(t *testing.T) {
	const renamed = "notebooks/further/mine.ipynb"
	lab, cell := p.lab, p.find("nb.Bet(")
	model := fmt.Sprintf("panel.content.model.cells.get(%d)", cell)
	node := fmt.Sprintf("panel.content.widgets[%d].node", cell)
	expectEdit := func(path string, want bool) {
		t.Helper()
		saved := string(lab.saved(path))
		if strings.Contains(saved, lessonEdit) != want || strings.Contains(p.Cells()[cell].Source, lessonEdit) != want {
			t.Errorf("the page or %s is wrong; want the edit: %v", path, want)
		}
		if !strings.Contains(saved, "faultline_scenes") || !strings.Contains(saved, "my guess") {
			t.Errorf("%s has lost the bet or the guess", path)
		}
	}
	startOver := func(outcome string) {
		t.Helper()
		p.Press("Start over")
		lab.answer("Start over")
		p.Says(time.Minute, outcome)
	}
	hasBet := script(`Boolean(` + model + `.getMetadata("faultline_scenes"))`)
	p.Choose(cell)
	lab.click("an answer", script(node+`.querySelector(".jp-OutputArea-output button")`))
	lab.until(time.Minute, "see the bet", hasBet)
	evaluate[bool](p, `(panel.content.model.cells.get(0).setMetadata("faultline_guess", "my guess"), true)`)
	p.Type(cell, lessonEdit)
	evaluate[bool](p, `(`+model+`.outputs.clear(), true)`) // as running it would

	startOver("was reset. Your previous version is kept as backups/")
	lab.until(time.Minute, "see the bet in its cell", hasBet)
	expectEdit(furtherLesson, false)
	p.Choose(cell)
	p.Screenshot("lesson-start-over")

	lab.choose("Restore my work")
	p.Says(time.Minute, "has been restored")
	expectEdit(furtherLesson, true)

	awaited[bool](lab, "rename the lesson", `panel.context.rename("mine.ipynb").then(() => true)`)
	startOver("has no original of it")
	expectEdit(renamed, true)
}

// The warm-up invites a mistake, and promises a card and the debugger.
func TestTheWarmUpFailsAsItSays(t *testing.T) {
	sample.Slow(t)
	const old, replacement = "ping.Number", "ping.Number + 1"
	lab := Start(t, "go.mod", warmUp)
	page := lab.Open(warmUp)
	page.shows(fmt.Sprintf("replace `%s` with `%s`, and run both cells again", old, replacement))
	page.Solve(committed(t, "solutions/00c-warm-up.ipynb"), strings.Clone)
	if shown := page.Run(page.edit(old, replacement)); shown != "" {
		t.Fatalf("the edited cell shows %s", shown)
	}
	if card := page.Run(page.find(`"answer"`)); !strings.Contains(card, "but the server answered with") {
		t.Errorf("the card says %s", card)
	}
	lab.until(time.Minute, "see the debugger", `document.querySelector(".faultline-cluster")?.textContent.includes("Code that ran")`)
}
