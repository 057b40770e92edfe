//go:build browser

package webtest

import (
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/game"
	"github.com/faultline-go/faultline/pkg/internal/testkit/axe"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/sim"
)

// One browser serves all the steps, because starting one is slow.
func TestClusterMoves(t *testing.T) {
	v := startViewer(t)
	v.run("raft")
	v.watchTheFirstElection()
	v.crashTheLeaderAndBranch()
	v.run("pbft")
	v.stallTheService()
	v.run("raft/read-without-round")
	v.breakTheMutant()
	v.run("busy")
	v.catchAMovingMessage()
	v.run("bank")
	v.actOnMessages()
	v.actOnTheNetwork()
	v.useKeysAndFingers()
	v.followTheCell()
}

func (v viewer) leaders() []int {
	return Value[[]int](v.Browser, `[...document.querySelectorAll('.fc-process[data-tone="lead"]')].map(p => Number(p.dataset.process))`)
}

func (v viewer) choose(selector string, index int) {
	v.Choose(fmt.Sprintf("document.querySelector(%q)", selector), index)
	v.idle()
}

func (v viewer) count(selector string) int {
	return Value[int](v.Browser, `[...document.querySelectorAll(`+quoted(selector)+`)].filter(e => e.checkVisibility()).length`)
}

func (v viewer) watchTheFirstElection() {
	if v.count(".fc-row") > 0 || v.count(".fc-properties button") != 1 {
		v.t.Error("the first view shows fields, or lists the properties")
	}
	v.Do(`(p => p.goTo(p.run.frames.findIndex(f => p.run.texts[f.text].includes("receives RequestVoteReply")) - 1))(` + player + `)`)
	v.idle()
	for _, want := range []int{1, 2} {
		if given, all := v.count(".fc-votes [data-given]"), v.count(".fc-votes circle"); given != want || all != 5 {
			v.t.Errorf("the candidate shows %d of %d votes, want %d of 5", given, all, want)
		}
		v.shots(fmt.Sprint("votes-", want))
		v.press("Next event")
	}
	v.press("State")
	v.says(".fc-panel", "currentTerm")
	if v.press("State"); v.count(".fc-row") > 0 {
		v.t.Error("a second click does not fold the panel")
	}
}

// PBFT stays safe without two of its replicas, but it no longer answers.
func (v viewer) stallTheService() {
	v.seek(290 * ms)
	for _, id := range []int{2, 3} {
		v.selectProcess(id)
		v.press("Crash")
	}
	if v.says(".fc-badge", "○ Goal"); v.count("[data-overdue]") > 0 {
		v.t.Error("an answer is overdue before the first request")
	}
	v.seek(1400 * ms)
	v.says(".fc-properties", "c0: no answer for 1 s")
	v.says(`[data-process="4"][data-overdue]`, "no answer")
	v.says(".fc-badge", "Goal reached")
	v.shots("stalled")
}

func (v viewer) crashTheLeaderAndBranch() {
	v.seek(450 * ms)
	v.says(`[data-tone="lead"]:has([data-colour="blue"] .fs-gold) .fc-caption`, "term 1")
	first := v.leaders()[0]
	v.selectProcess(first)
	v.DoubleClick(buttonNamed("Crash")) // this is one move, so one Undo takes it back below
	v.idle()
	v.says(".fc-sentence", fmt.Sprint("You crash n", first))
	v.press("Play")
	v.Until(time.Minute, "see another leader", `document.querySelector('.fc-process[data-tone="lead"]')`)
	v.seek(time.Second)
	if now := v.leaders(); len(now) != 1 || now[0] == first {
		v.t.Fatalf("after the crash of %d, the leaders are %v", first, now)
	}
	v.says(".fc-picture", "x=1")
	if term := v.text(`[data-tone="lead"]:not(:has([data-colour="blue"])) .fc-caption`); term == "" || strings.Contains(term, "term 1") {
		v.t.Errorf("the new leader has the colour of term 1, or shows the term %q", term)
	}
	v.says(".fc-badge", "Goal reached")
	v.shots("crashed")

	v.seek(400 * ms)
	v.press("Isolate")
	v.seek(time.Second)
	v.shots("isolated")
	v.says(".fc-badge", "Reached before") // but not in this branch
	if sides, cracks := v.count(".fc-partition [data-side]"), v.count(".fc-cut [d]"); sides != 2 || cracks > 0 {
		v.t.Errorf("the partition has %d sides and %d marks on links", sides, cracks)
	}
	if now := v.leaders(); len(now) != 1 || now[0] == first {
		v.t.Errorf("with an isolated leader, the leaders are %v", now)
	}
	v.says(".fc-branches", "Branch 2: cut")
	v.choose(".fc-branches", 1)
	v.says(fmt.Sprintf(`[data-process="%d"]`, first), "crashed")
	v.press("Undo")
	if v.seek(time.Second); fmt.Sprint(v.leaders()) != fmt.Sprint([]int{first}) {
		v.t.Errorf("after the undo, the leaders are %v", v.leaders())
	}
	end := Value[time.Duration](v.Browser, player+`.run.recording.end`)
	v.seek(end + 1)
	v.says(".fc-narration button", "Continue the run")
	v.press("Continue the run")
	if longer := Value[time.Duration](v.Browser, player+`.run.recording.end`); longer <= end {
		v.t.Errorf("the run ended at %v, and ends at %v after it was continued", end, longer)
	}
}

