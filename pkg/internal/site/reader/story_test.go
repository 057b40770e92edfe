//go:build browser

package reader

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/internal/testkit/webtest"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// screen is what a reader sees the tour on.
type screen struct {
	Name          string
	width, height int64
	dark          bool
}

var screens = []screen{{"wide", 1366, 768, false}, {"phone-dark", 390, 844, true}, {"wide-dark", 1366, 768, true}, {"phone", 390, 844, false}}

// tallOnAPhone lists the scenes that leave room for their question on a phone, but not for all answers.
var tallOnAPhone = []string{"who-lies", "longest-chain"}

const rulesShown = `document.querySelectorAll(".rules:not([hidden]) li:not([hidden])").length`

// A reader wins every bet and reaches goals in every scene, and finds all of that again after a reload.
func TestTheWholeStory(t *testing.T) {
	sample.Slow(t)
	for _, s := range sample.Of(t, screens) {
		t.Run(s.Name, func(t *testing.T) {
			v := newVisitor(t, ours)
			v.Resize(s.width, s.height)
			v.Dark(s.dark)
			v.Visit(v.address + tourPage)
			v.sceneIn("main")
			v.Screenshot(s.Name + "-tour")
			for _, c := range v.bets() {
				v.playScene(c, s)
			}
			v.playFinale(s)
			goals := webtest.Value[int](v.Browser, `document.querySelectorAll(".fs-goals [data-reached]").length`)

			v.Visit(v.address + tourPage)
			score := fmt.Sprintf("You have played %d of %[1]d scenes, guessed %d of %[2]d results right, and reached %d of", len(v.cells), len(v.bets()), goals)
			v.Until(patience, "read "+score, fmt.Sprintf("%s?.textContent.startsWith(%q)", find(".score"), score))
			v.Until(patience, "see the chapters ticked", `document.querySelectorAll('.contents [data-progress="✓"]').length === 5`)
			v.Until(patience, "see every text and rule", `!`+find("[data-veiled], .rules li[hidden]"))
			label, option, _ := strings.Cut(solutions[finale][0], "=")
			v.Until(patience, "see the last design again", fmt.Sprintf(`%s.scorecard.design[%q] === %q && !%s`,
				find(".fs-scorecard"), label, option, find(`[data-faultline-state="computing"]`)))
			player{v, find(".fs-scorecard")}.settle()
			if s.width == 390 {
				v.checkWidth()
			}
			v.checkAccessibility("html")
		})
	}
}

