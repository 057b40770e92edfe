//go:build browser

package reader

import (
	"fmt"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/internal/testkit/webtest"
)

// takePhone emulates a narrow screen with touch.
func (v *visitor) takePhone(width int64) {
	v.t.Helper()
	v.Resize(width, 700)
	if _, err := chromedp.Call(v.Context(), emulation.SetTouchEmulationEnabled, emulation.SetTouchEmulationEnabledParams{Enabled: true}); err != nil {
		v.t.Fatal(err)
	}
}

// onPhones runs a test on a small phone and on a usual one.
func onPhones(t *testing.T, test func(t *testing.T, v *visitor, width int64)) {
	for _, width := range []int64{320, 390} {
		t.Run(fmt.Sprint(width), func(t *testing.T) {
			v := newVisitor(t, ours)
			v.takePhone(width)
			test(t, v, width)
		})
	}
}

func (v *visitor) wantAtLeast(what, expression string, least float64) {
	v.t.Helper()
	if got := webtest.Value[float64](v.Browser, expression); got < least {
		v.t.Errorf("%s is %.1f, want at least %v", what, got, least)
	}
}

// pace returns how far the run advances in a second. It counts frames as the scene does, so a slow machine does not matter.
func (p player) pace(press func(string)) float64 {
	p.t.Helper()
	p.Do(`(({ player }) => {
		const steps = [];
		let last;
		window.pace = undefined;
		const watch = (now) => {
			if (last && player.x > last.x) steps.push(1000 * (player.x - last.x) / Math.min(now - last.now, 100));
			last = { x: player.x, now };
			if (steps.length < 7) return requestAnimationFrame(watch);
			window.pace = steps.sort((a, b) => a - b)[3];
			player.play(false);
		};
		requestAnimationFrame(watch);
	})(` + p.scene + `.scene.play)`)
	p.Until(patience, "see the scene paused", p.button("Continue"))
	press(p.button("Continue"))
	p.Until(patience, "see the run advance", "window.pace")
	return webtest.Value[float64](p.Browser, "pace")
}

func TestOnlyAMouseOnAMessageSlowsAScene(t *testing.T) {
	sample.Slow(t)
	onPhones(t, func(t *testing.T, v *visitor, width int64) {
		v.Visit(v.address + tourPage)
		p := v.sceneIn(area(v.cell("retries").index))
		p.Tap(p.button("Just show me"))
		p.finish()
		p.turnToStage()
		p.move("Tokyo ignores=known numbers")
		pauseInFlight := func() {
			p.Tap(p.button("↻ Play again"))
			p.Do(`(({ player }, [{ x0, x1 }] = player.run.flights) => (player.play(false), player.seek((x0 + x1) / 2)))(` + p.scene + `.scene.play)`)
		}
		// The keyboard leaves the pointer where it is.
		byKey := func(button string) {
			p.Do(button + ".focus({ preventScroll: true })") // scripted: tabbing there would scroll the page
			p.Press("Enter")
		}
		pauseInFlight()
		usual := p.pace(p.Tap)
		p.Hover(p.button("Catch “"))
		if aiming := p.pace(byKey); aiming > usual/2 {
			t.Errorf("with a mouse on a message, the pace is %.2f, and otherwise %.2f", aiming, usual)
		}
		p.finish()
		pauseInFlight()
		p.Tap(p.button("Catch “"))
		p.Until(patience, "see the message caught", p.scene+`.querySelector(".fs-message[data-lost]") && `+p.button("Pause"))
		p.Do(p.scene + ".scene.play.player.play(false)") // scripted: another tap would end the hover
		p.Screenshot(fmt.Sprint("caught-", width))
		if caught := p.pace(byKey); caught < usual/2 {
			t.Errorf("after a tap on a message, the pace is %.2f, and otherwise %.2f", caught, usual)
		}
	})
}

