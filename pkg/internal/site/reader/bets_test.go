//go:build browser

package reader

import (
	"fmt"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/internal/testkit/webtest"
)

// guestsScene opens the scene that has every kind of move.
func guestsScene(t *testing.T) player {
	v := newVisitor(t, folded)
	v.Resize(1366, 768)
	v.Visit(v.address + tourPage)
	return v.sceneIn(area(v.cell("guests").index))
}

func TestNothingMovesBeforeTheBetIsJudged(t *testing.T) {
	p := guestsScene(t)
	// It counts all that a pointer or the keyboard can reach, apart from the answers and the player's buttons.
	const moves = `.querySelectorAll(".fs-stage :is([role=button], [role=slider], [tabindex='0']), .fs-moves button, .fs-controls:not([inert]) input").length`
	p.want("before the bet, the moves", moves, "0")
	p.Do(p.scene + `.addEventListener("click", () => { // scripted: the run must not end before the test has looked
		const { player } = ` + p.scene + `.scene.play, [{ x0, x1 }] = player.run.flights;
		player.play(false), player.seek((x0 + x1) / 2);
	}, { once: true })`)
	p.Click(p.button("Carol"))
	p.Until(patience, "see the coin", p.scene+`.querySelector(".fs-message")`)
	p.want("while the run plays, the moves", moves, "0")
	p.want("the way to the details", `.innerText.includes("Details")`, "false")
	bob := webtest.Value[[2]float64](p.Browser, `(b => [b.x + b.width / 2, b.y + b.height / 2])(`+p.scene+`.querySelector("[data-actor=Bob]").getBoundingClientRect())`)
	p.ClickAt(bob[0], bob[1])
	p.finish()
	p.want("the verdict", `.querySelector(".fs-verdict").textContent`, "You bet “Carol”, but the answer is “Bob”.")
	for _, name := range []string{"Crash Bob", "Greet Bob", "the light", "Roll", "Details"} {
		p.Until(patience, "be offered "+name, p.button(name))
	}
	p.TabTo(p.scene + `.querySelector("[role=slider]")`)
	p.Press("ArrowRight")
	p.finish()
	p.want("after an arrow key, the sun", `.scene.data.controls.at(-1).chosen`, "1")
	p.Drag(p.scene+`.querySelector("[role=slider]")`, 0.5, 6, 6)
	p.finish()
	p.want("after a drag, the sun", `.scene.data.controls.at(-1).chosen`, "2")
	p.want("the verdict on another run", `.querySelector(".fs-verdict").textContent`, "")
}

func TestAReaderKeepsTheOrderOfTheAnswers(t *testing.T) {
	sample.Slow(t)
	p := guestsScene(t)
	order := func() string {
		p.Visit(p.address + tourPage)
		p.sceneIn(area(p.cell("guests").index))
		return webtest.Value[string](p.Browser, p.scene+`.querySelector(".fs-answers").textContent`)
	}
	if first, second := order(), order(); first != second {
		t.Errorf("the answers are %s, and after a reload %s", first, second)
	}
	orders := map[string]bool{}
	for reader := range 4 {
		p.Do(fmt.Sprintf(`localStorage.setItem("faultline-reader", "%d")`, reader))
		orders[order()] = true
	}
	if len(orders) < 2 {
		t.Errorf("four readers all see %v", orders)
	}
}

func TestASliderThatAddsControlsStaysUnderTheHand(t *testing.T) {
	p := guestsScene(t)
	p.bet(true)
	p.finish()
	slider := p.scene + `.querySelector("[aria-label=guests]")`
	p.Do("window.held = " + slider)
	check := func(guests string) {
		t.Helper()
		p.Until(patience, "see "+guests+" guests", p.scene+`.querySelectorAll('[aria-label^="guest "]').length === `+guests)
		p.want("the slider is the same, and has the focus", `.contains(held) && document.activeElement === held`, "true")
		p.want("the outputs that can be seen", `.closest(".faultline-outputs").querySelectorAll(":scope > *").values().filter(e => e.checkVisibility()).toArray().length`, "1")
	}
	p.Drag(slider, 0, 1, 12)
	check("13")
	p.Press("ArrowLeft")
	check("12")
	p.Press("Home")
	check("1")
}