// An isolated leader answers a read with a value that has been overwritten.
func (v viewer) breakTheMutant() {
	v.seek(1100 * ms)
	old := v.leaders()[0]
	v.press("Network")
	v.press(fmt.Sprint("n", old))
	v.press("c0")
	v.press("Cut off from the rest")
	v.shots("network")
	v.selectProcess((old + 1) % 3)
	v.press("Fire election")
	v.seek(1150 * ms)
	v.press("Write x")
	v.seek(1230 * ms)
	v.selectProcess(old)
	v.press("Read x")
	v.press("linearizability until")
	v.says(".fc-alert", "Linearizability is violated")
	v.shots("violated")
	v.accessible()

	v.press("Save")
	file, err := os.ReadFile(v.Download(func() { v.press("Download the schedule") }))
	if err != nil {
		v.t.Fatal(err)
	}
	saved, err := game.Decode(file)
	if err != nil {
		v.t.Fatal(err)
	}
	if run, err := saved.Replay(); err != nil || !run.Same || !strings.Contains(fmt.Sprint(run.Verdicts), "linearizability: violated") {
		v.t.Errorf("the replay gives %v, %v", run.Verdicts, err)
	}
	v.press("Show it as a Go test")
	if test := Value[string](v.Browser, `document.querySelector(".fc-panel textarea").value`); !strings.Contains(test, "sim.Partition(") {
		v.t.Errorf("the test is %s", test)
	}
	v.shots("save")
	v.accessible()
}

// While a crowd of messages moves, they have no elements of their own.
func (v viewer) catchAMovingMessage() {
	v.seek(50 * ms)
	v.Do(player + `.speed = 0.001`)
	v.press("Play")
	v.shots("crowd")
	if elements := v.count(".fc-message"); elements > 10 {
		v.t.Errorf("%d moving messages are elements", elements)
	}
	at := Value[[2]float64](v.Browser, `(({ element, swarm }) => {
		const spot = swarm.spots.toSorted((a, b) => Math.hypot(a.x - 280, a.y - 160) - Math.hypot(b.x - 280, b.y - 160))[0];
		const { x, y } = new DOMPoint(spot.x, spot.y).matrixTransform(element.getScreenCTM());
		return [x, y];
	})(`+root+`.viewer.stage)`)
	v.ClickAt(at[0], at[1])
	v.idle()
	if v.count(".fc-message[data-selected]") != 1 || v.count(".fc-message") < 100 {
		v.t.Error("a click into the crowd has not stopped it and selected a message")
	}
}

func (v viewer) bobEndsWith(balance int) {
	v.t.Helper()
	v.Do(player + `.goTo(Infinity)`)
	v.idle()
	v.says(`[data-process="1"]`, fmt.Sprint("Balance: ", balance))
}

