//go:build browser

package reader

import (
	"fmt"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/internal/testkit/webtest"
)

// facts has, for each scene, what its bet depends on and only its picture shows.
var facts = map[string][]string{
	"double-spend":  {"Alice (1 coin)", "Tokyo; Bob", "Seoul; Dave"},
	"timestamps":    {"from 0 s to 12 s"},
	"one-computer":  {"joins Bob and Tokyo", "joins Dave and Tokyo"},
	"retries":       {"from 0 to 300"},
	"two-generals":  {"Bob (“got 0 of 1”)", "Tokyo (“got 0 of 2”)"},
	"backup":        {"Tokyo (leader, “primary”)", "Seoul (“backup”)"},
	"raft":          {"5 running, 3 needed"},
	"cap":           {"2 computers, Tokyo (0 of 2 votes), Berlin; Bob", "1 computer, Seoul (0 of 2 votes); Dave"},
	"who-lies":      {"Tokyo, Seoul (lying), Berlin;", "Tokyo, Seoul, Berlin (lying)"},
	"two-thirds":    {"Paris (lying); Alice", "2 computers, Tokyo, Seoul; Bob", "1 computer, Berlin; Dave"},
	"timeouts":      {"A round needs 5 s"},
	"proof-of-work": {"3 computers", "1 computer, Paris (lying); Alice"},
	"longest-chain": {"2 computers, Tokyo, Seoul; Bob", "3 computers, Berlin, Paris, Lagos; Dave", "Seoul cannot reach Berlin"},
	"confirmations": {"public chain: 0 blocks", "secret chain: 1 block"},
	"latency":       {"Tendermint: 0.15 s", "PBFT: yours to guess"},
}

func (p player) wantDescribed(facts ...string) {
	p.t.Helper()
	description := webtest.Value[string](p.Browser, `[...`+p.scene+`.querySelectorAll(".fs-description, [role=img]")]
		.filter(e => e.checkVisibility()).map(e => e.ariaLabel ?? e.textContent).join(" ")`)
	for _, fact := range facts {
		if !strings.Contains(description, fact) {
			p.t.Errorf("the description lacks %q: %s", fact, description)
		}
	}
}

// wantInView waits until these parts of the scene are wholly in the window.
func (p player) wantInView(selector string) {
	p.t.Helper()
	p.Until(patience, "see "+selector+" in "+p.scene, fmt.Sprintf(`[...%s.querySelectorAll(%q)].map(e => e.getBoundingClientRect())
		.every(box => box.height > 0 && box.top >= -1 && box.bottom <= innerHeight + 1)`, p.scene, selector))
}

func TestEverySceneDescribesTheFactsOfItsBet(t *testing.T) {
	v := newVisitor(t, ours)
	v.Visit(v.address + tourPage)
	for _, c := range v.bets() {
		if facts[c.ID] == nil {
			t.Errorf("the test knows no fact of %s", c.ID)
		}
		v.sceneIn(area(c.index)).wantDescribed(facts[c.ID]...)
	}
}

func TestAVerdictIsAnnouncedAndAGoalNeedsNoMouse(t *testing.T) {
	v := newVisitor(t, ours)
	v.Visit(v.address)
	p := v.sceneIn("main")
	// A screen reader only follows a status that was there before its text.
	v.Do(`window.followed = [...document.querySelectorAll("[role=status]")].filter(e => e.checkVisibility({ visibilityProperty: true }))`)
	press := func(names ...string) {
		for _, name := range names {
			v.TabTo(p.button(name))
			v.Press("Enter")
		}
	}
	hear := func(text string) {
		v.Until(patience, "hear "+text, fmt.Sprintf("followed.some(e => e.innerText.includes(%q))", text))
	}
	press("Only Bob", "Skip to the end")
	hear("the answer is “Both do”. Both computers followed the rule")
	p.wantDescribed("Bob's bike (beside Alice)", "Dave's bike (beside Alice)")
	v.Do(`(caption => new MutationObserver(() => window.firstHeard ??= caption.textContent)
		.observe(caption, { childList: true }))(` + find(".fs-caption") + `)`)
	press("Pay Bob", "Pay Dave")
	p.finish()
	hear("Goal reached")
	if first := webtest.Value[string](v.Browser, "firstHeard"); strings.Contains(first, "too late") {
		t.Errorf("a move brings back the last caption of the run before it: %s", first)
	}
}

func TestOnlyTheSceneInUseSpeaksAndItsSliderTakesAllKeys(t *testing.T) {
	sample.Slow(t)
	v := newVisitor(t, ours)
	v.Visit(v.address + tourPage)
	clocks, next := v.sceneIn(area(v.cell("timestamps").index)), v.sceneIn(area(v.cell("one-computer").index))
	hearOnly := func(p player) {
		v.Until(patience, "hear only "+p.scene, `[...document.querySelectorAll(".fs-caption, .fs-why")]
			.every(e => (e.ariaLive !== "off") === `+p.scene+`.contains(e))`)
	}
	clocks.bet(false)
	v.Click(clocks.button("Now try it yourself"))
	next.bet(false)
	hearOnly(next)
	sun := clocks.scene + `.querySelector("[data-kind=sun]")`
	v.Click(clocks.scene + `.querySelector(".fs-caption")`)
	v.TabTo(sun)
	hearOnly(clocks)
	for _, step := range [][2]string{{"End", "24"}, {"PageDown", "21"}, {"ArrowLeft", "20"}, {"Home", "0"}} {
		v.Press(step[0])
		v.Until(patience, "hear the value after "+step[0], fmt.Sprintf("%s.ariaValueText === %q", sun, step[1]))
	}
}

func TestScenesFitALaptopAndPassAxe(t *testing.T) {
	sample.Slow(t)
	v := newVisitor(t, ours)
	v.Resize(1366, 650)
	v.Visit(v.address + tourPage)
	v.Do(`document.head.insertAdjacentHTML("beforeend", "<style>* { transition: none !important }</style>")`)
	for _, c := range v.bets() {
		p := v.sceneIn(area(c.index))
		v.scrollTo(area(c.index))
		p.wantInView(".fs-picture, .fs-question, .fs-answers button")
		p.bet(false)
		p.finish()
		p.turnToStage()
		p.wantInView(".fs-picture, .fs-question, .fs-why, .fs-goals")
	}
	for _, dark := range []bool{true, false} {
		v.Dark(dark)
		v.checkAccessibility(".faultline-scene")
	}
}

// The window is that of a laptop at 200% zoom.
func TestABetBringsTheStageBackIntoView(t *testing.T) {
	v := newVisitor(t, ours)
	v.Resize(640, 360)
	v.Visit(v.address + tourPage)
	p := v.sceneIn(area(v.cell("raft").index))
	v.Do(p.scene + `.querySelector(".fs-panel").scrollIntoView()`)
	p.bet(true)
	p.wantInView(`[data-actor="Bob"], .fs-caption`)
}