func TestGoalsTheDieAndTheChartOfAScene(t *testing.T) {
	p := guestsScene(t)
	p.want("before the bet, there is a chart", `.querySelector(".fs-plot, .fs-turn button")`, "null")
	p.bet(true)
	p.finish()
	const current = `.querySelector(".fs-goals [data-current] > span").textContent`
	p.move("the light")
	p.want("the badge", `.querySelector(".fs-badge").textContent`, "★ Goal reached")
	p.want("the goal below the badge", current, "Switch the light on.")
	p.Click(p.button("Next goal"))
	p.want("the next goal", current, "Invite ten guests.")
	p.want("the badge above an open goal", `.querySelector(".fs-badge").textContent`, "")
	p.Click(p.button("✓"))
	p.want("the picked goal", current, "Switch the light on.")

	seen := map[string]bool{}
	for range 3 {
		seen[webtest.Value[string](p.Browser, p.scene+`.querySelector(".fs-caption").textContent`)] = true
		p.move("Roll")
	}
	if len(seen) != 3 {
		t.Errorf("two rolls give only %v", seen)
	}

	p.move("Crash Bob")
	p.Click(p.button("See the chart"))
	p.want("the lines of the chart", `.querySelectorAll(".fs-curve:not(.fs-faint)").length`, "1")
	p.want("the ring of a guess", `.querySelector(".fs-guess")`, "null")
	p.Click(p.button("‹ Back to the scene"))
	p.want("the crash is kept", `.querySelectorAll("[data-crashed]").length`, "1")
}

// Clicks that are made while the program works on an earlier one are not lost, and a double click crashes a node once.
func TestQuickMovesInAScene(t *testing.T) {
	p := guestsScene(t)
	p.bet(true)
	p.finish()
	var clicks []string
	for _, name := range []string{"Bob", "Carol", "Carol", "Dave"} {
		clicks = append(clicks, p.button("Crash "+name)+".click()") // scripted: an answer could arrive between real clicks, and hide the race
	}
	p.Do("(" + strings.Join(clicks, ", ") + ")")
	p.Until(patience, "see three moves", p.scene+".scene.play.session.branch.moves.length === 3")
	p.finish()
	p.want("the crashed nodes", `.querySelectorAll("[data-crashed]").length`, "3")
}

func TestASceneCanBeBetOnAgain(t *testing.T) {
	sample.Slow(t)
	p := guestsScene(t)
	p.bet(false)
	p.finish()
	p.move("the light")
	p.Visit(p.address + tourPage) // the controls return to where the question is about them
	p.sceneIn(area(p.cell("guests").index))
	p.Click(p.scene + `.querySelector(".fs-footer summary")`)
	p.Click(p.button("Bet again"))
	p.want("the bet is open again", ".dataset.phase", "bet")
	p.bet(true)
	p.finish()
	p.want("the second bet counts", ".dataset.won", "true")
	p.want("the goal stays reached", `.querySelectorAll(".fs-goals [data-reached]").length`, "1")
}

func TestABetIsNotJudgedAgainstAnotherRunWithTheSameAnswer(t *testing.T) {
	p := guestsScene(t)
	p.bet(true)
	p.finish()
	const key = "`faultline-scene ${location.pathname} Who gets the coin?`"
	for _, verdict := range []string{"You called it!", ""} {
		p.Visit(p.address + tourPage)
		p.sceneIn(area(p.cell("guests").index))
		p.want("the verdict", `.querySelector(".fs-verdict").textContent`, verdict)
		p.Do(`(key => localStorage.setItem(key, JSON.stringify({...JSON.parse(localStorage[key]), exact: "Another ending."})))(` + key + ")")
	}
}

// The question has stayed, but its answers have changed since the reader bet.
func TestABetOnAnAnswerThatIsGoneIsSetAside(t *testing.T) {
	p := guestsScene(t)
	p.Do("localStorage.setItem(`faultline-scene ${location.pathname} Who gets the coin?`, " + `'{"guess": "Ed", "right": "Ed", "won": true, "goals": []}')`)
	for _, phase := range []string{"bet", "ended"} {
		p.Visit(p.address + tourPage)
		p.Until(patience, "find the earlier bet", find(".faultline-earlier-bets")+`?.textContent.includes("You bet “Ed”, and won.")`)
		if p.want("the scene", ".dataset.phase", phase); phase == "bet" {
			p.bet(true)
		}
	}
}
