//go:build browser

package webtest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/game"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/internal/viewer/clusterpage"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/sim"
)

// cellVariable makes the test program behave as the cell of that name. The viewer's
// questions start it again, as a kernel would.
const cellVariable = "FAULTLINE_TEST_CELL"

func init() {
	if name := os.Getenv(cellVariable); cells[name] != nil {
		cells[name]()
		os.Exit(0)
	} else if name != "" {
		game.Cluster(name)
		os.Exit(0)
	}
}

func answerOf(cell string, question json.RawMessage) (string, error) {
	input, _ := json.Marshal(live.Input{Key: "cluster 1", Question: question, Marker: "@@"})
	cmd := exec.Command(os.Args[0])
	cmd.Env = append(os.Environ(), cellVariable+"="+cell, live.Variable+"="+string(input))
	out, err := cmd.CombinedOutput()
	_, answer, found := strings.Cut(string(out), "@@A")
	if !found {
		return "", fmt.Errorf("the cell has not answered (%v): %s", err, out)
	}
	return answer, nil
}

// viewer is a browser that shows clusters as wide as a notebook's output at 1280×720.
type viewer struct{ *Browser }

const (
	root   = `document.querySelector(".faultline-cluster")`
	player = root + `.viewer.player`
)

func startViewer(t testing.TB) viewer {
	v := viewer{Start(t)}
	if _, err := chromedp.Call(v.context, runtime.AddBinding, runtime.AddBindingParams{Name: "askGo"}); err != nil {
		t.Fatal(err)
	}
	err := chromedp.Listen(v.context, func(event any) {
		if call, ok := event.(*runtime.EventBindingCalled); ok {
			go v.answer(call.Payload)
		}
	})
	if err != nil {
		t.Fatal(err)
	}
	v.resize(880, 720)
	return v
}

func (v viewer) resize(width, height int64) {
	if _, err := chromedp.Call(v.context, emulation.SetDeviceMetricsOverride, emulation.SetDeviceMetricsOverrideParams{Width: width, Height: height, DeviceScaleFactor: 1}); err != nil {
		v.t.Fatal(err)
	}
}

func (v viewer) answer(payload string) {
	var call struct {
		Cell     string
		Question json.RawMessage
	}
	err := json.Unmarshal([]byte(payload), &call)
	answer := ""
	if err == nil {
		answer, err = answerOf(call.Cell, call.Question)
	}
	if err != nil {
		answer = `{"error":` + quoted(err.Error()) + `}`
	}
	_, _ = chromedp.Run(v.context, chromedp.Evaluate[bool](`(window.answered?.(JSON.parse(`+quoted(answer)+`)), true)`)) // the page may be gone
}

// play opens the stand-alone page of a recording.
func (v viewer) play(r *cluster.Recording) {
	v.t.Helper()
	var page bytes.Buffer
	if err := clusterpage.Write(&page, r); err != nil {
		v.t.Fatal(err)
	}
	v.Open(page.Bytes())
	v.Until(20*time.Second, "see the viewer", root+`?.viewer`)
}

// run shows the cluster of a cell, or of a game, and pauses it at its start.
func (v viewer) run(cell string) {
	v.t.Helper()
	r, err := cluster.Record(cluster.Spec{Config: sim.Config{Nodes: 1}, NewNode: func(sim.ID) sim.Node { return &account{} }})
	if err != nil {
		v.t.Fatal(err)
	}
	v.play(r)
	v.Do(`(window.cell = ` + quoted(cell) + `, window.isLive = true, ` + importViewer + `.then(({ showCluster }) => {
		const host = { progress: new Map(), live: () => isLive, activate: async () => { isLive = true; show(); },
			ask: (question) => new Promise((resolve) => { window.answered = resolve; askGo(JSON.stringify({ cell, question })); }) };
		window.show = () => showCluster(document.getElementById("cluster"), { data: { key: "cluster 1" }, text: "a cluster" }, host);
		show();
	}))`)
	v.Until(30*time.Second, "see the cluster", root+`?.viewer?.session.host`)
	v.Do(player + `.goTo(` + player + `.run.recording.open)`)
	v.idle()
}

// idle waits until all questions are answered and the result is drawn.
func (v viewer) idle() {
	v.t.Helper()
	v.Until(30*time.Second, "get an answer", `(({ session, player }) => !session.busy && !session.fetchingPictures && !player.stale)(`+root+`.viewer)`)
}

func (v viewer) clickOn(element string) {
	v.t.Helper()
	v.Click(element)
	v.idle()
}

func buttonNamed(label string) string {
	return `[...document.querySelectorAll(".faultline-cluster button")].find(b => (b.getAttribute("aria-label") ?? b.textContent).includes(` + quoted(label) + `))`
}

func (v viewer) press(label string) { v.t.Helper(); v.clickOn(buttonNamed(label)) }

func (v viewer) selectProcess(id int) {
	v.t.Helper()
	v.clickOn(fmt.Sprintf(`document.querySelector('[data-process="%d"] .fc-body')`, id))
}

// seek goes to a time.
func (v viewer) seek(at time.Duration) {
	v.t.Helper()
	v.Do(fmt.Sprintf(`(%s.seek(%[1]s.run.xAt(%d)), %[1]s.play(false))`, player, at))
	v.idle()
}

func (v viewer) text(selector string) string {
	v.t.Helper()
	return Value[string](v.Browser, `[...document.querySelectorAll(`+quoted(selector)+`)].map(e => e.textContent).join("\n")`)
}

func (v viewer) says(selector, want string) {
	v.t.Helper()
	if got := v.text(selector); !strings.Contains(got, want) {
		v.Screenshot("failed-" + v.t.Name())
		v.t.Fatalf("%s says %q, without %q", selector, got, want)
	}
}

// shots takes a screenshot in each theme.
func (v viewer) shots(name string) {
	if os.Getenv("FAULTLINE_SCREENSHOTS") != "" {
		v.Screenshot("cluster-" + name)
		v.Dark(true)
		v.Screenshot("cluster-" + name + "-dark")
		v.Dark(false)
	}
}

// importViewer is an expression that imports the module which the page has imported.
const importViewer = `import(/from "(.*)"/.exec(document.querySelector("script[type=module]").text)[1])`
