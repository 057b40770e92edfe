//go:build browser

package labtest

import (
	"bytes"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/cli"
)

// clusterPage drives the cluster of one cell with the mouse.
type clusterPage struct {
	*Page
	cell int
}

func (p *Page) runCluster(cell int) clusterPage {
	p.lab.t.Helper()
	p.Run(cell)
	c := clusterPage{p, cell}
	p.lab.until(2*time.Minute, "see the cluster", c.find(".faultline-cluster")+"?.viewer")
	evaluate[bool](p, `(`+c.find(".faultline-cluster")+`.scrollIntoView({block: "center"}), true)`)
	return c
}

func (c clusterPage) find(selector string) string { return inCell(c.cell, selector) }

func (c clusterPage) viewer() string { return c.find(".faultline-cluster") + ".viewer" }

func (c clusterPage) idle() {
	c.lab.t.Helper()
	c.lab.until(time.Minute, "get an answer", `(v => !v.session.busy && !v.session.fetchingPictures && !v.player.stale)(`+c.viewer()+`)`)
}

func (c clusterPage) seek(at time.Duration) {
	c.lab.t.Helper()
	evaluate[bool](c.Page, fmt.Sprintf(`(p => (p.seek(p.run.xAt(%d)), p.play(false), true))(%s.player)`, at, c.viewer()))
	c.idle()
}

func (c clusterPage) press(label string) {
	c.lab.t.Helper()
	c.lab.click(label, fmt.Sprintf(`[...%s.querySelectorAll("button")].find(b => (b.ariaLabel ?? b.textContent).includes(%q))`, c.find(".faultline-cluster"), label))
	c.idle()
}

func (c clusterPage) selectProcess(id int) {
	c.lab.t.Helper()
	c.lab.click("a process", c.find(fmt.Sprintf(`[data-process="%d"] .fc-body`, id)))
	c.idle()
}

func (c clusterPage) leader() int {
	c.lab.t.Helper()
	leader := c.find(`.fc-process[data-tone="lead"]`)
	c.lab.until(time.Minute, "see a leader", leader)
	return evaluate[int](c.Page, `Number(`+leader+`.dataset.process)`)
}

const forgetful = `type Note struct{ N int }
type Counter struct{ Seen []int }

func (c *Counter) Start(env sim.Env) { sim.Broadcast(env, Note{}) }
func (c *Counter) Timer(sim.Env, string) {}
func (c *Counter) Receive(env sim.Env, from sim.ID, message any) {
	n := message.(Note).N
	c.Seen = append(c.Seen, n)
	fmt.Println("I have seen", len(c.Seen))
	env.Send(from, Note{[]int{1, 2, 3}[n]})
}`

const forgetfulCluster = `%%
nodes := nb.Slider("processes", 2, 5, 2)
nb.Cluster(sim.Config{Nodes: nodes, Link: sim.Link{Latency: sim.Uniform(time.Millisecond, 9*time.Millisecond)}}, func(sim.ID) sim.Node { return &Counter{} })`

func TestCluster(t *testing.T) {
	bothKernels(t, func(t *testing.T, lab *Lab, open func(...string) *Page) {
		page := open("%%\ngame.Cluster(\"raft\")", "%%\ngame.Cluster(\"raft/read-without-round\")", forgetful, forgetfulCluster, hasty)
		checkElectionAndBranches(t, page.runCluster(0))
		checkBrokenMutant(t, page.runCluster(1))
		page.Run(2)
		checkOwnNode(t, page.runCluster(3))
		checkRepeatedMoves(t, page.runCluster(4))
	})
}

func checkElectionAndBranches(t *testing.T, c clusterPage) {
	c.seek(450 * time.Millisecond)
	first := c.leader()
	c.selectProcess(first)
	c.press("Crash")
	c.press("Play")
	if c.leader() == first {
		t.Errorf("the crashed server n%d still leads", first)
	}
	c.seek(time.Second)
	c.Screenshot("cluster")
	c.accessible(".faultline-cluster")

	// Go back, and cut a link instead.
	c.seek(400 * time.Millisecond)
	other := (first + 1) % 5
	c.lab.click("a link", c.find(fmt.Sprintf(`[data-link="%d %d"]`, min(first, other), max(first, other))))
	c.press("Cut")
	c.lab.until(time.Minute, "see a message fail at the cut", c.viewer()+`.player.run.flights.some(f => f.fate === "cut")`)
	c.cellSays(c.cell, "Branch 2: cut")
	if c.seek(460 * time.Millisecond); c.leader() != first {
		t.Error("the crash has happened in the new branch too")
	}
	c.lab.hands().Choose(c.find(".fc-branches"), 1)
	c.lab.until(time.Minute, "return to the crash", c.find(`[data-life="down"]`))

	// The viewer has the arrow keys, and JupyterLab keeps Shift+Enter.
	c.selectProcess(other)
	frame := evaluate[int](c.Page, c.viewer()+`.player.frame`)
	c.Page.press("ArrowRight")
	c.lab.until(20*time.Second, "step", fmt.Sprintf(`%s.player.frame === %d`, c.viewer(), frame+1))
	c.Page.press("Shift+Enter")
	c.lab.until(time.Minute, "go on to the next cell", script(`panel.content.activeCellIndex === 1`))
}