func (v *visitor) playScene(c liveCell, s screen) {
	p, name := v.sceneIn(area(c.index)), s.Name+"-"+c.ID
	ending := find("#cell-" + c.ID + "-end > .veil + *")
	rules := webtest.Value[int](v.Browser, rulesShown)
	p.screenshot(name + "-1")
	p.want(c.ID+", the outcome shows before the bet", `.innerText.includes(`+p.scene+`.scene.play.outcome.text)`, "false")
	p.want(c.ID+", something is red or green before the bet", `.querySelector(".fs-actor:is([data-kind=area], [data-kind=page], [data-kind=sign])[data-mood], [data-state=bad]")`, "null")
	last := `.querySelector(".fs-answers > :nth-last-child(2)")` // the one before "Just show me"
	if s.width == 390 && slices.Contains(tallOnAPhone, c.ID) {
		last = `.querySelector(".fs-question")`
	}
	p.Do(p.scene + `.scrollIntoView({ block: "start", behavior: "instant" })`)
	p.want(c.ID+", the stage and the bet fit on the screen", last+".getBoundingClientRect().bottom <= innerHeight", "true")
	if webtest.Value[bool](v.Browser, ending+".checkVisibility()") {
		v.t.Errorf("the text after %s shows before the bet", c.ID)
	}
	if webtest.Value[bool](v.Browser, "Boolean("+p.scene+".scene.data.answers)") {
		p.Click(p.scene + `.querySelector(".fs-caption")`)
		p.want(c.ID+", an early touch is answered", `.querySelector(".fs-hint").textContent === "Bet first"`, "true")
		p.Do(p.scene + `.querySelector(".fs-caption").scrollIntoView({ block: "end", behavior: "instant" })`)
		p.Click(p.scene + `.querySelector(".fs-caption")`)
		p.want(c.ID+", an early touch shows the bet", `.querySelector(".fs-answers").getBoundingClientRect().bottom <= innerHeight + 1`, "true")
	}
	p.bet(true)
	p.finish()
	p.screenshot(name + "-2")
	p.want(c.ID+", the bet is won", ".dataset.won", "true")
	if p.turnToStage() {
		p.screenshot(name + "-2-stage")
	}
	v.Until(patience, "read the text after "+c.ID, ending+".checkVisibility()")
	v.scrollTo("#cell-" + c.ID + "-end > :last-child") // the text may be taller than a phone
	rules += webtest.Value[int](v.Browser, find("#cell-"+c.ID+"-end")+`.querySelectorAll("blockquote").length`)
	v.Until(patience, fmt.Sprint("see ", rules, " rules"), fmt.Sprint(rulesShown, " === ", rules))
	if size := webtest.Value[float64](v.Browser, smallest+"("+p.scene+")"); size < 12 {
		v.t.Errorf("%s has a text of %v pixels", c.ID, size)
	}
	if rules > 0 {
		v.checkCard(p)
	}
	if len(solutions[c.ID]) == 0 {
		v.t.Errorf("the test knows no goal of %s", c.ID)
	}
	for i, moves := range solutions[c.ID] {
		reached := fmt.Sprintf(`.querySelectorAll(".fs-goals li")[%d].matches("[data-reached]")`, i)
		p.want(c.ID+", a goal is reached before "+moves, reached, "false")
		for move := range strings.SplitSeq(moves, "; ") {
			p.move(move)
		}
		p.want(c.ID+", a goal is reached after "+moves, reached, "true")
		p.screenshot(fmt.Sprint(name, "-goal-", i+1))
	}
	if webtest.Value[bool](v.Browser, p.scene+".scene.isChanged") {
		p.want(c.ID+", the question shows beside another run", `.querySelector(".fs-question").checkVisibility({ visibilityProperty: true })`, "false")
	}
}

// checkCard scrolls to a scene, and expects Bob's rules in view, beside it or above it.
func (v *visitor) checkCard(p player) {
	v.t.Helper()
	v.Do(p.scene + `.scrollIntoView({ block: "start", behavior: "instant" })`)
	if !webtest.Value[bool](v.Browser, `((card, scene) => card.height > 0 && card.top >= 0 && card.bottom <= innerHeight && (card.right <= scene.left || card.bottom <= scene.top))(`+
		find(".rules")+`.getBoundingClientRect(), `+p.scene+`.getBoundingClientRect())`) {
		v.t.Error("Bob's rules are out of view, or cover the scene")
	}
}

// playFinale changes the design so that it reaches one goal. The scorecard has tests of its own.
func (v *visitor) playFinale(s screen) {
	scene := find(area(v.cell(finale).index) + " .faultline-scene")
	label, option, _ := strings.Cut(solutions[finale][0], "=")
	player{v, scene}.choose(label, option)
	designer{v}.submit()
	v.Until(patience, "reach a goal of the finale", scene+`.querySelector("[data-reached]")`)
	v.Screenshot(s.Name + "-finale")
	v.scrollTo("#cell-" + finale + "-end")
	v.Until(patience, "see the last rule", "!"+find(".rules li[hidden]"))
}

func (v *visitor) scrollTo(selector string) {
	v.Do(find(selector) + `.scrollIntoView({ block: "center", behavior: "instant" })`)
}

