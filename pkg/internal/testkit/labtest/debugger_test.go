//go:build browser

package labtest

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

const election = "10a-raft-election.ipynb"

func TestDebugger(t *testing.T) {
	t.Run("lab", func(t *testing.T) {
		Start(t, "go.mod", "exercises/"+election, "notebooks/pictures/10a.svg").Open("exercises/"+election).debugsAnElection(t, "lab")
	})
	t.Run("site", func(t *testing.T) {
		sample.Slow(t)
		lab, _ := visit(t)
		lab.follow("exercises/"+election).debugsAnElection(t, "site")
	})
}

const receive = "func (s *Server) Receive(env sim.Env, from sim.ID, message any) {"

// debugsACheck forgets to empty Votes in stand, prints in every Receive, and finds the mistake from a check's card.
func (p *Page) debugsACheck(t *testing.T, kernel string) {
	p.Window(1280, 720)
	p.lab.until(time.Minute, "see the opening picture", script(`panel.content.widgets[0].node.querySelector("img")?.naturalWidth > 0`))
	p.Solve(committed(t, "solutions/"+election), strings.Clone)
	p.edit("s.Votes = []sim.ID{env.ID()}", "s.Votes = append(s.Votes, env.ID())")
	p.edit(receive, receive+"\n\tfmt.Println(\"<i>got\", message)\n\tprintln(\"built-in\")")

	failing := p.find(`new(Server), "majority"`)
	p.expect("a step that fails", failing, "not passed: majority")
	p.cardComesFirst(t, failing)
	p.Screenshot("debugger-card-" + kernel)
	if saved, _ := json.Marshal(evaluate[any](p, fmt.Sprintf(`panel.content.widgets[%d].model.outputs.toJSON()`, failing))); len(saved) > 200<<10 {
		t.Errorf("the cell's output has %d bytes", len(saved))
	}
	p.findsOldVotes(t, inCell(failing, ".jp-OutputArea"), "debugger-cell-"+kernel)
	p.goesToTheLine(t, inCell(failing, ".jp-OutputArea"), "debugger-line-cell-"+kernel)
}

// debugsAnElection goes on to a step that passes, to the verdict and to a panic.
func (p *Page) debugsAnElection(t *testing.T, kernel string) {
	p.debugsACheck(t, kernel)

	passing := p.find(`new(Server), "votes"`)
	p.expect("a step that passes", passing, "this step passed")
	p.cardComesFirst(t, passing)

	p.Press("Verdict")
	p.Says(3*time.Minute, " of 100 points")
	p.Screenshot("debugger-verdict-card-" + kernel)
	p.findsOldVotes(t, `document.querySelector(".faultline-panel")`, "debugger-verdict-"+kernel)
	p.goesToTheLine(t, `document.querySelector(".faultline-panel")`, "debugger-line-verdict-"+kernel)
	for _, theme := range []string{"Dark", "Light"} {
		p.Theme("JupyterLab "+theme, theme == "Light")
		evaluate[bool](p, `(document.querySelector(".faultline-panel-content").scrollTop = 0, true)`)
		p.Screenshot("debugger-" + theme + "-" + kernel)
		p.accessible(".faultline-panel .jp-RenderedHTMLCommon")
	}
	p.lab.click("Close", `document.querySelector(".faultline-panel-tools button:last-child")`)

	p.edit(`println("built-in")`, `_ = s.voter(7)`)
	p.edit(receive, "func (s *Server) voter(i int) sim.ID {\n\treturn s.Votes[i]\n}\n\n"+receive)
	p.expect("a panic", passing, "index out of range [7] with length 0 (code cell ")
	p.cellSays(passing, ": return s.Votes[i]). voter was called by Receive (")
	p.cellSays(passing, "panics here")
	evaluate[bool](p, `(`+inCell(passing, ".jp-OutputArea")+`.scrollIntoView(), true)`)
	p.Screenshot("debugger-panic-" + kernel)
	p.accessible(".faultline-cluster")
}