func (v viewer) actOnMessages() {
	act := func(move string) {
		v.seek(15 * ms)
		v.clickOn(`document.querySelector('.fc-message')`)
		v.says(".fc-selected", "Transfer{Amount: 30}")
		v.press(move)
	}
	act("Drop")
	v.bobEndsWith(100)
	v.press("Undo")
	act("Hold")
	v.bobEndsWith(100)
	v.shots("message")
	v.accessible()
	v.press("Deliver now")
	v.bobEndsWith(130)
	v.choose(".fc-branches", 0)
	act("Duplicate")
	v.press("Play")
	v.Until(time.Minute, "stop at the violation", `document.querySelector(".fc-alert").textContent.includes("the accounts hold 230")`)
	v.selectProcess(1)
	v.says(`.fc-row[data-changed][data-name="Balance"]`, "160was 130")
	v.says(`[data-section="disk"]`, "not synced")
	v.says(`.fc-line[data-kind="print"]`, "credited 30")
	v.shots("duplicated")
	v.choose(".fc-branches", 0)
}

func (v viewer) actOnTheNetwork() {
	v.seek(5 * ms)
	v.clickOn(`document.querySelector('[data-link="0 1"]')`)
	v.press("Cut")
	v.bobEndsWith(100)
	v.press("Heal")
	v.selectProcess(0)
	v.press("Pay 10")
	v.bobEndsWith(110)
	v.press("Network")
	v.Drag(`document.querySelector(".fc-slider input")`, 0.5, 1.2, 2)
	v.idle()
	v.says(".fc-sentence", "You set the loss to 100%")
	v.press("Pay 10")
	v.bobEndsWith(110)
	v.choose(".fc-branches", 0)
}

func (v viewer) useKeysAndFingers() {
	v.TabTo(`document.querySelector('[data-process="1"]')`)
	v.Press("Home", "ArrowRight", "ArrowRight", "ArrowLeft", "Enter")
	v.idle()
	v.says(".fc-sentence", "Bob starts")
	v.says(".fc-subject", "Bob")
	for _, element := range []string{`document.querySelector('[data-process="0"] .fc-body')`, buttonNamed("Crash")} {
		v.Tap(element)
		v.Until(10*time.Second, "see the tap's effect", `document.querySelector(".fc-subject").textContent === "Alice"`)
	}
	v.Until(30*time.Second, "see the crash", `document.querySelector('[data-process="0"][data-life="down"]')`)
}

// A control of the cell changes the run; later, the kernel is restarted.
func (v viewer) followTheCell() {
	v.Do(`(window.before = ` + root + `, cell = "bank3", show())`)
	v.Until(30*time.Second, "see three processes", `document.querySelector('[data-process="2"]')`)
	if v.says(`[data-process="0"]`, "crashed"); !Value[bool](v.Browser, `before === `+root) {
		v.t.Error("the viewer was replaced")
	}
	v.Do(`(isLive = false, show())`)
	v.says(".fc-still", "This is a still picture")
	v.accessible()
	v.Click(buttonNamed("Run this cell"))
	v.Until(30*time.Second, "see the cluster again", root+`.viewer`)
}

func (v viewer) accessible() {
	v.t.Helper()
	for _, dark := range []bool{true, false} {
		v.Dark(dark)
		v.Do(`(window.found = undefined, ` + axe.Violations(v.t, ".faultline-cluster") + `.then(list => window.found = list))`)
		v.Until(2*time.Minute, "run axe-core", `window.found`)
		for _, violation := range Value[[]string](v.Browser, `found`) {
			v.t.Error(violation)
		}
	}
}

const markup = `</script><img src="https://example.invalid/x.png" onerror="window.hacked=1">`

// careless prints markup, and panics at its third message.
type careless struct {
	Votes []sim.ID
	Text  string
}

func (c *careless) Start(env sim.Env) { sim.Broadcast(env, Ping{}) }

func (c *careless) Receive(env sim.Env, from sim.ID, _ any) {
	c.Votes, c.Text = append(c.Votes, from), markup
	fmt.Println(markup)
	env.Status(markup)
	env.Send(from, Ping{[]int{1, 2, 3}[len(c.Votes)]})
}

func (*careless) Timer(sim.Env, string) {}

