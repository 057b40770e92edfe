//go:build browser

package webtest

import (
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/sim"
)

// official takes a status, and outputs a struct.
type official string

func (o official) Start(env sim.Env) {
	env.Status(string(o))
	env.Output(Ping{7})
	sim.Broadcast(env, Ping{7})
}

func (official) Receive(sim.Env, sim.ID, any) {}
func (official) Timer(sim.Env, string)        {}

func TestClusterFigures(t *testing.T) {
	c := sim.Config{Nodes: 4, Clients: 1, Names: []string{"S1", "S2", "S3", "Ann"}, Link: link}
	c.Faults = []sim.Fault{sim.Crash(1, 2), sim.Partition(1, sim.Group{0}, sim.Group{1})}
	nodes := []sim.Node{official("primary"), sim.SilenceAll(official("")), official("leader"), official(""), official("")}
	r, err := cluster.Record(cluster.Spec{Config: c, At: 2, NewNode: func(id sim.ID) sim.Node { return nodes[id] }})
	if err != nil {
		t.Fatal(err)
	}
	v := startViewer(t)
	v.play(r)
	v.idle()
	v.shots("figures")
	for selector, want := range map[string]int{
		`.fs-gold`: 1, `[data-process="0"] .fs-gold`: 1, `[data-process="1"] .fs-solid`: 1,
		`[data-process="2"] [data-crashed]`: 1, `.fs-skin`: 2, `.fs-broken`: 1, `.fc-cut .fs-gap[d]`: 1, `.fc-row`: 0,
	} {
		if got := v.count(selector); got != want {
			t.Errorf("%s appears %d times, want %d", selector, got, want)
		}
	}
	if text := v.text(".fc-stage text"); !strings.Contains(text, "Ping 7") || strings.Contains(text, "{") {
		t.Errorf("the stage says %q", text)
	}
	if v.selectProcess(0); v.count("[data-folded]") > 0 || v.count(".fc-heading") != 1 {
		t.Error("a click on a process has not made room for its state")
	}

	// JupyterLab hides the page for less than a frame while it changes the theme.
	v.Do(`(async ({ body }) => {
		body.hidden = true;
		body.dataset.jpThemeLight = "false";
		await Promise.resolve();
		body.hidden = false;
	})(document)`)
	v.Until(10*time.Second, "see the diagram in the new theme",
		`(d => d.element.width > 0 && d.painted && d.colours.get("ground") === "rgb(22, 24, 29)")(`+root+`.viewer.diagram)`)
}
