//go:build browser

package webtest

import (
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/sim"
)

// A run's texts are shown, never obeyed, and the page asks for nothing.
func TestTextsAreNotMarkup(t *testing.T) {
	b := Start(t)
	trace := election(t, 4, 120)
	const evil = `</script><script>window.hacked=1</script><img src="https://example.invalid/x.png" onerror="window.hacked=1"><!--`
	trace.Names[0] = evil
	trace.Events = append(trace.Events, sim.Event{At: trace.Events[len(trace.Events)-1].At, Kind: sim.EventNote, Text: evil})
	b.Open(page(t, chart.SpaceTime(trace, chart.View{Title: evil, Failure: chart.Failure{At: trace.Events[50].At, Text: evil}})))
	b.Until(5*time.Second, "see it drawn", picture+`?.clientWidth > 300`)
	if Value[bool](b, `"hacked" in window || document.querySelector("main img") !== null`) {
		t.Error("a text of the run became markup")
	}
	if n := Value[int](b, `performance.getEntriesByType("resource").length`); n > 0 {
		t.Errorf("the page loaded %d other things", n)
	}
}

// hostile tries each way known in which an SVG could run or fetch something.
const hostile = `<svg xmlns="http://www.w3.org/2000/svg" xmlns:xlink="http://www.w3.org/1999/xlink" width="400" height="200" viewBox="0 0 400 200" onload="window.hacked=1">
<script>window.hacked=2</script><style>@import "http://example.invalid/a.css";</style>
<foreignObject width="9" height="9"><img xmlns="http://www.w3.org/1999/xhtml" src="x" onerror="window.hacked=3"/></foreignObject>
<image href="http://example.invalid/b.png" width="9" height="9"/><image xlink:href="http://example.invalid/c.png" width="9" height="9"/>
<a href="javascript:window.hacked=4"><text x="9" y="50">a link</text></a><use href="http://example.invalid/d.svg#a"/>
<rect width="400" height="200" fill="url(http://example.invalid/e.svg#a)" style="mask:u\72l(http://example.invalid/f.svg#a)"/>
<path d="M0 0H40V40H0Z" style="background:image-set('http://example.invalid/g.png' 1x)"><animate attributeName="href" to="javascript:window.hacked=5"/><title>&lt;img src=x onerror="window.hacked=6"&gt;</title></path>
<text x="9" y="90" onclick="window.hacked=7">&lt;b&gt;text&lt;/b&gt;</text></svg>`

// What comes from a notebook that nobody trusts is shapes and texts.
func TestHostilePicture(t *testing.T) {
	b := Start(t)
	b.Open(page(t, chart.Lines(chart.Spec{Title: "harmless"}, chart.Series{X: []float64{1}, Y: []float64{1}})))
	got := Value[string](b, `(() => { showPicture(document.getElementById("picture"), `+quoted(hostile)+`); return `+picture+`.outerHTML; })()`)
	b.Click(picture + `.querySelector("path")`)
	b.Until(5*time.Second, "see a title's text as text", `document.querySelector(".said").textContent.includes("<img src=x")`)
	if Value[bool](b, `window.hacked !== undefined || document.querySelector("#picture img, #picture script, #picture a, #picture style") !== null`) {
		t.Errorf("the picture ran as a program: %s", got)
	}
	for _, name := range Value[[]string](b, `[...document.querySelectorAll("#picture svg, #picture svg *")].flatMap(e => e.getAttributeNames())`) {
		if name == "href" || name == "style" || name == "onload" || name == "onclick" {
			t.Errorf("an element has kept its attribute %s: %s", name, got)
		}
	}
	if Value[bool](b, `(() => { try { showPicture(document.getElementById("picture"), "<svg"); return true; } catch { return false; } })()`) {
		t.Error("a damaged picture is no error")
	}
}

// Where no script runs, the page shows the picture.
func TestWithoutScripts(t *testing.T) {
	b := Start(t)
	if _, err := chromedp.Call(b.context, emulation.SetScriptExecutionDisabled, emulation.SetScriptExecutionDisabledParams{Value: true}); err != nil {
		t.Fatal(err)
	}
	b.Open(page(t, chart.SpaceTime(election(t, 4, 200), chart.View{Title: "A picture for everybody"})))
	if width := Value[float64](b, picture+`.getBoundingClientRect().width`); width < 300 {
		t.Errorf("the picture is %v pixels wide", width)
	}
	b.Screenshot("page-without-scripts")
}