func TestARunComesIntoViewAndKeepsItsRuleBack(t *testing.T) {
	v := newVisitor(t, ours)
	v.Resize(1366, 768)
	v.Visit(v.address + tourPage)
	p := v.sceneIn(area(v.cell("timestamps").index))
	p.bet(true)
	p.Click(p.button("Now try it yourself"))
	for _, element := range []string{p.scene + `.querySelector(".fs-caption")`, p.button("Pause")} {
		v.Until(patience, "see "+element, element+"?.getBoundingClientRect().bottom <= innerHeight")
	}
	v.Screenshot("run-in-view")
	v.Do(p.scene + ".scene.play.finish()")
	v.Until(patience, "have the text, but no rule", find("#cell-timestamps-end blockquote")+".checkVisibility() && "+rulesShown+" === 0")
	v.scrollTo("#cell-one-computer-ask")
	v.Until(patience, "see the rule", rulesShown+" === 1")

	v.Resize(390, 844)
	v.Do(p.scene + `.scrollIntoView({ behavior: "instant" }), scrollBy({ top: 100, behavior: "instant" })`)
	v.Until(patience, "see the bar make way for the scene", "!"+find(".rules")+".checkVisibility({ visibilityProperty: true })")
}

func TestChaptersCanBeLinkedAndResumed(t *testing.T) {
	v := newVisitor(t, ours)
	v.Resize(1366, 768)
	v.Visit(v.address + tourPage)
	v.sceneIn("main").want("the first scene begins on the first screen", `.getBoundingClientRect().top < innerHeight - 150`, "true")
	arrives := func(heading string) {
		t.Helper()
		v.Until(patience, "arrive at "+heading, fmt.Sprintf(`%s && (top => top > -5 && top < 100)([...document.querySelectorAll("h2, h3")].find(h => h.textContent === %q).getBoundingClientRect().top)`, find(".score"), heading))
	}
	v.Click(find(`.contents a[href$="Copies"]`))
	arrives("2 · Copies")

	v.Visit(v.address)
	v.Visit(v.address + tourPage + "#cell-chapter-3")
	arrives("3 · Alice runs a computer")
	p := v.sceneIn(area(v.cell("who-lies").index))
	p.bet(true)
	p.finish()
	v.Click(find("#cell-two-thirds-end .veil button"))
	v.Until(patience, "read a text that was asked for, without its rule on the card", find("#cell-two-thirds-end blockquote")+".checkVisibility() && "+rulesShown+" === 1")

	v.Visit(v.address)
	v.Visit(v.address + tourPage)
	v.Click(find(".resume a"))
	arrives(webtest.Value[string](v.Browser, find("#cell-double-spend-ask h3")+".textContent"))
}

// The page of 7caf8003 stored the same values as its notebook, and an earlier one stored typed guesses.
func TestTheLastScreenListsBetsOnTheEarlierTour(t *testing.T) {
	old, err := notebook.Read("../../course/update/testdata/tour-7caf8003.json")
	if err != nil {
		t.Fatal(err)
	}
	v := newVisitor(t, ours)
	v.Visit(v.address + tourPage)
	for _, cell := range old.Cells {
		for question, bet := range cell.Metadata["faultline_scenes"].(map[string]any) {
			value, _ := json.Marshal(bet) // it was read from JSON
			v.Do(fmt.Sprintf("localStorage.setItem(`faultline-scene ${location.pathname} ` + %q, %q)", question, value))
		}
	}
	v.Do("localStorage.setItem(`faultline-guess ${location.pathname} mining-ask`, 'about <b>half')")
	for range 2 { // looking at them must not change them
		v.Visit(v.address + tourPage)
		v.Click(find(".faultline-earlier-bets summary"))
		listed := webtest.Value[int](v.Browser, `document.querySelectorAll(".faultline-earlier-bets li").length`)
		if kept := webtest.Value[int](v.Browser, `document.querySelectorAll(".faultline-scene[data-won]").length`); listed+kept != len(old.Cells) {
			t.Errorf("of %d bets, %d are listed and %d are in their scenes", len(old.Cells), listed, kept)
		}
	}
	v.Screenshot("earlier-bets")
	for _, want := range []string{"What happens to Bitcoin? You bet “It carries on as one”, and lost. The answer was “It splits in two”.", "You guessed “about <b>half”."} {
		v.Until(patience, "read "+want, fmt.Sprintf("%s.textContent.includes(%q)", find("main"), want))
	}
}