func TestRecordedCluster(t *testing.T) {
	r, err := cluster.Record(cluster.Spec{
		Config: sim.Config{Nodes: 3, Names: []string{markup}, Link: link}, NewNode: func(sim.ID) sim.Node { return &careless{} }, Title: markup, Prints: true,
	})
	if err != nil {
		t.Fatal(err)
	}
	v := startViewer(t)
	v.play(r)
	v.idle()
	v.says(".fc-alert", "In cluster_test.go, line ")
	v.says(`.fc-row[data-changed][data-name="Votes"]`, "was 2 entries")
	v.says(`.fc-line[data-kind="print"]`, markup)
	v.shots("panic")
	v.accessible()
	v.clickOn(`document.querySelector('[data-name="Text"] .fc-value')`)
	v.says(`.fc-row[data-changed][data-name="Text"]`, `was ""`)
	v.press("Events")
	v.shots("events")
	v.accessible()
	if v.selectProcess(1); Value[bool](v.Browser, `"hacked" in window || Boolean(document.querySelector("main img") || `+buttonNamed("Crash")+`)`) {
		t.Error("a text became markup, or a recording offers moves")
	}

	// A damaged recording is reported next to the still picture.
	r.Frames[1].States[0].Process = 99
	data, _ := json.Marshal(r)
	v.Do(`` + importViewer + `.then(({ showCluster }) => showCluster(document.getElementById("cluster"), { data: { recording: ` + string(data) + ` } }))`)
	v.Until(10*time.Second, "read the error", `document.querySelector(".fc-still")?.textContent.includes("cannot be shown")`)
	v.run("bank")
	v.Do(`(isLive = false, show(), isLive = true, cell = "large", show())`)
	v.respectReducedMotion()
}

func (v viewer) preferReducedMotion() {
	features := []*emulation.MediaFeature{{Name: "prefers-reduced-motion", Value: "reduce"}}
	if _, err := chromedp.Call(v.context, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Features: features}); err != nil {
		v.t.Fatal(err)
	}
}

func (v viewer) respectReducedMotion() {
	v.preferReducedMotion()
	v.Until(30*time.Second, "read about the limit", `document.querySelector(".fc-still")?.textContent.includes("at most 24 processes")`)
	v.Do(`(cell = "gossip", show())`)
	v.Until(30*time.Second, "see the cluster", root+`.viewer`)
	if Value[bool](v.Browser, player+`.playing`) {
		v.t.Error("with reduced motion, it starts to play by itself")
	}
	start := Value[int](v.Browser, player+`.frame`)
	v.press("Play")
	v.Until(30*time.Second, "see it step", fmt.Sprintf(`(p => { window.glides ||= p.x !== p.run.frames[p.frame].x; return p.frame > %d; })(%s)`, start+1, player))
	if Value[bool](v.Browser, `glides`) {
		v.t.Error("with reduced motion, messages glide")
	}
}

// BenchmarkClusterFrames plays seven processes with more than 100 messages in flight.
// The goal is 55 frames per second, on a quiet machine.
func BenchmarkClusterFrames(b *testing.B) {
	v := startViewer(b)
	v.run("busy")
	var total struct{ Frames, Seconds, Busy, Fewest float64 }
	total.Fewest = 1e9
	for b.Loop() {
		v.seek(40 * ms)
		v.Do(`(viewer => {
			const tick = Object.getPrototypeOf(viewer).tick, sum = { Frames: 0, Busy: 0, Fewest: 1e9 };
			let start;
			const { promise, resolve } = Promise.withResolvers();
			window.playing = promise;
			viewer.tick = (now) => {
				const before = performance.now();
				tick.call(viewer, now);
				sum.Busy += performance.now() - before;
				sum.Fewest = Math.min(sum.Fewest, viewer.element.querySelectorAll(".fc-message").length + viewer.stage.swarm.spots.length);
				if (now - (start ??= now) < 4000) return void sum.Frames++;
				resolve(window.played = { ...sum, Seconds: (now - start) / 1000 });
				delete viewer.tick;
			};
			viewer.player.play(true);
		})(` + root + `.viewer)`)
		v.Until(30*time.Second, "play", `window.playing`)
		got := Value[struct{ Frames, Seconds, Busy, Fewest float64 }](v.Browser, `played`)
		total.Frames, total.Seconds, total.Busy, total.Fewest = total.Frames+got.Frames, total.Seconds+got.Seconds, total.Busy+got.Busy, min(total.Fewest, got.Fewest)
	}
	if total.Fewest < 100 {
		b.Fatalf("at times, only %v messages were in flight", total.Fewest)
	}
	b.ReportMetric(total.Frames/total.Seconds, "frames/s")
	b.ReportMetric(total.Busy/total.Frames, "script-ms/frame")
	b.ReportMetric(0, "ns/op")
}
