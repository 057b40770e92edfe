//go:build browser

package labtest

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/sample"
)

func TestAnEditRefutesAClaim(t *testing.T) {
	sample.Slow(t)
	var lesson strings.Builder
	var claim string
	for _, cell := range committed(t, "notebooks/10-raft.ipynb").CodeCells() {
		if cell.ID == "claim" {
			claim = cell.Source
			break
		}
		lesson.WriteString(regexp.MustCompile(`(?m)^%%`).Split(cell.Source, 2)[0] + "\n")
	}
	bothKernels(t, func(t *testing.T, lab *Lab, open func(...string) *Page) {
		page := open(lesson.String(), claim)
		run := func(edit, want string) {
			began := time.Now()
			page.Run(1)
			page.cellSays(1, want)
			t.Logf("%s: %v", edit, time.Since(began).Round(time.Millisecond))
		}
		run("no edit", "No counterexample in 1000 runs")
		page.Screenshot("search-passes")
		for _, edit := range [][3]string{
			{"rules.mayVote = restricted", "rules.mayVote = (anyone)", "The invariant is violated"},
			{"Rules{quorum: servers/2 + 1,", "Rules{quorum: 2,", "has two leaders"},
			{"s.VotedFor == Nobody)", "true /* twice */)", "has two leaders"},
			{"if m.LastTerm != term", "if false", "is applied, but"},
			{`leaders", m.Term >= s.Term)`, `leaders", true)`, "has lost an entry"},
			{"Permanent: true", "Permanent: false", "has two leaders"},
		} {
			page.edit(edit[0], edit[1])
			run(edit[1], edit[2])
			page.cellSays(1, "Code that ran at")
			if edit[2] == "has lost an entry" {
				lab.click("the partition's line", `[...document.querySelectorAll("button.fc-told")].find(line => line.textContent.includes("a partition"))`)
				page.cellSays(1, "This event is a fault, so no code runs in it.")
			}
			page.edit(edit[1], edit[0])
		}
		evaluate[bool](page, `(`+inCell(1, ".jp-OutputArea")+`.scrollIntoView(), true)`)
		page.Screenshot("search-fails")
		page.accessible(".faultline-cluster")
	})
}
