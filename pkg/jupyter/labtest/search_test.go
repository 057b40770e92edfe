//go:build browser

package labtest

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/sample"
)

// raftClaim follows the declarations of lesson 10.
const raftClaim = `func sameCommands(s simtest.State) error {
	applied := map[int]Command{}
	for _, out := range s.Outputs() {
		e := out.Value.(Entry)
		if other, ok := applied[e.Index]; ok && other != e.Command {
			return fmt.Errorf("entry %d is both %s and %s", e.Index, other, e.Command)
		}
		applied[e.Index] = e.Command
	}
	return nil
}

// commands offers each server a command of its own, every 400 ms.
func commands() []sim.Request {
	var c sim.Config
	for at := 400 * ms; at < 4*time.Second; at += 400 * ms {
		for id := range sim.ID(servers) {
			submit(&c, at, Command(fmt.Sprint("x=", len(c.Requests))), id)
		}
	}
	return c.Requests
}

%%
claim := simtest.Spec{
	Nodes:     servers,
	Names:     network().Names,
	New:       raftRules().newServer,
	Requests:  commands(),
	Faults:    simtest.Faults{Partitions: 4, Loss: 0.2, Duplication: 0.1, Crashes: 2, Permanent: true},
	Invariant: sameCommands,
	Runs:      300,
}
nb.Search(claim, liveLogs())`

func TestAnEditRefutesAClaim(t *testing.T) {
	sample.Slow(t)
	var lesson strings.Builder
	for _, cell := range committed(t, "notebooks/10-raft.ipynb").CodeCells() {
		lesson.WriteString(regexp.MustCompile(`(?m)^%%`).Split(cell.Source, 2)[0] + "\n")
	}
	bothKernels(t, slowInSite, func(t *testing.T, lab *Lab, open func(...string) *Page) {
		page := open(lesson.String(), raftClaim)
		run := func(edit, want string) {
			began := time.Now()
			page.Run(1)
			page.cellSays(1, want)
			t.Logf("%s: %v", edit, time.Since(began).Round(time.Millisecond))
		}
		run("no edit", "No counterexample in 300 runs")
		page.Screenshot("search-passes")
		for _, edit := range [][2]string{
			{"rules.mayVote = upToDate", "rules.mayVote = (anyone)"},
			{"Rules{servers/2 + 1,", "Rules{2,"},
			{"&& !s.voted &&", "&& /* twice */"},
			{"if candidate.Term != voter.Term", "if false"},
			{"return term == s.term", "return term <= s.term"},
			{"Permanent: true", "Permanent: false"},
		} {
			page.edit(edit[0], edit[1])
			run(edit[1], "The invariant is violated: entry")
			page.cellSays(1, "the failure")
			page.edit(edit[1], edit[0])
		}
		evaluate[bool](page, `(`+inCell(1, ".jp-OutputArea")+`.scrollIntoView(), true)`)
		page.Screenshot("search-fails")
		page.accessible(".faultline-cluster")
	})
}