func TestTheScorecardCountsOnlyWhenItHasShownFigures(t *testing.T) {
	sample.Slow(t)
	onPhones(t, func(t *testing.T, v *visitor, width int64) {
		d := designer{v}
		stored := `Object.entries(localStorage).some(entry => entry.join().includes(` + card + `.scorecard.data.question))`
		figures := find(".fs-totals") + ".checkVisibility()"
		fail := func() {
			t.Helper()
			d.setBroken(true)
			d.open(d.address + tourPage)
			d.Tap(d.option("who may vote", "members only"))
			d.says(".fs-controls", "could not be loaded")
			d.Tap(d.button("Let Alice try"))
			d.says(".fs-design > .faultline-message", "could not be loaded")
			d.holds("the scene is not played", "!("+figures+" || "+stored+" || "+card+`.matches("[data-played]"))`)
		}
		fail()
		d.Screenshot(fmt.Sprint("scorecard-offline-", width))
		d.Tap(d.button("Use the previous design"))
		d.Until(patience, "see figures without the program", figures+" && "+stored)
		d.holds("the controls match the figures", "!"+d.option("who may vote", "members only")+".control.checked && !"+find(".fs-stale")+".checkVisibility()")
		d.Screenshot(fmt.Sprint("scorecard-previous-", width))

		d.open(d.address + tourPage) // the design that was chosen last still cannot run
		d.says(".fs-share", "could not be run")
		d.Tap(d.button("Let Alice try"))
		d.Until(patience, "see the figures again", figures)

		d.Do("localStorage.clear()")
		fail()
		d.setBroken(false)
		d.Tap(d.button("Let Alice try"))
		d.Until(patience, "see the figures", figures+" && "+stored)
		d.shows("who may vote", "members only")
	})
}

func TestTheQuizsResultLeadsToItsQuestions(t *testing.T) {
	onPhones(t, func(t *testing.T, v *visitor, width int64) {
		v.Visit(v.address + folder + "/" + quizPage)
		v.Tap(find("#question-forks input"))
		v.Type("99")
		v.Tap(find("#question-forks button"))
		v.Do(find("#question-forks img") + `.scrollIntoView({ behavior: "instant" })`)
		v.Screenshot(fmt.Sprint("quiz-forks-", width))
		v.wantAtLeast("the picture's scale", `(image => image.width / image.naturalWidth)(`+find("#question-forks img")+`)`, 0.8)
		if page := webtest.Value[int64](v.Browser, "document.documentElement.scrollWidth"); page > width {
			t.Errorf("the page is %d pixels wide", page)
		}
		v.Tap(find("#question-drift input"))
		v.Type("1") // the field keeps the focus until the link is tapped
		v.Until(patience, "read which questions are left", `/^Wrong: 22\s+Not yet checked: \d+\s+Not answered: 1 2 /.test(`+find(".unfinished")+"?.innerText)")
		v.Aim(find(".unfinished a"))
		v.Screenshot(fmt.Sprint("quiz-result-", width))
		v.checkAccessibility("#result")
		v.Tap(find(".unfinished a"))
		v.Until(patience, "arrive at the wrong answer", find("#question-forks:target"))
	})
}

// smallestLabel is the size on the screen of the smallest text in the page's pictures.
const smallestLabel = `Math.min(...[...document.querySelectorAll(".faultline-picture > svg text")]
	.filter(text => text.checkVisibility() && text.textContent.trim())
	.map(text => parseFloat(getComputedStyle(text).fontSize) * Math.hypot(text.getScreenCTM().c, text.getScreenCTM().d)))`

func TestPicturesAndMessagesAreLargeEnoughOnAPhone(t *testing.T) {
	sample.Slow(t)
	onPhones(t, func(t *testing.T, v *visitor, width int64) {
		v.Visit(v.address + "read/17.2-total-order.html")
		v.Aim(find(".start"))
		v.Settle()
		v.Screenshot(fmt.Sprint("still-", width))
		for range 4 { // it must not change from frame to frame
			v.Frame()
			v.wantAtLeast("the smallest label", smallestLabel, 8.9)
		}

		v.Visit(v.address + "read/04-no-global-clock.html")
		v.Tap(find(".start"))
		viewer := find(".faultline-cluster:not(.fc-still)") + "?.viewer"
		v.Until(patience, "see the cluster run", viewer+"?.session.busy === 0")
		v.Do(`(({ player }, { x0, x1 } = player.run.flights[1]) => (player.play(false), player.seek((x0 + x1) / 2)))(` + viewer + `)`)
		message := find(`.fc-message[data-kind="Tell"]`)
		v.Tap(message)
		v.Until(patience, "see the message selected", message+`.matches("[data-selected]")`)
		v.Screenshot(fmt.Sprint("envelope-", width))
		v.wantAtLeast("the envelope's width", message+`.querySelector(".fc-envelope").getBoundingClientRect().width`, 18)
		v.wantAtLeast("the width of its target", message+`.querySelector(".fc-hit").getBoundingClientRect().width`, 24)
	})
}
