//go:build browser

package reader

import (
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/sample"
	"github.com/faultline-go/faultline/pkg/web/webtest"
)

// solutions has, for each scene of the tour, the moves that reach its goals in their order. A move is
// "LABEL=OPTION" for a control, "catch TEXT" for a message, "swap FROM TO" for a block, or the start of a button's name.
var solutions = map[string][]string{
	"fork-2013":         {"Mine on the new", "Mine on the old; Mine on the old; Mine on the old"},
	"double-spend":      {"Alice waits=72ms", "Alice waits=150ms", "Take a new; Pay Bob; ‹ Back; Pay Carol"},
	"hash-links":        {"Write your own block 1=you get 99; Repair", "Repair; Repair"},
	"proof-of-work":     {"Try a; Try a; Try a; Try a; Try a", "Buy; Buy; Run; Run"},
	"mining":            {"Alice finds one; ‹ Back; Bob finds one", "Bob finds one"},
	"silence":           {"Call three; Wait; Wait; Declare", "Call three; Wait; Wait; Wait; Wait; Declare; Call three; Wait; Wait; Wait; Wait; Wait; Wait; Wait; Declare"},
	"network":           {"the storm's strength=0", "catch 0", "the storm's strength=3; dice"},
	"message-loss":      {"Play Alice; Pay Di; Pay Di; Pay Ada; Pay Ed; Open the", "the storm=0"},
	"clock-drift":       {"time since the clocks were set=2", "Berlin's clock"},
	"byzantine":         {"Accuse Cy; Accuse Bo", "Demand", "Forge"},
	"cap":               {"a node=asks the other first", "Chase", "a node=obeys East"},
	"bitcoin-partition": {"miners on Bob's side=7", "miners on Bob's side=3; the repair=when you say; Wait; Wait; Wait; Wait; Wait; Repair"},
	"two-generals":      {"messages in the plan=2", "catch attack at dawn", "the enemy"},
	"quorums":           {"tell Bo", "loyal generals=3; votes for a decision=3", "traitors=2; loyal generals=5; votes for a decision=5"},
	"raft":              {"Crash Ed", "Crash Ada", "Restart Ed"},
	"consensus-latency": {"distance=0", "distance=4"},
	"crashes":           {"Restart PBFT node 3", "Crash Nakamoto node 4; Crash Nakamoto node 5; Crash Nakamoto node 6"},
	"primary-backup":    {"customers before the crash=7", "the primary says “paid”=after the backup"},
	"state-machine":     {"swap 0 2", "swap 2 1", "replica 2"},
	"timing-models":     {"the delay=7", "the network; Widen; Widen; Widen; Leave"},
	"needs-synchrony":   {"the day; Wait; Wait; Wait; Let the news", "Alice can delay the news=by a minute"},
	"idempotency":       {"the node ignores=nothing", "the node ignores=known numbers", "Send it; Send it; Send it"},
	"finality":          {"upper node=right", "Repair"},
	"database":          {"Next; Hear; Sell; Next; Hear; Hear; Refuse; Next; Hear; Hear; Sell", "Allow two; Hear; Hear; Hear"},
	"a-third":           {"the quorum=8", "the quorum=7; validator 4"},
	"race":              {"Bob's confirmations=1; attempt; attempt; Publish", "your miners=6; Bob's confirmations=6; Publish"},
	"confirmations":     {"confirmations that Bob waits for=5", "each thief's % of the hash rate=50; confirmations that Bob waits for=7"},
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
	label, option, isControl := strings.Cut(move, "=")
	control := fmt.Sprintf(`[...%s.querySelectorAll(".faultline-control > [aria-label]")].find(e => e.ariaLabel === %q)`, p.scene, label)
	handle := fmt.Sprintf(`[...%s.querySelectorAll("[role=slider]")].find(e => e.ariaLabel === %q)`, p.scene, label)
	var from, to int
	_, notSwap := fmt.Sscanf(move, "swap %d %d", &from, &to)
	switch text, catches := strings.CutPrefix(move, "catch "); {
	case catches:
		// It takes the last such message, because the first may be lost anyway.
		p.Click(p.button("↻ Play again"))
		p.Until(patience, "see the message", fmt.Sprintf(`(({ player }, text) => {
			const { x0, x1 } = player.run.flights.findLast(f => player.run.texts[f.text] === text);
			player.play(false), player.seek((x0 + x1) / 2); // scripted: the mouse of a test cannot follow a moving message
			return true;
		})(%s.scene.play, %q)`, p.scene, text))
		x, y := p.Hover(p.button("Catch “" + text))
		p.ClickAt(x, y)
	case notSwap == nil:
		p.Drag(fmt.Sprintf(`%s.querySelectorAll("[data-movable]")[%d]`, p.scene, from), 0.5, 0.5+1.1*float64(to-from), 3)
	case move == "‹ Back": // the next move is made at that earlier moment
		p.Click(p.button(label))
		return
	case !isControl:
		p.Click(p.button(label))
	case webtest.Value[bool](p.Browser, "Boolean("+handle+")"):
		widths := webtest.Value[float64](p.Browser, fmt.Sprintf(`(({ data, play }, handle, label, option) => {
			const { options, chosen } = data.controls.find(c => c.label === label), [from, to] = (play?.story.castAt(0) ?? data.chart.cast).find(a => a.control === label).track;
			return (options.indexOf(option) - chosen) / (options.length - 1) * (to - from) / 100 * handle.offsetParent.clientWidth / (handle.offsetWidth - 2);
		})(%s.scene, %s, %q, %q)`, p.scene, handle, label, option))
		p.Drag(handle, 0.5, 0.5+widths, 2)
	case webtest.Value[bool](p.Browser, control+`.matches("textarea, [type=text]")`):
		p.Click(control)
		p.Press("Control+a")
		p.Type(option)
		p.Press("Enter")
		p.Until(patience, "see the text in the scene", fmt.Sprintf(`%s.querySelector(".fs-stage").textContent.includes(%q)`, p.scene, option))
	case webtest.Value[bool](p.Browser, control+`.type === "range"`):
		share := webtest.Value[float64](p.Browser, fmt.Sprintf(`(({ options }) => options.indexOf(%q) / (options.length - 1))(%s.scene.data.controls.find(c => c.label === %q))`, option, p.scene, label))
		p.Drag(control, share, share, 1)
	default:
		p.Click(fmt.Sprintf(`[...%s.querySelectorAll("label")].find(l => l.textContent === %q)`, control, option))
	}
	p.finish()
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

// A reader wins every bet and reaches every goal, and finds all of that again after a reload.
func TestEveryGoalOfTheTour(t *testing.T) {
	v := newVisitor(t, ours)
	cells := v.cells
	v.Resize(1366, 768)
	v.Visit(v.address + tourPage)
	v.sceneIn("main").want("the first bet is on the first screen", `.querySelector(".fs-answers").getBoundingClientRect().bottom < innerHeight`, "true")
	v.Screenshot("wide-tour")
	goals := 0
	for _, c := range cells {
		p := v.sceneIn(area(c.index))
		p.screenshot("wide-" + c.ID + "-1")
		p.bet(true)
		p.finish()
		p.screenshot("wide-" + c.ID + "-2")
		p.want(c.ID+", the bet is won", ".dataset.won", "true")
		if p.turnToStage() {
			p.screenshot("wide-" + c.ID + "-2-stage")
		}
		p.want(c.ID+", goals", `.querySelectorAll(".fs-goals li").length`, strconv.Itoa(len(solutions[c.ID])))
		for i, moves := range solutions[c.ID] {
			reached := fmt.Sprintf(`.querySelectorAll(".fs-goals li")[%d].matches("[data-reached]")`, i)
			p.want(c.ID+", a goal is reached before "+moves, reached, "false")
			for move := range strings.SplitSeq(moves, "; ") {
				p.move(move)
			}
			p.want(c.ID+", a goal is reached after "+moves, reached, "true")
			p.screenshot(fmt.Sprint("wide-", c.ID, "-goal-", i+1))
			goals++
		}
	}
	v.Visit(v.address + tourPage)
	score := fmt.Sprintf("You have played %d of %[1]d scenes, won %[1]d of your %[1]d bets, and reached %d of %[2]d goals.", len(cells), goals)
	v.Until(patience, "read "+score, fmt.Sprintf("%s?.textContent === %q", find(".score"), score))
	v.Until(patience, "see the parts ticked", `document.querySelectorAll('.contents [data-progress="✓"]').length === 8`)
	for _, dark := range []bool{true, false} {
		v.Dark(dark)
		v.checkAccessibility("main")
	}
}

func TestDrawingsKeepTheirColoursInTheDark(t *testing.T) {
	v := newVisitor(t, ours)
	v.Resize(1366, 768)
	v.Visit(v.address + tourPage)
	const colours = `[...%s.querySelectorAll(".fs-drawing :not(.fs-timer)")]
		.map(part => getComputedStyle(part)).map(style => style.fill + " " + style.stroke)`
	v.Do(`document.head.insertAdjacentHTML("beforeend", "<style>* { transition: none !important }</style>")`)
	faces := 0
	for _, c := range v.cells {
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
func TestEveryBetOfTheTourOnAPhone(t *testing.T) {
	v := newVisitor(t, ours)
	v.Resize(390, 844)
	v.Visit(v.address + tourPage)
	v.sceneIn("main")
	v.Screenshot("phone-tour")
	if bytes := v.downloaded(); bytes > pageBudget {
		t.Errorf("the page has downloaded %d bytes before anything was touched", bytes)
	}
	v.setBroken(true)
	for _, c := range sample.Of(t, v.cells) {
		p := v.sceneIn(area(c.index))
		p.screenshot("phone-" + c.ID + "-1")
		p.want(c.ID+", the outcome shows before the bet", `.innerText.includes(`+p.scene+`.scene.data.chart?.outcome.text ?? `+p.scene+`.scene.play.outcome.text)`, "false")
		p.want(c.ID+", something is red or green before the bet", `.querySelector(".fs-actor:is([data-kind=area], [data-kind=page], [data-kind=sign])[data-mood], [data-state=bad]")`, "null")
		p.want(c.ID+", the question fits on the screen", ".offsetHeight < 760", "true")
		p.bet(false)
		p.finish()
		p.screenshot("phone-" + c.ID + "-2")
		p.want(c.ID+", the bet is won", ".dataset.won", "false")
		if p.turnToStage() {
			p.screenshot("phone-" + c.ID + "-2-stage")
		}
		if size := webtest.Value[float64](v.Browser, smallest+"("+p.scene+")"); size < 12 {
			t.Errorf("%s has a text of %v pixels", c.ID, size)
		}
	}
	v.checkWidth()
}

// A scene with answers of its own offers its chart after the run, and keeps the reader's moves meanwhile.
func TestTheChartAfterAScene(t *testing.T) {
	v := newVisitor(t, ours)
	v.Visit(v.address + tourPage)
	p := v.sceneIn(area(v.cell("message-loss").index))
	p.want("before the bet, there is a chart", `.querySelector(".fs-plot, .fs-turn button")`, "null")
	p.bet(true)
	p.finish()
	p.move("Play Alice")
	stage := webtest.Value[string](p.Browser, p.scene+`.querySelector(".fs-stage").textContent`)
	p.Click(p.button("See the chart"))
	p.want("the lines of the chart", `.querySelectorAll(".fs-curve").length`, "2")
	p.want("the ring of a guess", `.querySelector(".fs-guess")`, "null")
	p.Click(p.button("‹ Back to the scene"))
	p.want("the stage", `.querySelector(".fs-stage").textContent`, stage)
}

// Clicks that are made while the program works on an earlier one are not lost, and a double click crashes a node once.
func TestQuickMovesInAScene(t *testing.T) {
	v := newVisitor(t, ours)
	v.Visit(v.address + tourPage)
	p := v.sceneIn(area(v.cell("crashes").index))
	p.bet(true)
	p.finish()
	var clicks []string
	for _, node := range []string{"4", "5", "5", "6"} {
		clicks = append(clicks, p.button("Crash Nakamoto node "+node)+".click()") // scripted: an answer could arrive between real clicks, and hide the race
	}
	p.Do("(" + strings.Join(clicks, ", ") + ")")
	p.Until(patience, "see three moves", p.scene+".scene.play.session.branch.moves.length === 3")
	p.finish()
	p.want("the crashed miners", `.querySelectorAll("[data-kind=miner][data-crashed]").length`, "6")
	p.want("the caption", `.querySelector(".fs-caption").textContent`, "✓ With 1 of 7 miners, Nakamoto's chain carries on.")
}

// One goal is spelled out at a time, and a changed run gets its own explanation.
func TestTheGoalsOfAScene(t *testing.T) {
	v := newVisitor(t, ours)
	v.Visit(v.address + tourPage)
	p := v.sceneIn(area(v.cell("timing-models").index))
	p.bet(true)
	p.finish()
	const current = `.querySelector(".fs-goals [data-current] > span").textContent.slice(0, 9)`
	p.want("the first goal", current, "Drag the ")
	p.Click(p.button("2"))
	p.want("the picked goal", current, "Take over")
	p.move("the delay=7")
	p.want("a new explanation", `.querySelector(".fs-why").textContent.includes("A longer delay")`, "true")

	// One more general needs one more control, so the page makes the scene again.
	p = v.sceneIn(area(v.cell("quorums").index))
	p.bet(true)
	p.finish()
	p.move("loyal generals=3")
	p.want("the bet's verdict on another run", `.querySelector(".fs-verdict").textContent`, "")
}

// A machine's many steps play in seconds, and the keyboard moves what the mouse can drag.
func TestPaceAndKeysOfAScene(t *testing.T) {
	v := newVisitor(t, ours)
	v.Visit(v.address + tourPage)
	p := v.sceneIn(area(v.cell("proof-of-work").index))
	p.bet(true)
	p.finish()
	for move := range strings.SplitSeq("Buy; Run; Buy; Run; Run", "; ") { // until a hash needs two zeros
		p.move(move)
	}
	p.Click(p.button("Run the machines"))
	p.Until(patience, "see the machines run", p.scene+`.scene.play.player.playing`)
	// No frame advances the run by more than a tenth of a second, however slow the machine is.
	p.Do(fmt.Sprintf(`(window.played = 0, requestAnimationFrame(function count(now, before = now) {
		played += Math.min(now - before, 100);
		if (%s.scene.play.player.playing) requestAnimationFrame(next => count(next, now));
	}))`, p.scene))
	p.Until(patience, "see the end", p.scene+`.dataset.phase === "ended"`)
	if played := webtest.Value[float64](p.Browser, "played"); played > 20_000 {
		t.Errorf("the run plays for %.0f ms", played)
	}

	p = v.sceneIn(area(v.cell("finality").index))
	p.bet(true)
	p.finish()
	p.TabTo(p.scene + `.querySelector("[role=slider]")`)
	p.Press("ArrowRight")
	p.finish()
	p.want("after the arrow key, the first goal is reached", `.querySelector(".fs-goals li").matches("[data-reached]")`, "true")
}

// The code of a scene is downloaded when its fold is opened.
func TestTheCodeOfAScene(t *testing.T) {
	v := newVisitor(t, ours)
	v.Visit(v.address + tourPage)
	v.Click(find(".source > summary"))
	v.Until(patience, "read the code", find(".source pre")+`?.textContent.startsWith("// A retelling")`)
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
	p.Click(p.button("Crash Ed"))
	v.Until(patience, "read that the download failed", p.scene+`.innerText.includes("could not be loaded")`)
	v.setBroken(false)
	v.downloaded()
	p.move("Crash Ed")
	if bytes := v.downloaded(); bytes > programBudget {
		t.Errorf("the first move has downloaded %d bytes", bytes)
	}
	p.Click(p.button("Details"))
	viewer := p.scene + `.querySelector(".faultline-cluster")?.viewer`
	v.Until(patience, "see the details", viewer)
	p.screenshot("details")
	p.want("in the details, Ed is", `.querySelector(".faultline-cluster").viewer.player.run.life(4, `+viewer+`.player.frame)`, "down")
	p.want("the details are at the scene's time", ".scene.play.player.time === "+viewer+".player.time", "true")
}