// An isolated leader answers a read with a value that has been overwritten.
func checkBrokenMutant(t *testing.T, c clusterPage) {
	c.seek(1100 * time.Millisecond)
	old := c.leader()
	for _, label := range []string{"Network", fmt.Sprint("n", old), "c0", "Cut off from the rest"} {
		c.press(label)
	}
	c.selectProcess((old + 1) % 3)
	c.press("Fire election")
	c.seek(1150 * time.Millisecond)
	c.press("Write x")
	c.seek(1230 * time.Millisecond)
	c.selectProcess(old)
	c.press("Read x")
	c.press("linearizability until")
	c.cellSays(c.cell, "Linearizability is violated")
	c.Screenshot("cluster-violated")
	if said := c.replay(t); !strings.Contains(said, "the same run as when it was saved") || !strings.Contains(said, "linearizability: violated") {
		t.Errorf("replay says %q", said)
	}
}

// replay downloads the schedule and returns what the command line says about it.
func (c clusterPage) replay(t *testing.T) string {
	c.press("Save")
	path := c.lab.hands().Download(func() { c.press("Download the schedule") })
	var out bytes.Buffer
	if code := cli.Main([]string{"replay", path}, &out, &out); code != 0 {
		t.Errorf("replay has ended with %d", code)
	}
	return strings.Join(strings.Fields(out.String()), " ")
}

const hasty = `type Hello struct{}
type Order struct{}
type Extra struct{}
type Hasty struct{ Got int }

func (h *Hasty) Start(env sim.Env) {
	if env.ID() == 0 {
		env.Send(1, Order{})
		env.Send(2, Extra{})
	}
}
func (h *Hasty) Timer(env sim.Env, _ string) { env.Send(1, Order{}) }
func (h *Hasty) Receive(env sim.Env, _ sim.ID, message any) {
	switch message.(type) {
	case Order:
		env.Output("served")
	case Hello:
		env.Output("greeted")
	}
}
%%
nb.Cluster(sim.Config{Nodes: nb.Slider("processes", 3, 4, 3), Link: sim.Link{Latency: sim.Constant(time.Second)}}, func(sim.ID) sim.Node { return &Hasty{} }, nb.ClusterOptions{Paused: true})`

// checkRepeatedMoves drops two messages and crashes a process. The fix gives the first message another
// number and no longer sends the second, so that the old moves as they stand would hit the wrong message.
func checkRepeatedMoves(t *testing.T, c clusterPage) {
	c.seek(300 * time.Millisecond)
	c.press("Messages")
	for _, kind := range []string{"Order", "Extra"} {
		c.press(kind)
		c.cellSays(c.cell, "sent by Start, line ")
		c.lab.click("Drop", `[...`+c.find(".fc-actions")+`.querySelectorAll("button")].find(b => b.textContent === "Drop")`)
		c.idle()
		c.seek(evaluate[time.Duration](c.Page, c.viewer()+".player.time") + time.Millisecond)
	}
	c.selectProcess(2)
	c.press("Crash")
	fixed := strings.NewReplacer("\t\tenv.Send(1, Order{})\n", "\t\tenv.Send(1, Hello{})\n\t\tenv.Send(1, Order{})\n", "env.Send(2, Extra{})", `env.SetTimer("retry", 2*time.Second)`)
	c.Type(c.cell, fixed.Replace(hasty))
	c = c.runCluster(c.cell)
	c.Screenshot("cluster-offer")
	c.press("Repeat your 3 moves")
	c.cellSays(c.cell, "for 1 of your moves: You drop Extra from n0 to n2.")
	got := evaluate[string](c.Page, `(r => r.flights.map(f => r.texts[f.text] + (f.fate ?? "")).join() + " " + r.life(2, Infinity))(`+c.viewer()+`.player.run)`)
	if want := "Hello,Orderdropped,Order down"; got != want {
		t.Errorf("the repeated run has %q, want %q", got, want)
	}
	c.press("Next event")
	c.lab.click("the code", c.find(".fc-code > summary"))
	c.cellSays(c.cell, "outputs greeted")
	c.Screenshot("cluster-repeated")
	c.lab.click("a line", `[...`+c.find(".fc-listing")+`.querySelectorAll("[data-ran] button")].at(-1)`)
	c.lab.until(time.Minute, "have the cursor in that line", `(e => e.hasFocus() && e.getLine(e.getCursorPosition().line).includes("greeted"))(jupyterapp.shell.currentWidget.content.activeCell.editor)`)

	c.lab.hands().Drag(c.find(`.faultline-control input[type="range"]`), 0.02, 1, 2)
	c.cellSays(c.cell, "some of your moves have been left out. You made them with “processes” at 3, and it is now 4.")
	c.press("Repeat your 3 moves")
	c.lab.until(time.Minute, "have the message dropped again", c.viewer()+`.player.run.flights.some(f => f.fate === "dropped")`)
}

func checkOwnNode(t *testing.T, c clusterPage) {
	c.cellSays(c.cell, "], line 10: `env.Send(from, Note{[]int{1, 2, 3}[n]})`)")
	c.cellSays(c.cell, "panics here")
	c.cellSays(c.cell, "I have seen")
	c.Screenshot("cluster-panic")
	c.lab.hands().Drag(c.find(`input[type="range"]`), 0.02, 1, 2)
	c.lab.until(time.Minute, "see five processes", c.find(`[data-process="4"]`))
	c.idle()
	if said := c.replay(t); !strings.Contains(said, "as they were recorded") {
		t.Errorf("replay says %q", said)
	}
	if shown := c.Shown(c.cell); strings.Contains(shown, "I have seen") {
		t.Errorf("the prints are saved with the notebook: %q", shown)
	}
}
