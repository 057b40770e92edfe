//go:build browser

package webtest

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/sim"
)

// sweepStage steps through a run. It returns the texts on the stage that overlap, leave the sea or
// have lost their end, the labels that leave the time axis, and how many bubbles it has seen.
const sweepStage = `((viewer) => {
	const { player, stage, diagram } = viewer, faults = new Set(), { screen } = diagram;
	let bubbles = 0, ticks = 0;
	screen.fillText = (text, x) => {
		ticks++;
		if (x < diagram.left || x + screen.measureText(text).width > diagram.width) faults.add("the axis cuts " + text);
	};
	const boxOf = (text) => {
		const shape = text.closest(".fc-bubbles") && text.parentNode.firstChild;
		const { left, right, top, bottom, height } = (shape || text).getBoundingClientRect(), lead = shape ? 0 : height / 5;
		return { text: text.textContent, left, right, top: top + lead, bottom: bottom - lead, isCaption: text.closest(".fc-caption") };
	};
	for (let i = 0; i <= 60; i++) {
		player.seek(player.run.length * i / 60);
		viewer.draw();
		bubbles += stage.element.querySelectorAll(".fc-bubbles text").length;
		const boxes = [...stage.element.querySelectorAll("text")].map(boxOf), sea = stage.scenery.getBoundingClientRect();
		boxes.forEach((a, k) => {
			if (a.left < sea.left || a.right > sea.right || a.top < sea.top || a.bottom > sea.bottom) faults.add(a.text + " sticks out");
			if (a.isCaption && /…($| ·)/.test(a.text)) faults.add(a.text + " is cut");
			for (const b of boxes.slice(k + 1))
				if (Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1.5 && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1.5)
					faults.add(a.text + " meets " + b.text);
		});
	}
	delete screen.fillText;
	return { faults: [...faults], bubbles, ticks };
})`

// announcer has a status and two fields for its caption, and outputs something at every message.
type announcer struct{ Proposed, Executed int }

func (a *announcer) Start(env sim.Env) {
	env.Status("backup")
	env.Send(env.Peers()[0], Ping{})
}

func (a *announcer) Receive(env sim.Env, from sim.ID, _ any) {
	a.Proposed++
	a.Executed++
	env.Output(fmt.Sprint("executed request ", a.Executed))
	env.Send(from, Ping{a.Executed})
}

func (*announcer) Timer(sim.Env, string) {}

