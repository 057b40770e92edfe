//go:build browser

package reader

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/internal/testkit/webtest"
)

// solutions has, for each scene of the tour, the moves that reach its first goals in their order. A move is
// "LABEL=OPTION" for a control, "catch", or the start of a button's name. The run plays to its end after each, except before " + ".
var solutions = map[string][]string{
	"double-spend":  {"Pay Bob + Pay Dave"},
	"timestamps":    {"hours since the clocks were set=6", "Seoul's clock=is turned back"},
	"one-computer":  {"Tokyo=has crashed", "Tokyo=is slow", "Tokyo=is cut off"},
	"retries":       {"Tokyo ignores=lookalikes", "Tokyo ignores=known numbers", "catch"},
	"two-generals":  {"messages in the plan=4", "messages in the plan=6"},
	"backup":        {"the storm arrives=2.4s", "the storm arrives=1.8s; Tokyo says “paid”=after the copy", "the storm breaks=the cable"},
	"raft":          {"Crash Berlin", "Crash Tokyo", "Restart Berlin"},
	"cap":           {"Let Carol buy a bike", "without a majority, a shop=keeps selling", "the shark=sleeps; Let Carol buy a bike"},
	"who-lies":      {"Tokyo blames=the voter", "signatures=on"},
	"two-thirds":    {"Alice's computers=2", "votes for a sale=all; Alice's trick=stay silent", "votes for a sale=over two thirds; Alice's computers=2; computers=7"},
	"timeouts":      {"the timeout=grows", "seconds that a round needs=11", "Alice's delay=follows the timeout"},
	"proof-of-work": {"Alice's machines=4", "Alice's names=1000000"},
	"longest-chain": {"Berlin=west", "Berlin=east; minutes until the repair=5", "minutes until the repair=100"},
	"confirmations": {"Alice's tenths of the hash rate=4", "Alice's tenths of the hash rate=3; confirmations that Bob waits for=1", "Alice's tenths of the hash rate=6; confirmations that Bob waits for=8"},
	"latency":       {"the till=Paxos", "the till=PBFT", "distance=3"},
	"your-chain":    {"quorum, out of 7=7", "agreement by=mining; confirmations=1; in a partition=keep selling", "agreement by=voting; quorum, out of 7=5; in a partition=stop"},
}

// finale is the ID of the tour's last scene, which has a scorecard instead of a bet.
const finale = "your-chain"

// bets returns the cells of the scenes that take a bet.
func (c course) bets() []liveCell {
	return slices.DeleteFunc(slices.Clone(c.cells), func(c liveCell) bool { return c.ID == finale })
}

// player plays one scene.
type player struct {
	*visitor
	scene string // an expression for its element
}

func (v *visitor) sceneIn(selector string) player {
	p := player{v, find(selector + " .faultline-scene")}
	v.Until(patience, "see the scene", p.scene+"?.scene")
	return p
}

func (p player) button(name string) string {
	return fmt.Sprintf(`[...%s.querySelectorAll("button, [role=button]")].find(b => (b.title || b.textContent).startsWith(%q))`, p.scene, name)
}

// bet gives the right answer or a wrong one. On a chart, it moves the guess with the keyboard.
func (p player) bet(win bool) {
	p.t.Helper()
	if webtest.Value[bool](p.Browser, "Boolean("+p.scene+".scene.data.answers)") {
		p.Click(p.button(webtest.Value[string](p.Browser, fmt.Sprintf(`(({ data }) => data.answers.find(a => a === data.recording.scene.outcome.answer === %v))(%s.scene)`, win, p.scene))))
		return
	}
	plot := p.scene + `.querySelector(".fs-plot")`
	p.Do(plot + `.scrollIntoView({ block: "center", behavior: "instant" })`)
	p.want("an untouched guess is refused", `.querySelector(".fs-answers button").disabled`, "true")
	x, _ := p.Hover(plot)
	p.ClickAt(x, webtest.Value[float64](p.Browser, fmt.Sprintf(`((box, at) => box.bottom - 1 - (box.height - 2) * (%v ? at : (at + 0.5) %% 1))(%s.getBoundingClientRect(), %s.scene.data.chart.truth.at)`, win, plot, p.scene)))
	p.Click(p.button("That is my guess"))
}

// finish waits for the program, and goes to the end of the run.
func (p player) finish() {
	p.t.Helper()
	p.Until(patience, "see the result", fmt.Sprintf(`!%s.closest(".faultline-outputs").dataset.faultlineState && !%[1]s.querySelector("[aria-busy]")`, p.scene))
	p.Frame()
	if webtest.Value[bool](p.Browser, p.scene+`.dataset.phase !== "ended"`) {
		p.Click(p.button("Skip to the end") + " ?? " + p.scene + `.querySelector(".fs-caption")`)
	}
	p.Until(patience, "see the end", p.scene+`.dataset.phase === "ended"`)
	p.settle()
}