// goesToTheLine expects the event in which the server stands for election. It clicks the line that
// keeps the old votes, and then the link of a message.
func (p *Page) goesToTheLine(t *testing.T, place, screenshot string) {
	t.Helper()
	const wrong = "s.Votes = append(s.Votes, env.ID())"
	cursor := `(e => e?.hasFocus() ? e.getLine(e.getCursorPosition().line) : "")(window.jupyterapp.shell.currentWidget.content.activeCell.editor)`
	rows := `[...` + place + `.querySelectorAll(".fc-source")]`
	if skipped := evaluate[string](p, rows+`.filter(r => !r.matches("[data-ran]")).map(r => r.innerText).join()`); !strings.Contains(skipped, "s.heartbeat(") && !strings.Contains(skipped, "return") {
		t.Errorf("these lines did not run: %s", skipped)
	}
	p.lab.click("the line", fmt.Sprintf(`%s.find(r => r.matches("[data-ran]") && r.innerText.includes(%q))?.querySelector("button")`, rows, wrong))
	p.lab.until(time.Minute, "have the cursor in that line", fmt.Sprintf("%s.includes(%q)", cursor, wrong))
	p.lab.until(time.Minute, "see that line", fmt.Sprintf(`[...document.querySelectorAll(".cm-line")].some(l => l.textContent.includes(%q) && (r => l.contains(document.elementFromPoint(r.x + 20, r.y + r.height / 2)))(l.getBoundingClientRect()))`, wrong))
	p.Screenshot(screenshot)
	if strings.Contains(place, "faultline-panel") { // a cell's output has been scrolled away
		p.lab.click("Expand", `document.querySelector(".faultline-panel-tools button")`)
		p.lab.click("the line of a message", place+`.querySelector('.fc-line[data-kind="send"] .fc-place')`)
		p.lab.until(time.Minute, "have the cursor in the line that sends", cursor+`.includes("RequestVote")`)
		p.lab.click("Expand", `document.querySelector(".faultline-panel-tools button")`)
	}
}

// cardComesFirst expects a short card at the top of the cell's output, with the prints folded away.
func (p *Page) cardComesFirst(t *testing.T, cell int) {
	t.Helper()
	area := inCell(cell, ".jp-OutputArea")
	p.lab.until(time.Minute, "see the card", inCell(cell, ".faultline-printed"))
	evaluate[bool](p, `(`+area+`.scrollIntoView(), true)`)
	card := evaluate[string](p, area+`.firstElementChild.innerText`)
	if !strings.Contains(card, "10a-raft-election:") || strings.Contains(card, "<i>got") || strings.Contains(card, "terminal") {
		t.Errorf("the output begins with %.500q", card)
	}
	if folded := evaluate[string](p, inCell(cell, ".faultline-printed pre")+`.textContent`); !strings.Contains(folded, "<i>got") || !strings.Contains(folded, "built-in") {
		t.Errorf("the card's excerpt is %q", folded)
	}
}

// findsOldVotes steps back from the failure to the event in which the server stands
// for election again, and expects the earlier election's votes to be still there.
func (p *Page) findsOldVotes(t *testing.T, place, screenshot string) {
	t.Helper()
	viewer := place + `.querySelector(".faultline-cluster")`
	p.lab.until(time.Minute, "see the debugger", viewer+"?.viewer")
	p.lab.click("the debugger", viewer+`.querySelector(".fc-sentence")`)
	field := func(name string) string {
		p.lab.until(time.Minute, "see the fields", `!`+viewer+`.viewer.player.stale`)
		return evaluate[string](p, fmt.Sprintf(`%s.querySelector('[data-section="fields"] [data-name=%q][data-changed]')?.innerText ?? ""`, viewer, name))
	}
	field("Votes")
	p.Screenshot(screenshot)
	printed := false
	for range 60 {
		printed = printed || strings.Contains(evaluate[string](p, viewer+`.querySelector('.fc-line[data-kind="print"]')?.innerText ?? ""`), "<i>got")
		if field("Term") != "" && field("Votes") != "" {
			break
		}
		p.press("ArrowLeft")
		field("Votes")
	}
	p.Screenshot(screenshot + "-found")
	if votes, _, _ := strings.Cut(field("Votes"), "was"); strings.Count(votes, "S2") < 2 {
		t.Errorf("when the server stands again, its row Votes reads %q", field("Votes"))
	}
	if disk := evaluate[string](p, viewer+`.querySelector('[data-section="disk"]').innerText`); !printed || !strings.Contains(disk, "VotedFor") {
		t.Errorf("a print was seen at its event: %v; the disk reads %q", printed, disk)
	}
}