func announcers(t *testing.T, nodes int, delay time.Duration, change func(*cluster.Spec)) *cluster.Recording {
	t.Helper()
	spec := cluster.Spec{
		Config:  sim.Config{Nodes: nodes, Link: sim.Link{Latency: sim.Uniform(delay, 2*delay)}},
		NewNode: func(sim.ID) sim.Node { return &announcer{} }, Duration: 40 * delay, Paused: true,
	}
	if change != nil {
		change(&spec)
	}
	r, err := cluster.Record(spec)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestAClusterCanBeRead(t *testing.T) {
	v := startViewer(t)
	for _, width := range []int64{1366, 390} {
		v.resize(width, 844)
		for _, nodes := range []int{2, 3, 4, 5} {
			v.play(announcers(t, nodes, 20*ms, nil))
			v.idle()
			found := Value[struct {
				Faults         []string
				Bubbles, Ticks int
			}](v.Browser, sweepStage+"("+root+".viewer)")
			if len(found.Faults) > 0 || found.Bubbles < 30 || found.Ticks < 30 {
				t.Errorf("%d processes at %d pixels: %+v", nodes, width, found)
			}
			if captions := v.text(".fc-caption"); len(regexp.MustCompile(`: \d+`).FindAllString(captions, -1)) != 2*nodes {
				t.Errorf("at %d pixels, some values are missing from %q", width, captions)
			}
		}
		v.run("raft")
		v.seek(632 * ms)
		v.selectProcess(1)
		v.press("State")
		v.shots(fmt.Sprint("state-", width))
		v.checkTargets()
	}
	v.play(announcers(t, 3, 200*time.Second, nil))
	v.seek(6841700 * ms)
	v.says(".fc-clock", "1 h 54 min 1.7 s")
	v.shots("hours")
	v.checkStill()
}

// checkTargets checks that every button is large enough to tap, and that each field's name is level with its value.
func (v viewer) checkTargets() {
	v.t.Helper()
	if v.count(".fc-row button") == 0 {
		v.t.Error("the tab State has no buttons")
	}
	for _, small := range Value[[]string](v.Browser, `[...`+root+`.querySelectorAll("button, select, summary, .fc-message .fc-hit")]
		.filter((e) => e.checkVisibility() && (({ width, height }) => Math.min(width, height) < 23.95)(e.getBoundingClientRect())).map((e) => e.outerHTML)`) {
		v.t.Errorf("this target is smaller than 24 pixels: %s", small)
	}
	for _, row := range Value[[]string](v.Browser, `[...document.querySelectorAll(".fc-row")].filter((row) => {
		const [name, value] = [".fc-key", ".fc-value"].map((part) => {
			const range = new Range();
			range.selectNodeContents(row.querySelector(part));
			return range.getBoundingClientRect().top;
		});
		return Math.abs(name - value) > 1;
	}).map((row) => row.textContent)`) {
		v.t.Errorf("the name and the value of %q are not level", row)
	}
}

// checkStill measures the labels of a still picture that includes a picture of the recommended width.
func (v viewer) checkStill() {
	picture := chart.Bars(chart.Spec{Title: "Requests", Width: 420, Height: 200}, chart.Bar{Name: "executed", Value: 3})
	still := announcers(v.t.(*testing.T), 4, 20*ms, func(s *cluster.Spec) {
		s.Picture = func(*sim.World) (string, func() ([]byte, error)) { return "", picture.SVG }
	}).Still()
	if !strings.Contains(still, "Requests") {
		v.t.Fatal("the still lacks the picture")
	}
	v.Open([]byte(`<!DOCTYPE html><style>body > svg { width: 400px; height: auto }</style>` + still))
	if least := Value[float64](v.Browser, `Math.min(...[...document.querySelectorAll("text")].map((e) => parseFloat(getComputedStyle(e).fontSize) * e.getScreenCTM().a))`); least < 9 {
		v.t.Errorf("at a width of 400 pixels, a label of the still has %.1f", least)
	}
}

// start shows a paused cluster as the button "Start the simulation" does.
func (v viewer) start(r *cluster.Recording) {
	v.t.Helper()
	v.play(r)
	v.Do(`(window.before = ` + root + `, ` + importViewer + `.then(({ showCluster }) =>
		showCluster(document.getElementById("cluster"), { data: { recording: before.viewer.player.run.recording }, started: true })))`)
	v.Until(10*time.Second, "see the new viewer", root+` !== before`)
}

func TestAPausedClusterSaysHowToGoOn(t *testing.T) {
	const offer = `document.querySelector(".fc-narration button")`
	v := startViewer(t)
	v.start(announcers(t, 3, 20*ms, nil))
	v.Until(10*time.Second, "see it play", player+`.x > 0.2`)
	for want, change := range map[string]func(*cluster.Recording){
		"Paused, so that you can make a move":  func(r *cluster.Recording) { r.Goal, r.Controls = "Stop it.", &cluster.Controls{} },
		"Messages wait until you deliver them": func(r *cluster.Recording) { r.Controls = &cluster.Controls{Hold: true} },
	} {
		r := announcers(t, 3, 20*ms, nil)
		change(r)
		v.start(r)
		v.Do(`(` + root + `.viewer.session.host = {}, ` + player + `.refresh())`) // moves are offered only with a program
		v.idle()
		v.says(".fc-sentence", want)
	}

	v.resize(390, 844)
	v.run("raft")
	v.seek(455 * ms)
	if v.count(".fc-narration button") > 0 {
		t.Error("the reader has paused the run, and is told so")
	}
	v.selectProcess(v.leaders()[0])
	v.press("Crash")
	v.says(".fc-narration", "Paused.Play to see what happens")
	v.shots("paused")
	v.accessible()
	v.Click(offer)
	v.Until(time.Minute, "see another leader", `document.querySelector('.fc-process[data-tone="lead"]')`)

	v.preferReducedMotion()
	v.start(announcers(t, 3, 20*ms, nil))
	v.idle()
	v.says(".fc-narration", "Paused.Play")
}
