//go:build browser

package labtest

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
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
			{`leaders", m.Term >= s.Term)`, `leaders", true)`, "is applied, but"},
			{"Permanent: true", "Permanent: false", "is applied, but"},
		} {
			page.edit(edit[0], edit[1])
			run(edit[1], edit[2])
			page.cellSays(1, "Code that ran at")
			if edit[1] == "rules.mayVote = (anyone)" {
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

// JupyterLab draws a saved output before the output has a cell.
func TestTheLabStrikesThroughADroppedRule(t *testing.T) {
	sample.Slow(t)
	lab := Start(t, startHere)
	lab.Open(startHere)
	awaited[bool](lab, "write a notebook", fmt.Sprintf(`jupyterapp.serviceManager.contents.save("rules.ipynb", {type: "notebook", format: "json",
		content: {...panel.context.model.toJSON(), cells: ["search", "claim"].map(id => ({id, cell_type: "code", source: "", metadata: {},
			execution_count: 1, outputs: [{output_type: "display_data", metadata: {}, data: {
				%q: JSON.stringify({kind: "choice", label: "rule to drop", options: ["(none)", id], chosen: 1})}}]}))}}).then(() => true)`, live.ControlMIME))
	lab.turnTo("rules.ipynb")
	lab.until(time.Minute, "see that only the claim's rule is off", `[...document.querySelectorAll(".faultline-options label")]
		.filter(e => getComputedStyle(e).textDecorationLine === "line-through").map(e => e.textContent).join() === "claim"`)
}

// The cell has a print, a control and three searches. It runs with copies and without them, and a
// copy hangs in the last search. Only the program itself counts its nodes, so it sees what it was spared.
const searchesWithCopies = `import "syscall/js"

type Ping struct{}
type pinger struct{ lesson.Idle }

func (pinger) Start(env sim.Env) { env.SetTimer("ping", 20*time.Millisecond) }
func (p pinger) Timer(env sim.Env, _ string) {
	env.Status(fmt.Sprint(env.Rand().IntN(3)))
	sim.Broadcast(env, Ping{})
	p.Start(env)
}
%%
copies := js.Global().Get("faultlineCopies")
isCopy := !copies.Truthy()
if !isCopy {
	copies.Set("beside", COPIES)
}
fmt.Println("before")
nodes, failsIn, hangs := 0, uint64(0), false
spec := simtest.Spec{
	Nodes: 3, Duration: time.Second, Runs: 1500,
	New: func(sim.ID) sim.Node { nodes++; return pinger{} },
	Faults: simtest.Faults{Crashes: 1, Partitions: 2, Loss: nb.Slider("loss", 0.1, 0.3, 0.2)},
	Eventually: func(s simtest.State) error {
		seed := s.(interface{ Schedule() sim.Config }).Schedule().Seed
		for hangs && seed == 1400 {
		}
		return lesson.If(seed == failsIn, errors.New("unlucky"), nil)
	},
}
nb.Search(spec)
fmt.Println("nodes:", nodes)
failsIn = 1450
nb.Search(spec)
failsIn, hangs = 0, isCopy
nb.Search(spec)`

func TestSiteSearchesAreTheSameWithCopies(t *testing.T) {
	sample.Slow(t)
	lab, _ := visit(t)
	lab.follow(startHere)
	page := lab.openNew("")
	count := regexp.MustCompile(`nodes: (\d+)`)
	run := func(copies string) (outputs string, nodes int) {
		page.Type(0, strings.Replace(searchesWithCopies, "COPIES", copies, 1))
		page.RunAll(10 * time.Minute)
		outputs = evaluate[string](page, `JSON.stringify(panel.content.model.cells.get(0).sharedModel.getOutputs()
			.map(output => output.text ?? output.data?.["text/plain"] ?? output.traceback))`)
		if strings.Count(outputs, "No counterexample in 1500 runs") != 2 || !strings.Contains(outputs, "Run 1450 failed") {
			t.Fatalf("with %s copies, the cell shows %s", copies, outputs)
		}
		nodes, _ = strconv.Atoi(count.FindStringSubmatch(outputs)[1])
		return count.ReplaceAllString(outputs, ""), nodes
	}
	want, alone := run("0")
	for _, copies := range []string{"1", "3"} {
		got, nodes := run(copies)
		if got != want {
			t.Errorf("with %s copies:\n%s\nwithout:\n%s", copies, got, want)
		}
		if t.Logf("%s copies: %d nodes instead of %d", copies, nodes, alone); nodes >= alone {
			t.Error("the copies have saved no run")
		}
	}
}