// turnToStage leaves the scene's chart for its stage, and reports whether it has both.
func (p player) turnToStage() bool {
	p.t.Helper()
	if !webtest.Value[bool](p.Browser, p.scene+`.matches("[data-charting]")`) {
		return false
	}
	p.Click(p.button("Now try it yourself"))
	p.finish()
	return true
}

// settle ends the transitions, so that everything stands in its place.
func (p player) settle() {
	p.Do("document.getAnimations().forEach(a => a.effect.getTiming().iterations < Infinity && a.finish())")
}

func (p player) move(move string) {
	p.t.Helper()
	for part := range strings.SplitSeq(move, " + ") {
		if label, option, isControl := strings.Cut(part, "="); isControl {
			p.choose(label, option)
		} else if part == "catch" {
			p.catch()
		} else {
			p.Click(p.button(label))
		}
	}
	p.finish()
}

// catch plays the run again, and catches its first message.
func (p player) catch() {
	p.t.Helper()
	p.Click(p.button("↻ Play again"))
	p.Do(`(({ player }) => {
		const [{ x0, x1 }] = player.run.flights;
		player.play(false), player.seek((x0 + x1) / 2); // scripted: the mouse of a test cannot follow a moving message
	})(` + p.scene + `.scene.play)`)
	p.ClickAt(p.Hover(p.button("Catch “")))
}

// choose moves a control, wherever the scene shows it.
func (p player) choose(label, option string) {
	p.t.Helper()
	control := fmt.Sprintf(`[...%s.querySelectorAll(".faultline-control > [aria-label]")].find(e => e.ariaLabel === %q)`, p.scene, label)
	handle := fmt.Sprintf(`[...%s.querySelectorAll("[role=slider]")].find(e => e.ariaLabel.startsWith(%q))`, p.scene, label)
	has := func(element string) bool { return webtest.Value[bool](p.Browser, "Boolean("+element+")") }
	if has(control + "?.matches('[role=radiogroup]')") {
		p.Click(fmt.Sprintf(`[...%s.querySelectorAll("label")].find(l => l.textContent === %q)`, control, option))
		return
	}
	slider := fmt.Sprintf("%s.scene.sliderFor(%q)", p.scene, label)
	options := webtest.Value[[]string](p.Browser, slider+"?.options ?? []")
	wanted := slices.Index(options, option)
	if wanted < 0 {
		p.t.Fatalf("the control %q has the options %q, but not %q", label, options, option)
	}
	chosen := func() int { return webtest.Value[int](p.Browser, slider+".chosen()") }
	switch {
	case has(control + "?.matches('select')"):
		p.Choose(control, wanted)
	case has(control):
		share := float64(wanted) / float64(len(options)-1)
		p.Drag(control, share, share, 1)
	case has(handle):
		p.Click(handle) // this moves it by one option, and gives it the keyboard
	default: // each click on the thing chooses its next option
		for range (wanted - chosen() + len(options)) % len(options) {
			p.Click(p.button(label + ": "))
			// The new run may move the thing, and a click on it would then be lost.
			p.Until(patience, "see the new run", "!"+p.scene+`.closest(".faultline-outputs").dataset.faultlineState`)
			p.settle()
		}
	}
	for range len(options) {
		if steps := wanted - chosen(); steps != 0 {
			p.Press(map[bool]string{true: "ArrowRight", false: "ArrowLeft"}[steps > 0])
		}
	}
	if chosen() != wanted {
		p.t.Fatalf("the control %q stands at %q instead of %q", label, options[chosen()], option)
	}
}

func (p player) want(what, expression, want string) {
	p.t.Helper()
	if got := webtest.Value[string](p.Browser, "String("+p.scene+expression+")"); got != want {
		p.t.Errorf("%s: got %s, want %s; the scene says:\n%s", what, got, want, webtest.Value[string](p.Browser, p.scene+".innerText"))
	}
}

// smallest is the size of the smallest text in an element, in pixels.
const smallest = `(scene => Math.min(...[...scene.querySelectorAll("*")]
	.filter(e => e.checkVisibility() && [...e.childNodes].some(n => n.nodeType === 3 && n.data.trim()))
	.map(e => parseFloat(getComputedStyle(e).fontSize))))`

func (p player) screenshot(name string) {
	if os.Getenv("FAULTLINE_SCREENSHOTS") == "" {
		return
	}
	p.settle()
	p.Do(p.scene + `.scrollIntoView({ block: "start", behavior: "instant" })`)
	p.Screenshot(name)
}

func TestDrawingsKeepTheirColoursInTheDark(t *testing.T) {
	sample.Slow(t)
	v := newVisitor(t, ours)
	v.Resize(1366, 768)
	v.Visit(v.address + tourPage)
	const colours = `[...%s.querySelectorAll(".fs-drawing :not(.fs-timer)")]
		.map(part => getComputedStyle(part)).map(style => style.fill + " " + style.stroke)`
	v.Do(`document.head.insertAdjacentHTML("beforeend", "<style>* { transition: none !important }</style>")`)
	faces := 0
	for _, c := range v.bets() {
		p := v.sceneIn(area(c.index))
		v.Dark(false)
		light := webtest.Value[[]string](v.Browser, fmt.Sprintf(colours, p.scene))
		v.Dark(true)
		dark := webtest.Value[[]string](v.Browser, fmt.Sprintf(colours, p.scene))
		p.screenshot("dark-" + c.ID)
		if !slices.Equal(light, dark) {
			t.Errorf("%s: the drawings have the colours\n%v\nin the dark theme, and otherwise\n%v", c.ID, dark, light)
		}
		faces += webtest.Value[int](v.Browser, p.scene+`.querySelectorAll(".fs-drawing .fs-skin").length`)
	}
	if faces == 0 {
		t.Error("no scene shows a person")
	}
}

// A reader on a phone loses every bet, and needs no program for that.
func TestBetsNeedNoProgram(t *testing.T) {
	v := newVisitor(t, ours)
	v.Resize(390, 844)
	v.Visit(v.address + tourPage)
	v.sceneIn("main")
	v.Screenshot("phone-tour")
	if bytes := v.downloaded(); bytes > pageBudget {
		t.Errorf("the page has downloaded %d bytes before anything was touched", bytes)
	}
	v.setBroken(true)
	for _, c := range sample.Of(t, v.bets()) {
		p := v.sceneIn(area(c.index))
		p.bet(false)
		p.finish()
		p.want(c.ID+", the bet is won", ".dataset.won", "false")
		p.turnToStage()
	}
}

// The code of a scene is downloaded when its fold is opened.
func TestTheCodeOfAScene(t *testing.T) {
	v := newVisitor(t, ours)
	v.Visit(v.address + tourPage)
	v.Click(find(".source > summary"))
	v.Until(patience, "read the code", find(".source pre")+`?.textContent.includes('tour.Play("double-spend"')`)
}

// Details opens the cluster viewer on the run with the reader's moves, and a failed download can be tried again.
func TestASceneAndItsDetails(t *testing.T) {
	v := newVisitor(t, ours)
	v.Visit(v.address + tourPage)
	v.setBroken(true)
	p := v.sceneIn(area(v.cell("raft").index))
	p.Click(p.button("Just show me"))
	p.finish()
	p.want("a skipped bet is judged", ".dataset.won", "undefined")
	p.Click(p.button("Crash Berlin"))
	v.Until(patience, "read that the download failed", p.scene+`.innerText.includes("could not be loaded")`)
	v.setBroken(false)
	v.downloaded()
	p.move("Crash Berlin")
	if bytes := v.downloaded(); bytes > programBudget {
		t.Errorf("the first move has downloaded %d bytes", bytes)
	}
	p.Click(p.button("Details"))
	viewer := p.scene + `.querySelector(".faultline-cluster")?.viewer`
	v.Until(patience, "see the details", viewer)
	p.screenshot("details")
	p.want("in the details, Berlin is", `.querySelector(".faultline-cluster").viewer.player.run.life(2, `+viewer+`.player.frame)`, "down")
	p.want("the details are at the scene's time", ".scene.play.player.time === "+viewer+".player.time", "true")
}

func TestAMoveDuringAReplayReachesItsGoal(t *testing.T) {
	v := newVisitor(t, ours)
	v.Visit(v.address + tourPage)
	for _, id := range []string{"double-spend", "raft"} {
		p := v.sceneIn(area(v.cell(id).index))
		p.bet(true)
		p.finish()
		if id == "raft" {
			p.move("↻ Play again + Pause + Crash Paris")
			p.want("a crash that the story makes anyway is a move", ".scene.isChanged", "false")
		}
		p.move("↻ Play again + Pause + " + solutions[id][0])
		p.want(id+", the first goal is reached", `.querySelector(".fs-goals li").matches("[data-reached]")`, "true")
	}
}
